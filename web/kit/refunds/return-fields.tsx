/** The fields in which a seller or the operator chooses what a return gets. */
import { useState } from 'preact/hooks'
import { capped, leftOf, postageLeftOf } from '../../../roles/api/order-money.ts'
import { requestedIn, goodsText, type OrderReturn } from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { takesAllBack } from '../../../roles/api/withdrawal.ts'
import { Check, Choice, Notice } from '../components.tsx'
import { moneyText } from '../market.ts'
import { type Fields, isShared, TypedField, useTyped } from './fields.tsx'
import { returnMoneyText } from './words.ts'

type ReturnRefund = {
  readonly restock: boolean
  readonly withPostage?: boolean
  readonly amount?: number
}

type Options = {
  readonly isFixed?: boolean
  /** It cannot get only a part. */
  readonly isWhole?: boolean
  /** Says what follows if the return gets only a part. */
  readonly afterPart: string
}

export function useReturnRefund(
  order: OrderBody,
  orderReturn: OrderReturn,
  { isFixed = false, isWhole = false, afterPart }: Options,
): Fields<ReturnRefund> {
  const [extent, setExtent] = useState('price')
  const [restock, setRestock] = useState(false)
  const left = orderReturn.refundable.amount
  const isRequested = orderReturn.postage !== undefined
  const [isTicked, setWithPostage] = useState(isRequested)
  const isOwed = takesAllBack(order, orderReturn) && postageLeftOf(order) > 0
  const withPostage = isTicked || isOwed
  const postage = withPostage ? postageLeftOf(order) : 0
  const typed = useTyped(Math.max(0, Math.min(leftOf(order) - postage, left)))
  const isPrice = extent === 'price'
  const goods = isPrice ? left : typed.amount || undefined
  const isPart = (!isPrice && (goods ?? 0) < left) || (isRequested && !withPostage)
  // The return as it will be after this answer: only one with an amount leaves the goods.
  const { amount: _, ...answered } = orderReturn
  const fate = goodsText(
    isPrice ? answered : { ...orderReturn, amount: orderReturn.refundable },
    'seller',
  )
  const extents = [
    ['price', orderReturn.amount ? 'The rest' : 'The price'],
    ['amount', 'An amount'],
  ] as const
  const fields = (
    <fieldset class="stack bare" aria-label="What to refund" disabled={isFixed}>
      {orderReturn.amount && <p>{returnMoneyText(orderReturn)}</p>}
      {!isShared(order) && !isWhole && left > 0 && (
        <Choice label="How much" value={extent} options={extents} onChange={setExtent} />
      )}
      {isPrice ? (
        <>
          <p class="muted">{fate}</p>
          {requestedIn(order, orderReturn).length > 0 && (
            <Check label="Restock items" isOn={restock} onChange={setRestock} />
          )}
        </>
      ) : (
        <TypedField label="Amount" typed={typed} hint={fate} />
      )}
      {isPart && !isShared(order) && <Notice tone="plain">{afterPart}</Notice>}
      {isOwed && (
        <p class="muted">
          The buyer returns all of the order, so the refund includes{' '}
          {moneyText({ amount: postage })} for shipping.
        </p>
      )}
      {postageLeftOf(order) > 0 && !isOwed && (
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
    ...((withPostage || isRequested) && { withPostage }),
    ...(!isPrice && { amount: goods }),
  }
  return { chosen: { ...request, total: capped(order, goods + postage) }, fields }
}
