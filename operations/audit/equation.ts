/**
 * The money equation (rule E6), from plain records. All amounts are minor units.
 *
 *   charged − refunded = balances + paid out + commission + debt to partners + own share
 *
 * Nothing can read a busy marketplace at one moment. So the equation is a sum of *pieces*, each of
 * which holds by itself: one for each purchase, one for each seller, and one for each payment for a
 * statement. No term is a remainder, except what is left of a lost payment that was decided.
 */
import { HOUSE_SELLER, parsePurchaseId } from '../../common/ids.ts'
import { allOf, type Amounts, owedIn, type SomeAmounts } from '../../common/ledger/entries.ts'
import { creditedIn } from '../../common/lost-payments.ts'
import { postageLeftIn, senderOf, sumOfPostage } from '../../common/orders/shipping.ts'
import { isOpen, isRefundOpen } from '../../common/purchase-states.ts'
import {
  type GroupBooks,
  ordersIn,
  type Order,
  postageRepaidIn,
  type PurchaseBooks,
  senderIn,
  unitsOf,
  withItemId,
} from './checks/books.ts'
import { endedIn, endedPaymentOf } from './checks/lost.ts'
import { sum } from './difference.ts'

/** What the marketplace itself sells or bears. What it bears is negative. */
const noOwnShare = {
  /** Goods and postage of seller 0. */
  ownItems: 0,
  /** Sales from before the ledger, less their refunds. */
  earlierSales: 0,
  /** What the operator has taken from balances, less what was added. */
  adjustments: 0,
  /** Refunds to our buyers that a partner has not taken over. */
  refundsForPartners: 0,
  /** What a partner has cancelled, and our buyer has yet to get back. */
  owedToBuyers: 0,
  /** Postage and debts that are left of purchases and sales that a restore has lost. */
  lostInRestores: 0,
}

export const noTerms = {
  charged: 0,
  refunded: 0,
  /** Pending, available, and in payouts that are open. */
  balances: 0,
  /** Less what sellers have paid us. */
  paidToSellers: 0,
  /** For statements, less what partners have paid us. */
  paidToPartners: 0,
  commission: 0,
  /** Less what partners owe us. */
  debtToPartners: 0,
  ...noOwnShare,
  /**
   * A purchase adds what its orders have booked, and a seller subtracts what the ledger has. So it
   * ends at 0, unless purchases were under way while the pieces were read.
   */
  underWay: 0,
}

export type Terms = Readonly<typeof noTerms>

export const ownShareParts = Object.keys(noOwnShare) as readonly (keyof typeof noOwnShare)[]

export function addTerms(pieces: readonly Partial<Terms>[]): Terms {
  const names = Object.keys(noTerms) as (keyof Terms)[]
  const sums = names.map((name) => [name, sum(pieces, (piece) => piece[name] ?? 0)])
  return Object.fromEntries(sums) as Terms
}

export const ownShareIn = (terms: Terms): number => sum(ownShareParts, (part) => terms[part])

/** The left side less the right side. It is 0 for each sound piece. */
export function unexplainedIn(terms: Terms): number {
  const { charged, refunded, balances, paidToSellers, paidToPartners } = terms
  const owedOrPaid = balances + paidToSellers + paidToPartners + terms.debtToPartners
  return charged - refunded - owedOrPaid - terms.commission - ownShareIn(terms) - terms.underWay
}

export type BalanceRecord = { readonly seller_id: number; readonly totals: SomeAmounts }

/** What buyers have paid to the marketplace. What they pay at a pickup is not in the equation. */
const takenIn = ({ goods, postage, atPickup }: Amounts): number => goods + postage - atPickup

export function termsOfSeller({ seller_id, totals }: BalanceRecord): Terms {
  const all = allOf(totals)
  return addTerms([
    seller_id === HOUSE_SELLER ? { ownItems: owedIn(all) } : { balances: owedIn(all) },
    { paidToSellers: all.paidOut - all.paidIn },
    { commission: all.commission, adjustments: -all.adjusted, underWay: -takenIn(all) },
  ])
}

/** `amount`: what we have paid. Negative: what we have got. */
export function termsOfPartnerPayment({ amount }: { readonly amount: number }): Terms {
  return addTerms([{ paidToPartners: amount, debtToPartners: -amount }])
}

/** Each step of a purchase or a refund is taken before it is recorded, so only these add up. */
export function isFinished({ purchase, refunds }: PurchaseBooks): boolean {
  return !(purchase && isOpen(purchase.state)) && !refunds.some(({ state }) => isRefundOpen(state))
}

/** Also for the purchase of a partner's buyer. An order at a portal is paid past Agora. */
export function termsOfPurchase(books: PurchaseBooks): Terms {
  const recorded = termsOfRecords(books)
  if (books.lost === undefined) return recorded
  return addTerms([recorded, ...termsOfLost(books, recorded)])
}

/** Sellers have their credits as adjustments, which the payment covers instead of the marketplace. */
function termsOfLost(books: PurchaseBooks, recorded: Terms): Partial<Terms>[] {
  const { refunds, otherCheckouts = [] } = books
  const own = endedPaymentOf(books)
  return endedIn(books).map((lost) => {
    const { kind, state, amountLeft, checkoutId } = lost
    const adjustments = creditedIn(lost.credits)
    if (lost === own) {
      // The records lack what has gone back at Stripe itself, by a refund or a lost dispute.
      const refunded = Math.max(0, recorded.charged - recorded.refunded - amountLeft)
      return {
        refunded,
        adjustments,
        lostInRestores: unexplainedIn(recorded) - refunded - adjustments,
      }
    }
    if (kind === 'refund') {
      const isRecorded = refunds.some((one) => one.id === lost.refundId && one.state !== 'failed')
      return isRecorded ? {} : { lostInRestores: -amountLeft }
    }
    const isSecond = state === 'kept' && otherCheckouts.some((one) => one.checkoutId === checkoutId)
    return isSecond
      ? { charged: amountLeft, adjustments, lostInRestores: amountLeft - adjustments }
      : {}
  })
}

function termsOfRecords(books: PurchaseBooks): Terms {
  const { id, payment, groups } = books
  if (id.startsWith('order:')) return noTerms
  const trades = groups.flatMap((group) => group.trades)
  const booked = groups.flatMap(({ orderBooks }) => orderBooks.map((one) => allOf(one.booked)))
  const underWay = sum(booked, takenIn)
  if (ordersIn(books).some(({ mode }) => mode === 'set_aside')) {
    // Its payment was a test. Only what another group has yet to set aside still counts as charged.
    return addTerms([{ charged: underWay, underWay }])
  }
  const isCharged = payment?.status === 'APPROVED'
  const isLost = parsePurchaseId(id) !== undefined && books.purchase?.state !== 'completed'
  return addTerms([
    {
      charged: isCharged ? payment.amount : 0,
      refunded: isCharged ? sum(payment.refunds, ({ amount }) => amount) + paidElsewhere(books) : 0,
      debtToPartners: sum(trades, ({ side, amount }) => (side === 'buying' ? amount : -amount)),
      earlierSales: sum(groups, earlierSalesIn),
      underWay,
      lostInRestores: isLost ? -stillOwedFor(books) : postageWithoutSale(books),
    },
    ...(isLost ? [] : aheadOfBuyer(books)).map((amount) =>
      amount > 0 ? { owedToBuyers: amount } : { refundsForPartners: amount },
    ),
  ])
}

/** Such as by the buyer's bank, after a dispute. */
function paidElsewhere({ refunds }: PurchaseBooks): number {
  return sum(refunds, ({ state, decision, total }) =>
    state === 'completed' && decision?.isPaidElsewhere ? total.amount : 0,
  )
}

const adjustedIn = ({ rebates }: Order): number => rebates?.refunded.adjustment ?? 0

/** What is left of an order apart from its units. */
const postageKeptIn = (order: Order): number =>
  order.origin === null && !order.at_pickup
    ? order.postage - postageRepaidIn(order) - adjustedIn(order)
    : 0

function earlierSalesIn({ sales, trades, sellerOrders, orderBooks }: GroupBooks): number {
  const inLedger = sellerOrders.filter(
    ({ id, at_pickup }) => at_pickup || orderBooks.some((one) => one.order_id === id),
  )
  const earlier = sales.filter((sale) => !inLedger.some((one) => one.seller_id === sale.seller_id))
  const traded = trades.flatMap(({ side, lines }) => (side === 'selling' ? lines : []))
  const goods = sum(earlier.map(withItemId), ({ itemId, quantity, refunded, price }) => {
    // A store's order from before version 12 lowers its trade, but not its sale.
    const cancelled = traded.find((line) => line.itemId === itemId)?.cancelled ?? 0
    return (quantity - Math.max(refunded, cancelled)) * price
  })
  return goods + sum(sellerOrders, (order) => (inLedger.includes(order) ? 0 : postageKeptIn(order)))
}

/** For each line and parcel of a partner: what it has cancelled, less what our buyer has got back. */
function aheadOfBuyer({ groups, refunds }: PurchaseBooks): number[] {
  const made = refunds.filter(({ state }) => state === 'completed')
  const units = made.flatMap(({ lines }) => lines)
  const postage = made.flatMap((refund) => refund.postage ?? [])
  const bought = groups
    .flatMap(({ trades }) => trades)
    .filter(({ side, state }) => side === 'buying' && state === 'sold')
  const ofCopies = ordersIn({ groups }).flatMap((order) => (order.origin ? -adjustedIn(order) : []))
  const ofTrades = bought.flatMap(({ partner, lines, parcels }) => [
    ...lines.map(
      ({ copyId = '', cancelled, price }) => (cancelled - unitsOf(copyId, units)) * price,
    ),
    ...(parcels ?? []).map((parcel) => {
      const repaid = postage.filter(({ sender }) => sender === senderOf(parcel.sellerId, partner))
      return (parcel.isPostageRefunded ? parcel.postage : 0) - sumOfPostage(repaid)
    }),
  ])
  return [...ofTrades, ...ofCopies]
}

/** Its buyer has all the money back, but a seller may have spent the postage. */
function stillOwedFor(books: PurchaseBooks): number {
  const trades = books.groups.flatMap((group) => group.trades)
  return sum(ordersIn(books), postageKeptIn) + sum(trades, ({ amount }) => amount)
}

/** `./agora settle` gives up a sale whose units are refunded, even if its postage is not. */
function postageWithoutSale(books: PurchaseBooks): number {
  if (!books.groups.some(({ reservation }) => reservation?.state === 'released')) return 0
  const senders = new Set(ordersIn(books).map(senderIn))
  const kept = postageLeftIn(books.purchase ?? {})
  return sumOfPostage(kept.filter(({ sender }) => !senders.has(sender)))
}

/** All that a marketplace has recorded. */
type Records = {
  readonly purchases: readonly PurchaseBooks[]
  /** Of all products groups, with seller 0. */
  readonly balances: readonly BalanceRecord[]
  readonly partnerPayments: readonly { readonly amount: number }[]
}

export function termsOf({ purchases, balances, partnerPayments }: Records): Terms {
  return addTerms([
    ...purchases.filter(isFinished).map(termsOfPurchase),
    ...balances.map(termsOfSeller),
    ...partnerPayments.map(termsOfPartnerPayment),
  ])
}

/** The equation itself, for a marketplace in which nothing is under way. */
export function addsUpAtRest(terms: Terms): boolean {
  return unexplainedIn(terms) === 0 && terms.underWay === 0
}
