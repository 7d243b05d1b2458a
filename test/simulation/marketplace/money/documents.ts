/** What must hold of the rows of a ledger, whatever has led to them. Each violation is a sentence. */
import { isDeepStrictEqual } from 'node:util'
import { allOf, amountNames } from '../../../../common/ledger/entries.ts'
import {
  balances,
  creditNotes,
  entries,
  orderBooks,
} from '../../../../db-products/ledger/tables.ts'
import { type SellerOrderRow, sellerOrders } from '../../../../db-products/orders/tables.ts'
import { countIn } from '../orders/changes.ts'
import type { Owners } from '../watch.ts'
import { portion, sumOf } from './expected.ts'

export function checkDocuments(tables: Owners): string[] {
  return [...checkEntries(tables), ...checkNumbers(tables), ...checkCreditNotes(tables)]
}

/** M5. */
function* checkEntries(tables: Owners): Generator<string> {
  const inOrder = tables.all(entries).sort((a, b) => a.id - b.id)
  for (const { seller_id, totals: balance } of tables.all(balances)) {
    const sums = { ...allOf({}) }
    for (const { id, change, totals } of inOrder.filter((one) => one.seller_id === seller_id)) {
      for (const name of amountNames) sums[name] += change[name] ?? 0
      if (!isDeepStrictEqual(allOf(totals), sums)) yield `M5: entry ${id} has wrong totals`
    }
    if (!isDeepStrictEqual(allOf(balance), sums))
      yield `M5: seller ${seller_id} has a wrong balance`
  }
}

export const numbersIn = (tables: Owners): string[] => [
  ...tables.all(orderBooks).map(({ receipt_number }) => receipt_number),
  ...tables.all(creditNotes).map(({ number }) => number),
]

/** M17, M18: the receipts and the credit notes of each seller and series count from 1. */
function* checkNumbers(tables: Owners): Generator<string> {
  for (const [prefix, own] of Map.groupBy(numbersIn(tables), (number) => number.slice(0, -6))) {
    const isRunning = own.sort().every((number, n) => Number(number.slice(prefix.length)) === n + 1)
    if (!isRunning) yield `M17: the numbers ${own.join(', ')} have a gap or a repeat`
  }
}

/** The total of the credit notes of an order. */
export function creditedFor({ id, lines }: SellerOrderRow, tables: Owners): number {
  const notes = tables.all(creditNotes).filter(({ order_id }) => order_id === id)
  const units = notes.flatMap((note) => note.lines)
  const goods = sumOf(lines, ({ serial, price }) => price * countIn(units, serial))
  return goods + sumOf(notes, ({ postage, adjustment }) => postage + (adjustment ?? 0))
}

/** M17: the credit notes have what the buyer has got back, with the tax in that. */
function* checkCreditNotes(tables: Owners): Generator<string> {
  for (const { order_id: id, issuer } of tables.all(orderBooks)) {
    const order = tables.all(sellerOrders).find((one) => one.id === id) as SellerOrderRow
    const { lines, postage, postage_state, rebates, at_pickup } = order
    const refunded =
      (postage_state === 'refunded' ? postage : (rebates?.refunded.postage ?? 0)) +
      (rebates?.refunded.adjustment ?? 0) +
      sumOf(
        lines,
        (one) => one.price * (one.refunded - countIn(at_pickup?.unpaid ?? [], one.serial)),
      )
    const credited = creditedFor(order, tables)
    if (credited !== refunded)
      yield `M17: order ${id} has credit notes for ${credited} of ${refunded}`
    const ppm = issuer?.taxPpm ?? 0
    const taxIn = (amount: number): number => portion(amount, ppm, 1_000_000 + ppm)
    const tax = sumOf(tables.all(creditNotes), (note) => (note.order_id === id ? note.tax : 0))
    const wanted = taxIn(refunded)
    if (tax !== wanted)
      yield `M17: the credit notes of order ${id} have ${tax} of tax, not ${wanted}`
  }
}
