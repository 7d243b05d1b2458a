/** The history of purchases, with their votes and refunds, and the page of one that is under way. */
import { signal } from '@preact/signals'
import { ReceiptText, ThumbsDown, ThumbsUp } from 'lucide-preact'
import { useEffect } from 'preact/hooks'
import type { PurchaseBody } from '../../buyer/api.ts'
import { isOpen } from '../../common/purchase-states.ts'
import { refundFailure } from '../../roles/api/refunds.ts'
import { NeedsAccount } from '../kit/account.tsx'
import { Badge, Button, Empty, Notice } from '../kit/components.tsx'
import { Heading, NotFound, toastProblem } from '../kit/frame.tsx'
import { Loaded, Paged, useAction, useLoad } from '../kit/loading.tsx'
import { moneyText } from '../kit/market.ts'
import { failureText, hasCode, isolated, listed, timeText } from '../kit/words.ts'
import { buyer, loadCart, session } from './buyer.ts'
import { BoughtTogether, Line } from './items.tsx'

export function PurchasesPage() {
  return (
    <NeedsAccount
      session={session}
      title="Your purchases"
      reason="Log in to see what you have bought."
    >
      <Heading title="Your purchases" />
      <History />
    </NeedsAccount>
  )
}

function History() {
  const history = useLoad('', () => session.call(() => buyer.listPurchases({ limit: 10 })))
  return (
    <Paged
      from={history}
      nextPage={(next) => session.call(() => buyer.nextPage<PurchaseBody>(next))}
    >
      {(purchases) =>
        purchases.length === 0 ? (
          <Empty icon={ReceiptText} title="You have not bought anything yet">
            <a class="button primary" href="/">
              Look around
            </a>
          </Empty>
        ) : (
          purchases.map((purchase) => <Receipt key={purchase.id} purchase={purchase} />)
        )
      }
    </Paged>
  )
}

export function PurchasePage({ id }: { readonly id: string }) {
  return (
    <NeedsAccount session={session} title="Your purchase" reason="Log in to see this purchase.">
      <Outcome id={id} />
    </NeedsAccount>
  )
}

/** Thousands may be waiting. Those who have long to wait ask less often. */
function askAgainMs({ state, place }: PurchaseBody): number {
  return state === 'review' ? 3_000 : Math.min(700 + 10 * (place ?? 0), 5_000)
}

const headings: Partial<Record<PurchaseBody['state'], string>> = {
  queued: 'You are in the queue',
  review: 'We are checking your purchase',
  completed: 'Thank you. It is yours.',
}

function Outcome({ id }: { readonly id: string }) {
  const loading = useLoad(id, async () => {
    const purchase = await session.call(() => buyer.getPurchase(id))
    if (!isOpen(purchase.state)) await loadCart().catch(() => undefined)
    return purchase
  })
  const { value, error, isBusy, reload } = loading
  const waitMs = !isBusy && value !== undefined && isOpen(value.state) ? askAgainMs(value) : 0
  useEffect(() => {
    const timer = waitMs > 0 ? setTimeout(reload, waitMs) : undefined
    return () => clearTimeout(timer)
  }, [waitMs, reload])
  if (hasCode(error, 'PURCHASE_NOT_FOUND') || hasCode(error, 'INVALID_ARGUMENT'))
    return <NotFound />
  return (
    <>
      <Heading title={(value && headings[value.state]) ?? 'Your purchase'} />
      <Loaded from={loading}>
        {(purchase) => (
          <>
            {isOpen(purchase.state) && <Progress purchase={purchase} />}
            <Receipt purchase={purchase} />
            <div class="row">
              <a class="button primary" href="/">
                Go on shopping
              </a>
              <a href="/purchases">All your purchases</a>
            </div>
            {purchase.state === 'completed' && (
              <BoughtTogether itemIds={purchase.lines.map(({ itemId }) => itemId)} />
            )}
          </>
        )}
      </Loaded>
    </>
  )
}

type Props = { readonly purchase: PurchaseBody }

const steps: Partial<Record<PurchaseBody['state'], string>> = {
  reserved: 'We are waiting for the payment service.',
  approved: 'We are waiting for the payment service.',
  paid: 'You have paid. We are recording the sale.',
  releasing: 'It cannot be completed, and is being cancelled.',
}

function Progress({ purchase: { state, place } }: Props) {
  const goesOn = 'The purchase goes on even if you close this page.'
  if (state === 'queued') {
    return (
      <Notice tone="plain">
        Many people are buying right now. <strong>Your place is {place?.toLocaleString()}.</strong>{' '}
        You pay only if your items are still there when it is your turn. {goesOn}
      </Notice>
    )
  }
  if (state === 'review') {
    return (
      <Notice tone="plain">
        Somebody will look at it shortly. Your items are set aside for you, and you pay only if it
        goes through. {goesOn}
      </Notice>
    )
  }
  return (
    <Notice tone="plain">
      {steps[state] ?? 'This takes longer than usual.'} {goesOn}
    </Notice>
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

const refundWords = {
  pending: { tone: 'plain', verb: 'is on its way back' },
  repaid: { tone: 'good', verb: 'went back' },
  completed: { tone: 'good', verb: 'went back' },
  failed: { tone: 'warning', verb: 'could not be refunded' },
} as const

function Refunds({ purchase: { lines, refunds } }: Props) {
  const unitsText = ({ itemId, quantity }: { itemId: string; quantity: number }): string =>
    `${quantity} × ${isolated(lines.find((line) => line.itemId === itemId)?.name ?? itemId)}`
  return refunds.map((refund) => {
    const { id, state, total, createdAt, lines: given, reason } = refund
    const { tone, verb } = refundWords[state]
    return (
      <Notice key={id} tone={tone}>
        {moneyText(total)} {verb} to your card, for {listed(given.map(unitsText))}. {reason}{' '}
        {state === 'failed' && refundFailure(refund)} <small>{timeText(createdAt)}</small>
      </Notice>
    )
  })
}

function Receipt({ purchase }: Props) {
  const { id, state, lines, total, card, failure, transitions } = purchase
  const isBought = state === 'completed'
  return (
    <article class="card stack">
      <div class="row spread">
        <div class="stack tight">
          <h2 class="receipt-title">{timeText(transitions[0]?.at ?? '')}</h2>
          <small class="muted">
            Card ending in {card.last4} · Purchase <a href={`/purchases/${id}`}>{id}</a>
          </small>
        </div>
        <div class="row">
          <StateBadge purchase={purchase} />
          <strong class="figure">{moneyText(total)}</strong>
        </div>
      </div>
      {failure && <p class="muted">{failureText(failure)}</p>}
      <ul class="lines">
        {lines.map(({ itemId, price, ...line }) => (
          <Line key={itemId} itemId={itemId} {...line} amount={price.amount}>
            {isBought && <Vote itemId={itemId} />}
          </Line>
        ))}
      </ul>
      <Refunds purchase={purchase} />
    </article>
  )
}

/** An item may be in several purchases, and they all show its one vote. */
const votesCast = signal(0)

function Vote({ itemId }: { readonly itemId: string }) {
  const { value: vote, isBusy: isLoading } = useLoad(`${itemId} ${votesCast.value}`, () =>
    session.call(() => buyer.ownVote(itemId)),
  )
  const { isBusy, run } = useAction(toastProblem)
  const cast = (wanted: 'up' | 'down') =>
    run(async () => {
      await session
        .require(() => buyer.giveFeedback(itemId, wanted))
        .finally(() => {
          votesCast.value += 1
        })
    })
  const button = (own: 'up' | 'down') => ({
    'aria-pressed': vote === own,
    isOff: isBusy || isLoading || Boolean(vote),
    onClick: () => cast(own),
  })
  return (
    <div class="row below">
      <Button icon={ThumbsUp} label="Vote up" {...button('up')} />
      <Button icon={ThumbsDown} label="Vote down" {...button('down')} />
      <small class="muted" aria-live="polite">
        {vote ? `You voted ${vote}.` : vote === null && 'How is it? You have one vote.'}
      </small>
    </div>
  )
}
