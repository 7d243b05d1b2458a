/** Puts units of an item into the cart, or says what the buyer has to choose first. */
import { ShoppingBag } from 'lucide-preact'
import { useRef, useState } from 'preact/hooks'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { newKey } from '../../kit/client-runtime.ts'
import { Button, Notice } from '../../kit/components.tsx'
import { useAction } from '../../kit/loading.tsx'
import { hasCode, isolated, isUndecided, listed, problemText } from '../../kit/words.ts'
import { isAllPaused, useLasting, WhilePaused } from '../banner.tsx'
import { buyer, cart, changeCart, linesInCart, session } from '../buyer.ts'
import { changeGuestLine } from '../cart/guest-cart.ts'
import { noteChange } from '../catalog.ts'
import { Stepper } from '../stepper.tsx'
import { availabilityOf } from './choice.ts'
import type { Picking } from './picker.tsx'

type Props = {
  readonly item: Pick<ItemBody, 'id' | 'quantity'>
  /** Without the values of a variant. */
  readonly title: string
  /** Of a variant: `M / Blue`. */
  readonly values: string | undefined
  /** The page does not show all of this item yet. */
  readonly isLoading: boolean
  reload(): void
}

function refusalText(error: unknown): string {
  return hasCode(error, 'ITEM_NOT_FOUND') ? 'This is no longer for sale.' : problemText(error)
}

function Refusal({ error }: { readonly error: unknown }) {
  // A purchase that is not paid keeps the cart locked until the buyer does something.
  if (hasCode(error, 'PURCHASE_IN_PROGRESS') && cart.value?.paymentProvider === 'stripe') {
    return (
      <Notice tone="warning">
        You have a checkout in progress. <a href="/cart">Pay or cancel</a>, and then add this.
      </Notice>
    )
  }
  return <Notice tone="bad">{refusalText(error)}</Notice>
}

export function AddToCart({ item, title, values, isLoading, reload }: Props) {
  const [units, setUnits] = useState(1)
  const { isBusy, error, run } = useAction((error) => {
    if (!hasCode(error, 'OUT_OF_STOCK')) return
    // Otherwise the page might get the same old number again.
    noteChange()
    reload()
  })
  const refusal = useLasting(error)
  const inCart = linesInCart().find(({ itemId }) => itemId === item.id)?.quantity ?? 0
  const left = item.quantity - inCart
  const wanted = Math.max(1, Math.min(units, left))
  /** Kept while a request has no answer, so that trying again does not add the units twice. */
  const attempt = useRef<{ readonly units: number; readonly idempotencyKey: string }>(undefined)
  const add = () =>
    run(async () => {
      if (session.holder.value === undefined) {
        const line = { itemId: item.id, name: values ? `${title}, ${values}` : title }
        return changeGuestLine(line, (quantity) => Math.min(quantity + wanted, item.quantity))
      }
      if (attempt.current?.units !== wanted)
        attempt.current = { units: wanted, idempotencyKey: newKey() }
      const { idempotencyKey } = attempt.current
      await changeCart(() => buyer.addToCart(item.id, wanted, { idempotencyKey })).catch(
        (error) => {
          if (!isUndecided(error)) attempt.current = undefined
          throw error
        },
      )
      attempt.current = undefined
    })
  const toCart = (
    <a class="button" href="/cart">
      Go to cart
    </a>
  )
  return (
    <>
      {item.quantity > 0 && (
        <div class="row add">
          <Stepper label="Quantity" value={wanted} max={left} onChange={setUnits} />
          <Button
            look="primary"
            icon={ShoppingBag}
            isBusy={isBusy}
            isOff={isLoading || left <= 0 || isAllPaused()}
            onClick={add}
          >
            Add to cart
          </Button>
        </div>
      )}
      {item.quantity > 0 && <WhilePaused action="add this" />}
      {refusal !== undefined && <Refusal error={refusal} />}
      {inCart > 0 && (
        <Notice tone="good" action={toCart}>
          You have {inCart} in your cart{values && `: ${isolated(values)}`}.
          {left === 0 && ' That is all there is in stock.'}
        </Notice>
      )}
    </>
  )
}

/** Stands in the place of AddToCart while the choice names no variant. */
export function ChooseFirst({ picking: { range, choice } }: { readonly picking: Picking }) {
  const [isAsked, setAsked] = useState(false)
  if (availabilityOf(range, choice) === 'missing') {
    return <Notice tone="warning">This combination is unavailable. Choose another.</Notice>
  }
  const open = range.options.filter((_, place) => choice[place] === undefined)
  const ask = (): void => {
    setAsked(true)
    document.querySelector<HTMLElement>('.picker fieldset:not(:has(:checked)) input')?.focus()
  }
  return (
    <>
      <div class="row add">
        <Button look="primary" icon={ShoppingBag} isOff={isAllPaused()} onClick={ask}>
          Add to cart
        </Button>
      </div>
      <WhilePaused action="add this" />
      {isAsked && (
        <Notice tone="warning">
          First choose: {listed(open.map(({ name }) => isolated(name)))}.
        </Notice>
      )}
    </>
  )
}
