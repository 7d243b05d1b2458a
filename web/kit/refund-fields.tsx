/** The fields in which a seller or the operator chooses what to refund of an order, or of a return. */
import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import {
  capped,
  leftOf,
  postageFreedBy,
  postageLeftOf,
  worthOf,
} from '../../roles/api/order-money.ts'
import { claimedIn, keptOf, type OrderReturn, openOf } from '../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../roles/api/orders.ts'
import { UnitFields, useChosenUnits } from './chosen-units.tsx'
import { Choice } from './components.tsx'
import { moneyText, settings } from './market.ts'
import { amountFrom, MoneyField } from './money-field.tsx'

type Typed = {
  readonly text: string
  readonly setText: (text: string) => void
  readonly most: number
  /** In minor units. 0 for an empty field. Undefined: the text is wrong. */
  readonly amount: number | undefined
}

function useTyped(most: number): Typed {
  const [text, setText] = useState('')
  const amount = /^\s*0*([.,]0*)?\s*$/.test(text) ? 0 : amountFrom(text)
  return {
    text,
    setText,
    most,
    amount: amount !== undefined && amount <= most ? amount : undefined,
  }
}

type TypedProps = { readonly label: string; readonly hint: string; readonly typed: Typed }

function TypedField({ label, hint, typed }: TypedProps) {
  const most = moneyText({ amount: typed.most })
  return (
    <MoneyField
      label={`${label} in ${settings.currency}`}
      value={typed.text}
      hint={`${hint} At most ${most}.`}
      problem={typed.amount === undefined ? `Enter an amount up to ${most}.` : undefined}
      onText={typed.setText}
    />
  )
}

type CheckProps = {
  readonly label: string
  readonly isOn: boolean
  readonly onChange: (isOn: boolean) => void
}

export function Check({ label, isOn, onChange }: CheckProps) {
  return (
    <label class="tick">
      <input
        type="checkbox"
        checked={isOn}
        onChange={(event) => onChange(event.currentTarget.checked)}
      />
      {label}
    </label>
  )
}

/** A partner can be told only of units, and of a whole postage. */
const isShared = ({ soldBy, boughtAt }: OrderBody): boolean => (soldBy ?? boughtAt) !== undefined

/** `chosen` is undefined while a field is wrong, or nothing is chosen. Amounts are minor units. */
type Fields<Chosen> = {
  readonly chosen: (Chosen & { readonly total: number }) | undefined
  readonly fields: ComponentChildren
}

type OrderRefund = {
  readonly shipped?: OrderUnits[number][]
  readonly open?: OrderUnits[number][]
  readonly postage?: number
  readonly amount?: number
  readonly restock: boolean
}

export function useOrderRefund(order: OrderBody, isFixed: boolean): Fields<OrderRefund> {
  const shipped = useChosenUnits(order, { usual: [], most: keptOf(order) })
  const open = useChosenUnits(order, { usual: [], most: openOf(order) })
  const [restock, setRestock] = useState(false)
  const postage = useTyped(postageLeftOf(order))
  const freed = order.isRestored || order.soldBy ? 0 : postageFreedBy(order, open.units)
  const goods = worthOf(order, [...shipped.units, ...open.units])
  const others = goods + Math.max(freed, postage.amount ?? 0)
  const amount = useTyped(Math.max(0, leftOf(order) - others))
  const isRight =
    shipped.isRight && open.isRight && postage.amount !== undefined && amount.amount !== undefined
  const chosen = {
    ...(shipped.units.length > 0 && { shipped: [...shipped.units] }),
    ...(open.units.length > 0 && { open: [...open.units] }),
    ...(postage.amount && { postage: postage.amount }),
    ...(amount.amount && { amount: amount.amount }),
  }
  const total = capped(order, others + (amount.amount ?? 0))
  const fields = (
    <fieldset class="stack bare" aria-label="What to refund" disabled={isFixed}>
      {shipped.rows.length > 0 && <UnitFields legend="Shipped items" chosen={shipped} mayBeNone />}
      {open.rows.length > 0 && (
        <UnitFields legend="Unshipped items, to cancel" chosen={open} mayBeNone />
      )}
      {goods > 0 && <Check label="Restock items" isOn={restock} onChange={setRestock} />}
      {postage.most > 0 && (
        <TypedField
          label="Shipping"
          typed={postage}
          hint={freed > 0 ? `${moneyText({ amount: freed })} goes back in any case.` : 'Optional.'}
        />
      )}
      {!isShared(order) && (
        <TypedField label="An amount" typed={amount} hint="Optional, such as for a scratch." />
      )}
    </fieldset>
  )
  const isChosen = isRight && Object.keys(chosen).length > 0
  return { chosen: isChosen ? { ...chosen, restock, total } : undefined, fields }
}

type ReturnRefund = {
  readonly restock: boolean
  readonly withPostage?: true
  readonly amount?: number
}

const extents = [
  ['price', 'The price'],
  ['amount', 'An amount'],
] as const

export function useReturnRefund(
  order: OrderBody,
  claim: OrderReturn,
  isFixed: boolean,
): Fields<ReturnRefund> {
  const [extent, setExtent] = useState('price')
  const [restock, setRestock] = useState(false)
  const [withPostage, setWithPostage] = useState(false)
  const postage = withPostage ? postageLeftOf(order) : 0
  const typed = useTyped(Math.max(0, leftOf(order) - postage))
  const isPrice = extent === 'price'
  const goods = isPrice ? worthOf(order, claimedIn(order, claim)) : typed.amount || undefined
  const fields = (
    <fieldset class="stack bare" aria-label="What to refund" disabled={isFixed}>
      {!isShared(order) && (
        <Choice label="How much" value={extent} options={extents} onChange={setExtent} />
      )}
      {isPrice ? (
        <Check label="Restock items" isOn={restock} onChange={setRestock} />
      ) : (
        <TypedField label="Amount" typed={typed} hint="The buyer keeps the items." />
      )}
      {postageLeftOf(order) > 0 && (
        <Check
          label={`Also refund ${moneyText({ amount: postageLeftOf(order) })} for shipping`}
          isOn={withPostage}
          onChange={setWithPostage}
        />
      )}
    </fieldset>
  )
  if (goods === undefined) return { chosen: undefined, fields }
  const request = {
    restock: isPrice && restock,
    ...(withPostage && { withPostage }),
    ...(!isPrice && { amount: goods }),
  }
  return { chosen: { ...request, total: capped(order, goods + postage) }, fields }
}

const sources = [
  ['shipped', 'Shipped'],
  ['open', 'Not shipped'],
] as const

/** For the refund of a sale whose order has both. Nothing is chosen at first. */
export function SourceChoice(props: {
  readonly from: string
  readonly onChange: (from: string) => void
}) {
  return (
    <>
      <p>Some items are shipped, and some are not. Which do you mean?</p>
      <Choice label="Which items" value={props.from} options={sources} onChange={props.onChange} />
    </>
  )
}

/** `amount`: see postageFollowing(). */
export function FollowingPostage({ amount }: { readonly amount: number }) {
  if (amount === 0) return null
  return <p>Fewer items are shipped, so {moneyText({ amount })} for shipping goes back, too.</p>
}
