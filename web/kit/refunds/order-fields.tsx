/** The fields in which a seller or the operator chooses what to refund of an order. */
import { useState } from 'preact/hooks'
import type { ItemAmount } from '../../../common/orders/refunds.ts'
import {
  capped,
  leftOf,
  postageFreedBy,
  postageLeftOf,
  refundForUnits,
  takenFromLine,
  worthOf,
} from '../../../roles/api/order-money.ts'
import { isAskedByBuyer, keptOf, openOf } from '../../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../../roles/api/orders.ts'
import { UnitFields, useChosenUnits } from '../chosen-units.tsx'
import { Select } from '../components.tsx'
import { moneyText } from '../market.ts'
import { abridged } from '../words.ts'
import { useAtStores } from './at-stores.tsx'
import { EarlierRefunds, type Fields, HandBack, isShared, TypedField, useTyped } from './fields.tsx'
import { type RefundedUnits, useRestock } from './restock.tsx'

type OrderRefund = {
  readonly shipped?: OrderUnits[number][]
  readonly open?: OrderUnits[number][]
  readonly postage?: number
  readonly amount?: number
  readonly amounts?: ItemAmount[]
  readonly restock: boolean
  readonly force?: true
}

/** What an amount can be for: the whole order, or the id of an item that has money left. */
function purposesOf({ lines }: OrderBody): (readonly [value: string, text: string])[] {
  const items = lines.filter(({ refundable }) => refundable.amount > 0)
  return [
    ['', 'The whole order'],
    ...items.map(({ itemId, name }) => [itemId, abridged(name)] as const),
  ]
}

/** The items of a partner are in its stock, so it decides about them. */
function kindOf(
  order: OrderBody,
  { shipped, open }: Readonly<Record<'shipped' | 'open', OrderUnits>>,
): RefundedUnits {
  if (order.soldBy || shipped.length + open.length === 0) return 'none'
  if (open.length === 0) return 'shipped'
  return shipped.length === 0 && isAskedByBuyer(order, open) ? 'asked' : 'open'
}

export function useOrderRefund(order: OrderBody, isFixed: boolean): Fields<OrderRefund> {
  const shipped = useChosenUnits(order, { usual: [], most: keptOf(order) })
  const open = useChosenUnits(order, { usual: [], most: openOf(order) })
  const [purpose, setPurpose] = useState('')
  const atStores = useAtStores(order, open.units, isFixed)
  const postage = useTyped(postageLeftOf(order))
  const units = { shipped: shipped.units, open: open.units }
  const { restock, field } = useRestock(kindOf(order, units), isFixed)
  const freed = order.isRestored || order.soldBy ? 0 : postageFreedBy(order, open.units)
  const goods = refundForUnits(order, units)
  const line = order.lines.find(({ itemId }) => itemId === purpose)
  const leftOfLine = line && line.refundable.amount - takenFromLine(order, line, units)
  const leftOfOrder = leftOf(order) - goods - Math.max(freed, postage.amount ?? 0)
  const typed = useTyped(Math.max(0, Math.min(leftOfOrder, leftOfLine ?? Infinity)))
  const { amount = 0 } = typed
  const isRight =
    shipped.isRight && open.isRight && postage.amount !== undefined && typed.amount !== undefined
  const chosen = {
    ...(shipped.units.length > 0 && { shipped: [...shipped.units] }),
    ...(open.units.length > 0 && { open: [...open.units], ...atStores.force }),
    ...(postage.amount && { postage: postage.amount }),
    ...(amount > 0 && (line ? { amounts: [{ itemId: line.itemId, amount }] } : { amount })),
  }
  // What the lines cannot give is taken from the postage (R8), and counts towards what is freed.
  const leftOfLines = Math.max(0, leftOf(order) - postageLeftOf(order) - goods)
  const excess = Math.max(0, amount - leftOfLines)
  const allPostage = Math.max(freed, (postage.amount ?? 0) + excess)
  const total = capped(order, goods + amount - excess + allPostage)
  const fields = (
    <fieldset class="stack bare" aria-label="What to refund" disabled={isFixed}>
      {shipped.rows.length > 0 && <UnitFields legend="Shipped items" chosen={shipped} mayBeNone />}
      {open.rows.length > 0 && (
        <UnitFields legend="Unshipped items, to cancel" chosen={open} mayBeNone />
      )}
      {atStores.fields}
      <EarlierRefunds amount={worthOf(order, [...shipped.units, ...open.units]) - goods} />
      <HandBack order={order} />
      {field}
      {postage.most > 0 && (
        <TypedField
          label="Shipping"
          typed={postage}
          hint={freed > 0 ? `${moneyText({ amount: freed })} goes back in any case.` : 'Optional.'}
        />
      )}
      {!isShared(order) && (
        <TypedField label="An amount" typed={typed} hint="Optional, such as for a scratch." />
      )}
      {!isShared(order) && order.lines.length > 1 && (
        <Select label="For" value={purpose} options={purposesOf(order)} onChange={setPurpose} />
      )}
    </fieldset>
  )
  const isChosen = isRight && Object.keys(chosen).length > 0 && restock !== undefined
  return {
    chosen: isChosen ? { ...chosen, restock, total } : undefined,
    fields,
  }
}
