/** The page of a purchase: what was paid for, its orders and refunds, and how it was screened. */
import { isOpen, isRefundOpen } from '../../../common/purchase-states.ts'
import type { ManagedPurchaseBody, PurchaseDetailBody } from '../../../office/api/bodies.ts'
import type { RefundBody } from '../../../roles/api/bodies.ts'
import { refundFailure } from '../../../roles/api/refunds.ts'
import { Badge, Notice } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { moneyText } from '../../kit/market.ts'
import { refundedText, sharesText, withReversals } from '../../kit/refunds/words.ts'
import { capitalized, sentence, timeText } from '../../kit/words.ts'
import { call, site } from '../office.ts'
import { Card, Detail, Entry, Facts, ListCard, Missing, whole } from '../parts/layout.tsx'
import { ItemLink, Party, Seller } from '../parts/links.tsx'
import { useRefresh, useView } from '../views.ts'
import { orderRow, PurchaseBadge } from './lists.tsx'
import { PurchaseProblems } from './problems.tsx'
import { Refund } from './refund.tsx'
import { Decide, Hold, ScreeningCard } from './screening.tsx'
import { limitText, stepTexts } from './words.ts'

type Props = { readonly purchase: ManagedPurchaseBody }

/** A buyer server ends what is under way within seconds. People may take an hour. */
function refreshEveryMs({ state, refunds }: ManagedPurchaseBody): number | undefined {
  if (state === 'review') return 15_000
  if (state === 'unpaid') return 5_000
  return isOpen(state) || refunds.some((refund) => isRefundOpen(refund.state)) ? 1_000 : undefined
}

export function PurchasePage({ id }: { readonly id: string }) {
  const view = useView(id, () => call('GET /v1/purchases/{id}', id))
  useRefresh(view, view.value && refreshEveryMs(view.value.purchase))
  return (
    <Detail title="Purchase" from={view}>
      {(detail) => <Purchase {...detail} />}
    </Detail>
  )
}

function Purchase({ purchase, orders, facts, missing }: PurchaseDetailBody) {
  const { id, state, buyer, total, refundable, cardLast4, failure, screening, steps } = purchase
  const refunds = withReversals(purchase)
  const pending = purchase.refunds.filter((one) => one.state === 'pending')
  const refunded = pending.reduce(
    (sum, one) => sum - one.total.amount,
    total.amount - refundable.amount,
  )
  return (
    <>
      <Heading title={`Purchase of ${moneyText(total)}`}>
        <div class="row">
          <Decide purchase={purchase} approve />
          <Decide purchase={purchase} approve={false} />
          {!purchase.paysAtPickup && <Refund purchase={{ ...purchase, orders }} />}
        </div>
      </Heading>
      {screening?.limit && (
        <Notice tone="warning">
          <bdi>{screening.why}</bdi> {limitText(screening.limit)}
        </Notice>
      )}
      {purchase.hold && <Hold hold={purchase.hold} />}
      {purchase.paysAtPickup && (
        <Notice tone="plain">
          The buyer pays the sellers at pickup. Each order shows what is paid, and takes refunds.
        </Notice>
      )}
      {purchase.payBy && (
        <Notice tone="plain">
          Its items are held while the buyer pays at Stripe. Unless that happens by{' '}
          {timeText(purchase.payBy)}, they go back on sale. You need not do anything.
        </Notice>
      )}
      {failure && (
        <Notice tone="plain">
          This purchase has failed. {failure.message && sentence(failure.message)}
        </Notice>
      )}
      <Missing sentences={missing} />
      <div class="with-side">
        <div class="stack wide">
          {site.paymentProvider === 'stripe' && <PurchaseProblems purchaseId={id} />}
          <Lines purchase={purchase} />
          {refunds.length > 0 && (
            <ListCard
              title="Refunds"
              first={whole(refunds)}
              row={(refund) => refundRow(purchase, refund)}
              empty=""
            />
          )}
          {orders.length > 0 && (
            <ListCard title="Orders" first={whole(orders)} row={orderRow} empty="" />
          )}
          <ScreeningCard {...{ purchase, facts }} />
        </div>
        <div class="stack wide">
          <Card title="Payment" action={<PurchaseBadge purchase={purchase} />}>
            <Facts
              of={{
                Buyer: <Party account={buyer} />,
                Card: cardLast4 && `Ending in ${cardLast4}`,
                Total: moneyText(total),
                [purchase.paysAtPickup ? 'Cancelled or refunded' : 'Refunded']:
                  state === 'completed' && refunded > 0 && moneyText({ amount: refunded }),
                Refundable:
                  state === 'completed' && !purchase.paysAtPickup && moneyText(refundable),
                'Payment reference': <code class="id">{id}</code>,
              }}
            />
          </Card>
          <Card title="Timeline">
            <Facts
              of={Object.fromEntries(
                steps.map(({ state, at }) => [stepTexts[state], timeText(at)]),
              )}
            />
          </Card>
        </div>
      </div>
    </>
  )
}

function Lines({ purchase: { lines, postage } }: Props) {
  return (
    <Card title="Items">
      <ul class="lines">
        {lines.map((line) => {
          const { itemId, name, price, quantity, refunded } = line
          return (
            <Entry
              key={itemId}
              title={<ItemLink id={itemId} name={name} />}
              about={
                <>
                  {quantity} × {moneyText(price)}
                  {name !== null && (
                    <>
                      {' '}
                      · sold by <Seller of={line} />
                    </>
                  )}
                </>
              }
              end={
                <>
                  {refunded > 0 && <Badge>{refunded} refunded</Badge>}
                  <strong class="figure">{moneyText({ amount: price.amount * quantity })}</strong>
                </>
              }
            />
          )
        })}
        {postage.map((one) => (
          <Entry
            key={one.sender}
            title="Shipping"
            about={
              <>
                From <Seller of={one} />
              </>
            }
            end={
              <>
                {one.isRefunded && <Badge>Refunded</Badge>}
                <strong class="figure">{moneyText(one.amount)}</strong>
              </>
            }
          />
        ))}
      </ul>
    </Card>
  )
}

const refundBadges = {
  pending: <Badge>On its way</Badge>,
  repaid: <Badge tone="good">Refund sent</Badge>,
  completed: <Badge tone="good">Refund sent</Badge>,
  failed: <Badge tone="bad">Failed</Badge>,
}

const badgeOf = ({ state, kind, isPaidElsewhere }: RefundBody) =>
  kind === 'unpaid' ? (
    <Badge>Never paid</Badge>
  ) : isPaidElsewhere && state === 'completed' ? (
    <Badge>Paid in another way</Badge>
  ) : (
    refundBadges[state]
  )

function refundRow({ lines }: ManagedPurchaseBody, refund: RefundBody) {
  const { id, state, total, restock, reason, createdAt } = refund
  const isReversal = refund.kind === 'reversal'
  const shares = sharesText(lines, refund)
  return (
    <Entry
      key={id}
      title={isReversal ? 'Dispute won after all' : capitalized(refundedText(lines, refund))}
      about={`${timeText(createdAt)}${restock && state === 'completed' && refund.lines.length > 0 ? ' · back on sale' : ''}`}
      end={
        <>
          {isReversal ? <Badge>Refund reversed</Badge> : badgeOf(refund)}
          <strong class="figure">
            {moneyText({ amount: isReversal ? -total.amount : total.amount })}
          </strong>
        </>
      }
    >
      {state === 'failed' ? refundFailure(refund) : reason && <bdi>{reason}</bdi>}
      {shares && <small class="muted">{shares}</small>}
    </Entry>
  )
}
