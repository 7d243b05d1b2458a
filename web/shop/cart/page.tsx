/** The cart, and what it has in common with the checkout. */
import { ShoppingBag } from 'lucide-preact'
import { type ComponentChildren, Fragment } from 'preact'
import { useEffect } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import type { CartBody } from '../../../buyer/api.ts'
import { isRestricted, WhyNot } from '../../kit/account/standing.tsx'
import { Button, Empty, Notice } from '../../kit/components.tsx'
import { Heading } from '../../kit/frame.tsx'
import { Loaded, useLoad } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { counted, isolated, listed } from '../../kit/words.ts'
import { isClosed, WhileClosed } from '../banner.tsx'
import { cart, dismissNotes, loadCart, notJoined, session, unitsInCart } from '../buyer.ts'
import { isUnanswered } from '../buying.ts'
import { isDeliverable, preselectDelivery } from '../delivery/choice.ts'
import { BoughtTogether } from '../items.tsx'
import { GuestCart } from './guest-page.tsx'
import { OtherPurchases, wouldBuyTwice } from './other-purchases.tsx'
import { goodsOf, postageOf, Sellers } from './sellers.tsx'

type Props = { readonly seen: CartBody }

/** A price that has fallen stops nobody, and the delivery is settled at the checkout. */
export const isBlocked = (seen: CartBody): boolean =>
  seen.purchaseId !== null ||
  wouldBuyTwice(seen) ||
  seen.problems.some(({ code }) => code !== 'PRICE_FELL' && code !== 'UNDELIVERABLE')

const allPostage = ({ sellers }: CartBody): number =>
  sellers.reduce((sum, seller) => sum + (postageOf(seller) ?? 0), 0)

/** At today's prices and postage. A buyer pays higher ones only after accepting them. */
export const totalText = (seen: CartBody): string =>
  moneyText({ amount: goodsOf(seen.lines) + allPostage(seen) })

export function CartPage() {
  return (
    <WithCart title="Your cart" forGuests={<GuestCart />}>
      {(seen) => (
        <>
          <div class="with-side">
            <div class="stack">
              <Sellers seen={seen} canEdit />
            </div>
            <div class="card stack">
              <Total seen={seen} />
              {isClosed() ? (
                <WhileClosed />
              ) : isRestricted(session) ? (
                <WhyNot session={session} action="check out" />
              ) : isBlocked(seen) ? (
                <p class="muted">Review the notes above to continue to checkout.</p>
              ) : (
                <a class="button primary" href="/checkout">
                  Check out
                </a>
              )}
              <small class="muted">Nothing is reserved until you pay.</small>
            </div>
          </div>
          <BoughtTogether itemIds={seen.lines.map(({ itemId }) => itemId)} />
        </>
      )}
    </WithCart>
  )
}

type WithCartProps = {
  readonly title: string
  readonly forGuests: ComponentChildren
  readonly children: (seen: CartBody) => ComponentChildren
}

/** A page about a cart that has something in it. */
export function WithCart(props: WithCartProps) {
  const holder = session.holder.value
  return (
    <>
      <Heading title={props.title} />
      {holder === undefined ? (
        props.forGuests
      ) : (
        <Fragment key={holder.token}>
          <NotJoined />
          <LoadedCart {...props} />
        </Fragment>
      )}
    </>
  )
}

function LoadedCart({ children }: WithCartProps) {
  const loading = useLoad('', loadCart)
  const { route } = useLocation()
  const purchaseId = loading.value?.purchaseId
  // As after a reload while paying. That page waits for the outcome.
  useEffect(() => void (purchaseId && route(`/purchases/${purchaseId}`, true)), [purchaseId, route])
  // If that fails, the checkout asks.
  useEffect(
    () => void (loading.value && preselectDelivery(loading.value).catch(() => undefined)),
    [loading.value],
  )
  return (
    <Loaded from={{ ...loading, value: loading.value && cart.value }}>
      {(seen) =>
        seen.lines.length === 0 ? (
          <Empty icon={ShoppingBag} title="Your cart is empty">
            {isUnanswered() ? (
              <p>
                Your last payment got no answer, but may have gone through.{' '}
                <a href="/orders">See your orders.</a>
              </p>
            ) : (
              <p>
                What you have paid for, on any device, is in <a href="/orders">your orders</a>.
              </p>
            )}
            <a class="button primary" href="/">
              Start shopping
            </a>
          </Empty>
        ) : (
          <>
            {seen.purchaseId !== null && (
              <Notice tone="warning">
                Your order is being processed.{' '}
                <a href={`/purchases/${seen.purchaseId}`}>
                  {seen.paymentProvider === 'stripe' ? 'Pay or cancel.' : 'View its status.'}
                </a>
              </Notice>
            )}
            {seen.purchaseId === null && <OtherPurchases seen={seen} />}
            {children(seen)}
          </>
        )
      }
    </Loaded>
  )
}

export function Total({ seen }: Props) {
  const postage = allPostage(seen)
  return (
    <div class="stack tight">
      {postage > 0 && (
        <>
          <p class="row spread muted">
            Subtotal <span class="figure">{moneyText({ amount: goodsOf(seen.lines) })}</span>
          </p>
          <p class="row spread muted">
            Shipping <span class="figure">{moneyText({ amount: postage })}</span>
          </p>
        </>
      )}
      <p class="row spread total">
        <span>Total ({counted(unitsInCart(), 'item')})</span>
        <strong class="figure">{totalText(seen)}</strong>
      </p>
      <small class="muted">Prices include any tax.</small>
      {!isDeliverable(seen) && <small class="muted">Shipping is calculated at checkout.</small>}
    </div>
  )
}

/** Tells a buyer which items from before the login are not in the cart, and why. */
function NotJoined() {
  const { notes = [], waiting = [] } = notJoined.value ?? {}
  return (
    <>
      {notes.length > 0 && (
        <Notice tone="warning" action={<Button onClick={dismissNotes}>OK</Button>}>
          <strong>Not everything could be added to your cart.</strong>
          {[...new Set(notes)].map((note) => (
            <p key={note}>{note}</p>
          ))}
        </Notice>
      )}
      {waiting.length > 0 && (
        <Notice tone="plain">
          {listed(waiting.map(({ name }) => isolated(name)))} will be added to your cart as soon as
          that is possible.
        </Notice>
      )}
    </>
  )
}
