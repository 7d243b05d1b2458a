/** What all three sites say about refunds, and about the money of lines and returns. */
import { BANK_REASON, FOREIGN_REASON } from '../../../common/orders/refunds.ts'
import type { RefundBody } from '../../../roles/api/bodies.ts'
import { reductionOf } from '../../../roles/api/order-money.ts'
import {
  goodsText,
  type OrderLine,
  type OrderReturn,
  stageOf,
} from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { moneyText } from '../market.ts'
import { type NamedLines, nameIn, unitsTexts } from '../orders.tsx'
import { isolated, listed } from '../words.ts'

function amountText(reason: RefundBody['reason']): string {
  if (reason === BANK_REASON) return 'a payment dispute'
  return reason === FOREIGN_REASON ? 'a refund by the marketplace' : 'a price reduction'
}

/** What a refund is for: `2 × Shirt and shipping`. */
export function refundedText(
  lines: NamedLines,
  { postage, adjustment, ...refund }: RefundBody,
): string {
  const change = adjustment?.amount ?? 0
  const parts = [
    ...unitsTexts(lines, refund.lines),
    ...(postage ? ['shipping'] : []),
    ...(change > 0 ? [amountText(refund.reason)] : []),
  ]
  return listed(parts) + (change < 0 ? ', less other refunds' : '')
}

/** `Shirt: $3.00 · Shipping: $5.00`. Empty if that would only repeat the units and the total. */
export function sharesText(lines: NamedLines, refund: RefundBody): string {
  const { amounts = [], postage } = refund
  const shares = [
    ...amounts.map(({ itemId, amount }) => `${nameIn(lines, itemId)}: ${moneyText(amount)}`),
    ...(postage ? [`Shipping: ${moneyText(postage)}`] : []),
  ]
  const isObvious = shares.length === 1 && (refund.lines.length > 0 || lines.length === 1)
  return amounts.length === 0 || isObvious ? '' : shares.join(' · ')
}

/** The refunds and reversals of a purchase in one list, oldest first. */
export function withReversals(purchase: {
  readonly refunds: readonly RefundBody[]
  readonly reversals?: readonly RefundBody[] | undefined
}): RefundBody[] {
  const { refunds, reversals = [] } = purchase
  // A reversal may have the same time as the refund that follows it, and must stay before that.
  return [...reversals, ...refunds].sort((a, b) => a.createdAt.localeCompare(b.createdAt))
}

/** Empty unless amounts have left less of the line than the price of its units. */
export const lineMoneyText = (line: OrderLine): string =>
  reductionOf(line) > 0 ? `${moneyText(line.refundable)} left to refund` : ''

/** For the seller and the operator. Empty unless the return has an amount, or lacks its shipping. */
export function returnMoneyText(orderReturn: OrderReturn): string {
  const { amount, refundable } = orderReturn
  if (amount === undefined) return shippingText(orderReturn)
  const got =
    refundable.amount > 0
      ? `${moneyText(amount)} refunded so far, ${moneyText(refundable)} left.`
      : `${moneyText(amount)} refunded. ${goodsText(orderReturn, 'seller')}`
  return `${got} ${shippingText(orderReturn)}`.trim()
}

/** Empty unless a return asks for the shipping, and has not got it. */
export function shippingText(orderReturn: OrderReturn): string {
  if (orderReturn.postage === undefined || stageOf(orderReturn) === 'withdrawn') return ''
  return orderReturn.state === 'requested'
    ? `The claim includes ${moneyText(orderReturn.postage)} for shipping.`
    : `The shipping of ${moneyText(orderReturn.postage)} is not refunded.`
}

type Event = { readonly title: string; readonly text: string; readonly at: string }

const outcomeWords = {
  failed: 'failed',
  bounced: 'came back',
  repeated: 'sent again',
  recorded: 'paid in another way',
} as const

/** What has become of the refunds of an order that have gone wrong, for its timeline. */
export function repaymentEvents({ repayments = [], atPickup }: OrderBody): Event[] {
  return repayments.map(({ outcome, amount, reason = '', reference, at }) => ({
    title: `Refund of ${moneyText(amount)} ${atPickup ? 'handed back' : outcomeWords[outcome]}`,
    text: reference ? `Reference: ${isolated(reference)}` : reason,
    at,
  }))
}
