/** The history of purchases, with votes. Further actions, such as refunds, go into `Receipt`. */
import { signal } from '@preact/signals'
import { ReceiptText, ThumbsDown, ThumbsUp } from 'lucide-preact'
import { useEffect } from 'preact/hooks'
import type { PurchaseBody } from '../../buyer/api.ts'
import { isOpen } from '../../common/purchase-states.ts'
import { NeedsAccount } from '../kit/account.tsx'
import { Badge, Button, Empty, Notice } from '../kit/components.tsx'
import { Heading, NotFound, toastProblem } from '../kit/frame.tsx'
import { Loaded, Paged, useAction, useLoad } from '../kit/loading.tsx'
import { moneyText, timeText } from '../kit/market.ts'
import { hasCode, sentence } from '../kit/words.ts'
import { buyer, loadCart, session } from './buyer.ts'
import { Line } from './items.tsx'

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
    <Loaded from={history}>
      {(first) => (
        <Paged
          first={first}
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
      )}
    </Loaded>
  )
}

export function PurchasePage({ id }: { readonly id: string }) {
  return (
    <NeedsAccount session={session} title="Your purchase" reason="Log in to see this purchase.">
      <Outcome id={id} />
    </NeedsAccount>
  )
}

const askAgainMs = 700

function Outcome({ id }: { readonly id: string }) {
  const loading = useLoad(id, async () => {
    const purchase = await session.call(() => buyer.getPurchase(id))
    if (!isOpen(purchase.state)) await loadCart().catch(() => undefined)
    return purchase
  })
  const { value, error, isBusy, reload } = loading
  const isWaiting = !isBusy && value !== undefined && isOpen(value.state)
  useEffect(() => {
    const timer = isWaiting ? setTimeout(reload, askAgainMs) : undefined
    return () => clearTimeout(timer)
  }, [isWaiting, reload])
  if (hasCode(error, 'PURCHASE_NOT_FOUND') || hasCode(error, 'INVALID_ARGUMENT'))
    return <NotFound />
  return (
    <>
      <Heading title={value?.state === 'completed' ? 'Thank you. It is yours.' : 'Your purchase'} />
      <Loaded from={loading}>
        {(purchase) => (
          <>
            {isOpen(purchase.state) && (
              <Notice tone="plain">
                This takes longer than usual. The purchase goes on even if you close this page.
              </Notice>
            )}
            <Receipt purchase={purchase} />
            <div class="row">
              <a class="button primary" href="/">
                Go on shopping
              </a>
              <a href="/purchases">All your purchases</a>
            </div>
          </>
        )}
      </Loaded>
    </>
  )
}

function Receipt({ purchase }: { readonly purchase: PurchaseBody }) {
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
          {isBought && <Badge tone="good">Paid</Badge>}
          {state === 'failed' && <Badge tone="bad">Not bought</Badge>}
          {isOpen(state) && <Badge tone="warning">Under way</Badge>}
          <strong class="figure">{moneyText(total)}</strong>
        </div>
      </div>
      {failure && (
        <p class="muted">{sentence(failure.message || 'It has failed')} You were not charged.</p>
      )}
      <ul class="lines">
        {lines.map(({ itemId, name, quantity, price }) => (
          <Line key={itemId} itemId={itemId} name={name} quantity={quantity} amount={price.amount}>
            {isBought && <Vote itemId={itemId} />}
          </Line>
        ))}
      </ul>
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
