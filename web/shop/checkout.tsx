/** The checkout: the delivery first, then the cart as it is bought, and the payment last. */
import { LockKeyhole, ShoppingBag } from 'lucide-preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import table from 'virtual:address-table'
import type { CartBody } from '../../buyer/api.ts'
import type { Card } from '../../common/card.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import { isRestricted, WhyNot } from '../kit/account/standing.tsx'
import { Button, Form, Notice } from '../kit/components.tsx'
import { toast } from '../kit/frame.tsx'
import { LegalNote } from '../kit/legal/pages.tsx'
import { useAction } from '../kit/loading.tsx'
import { paymentMode } from '../kit/payment-mode.tsx'
import { isAllPaused, isClosed, useLasting, WhilePaused } from './banner.tsx'
import { cart, session } from './buyer.ts'
import { buy, isUnanswered } from './buying.ts'
import { GuestCheckout } from './cart/guest-page.tsx'
import { wantedAgain } from './cart/other-purchases.tsx'
import { CartPage, isBlocked, Total, totalText, WithCart } from './cart/page.tsx'
import { Sellers } from './cart/sellers.tsx'
import { missingIn } from './delivery/address-rules.ts'
import { DeliveryStep } from './delivery/step.tsx'
import { type Delivering, useDelivery } from './delivery/use-delivery.ts'
import { entries, keep } from './entries.ts'
import { ForShops, readForShops, useOwnEmail } from './for-shops.tsx'
import { CardFields, testCardOf } from './paying/card-fields.tsx'
import { justBegun } from './paying/unpaid.tsx'
import { useWayToPay, WayToPay } from './paying/way.tsx'
import { explain, isAboutCart, isMended } from './refusals.ts'

export function CheckoutPage() {
  // The cart says why, and nobody signs up or types an address in vain.
  if (isClosed()) return <CartPage />
  return (
    <WithCart title="Checkout" forGuests={<GuestCheckout />}>
      {(seen) => <Steps seen={seen} />}
    </WithCart>
  )
}

function Steps({ seen }: { readonly seen: CartBody }) {
  const delivering = useCompletion(seen, useDelivery(seen))
  return (
    <div class="checkout">
      <div class="stack wide">
        <section class="card stack" aria-label="Delivery" aria-busy={delivering.isBusy}>
          <h2>Delivery</h2>
          <DeliveryStep seen={seen} delivering={delivering} />
        </section>
        <section class="card stack" aria-label="Order summary">
          <div class="row spread">
            <h2>Order summary</h2>
            <a href="/cart">Edit cart</a>
          </div>
          <Sellers seen={seen} />
          <Total seen={seen} />
        </section>
      </div>
      <Payment seen={seen} delivering={delivering} />
    </div>
  )
}

/** A refusal because of the cart leads to the note that says why, and stands until that is mended. */
function useRefusal(seen: CartBody) {
  const [refused, setRefused] = useState<{ readonly cart: CartBody }>()
  const stands = refused !== undefined && !isMended(refused.cart, seen)
  useEffect(() => {
    if (!stands) return setRefused(undefined)
    // On a phone, the note is far above the button that was pressed.
    const note = document.querySelector('.checkout .notice.warning button')?.closest('.notice')
    note?.scrollIntoView({ block: 'center' })
  }, [refused, stands])
  return { stands, note: () => setRefused({ cart: cart.value ?? seen }) }
}

type PaymentProps = { readonly seen: CartBody; readonly delivering: Delivering }

function Payment({ seen, delivering }: PaymentProps) {
  const [way, setWay] = useWayToPay(seen)
  const isHosted = way === 'hosted'
  const [card, setCard] = useState(
    () => entries().card ?? testCardOf(session.holder.value?.name ?? ''),
  )
  const changeCard = (card: Card): void => {
    keep({ card })
    setCard(card)
  }
  const { route } = useLocation()
  const refusal = useRefusal(seen)
  const ownEmail = useOwnEmail()
  const { isBusy, error, run } = useAction((error) => {
    if (isAboutCart(error)) refusal.note()
    // By now its lines have left the cart, and this page with them.
    if (!(error instanceof ApiProblem) || error.code !== 'ALREADY_BOUGHT') return
    toast('This was already bought, so you have not paid for it a second time.')
    route(`/purchases/${error.body.purchaseId}`, true)
  })
  // A click into a window also loads the cart anew, which may change the amount under the finger.
  const pressed = useRef<CartBody>(undefined)
  const notePress = (): void => {
    pressed.current = seen
  }
  const pay = (text: (name: string) => string) =>
    run(async () => {
      const shown = pressed.current ?? seen
      pressed.current = undefined
      const id = await buy(shown, { card, hosted: undefined, pickup: 'at pickup' as const }[way], {
        inAdditionTo: wantedAgain.value,
        forSellers: readForShops(shown, text),
      })
      keep({ purchaseId: id })
      justBegun.value = id
      route(`/purchases/${id}`, true)
    })
  const isRepeat = !isBusy && isUnanswered(seen)
  const lasting = useLasting(error)
  const isOver = isAboutCart(error) && !refusal.stands
  const problem = isRepeat ? noAnswer[way] : explain(isOver ? undefined : lasting, seen)
  const isLoading = delivering.isBusy || ownEmail === undefined
  const isOff =
    isBusy ||
    isAllPaused() ||
    ((isBlocked(seen) || isRestricted(session) || isLoading) && !isRepeat)
  const payText =
    way === 'pickup'
      ? `Order now, and pay ${totalText(seen)} at pickup`
      : `Pay ${totalText(seen)}${isHosted ? ' with Stripe' : ''}`
  const busyText = way === 'card' ? 'Paying …' : 'Reserving your items …'
  if (!delivering.isFinal && !isRepeat && !isBusy) {
    return (
      <section class="card stack" aria-label="Payment">
        <h2>Payment</h2>
        {problem && <Notice tone="bad">{problem}</Notice>}
        <p class="muted">Choose a delivery method to continue.</p>
      </section>
    )
  }
  return (
    <section class="card stack" aria-label="Payment">
      <h2>Payment</h2>
      <Form onSubmit={pay}>
        <ForShops {...{ seen, ownEmail, error }} isFixed={isBusy || isRepeat} />
        <WayToPay {...{ seen, way }} onChange={isBusy || isRepeat ? undefined : setWay} />
        {isHosted && paymentMode.value === 'test' && (
          <Notice tone="warning">
            Test mode: no card is charged. Do not enter a real card on Stripe’s page, but 4242 4242
            4242 4242.
          </Notice>
        )}
        {isHosted && (
          <p>
            You pay on Stripe’s page, and then come back here. Your items are reserved meanwhile,
            and we never see your card number.
          </p>
        )}
        {way === 'card' && <CardFields card={card} error={error} onChange={changeCard} />}
        {problem && <Notice tone="bad">{problem}</Notice>}
        {isBlocked(seen) && !isBusy && !isRepeat && (
          <p class="muted">Review the notes in your order summary to continue.</p>
        )}
        <WhyNot session={session} action="pay" />
        <WhilePaused action="pay" />
        <LegalNote before={way === 'pickup' ? 'you order' : 'you pay'} />
        <div class="stack" onPointerDown={isOff ? undefined : notePress}>
          <Button
            type="submit"
            look="primary"
            icon={way === 'pickup' ? ShoppingBag : LockKeyhole}
            isBusy={isBusy}
            isOff={isOff}
          >
            {isBusy ? busyText : isRepeat ? 'Try again' : payText}
          </Button>
        </div>
      </Form>
    </section>
  )
}

const noAnswer = {
  card: 'The marketplace has not answered, so we do not know yet whether you have bought this. It is safe to try again: you cannot be charged twice.',
  hosted: 'The marketplace has not answered. You have paid nothing, and can try again.',
  pickup:
    'The marketplace has not answered, so we do not know yet whether you have ordered this. It is safe to try again: you cannot order it twice.',
}

/**
 * Has the buyer complete a remembered address, which a program may have given without a postcode.
 * While the cart's address lacks something, the form opens with it, and the payment waits.
 */
function useCompletion({ delivery }: CartBody, delivering: Delivering): Delivering {
  /** The buyer has closed the form of this address, to choose another one. */
  const [closedId, setClosedId] = useState<string>()
  const { addressId, isAllCollected, written, write } = delivering
  const { address, contact } = delivery ?? {}
  // Whoever comes back to that address gets its form again.
  useEffect(() => setClosedId(undefined), [addressId])
  if (!address || isAllCollected || missingIn(address, table).length === 0) return delivering
  const incomplete = { ...address, contact, replaces: addressId }
  return {
    ...delivering,
    isFinal: false,
    written: written ?? (closedId === addressId ? undefined : incomplete),
    write(draft) {
      setClosedId(addressId)
      write(draft)
    },
  }
}
