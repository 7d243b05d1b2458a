/** A line of the cart. Whatever has changed about its item is explained, with a way to solve it. */
import { Trash2 } from 'lucide-preact'
import type { CartBody, CartLineBody } from '../../../buyer/api.ts'
import type { CartProblemCode } from '../../../buyer/api/bodies.ts'
import { Button, Notice } from '../../kit/components.tsx'
import { toastProblem } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { moneyText } from '../../kit/market.ts'
import { counted, isolated } from '../../kit/words.ts'
import { buyer, changeCart } from '../buyer.ts'
import { Line } from '../items.tsx'
import { Stepper } from '../stepper.tsx'

type Props = { readonly seen: CartBody }

/** The servers take differences. So it asks first: another window may have changed the line. */
export async function withUnits(itemId: string, units: number): Promise<CartBody> {
  const now = await buyer.cart()
  const more = units - (now.lines.find((line) => line.itemId === itemId)?.quantity ?? 0)
  if (more === 0) return now
  return await (more > 0 ? buyer.addToCart(itemId, more) : buyer.removeFromCart(itemId, -more))
}

/** One click accepts all new prices, names and postage of the cart, so the button says how many. */
export function acceptText({ problems }: CartBody): string {
  const changes = problems.filter(({ code }) => code === 'PRICE_ROSE')
  if (changes.length === 1 && changes[0]?.delivery) return 'Accept the new shipping cost'
  const what = changes.some(({ renamed, delivery }) => renamed || delivery) ? 'change' : 'new price'
  return changes.length > 1 ? `Accept all ${counted(changes.length, what)}` : `Accept the ${what}`
}

function soldOutText({ problems }: CartBody, itemId: string): string {
  const problem = problems.find((one) => one.itemId === itemId && one.code === 'SOLD_OUT')
  if (problem?.onHoliday) return 'This shop is on holiday. You can buy this when they are back.'
  return problem?.withdrawn
    ? 'This is no longer for sale.'
    : 'This has sold out since you added it.'
}

type QuantityProps = Pick<CartLineBody, 'name' | 'quantity' | 'available'> & {
  readonly isBusy?: boolean
  /** 0 removes the line. */
  readonly onChange: (quantity: number) => void
}

export function QuantityRow({
  name,
  quantity,
  available,
  isBusy = false,
  onChange,
}: QuantityProps) {
  return (
    <div class="row spread below">
      <Stepper
        label={`Quantity of ${isolated(name)}`}
        value={quantity}
        max={Math.max(available, quantity)}
        isBusy={isBusy}
        onChange={onChange}
      />
      <Button
        look="quiet"
        icon={Trash2}
        label={`Remove ${isolated(name)}`}
        isOff={isBusy}
        onClick={() => onChange(0)}
      />
    </div>
  )
}

export function CartLine({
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
  const takeOut = { way: 'Remove', solve: remove }
  const isWithdrawn = seen.problems.some((one) => one.itemId === itemId && one.withdrawn)
  const explanations: Partial<Record<CartProblemCode, typeof takeOut & { text: string }>> = {
    SOLD_OUT: { text: soldOutText(seen, itemId), ...takeOut },
    UNREACHABLE: {
      text: line.soldBy
        ? `${line.soldBy} sells this, and cannot be reached right now.`
        : 'This item cannot be reached right now.',
      ...takeOut,
    },
    TOO_FEW: {
      text: `Only ${available} left, and you have ${quantity} in your cart.`,
      way: `Change to ${available}`,
      solve: () => setUnits(available),
    },
    PRICE_ROSE: { text: `The price has gone up ${prices}.`, ...accept },
  }
  const notes = seen.problems
    .filter((problem) => problem.itemId === itemId && !problem.delivery)
    .map(({ code, renamed, message }) => {
      if (code === 'PRICE_FELL')
        return (
          <Notice key={code} tone="good">
            The price has gone down {prices}.
          </Notice>
        )
      const asTold = { text: message, ...(renamed ? accept : takeOut) }
      const { text, way, solve } = (!renamed && explanations[code]) || asTold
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
    <Line {...{ itemId, name, quantity }} amount={currentPrice.amount}>
      {canEdit && !isWithdrawn && (
        <QuantityRow {...{ name, quantity, available, isBusy }} onChange={setUnits} />
      )}
      {seen.purchaseId === null && notes}
    </Line>
  )
}
