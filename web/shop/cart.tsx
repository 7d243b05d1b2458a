/** The cart. Whatever has changed about an item is explained at its line, with a way to solve it. */
import { ShoppingBag, Trash2 } from 'lucide-preact'
import type { ComponentChildren } from 'preact'
import { useEffect } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import type { CartBody, CartLineBody } from '../../buyer/api.ts'
import { NeedsAccount } from '../kit/account.tsx'
import { Button, Empty, Notice } from '../kit/components.tsx'
import { Heading, toastProblem } from '../kit/frame.tsx'
import { Loaded, useAction, useLoad } from '../kit/loading.tsx'
import { moneyText } from '../kit/market.ts'
import { counted, isolated } from '../kit/words.ts'
import { buyer, cart, changeCart, loadCart, session, unitsInCart } from './buyer.ts'
import { isUnanswered } from './buying.ts'
import { BoughtTogether, Line } from './items.tsx'
import { OtherPurchases, wouldBuyTwice } from './other-purchases.tsx'
import { Stepper } from './stepper.tsx'

type Props = { readonly seen: CartBody }

/** A price that has fallen stops nobody. */
export const isBlocked = (seen: CartBody): boolean =>
  seen.purchaseId !== null ||
  wouldBuyTwice(seen) ||
  seen.problems.some(({ code }) => code !== 'PRICE_FELL')

/** At today's prices. A buyer pays a higher one only after accepting it. */
export const totalText = ({ lines }: CartBody): string =>
  moneyText({
    amount: lines.reduce((sum, line) => sum + line.currentPrice.amount * line.quantity, 0),
  })

export function CartPage() {
  return (
    <WithCart title="Your cart">
      {(seen) => (
        <>
          <div class="with-side">
            <div class="card">
              <CartLines seen={seen} canEdit />
            </div>
            <div class="card stack">
              <Total seen={seen} />
              {isBlocked(seen) ? (
                <p class="muted">You can check out once the notes on this page are settled.</p>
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
  readonly children: (seen: CartBody) => ComponentChildren
}

/** A page about a cart that has something in it. */
export function WithCart(props: WithCartProps) {
  return (
    <NeedsAccount session={session} title={props.title} reason="Log in to see your cart.">
      <Heading title={props.title} />
      <LoadedCart {...props} />
    </NeedsAccount>
  )
}

function LoadedCart({ children }: WithCartProps) {
  const loading = useLoad('', loadCart)
  const { route } = useLocation()
  const purchaseId = loading.value?.purchaseId
  // As after a reload while paying. That page waits for the outcome.
  useEffect(() => void (purchaseId && route(`/purchases/${purchaseId}`, true)), [purchaseId, route])
  return (
    <Loaded from={{ ...loading, value: loading.value && cart.value }}>
      {(seen) =>
        seen.lines.length === 0 ? (
          <Empty icon={ShoppingBag} title="Your cart is empty">
            {isUnanswered() ? (
              <p>
                Your last payment got no answer, but may have gone through.{' '}
                <a href="/purchases">See your purchases.</a>
              </p>
            ) : (
              <p>
                What you have paid for, on any device, is in <a href="/purchases">your history</a>.
              </p>
            )}
            <a class="button primary" href="/">
              Look around
            </a>
          </Empty>
        ) : (
          <>
            {seen.purchaseId !== null && (
              <Notice tone="warning">
                This cart is being bought right now.{' '}
                <a href={`/purchases/${seen.purchaseId}`}>See how far that is.</a>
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
  return (
    <p class="row spread total">
      <span>Total for {counted(unitsInCart(), 'unit')}</span>
      <strong class="figure">{totalText(seen)}</strong>
    </p>
  )
}

export function CartLines({ seen, canEdit = false }: Props & { readonly canEdit?: boolean }) {
  return (
    <ul class="lines">
      {seen.lines.map((line) => (
        <CartLine key={line.itemId} seen={seen} line={line} canEdit={canEdit} />
      ))}
    </ul>
  )
}

/** The servers take differences. So it asks first: another window may have changed the line. */
async function withUnits(itemId: string, units: number): Promise<CartBody> {
  const now = await buyer.cart()
  const more = units - (now.lines.find((line) => line.itemId === itemId)?.quantity ?? 0)
  if (more === 0) return now
  return await (more > 0 ? buyer.addToCart(itemId, more) : buyer.removeFromCart(itemId, -more))
}

/** One click accepts all new prices and names of the cart, so the button says how many. */
function acceptText({ problems }: CartBody): string {
  const changes = problems.filter(({ code }) => code === 'PRICE_ROSE')
  const what = changes.some(({ renamed }) => renamed) ? 'change' : 'new price'
  return changes.length > 1 ? `Accept all ${counted(changes.length, what)}` : `Accept the ${what}`
}

function CartLine({
  seen,
  line,
  canEdit,
}: Props & { readonly line: CartLineBody; readonly canEdit: boolean }) {
  const { itemId, name, quantity, available, price, currentPrice } = line
  const { isBusy, run } = useAction(toastProblem)
  const change = (call: () => Promise<CartBody>) => run(() => changeCart(call))
  const remove = () => change(() => withUnits(itemId, 0))
  const setUnits = (units: number) => change(() => withUnits(itemId, units))
  const prices = `from ${moneyText(price)} to ${moneyText(currentPrice)}`
  const accept = { way: acceptText(seen), solve: () => change(() => buyer.acceptPrices(seen)) }
  const explanations = {
    SOLD_OUT: { text: 'This has sold out since you added it.', way: 'Take it out', solve: remove },
    UNREACHABLE: {
      text: line.soldBy
        ? `${line.soldBy} sells this, and cannot be reached right now.`
        : 'This item cannot be reached right now.',
      way: 'Take it out',
      solve: remove,
    },
    TOO_FEW: {
      text: `Only ${available} left, and you have ${quantity} in your cart.`,
      way: `Take ${available}`,
      solve: () => setUnits(available),
    },
    PRICE_ROSE: { text: `The price has risen ${prices}.`, ...accept },
  }
  const notes = seen.problems
    .filter((problem) => problem.itemId === itemId)
    .map(({ code, renamed, message }) => {
      if (code === 'PRICE_FELL')
        return (
          <Notice key={code} tone="good">
            The price has fallen {prices}.
          </Notice>
        )
      if (code === 'UNDELIVERABLE') return null
      const { text, way, solve } = renamed ? { text: message, ...accept } : explanations[code]
      return (
        <Notice
          key={renamed ? 'renamed' : code}
          tone="warning"
          action={
            <Button isBusy={isBusy} onClick={solve}>
              {way}
            </Button>
          }
        >
          {text}
        </Notice>
      )
    })
  return (
    <Line {...line} amount={currentPrice.amount}>
      {canEdit && (
        <div class="row spread below">
          <Stepper
            label={`Units of ${isolated(name)}`}
            value={quantity}
            max={Math.max(available, quantity)}
            isBusy={isBusy}
            onChange={setUnits}
          />
          <Button
            look="quiet"
            icon={Trash2}
            label={`Take out ${isolated(name)}`}
            isOff={isBusy}
            onClick={remove}
          />
        </div>
      )}
      {seen.purchaseId === null && notes}
    </Line>
  )
}
