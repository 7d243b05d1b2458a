/** A purchase with its orders. Those of older releases, and failed ones, only have their lines. */
import type { PurchaseBody } from '../../../buyer/api.ts'
import { sumOf } from '../../../common/ledger/shares.ts'
import { isOpen } from '../../../common/purchase-states.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { brand } from '../../kit/brand/brand.tsx'
import { Badge } from '../../kit/components.tsx'
import type { Loading } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { withReversals } from '../../kit/refunds/words.ts'
import { failureText, timeText } from '../../kit/words.ts'
import { Line } from '../items.tsx'
import { UnpaidNote } from '../paying/unpaid.tsx'
import { Order } from './order.tsx'
import { isAbout, Refunds } from './refunds.tsx'
import { Vote } from './vote.tsx'

type Props = { readonly purchase: PurchaseBody }

type CardProps = Props & {
  /** They may include those of other purchases. */
  readonly orders: Loading<readonly OrderBody[]>
  readonly onChange: () => void
  /** It stands on its own page, which says what the buyer can do about it. */
  readonly isAlone?: boolean
}

export function PurchaseCard({ purchase, orders, onChange, isAlone }: CardProps) {
  const { id, state, lines, postage, total, card, failure, transitions } = purchase
  const refunds = withReversals(purchase)
  const isBought = state === 'completed'
  const own = (orders.value ?? [])
    .filter(({ purchaseId }) => isBought && purchaseId === id)
    .sort((a, b) => a.id - b.id)
  const ordered = own.flatMap((order) => order.lines.map(({ itemId }) => itemId))
  const otherLines = lines.filter(({ itemId }) => !ordered.includes(itemId))
  const otherRefunds = refunds.filter((refund) => !own.some((order) => isAbout(refund, order)))
  const isAwaited = isBought && orders.value === undefined && orders.error === undefined
  return (
    <article class="card stack">
      <div class="row spread">
        <div class="stack tight">
          <h2 class="purchase-title">{timeText(transitions[0]?.at ?? '')}</h2>
          <small class="muted">
            <bdi>{brand.value.name}</bdi>
            {card.last4 && ` · Card ending in ${card.last4}`}
            {!isAlone && ' · '}
            {!isAlone && <a href={`/purchases/${id}`}>View details</a>}
          </small>
        </div>
        <div class="row">
          <StateBadge purchase={purchase} orders={own} />
          <strong class="figure">{moneyText({ amount: total.amount - unpaidOf(purchase) })}</strong>
        </div>
      </div>
      {!isAlone && <UnpaidNote purchase={purchase} />}
      {failure && <p class="muted">{unpaidEndOf(purchase)?.text ?? failureText(failure)}</p>}
      {isAwaited && isAlone && <p class="muted awaited">Loading your order …</p>}
      {own.map((order) => (
        <Order key={order.id} order={order} refunds={refunds} onChange={onChange} />
      ))}
      {otherLines.length > 0 && (
        <ul class={isAwaited ? 'lines awaited' : 'lines'}>
          {otherLines.map(({ itemId, price, ...line }) => (
            <Line key={itemId} itemId={itemId} {...line} amount={price.amount}>
              {isBought && !isAwaited && <Vote itemId={itemId} />}
            </Line>
          ))}
        </ul>
      )}
      {own.length === 0 && !isAwaited && postage.amount > 0 && (
        <p class="row spread muted">
          Shipping <span class="figure">{moneyText(postage)}</span>
        </p>
      )}
      {!isAwaited && <Refunds refunds={otherRefunds} lines={lines} withReasons />}
    </article>
  )
}

const unpaidEnds: Readonly<Record<string, { badge: string; heading: string; text: string }>> = {
  PURCHASE_CANCELLED: {
    badge: 'Cancelled',
    heading: 'Your order is cancelled',
    text: 'You cancelled this order, and were not charged.',
  },
  PURCHASE_EXPIRED: {
    badge: 'Expired',
    heading: 'The time to pay has run out',
    text: 'We could not reserve these items any longer. You were not charged, and a payment that came too late is cancelled. You are welcome to buy them again.',
  },
}

/** The words for a purchase that has ended without a payment. Nothing has gone wrong then. */
export const unpaidEndOf = ({ failure }: PurchaseBody) => unpaidEnds[failure?.code ?? '']

/** In minor units, less what the buyer's bank has taken back. */
function refundedOf({ refunds, reversals = [] }: PurchaseBody): number {
  const sum = (all: PurchaseBody['refunds']): number =>
    sumOf(all.map(({ state, total }) => (state === 'failed' ? 0 : total.amount)))
  return sum(refunds) - sum(reversals)
}

/** What was cancelled before it was paid at a pickup, in minor units. */
const unpaidOf = ({ refunds }: PurchaseBody): number =>
  sumOf(refunds.map(({ kind, total }) => (kind === 'unpaid' ? total.amount : 0)))

function StateBadge({ purchase, orders }: Props & { readonly orders: readonly OrderBody[] }) {
  const { state, payment, total, refunds } = purchase
  // Only the orders know of refunds that have failed, or have come back from the card.
  const isOwed = orders.some(({ bounced, owed }) => bounced || owed)
  const end = unpaidEndOf(purchase)
  if (end !== undefined) return <Badge>{end.badge}</Badge>
  if (payment !== undefined) return <Badge tone="warning">Waiting for payment</Badge>
  if (state === 'failed') return <Badge tone="bad">Failed</Badge>
  if (state === 'queued') return <Badge tone="warning">In the queue</Badge>
  if (state === 'review') return <Badge tone="warning">In review</Badge>
  if (isOpen(state)) return <Badge tone="warning">Processing</Badge>
  // Each of its orders says what is paid.
  if (purchase.paysAtPickup) return null
  if (isOwed || refunds.some((refund) => refund.state === 'pending'))
    return <Badge>Refund pending</Badge>
  const amount = refundedOf(purchase)
  if (amount <= 0) return <Badge tone="good">Paid</Badge>
  if (amount >= total.amount) return <Badge>Refunded</Badge>
  return <Badge>Partially refunded: {moneyText({ amount })}</Badge>
}
