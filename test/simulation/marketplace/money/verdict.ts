/**
 * The sum (rule E6), once all has settled:
 *
 *   charged − refunded = balances + paid out + commission + debt to partners + own share
 *
 * It is worked out twice: as the audit does, from Agora's rows, and from the accountant's books and
 * the bank's. Both must add up, and agree in every term, so that no term can hide a fault.
 */
import { HOUSE_SELLER } from '../../../../common/ids.ts'
import { allOf } from '../../../../common/ledger/entries.ts'
import { partnerOfReservation } from '../../../../common/trades.ts'
import { balances, orderBooks, partnerPayments } from '../../../../db-products/ledger/tables.ts'
import { type SellerOrderRow, sellerOrders } from '../../../../db-products/orders/tables.ts'
import { type SaleRow, sales } from '../../../../db-products/sales/tables.ts'
import { noTerms, type Terms, termsOf } from '../../../../operations/audit/equation.ts'
import { allBooksOf, type Market } from '../audit.ts'
import type { Owners } from '../watch.ts'
import type { Accountant } from './accountant.ts'
import { checkDocuments, creditedFor } from './documents.ts'
import { sumOf } from './expected.ts'
import type { Operators } from './operators.ts'
import type { MoneyPlan } from './plan.ts'

export type Business = Market & {
  readonly money: MoneyPlan
  readonly accountant: Accountant
  readonly operators: Operators
}

export type Closing = {
  readonly groupTimeMs: number
  /** What our buyers have paid for the goods of partners, and not got back. */
  readonly takenForPartners?: number
}

/** Lets all holding times pass, pays what is left, and checks the books. */
export async function closeBooks(business: Business, closing: Closing) {
  const { groups, accountant, operators, money } = business
  const tables: Owners = { all: (table) => groups.flatMap((group) => group.tables.all(table)) }
  for (const group of groups) {
    await accountant.moveTime(group.tables, closing.groupTimeMs + money.terms.holdMs)
  }
  await operators.finish()
  const terms = expectedTerms(business, tables, closing)
  const problems = [
    ...checkSum(terms, business, tables),
    ...checkDocuments(tables),
    ...checkReceipts(business, tables),
  ]
  for (const { seller_id, totals } of tables.all(balances)) {
    const { available } = allOf(totals)
    const isLeft = available > 0 && seller_id !== HOUSE_SELLER
    if (isLeft) problems.push(`M11: the last run has left ${available} to seller ${seller_id}`)
  }
  const named = Object.entries(terms).flatMap(([name, sum]) => (sum === 0 ? [] : `term ${name}`))
  return { problems, terms, reached: [...accountant.reached, ...named, money.currency.currency] }
}

function* checkSum(expected: Terms, business: Business, tables: Owners): Generator<string> {
  const { charged, refunded, ...others } = expected
  const explained = sumOf(Object.values(others), (amount) => amount)
  if (charged - refunded !== explained) {
    yield `E6: ${charged} − ${refunded} is not the sum of ${JSON.stringify(others)}`
  }
  const audited = termsOf({
    purchases: allBooksOf(business),
    balances: tables.all(balances),
    partnerPayments: tables.all(partnerPayments),
  })
  for (const name of Object.keys(noTerms) as (keyof Terms)[]) {
    if (audited[name] === expected[name]) continue
    yield `E6: the audit has ${audited[name]} as ${name}, not ${expected[name]}`
  }
}

const keptIn = ({ price, quantity, refunded }: SaleRow): number => price * (quantity - refunded)

function expectedTerms(business: Business, tables: Owners, closing: Closing): Terms {
  const { payments, accountant, operators } = business
  const orders = tables.all(sellerOrders).filter(({ seller_id }) => seller_id !== null)
  const grossOf = (some: readonly SellerOrderRow[]): number => {
    const { goods, postage, atPickup } = accountant.worthOf(some)
    return goods + postage - atPickup
  }
  const inLedger = orders.filter(({ id }) => accountant.facts.has(id))
  const isEarlier = ({ purchase_id, seller_id }: SaleRow | SellerOrderRow): boolean =>
    !inLedger.some((one) => one.purchase_id === purchase_id && one.seller_id === seller_id)
  const paidFor = (isMeant: (row: SaleRow | SellerOrderRow) => boolean): number =>
    sumOf(tables.all(sales).filter(isMeant), keptIn) +
    sumOf(orders.filter(isMeant), (one) =>
      one.postage_state === 'refunded' ? 0 : one.postage - (one.rebates?.refunded.postage ?? 0),
    )
  const soldToPartners = paidFor((row) => partnerOfReservation(row.purchase_id) !== undefined)
  const ownItems = grossOf(orders.filter(({ seller_id }) => seller_id === HOUSE_SELLER))
  const commission =
    accountant.worthOf(orders).commission +
    sumOf(tables.all(balances), (one) => accountant.seller(one.seller_id).lateCommission)
  const adjusted = sumOf(tables.all(balances), (one) => accountant.seller(one.seller_id).adjusted)
  const paidIn = sumOf(tables.all(balances), (one) => accountant.seller(one.seller_id).paidIn)
  const paidOut = sumOf([...operators.bank.values()], ({ fate, amount }) =>
    fate.at(-1) === 'paid' ? amount : 0,
  )
  const paidToSellers = paidOut - paidIn
  const { paidToPartners } = accountant
  return {
    ...noTerms,
    charged: sumOf([...payments.ledger.values()], ({ payment, amount }) =>
      payment.status === 'APPROVED' ? amount : 0,
    ),
    refunded: sumOf(payments.repaid, ({ amount }) => amount.amount),
    balances: grossOf(orders) - ownItems - commission + adjusted - paidToSellers,
    paidToSellers,
    paidToPartners,
    commission,
    ownItems,
    debtToPartners: (closing.takenForPartners ?? 0) - soldToPartners - paidToPartners,
    earlierSales: paidFor(isEarlier),
    adjustments: 0 - adjusted,
  }
}

/** M17: each order has a receipt with the rate of its day. Credit notes are what was refunded. */
function* checkReceipts({ accountant, payments }: Business, tables: Owners): Generator<string> {
  const orders = tables.all(sellerOrders)
  for (const [id, { taxPpm }] of accountant.facts) {
    if (accountant.cashbooks.get(id)?.isPaid === false) continue
    const books = tables.all(orderBooks).find(({ order_id }) => order_id === id)
    const rate = books && (books.issuer?.taxPpm ?? 0)
    if (rate !== taxPpm) yield `M17: the receipt of order ${id} has the rate ${rate}, not ${taxPpm}`
  }
  for (const reference of payments.ledger.keys()) {
    const own = orders.filter(({ purchase_id }) => purchase_id === reference)
    if (own.length === 0 || !own.every(({ id }) => accountant.facts.has(id))) continue
    const sold = tables.all(sales).filter(({ purchase_id }) => purchase_id === reference)
    // Another group may have sold its part before the ledger began.
    if (sold.length !== sumOf(own, ({ lines }) => lines.length)) continue
    const credited = sumOf(own, (order) => creditedFor(order, tables))
    const repaid = sumOf(payments.repaid, ({ paymentReference, amount }) =>
      paymentReference === reference ? amount.amount : 0,
    )
    if (credited !== repaid) yield `M17: ${reference} has credit notes for ${credited} of ${repaid}`
  }
}
