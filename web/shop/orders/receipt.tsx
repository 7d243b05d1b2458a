/** A purchase with its orders. Those of older releases, and failed ones, only have their lines. */
import type { PurchaseBody } from '../../../buyer/api.ts'
import { isOpen } from '../../../common/purchase-states.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { brand } from '../../kit/brand/brand.tsx'
import { Badge } from '../../kit/components.tsx'
import type { Loading } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { failureText, timeText } from '../../kit/words.ts'
import { Line } from '../items.tsx'
import { Order } from './order.tsx'
import { isAbout, Refunds } from './refunds.tsx'
import { Vote } from './vote.tsx'

type Props = { readonly purchase: PurchaseBody }

type ReceiptProps = Props & {
  /** They may include those of other purchases. */
  readonly orders: Loading<readonly OrderBody[]>
  readonly onChange: () => void
}

export function Receipt({ purchase, orders, onChange }: ReceiptProps) {
  const { id, state, lines, postage, total, card, failure, transitions, refunds } = purchase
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
          <h2 class="receipt-title">{timeText(transitions[0]?.at ?? '')}</h2>
          <small class="muted">
            Card ending in {card.last4} · Purchase <a href={`/purchases/${id}`}>{id}</a> at{' '}
            <bdi>{brand.value.name}</bdi>
          </small>
        </div>
        <div class="row">
          <StateBadge purchase={purchase} />
          <strong class="figure">{moneyText(total)}</strong>
        </div>
      </div>
      {failure && <p class="muted">{failureText(failure)}</p>}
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
      {/* Servers up to 0.2.0 name no postage. */}
      {own.length === 0 && !isAwaited && postage?.amount > 0 && (
        <p class="row spread muted">
          Postage <span class="figure">{moneyText(postage)}</span>
        </p>
      )}
      {!isAwaited && <Refunds refunds={otherRefunds} lines={lines} withReasons />}
    </article>
  )
}

function StateBadge({ purchase: { state, lines, refunds } }: Props) {
  if (state === 'failed') return <Badge tone="bad">Not bought</Badge>
  if (state === 'queued') return <Badge tone="warning">In the queue</Badge>
  if (state === 'review') return <Badge tone="warning">Being checked</Badge>
  if (isOpen(state)) return <Badge tone="warning">Under way</Badge>
  if (refunds.some((refund) => refund.state === 'pending')) return <Badge>Being refunded</Badge>
  if (lines.every(({ quantity, refunded }) => refunded === quantity)) return <Badge>Refunded</Badge>
  if (lines.some(({ refunded }) => refunded > 0)) return <Badge>Partly refunded</Badge>
  return <Badge tone="good">Paid</Badge>
}
