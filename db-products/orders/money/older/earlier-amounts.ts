/**
 * Releases before 0.5.0 granted an amount for a whole order. Its share of each line is worked out
 * once, and only caps later refunds. The ledger goes on counting it as those releases did.
 */
import { addAmounts, allOf, type SomeAmounts } from '../../../../common/ledger/entries.ts'
import { shareOf } from '../../../../common/ledger/rates.ts'
import { divide, fill } from '../../../../common/ledger/shares.ts'
import { noRebate } from '../../../../common/orders/refunds.ts'
import type { Dispute, LineRebate, Return, SellerOrderRow } from '../../tables.ts'
import {
  addRebates,
  amountsBy,
  byLine,
  grantedOf,
  leftOfLines,
  type Paid,
  pricesOf,
  rebateOf,
  unspreadIn,
} from '../amounts.ts'
import type { News } from '../bank.ts'

const lacksLines = ({ amount, amounts }: Return): boolean => amount !== undefined && !amounts

/** The amount of a return is for the lines of that return. */
export function withReturnSpread<OrderReturn extends Pick<Return, 'lines' | 'amount' | 'amounts'>>(
  order: Pick<Paid, 'lines'>,
  orderReturn: OrderReturn,
): OrderReturn {
  if (orderReturn.amount === undefined || orderReturn.amounts) return orderReturn
  const prices = pricesOf(order, orderReturn.lines)
  const weights = prices.map(({ amount }) => amount)
  const shares = prices.length > 0 ? divide(orderReturn.amount, weights) : []
  return { ...orderReturn, amounts: amountsBy(prices, (_, place) => shares[place] ?? 0) }
}

/**
 * An amount goes to the lines of the returns that have got one, as far as these lines have money
 * left, and then to all lines. Returns the same object if the order has no such amount.
 */
export function withEarlierSpread<Order extends Paid>(order: Order): Order {
  const { rebates } = order
  if (!rebates || rebates.earlier) return order
  const unspread = unspreadIn(rebates.granted)
  const older = order.returns.filter(lacksLines)
  if (unspread <= 0 && older.length === 0) return order
  const left = byLine(leftOfLines(order))
  const requested = byLine(...older.map((one) => withReturnSpread(order, one).amounts))
  const ofReturns = order.lines.map((line) => Math.min(left(line), requested(line)))
  const shares = fill(unspread, ofReturns, order.lines.map(left))
  const earlier = amountsBy(order.lines, (_, place) => shares[place] ?? 0)
  const returns = order.returns.map((one) => withReturnSpread(order, one))
  return { ...order, returns, rebates: { ...rebates, earlier } }
}

/** Those releases did not record what a dispute has cost the seller, so the caller passes it. */
export function withEarlierCharge(
  order: SellerOrderRow,
  { disputeId, charged = 0 }: News,
): SellerOrderRow {
  if (!order.disputes) return order
  const disputes = order.disputes.map((one) =>
    one.id === disputeId ? charging(order, one, charged) : one,
  )
  return { ...order, disputes }
}

function charging(order: SellerOrderRow, dispute: Dispute, told: number): Dispute {
  const adjustment = Math.min(told, dispute.setOff, unspreadIn(grantedOf(order)))
  if (dispute.charged || dispute.borneBy !== 'seller' || adjustment <= 0) return dispute
  const earlier = order.rebates?.earlier ?? []
  const limits = earlier.map(({ amount }) => amount)
  const shares = fill(adjustment, limits)
  const spread = rebateOf(amountsBy(earlier, (_, place) => shares[place] ?? 0))
  return { ...dispute, paid: addRebates(spread, dispute.paid), charged: { ...spread, adjustment } }
}

type Rebates = Readonly<Record<'granted' | 'refunded', LineRebate>>

/**
 * The rebates as the ledger counts them. A line is negative where a refund got less because of an
 * earlier amount. That lowers the earlier amount instead, which is in no line of the ledger.
 */
export function bookedRebates({ rebates }: Partial<Pick<SellerOrderRow, 'rebates'>>): Rebates {
  if (!rebates?.earlier) return rebates ?? { granted: noRebate, refunded: noRebate }
  const positive = ({ lines = [], ...rebate }: LineRebate): LineRebate => ({
    ...rebate,
    lines: lines.filter(({ amount }) => amount > 0),
  })
  return { granted: positive(rebates.granted), refunded: positive(rebates.refunded) }
}

/** An earlier amount lowers the goods, and the commission in proportion. It is pending until paid. */
export function lessEarlierAmounts(worth: SomeAmounts, rebates: Rebates): SomeAmounts {
  const { goods, postage, commission, available: free } = allOf(worth)
  const commissionOn = (amount: number): number =>
    amount > 0 && goods > 0 ? shareOf(commission, Math.min(amount, goods), goods) : 0
  const refunded = unspreadIn(rebates.refunded)
  const left = { goods: goods - refunded, postage, commission: commission - commissionOn(refunded) }
  const net = left.goods + postage - left.commission
  const owed = Math.max(unspreadIn(rebates.granted), refunded, 0)
  const available = Math.max(0, Math.min(net, free - owed + commissionOn(owed)))
  return addAmounts({}, { ...left, available, pending: net - available })
}
