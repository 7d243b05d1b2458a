/**
 * Keeps the ledger in step with an order, in the command that changes the order. It also issues the
 * receipt and the credit notes. No caller says what to book: it books the difference between what
 * the order is worth now (worth.ts), and what was booked for it before.
 *
 * Take two mugs of 10.00, with a commission of 10 %:
 * - The sale books 18.00 as pending. They become available when the mugs' holding time ends.
 * - A refund of one mug is decided: 9.00 are pending again, so that no payout takes them.
 * - The buyer has the 10.00: the seller loses these 9.00, and the marketplace 1.00 of commission.
 */
import { isDeepStrictEqual } from 'node:util'
import { addAmounts, allOf, type SomeAmounts } from '../../common/ledger/entries.ts'
import type { LegalDetails } from '../../common/ledger/payouts.ts'
import { parseRate, shareOf, WHOLE_PPM } from '../../common/ledger/rates.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import type { SaleTerms } from '../declare.ts'
import { itemAt } from '../items/tables.ts'
import { asPaid } from '../orders/at-pickup.ts'
import { amountsBy, byLine } from '../orders/money/amounts.ts'
import { rulesOf } from '../orders/money/versions.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import type { SaleRow } from '../sales/tables.ts'
import { book, findPayee, itemsNote, showInLedger } from './book.ts'
import { creditTaxesOf040 } from './older-taxes.ts'
import { drawDocumentNumber } from './restored.ts'
import { creditNotes, orderBooks, type OrderBooksRow, releases } from './tables.ts'
import { type CreditedTaxes, creditTaxes, taxesAtSale } from './taxes.ts'
import { worthOf } from './worth.ts'

type OwnOrder = SellerOrderRow & { readonly seller_id: number }

/** For an order that has just been paid. */
export async function openBooks(
  order: OwnOrder,
  terms: SaleTerms,
  tables: TableSession,
): Promise<void> {
  const { id: order_id, seller_id, lines } = order
  const { commission_ppm, legal } = await findPayee(seller_id, tables)
  const ppm = order.at_pickup?.commissionPpm ?? commission_ppm ?? terms.commissionPpm
  const commissions = lines.map(({ price, quantity }) => shareOf(price * quantity, ppm, WHOLE_PPM))
  const reference = await drawDocumentNumber('receipt', order, tables)
  const booked = worthOf(order, { commissions, released: 0 })
  tables.put(orderBooks, {
    order_id,
    commissions,
    hold_ms: terms.holdMs,
    receipt_number: reference,
    ...(await taxationOf(order, legal, tables)),
    shipments: 0,
    released: 0,
    credited: lines.map(() => 0),
    booked,
    held: null,
    credited_amounts: null,
  })
  const note = itemsNote(lines.filter(({ quantity }) => quantity > 0))
  await book({ seller_id, kind: 'sale', order_id, reference, note, change: booked }, tables)
}

/** No item has a rate in a log from before there were rates, so its entries write the same row. */
async function taxationOf(
  { lines, postage }: OwnOrder,
  legal: LegalDetails | null,
  tables: TableSession,
): Promise<Pick<OrderBooksRow, 'issuer' | 'tax_rates' | 'taxes_left'>> {
  // A private seller charges no tax, and buyers never see its legal details.
  if (legal === null || legal.isTrader === false) {
    return { issuer: null, tax_rates: null, taxes_left: null }
  }
  const rates: number[] = []
  for (const { serial } of lines) {
    const { details } = await itemAt(serial, tables)
    rates.push(parseRate(details?.taxRate ?? '') ?? legal.taxPpm)
  }
  if (new Set(rates).size > 1) {
    return { issuer: legal, tax_rates: rates, taxes_left: taxesAtSale({ lines, rates }, postage) }
  }
  // A single rate is stored as the issuer's, as in the rows of 0.3.0.
  const issuer = { ...legal, taxPpm: rates[0] ?? legal.taxPpm }
  return { issuer, tax_rates: null, taxes_left: null }
}

/** Call it after every change of an order. `ended`: the holding time of this shipment. */
export async function bookChanges(
  { seller_id, ...rest }: SellerOrderRow,
  tables: TableSession,
  ended?: { readonly shipment: number; readonly atMs: number },
): Promise<void> {
  const before =
    seller_id === null ? undefined : await tables.get(orderBooks, { order_id: rest.id })
  if (seller_id === null || before === undefined || rest.mode === 'set_aside') return
  const order = asPaid({ ...rest, seller_id })
  const shipments = order.shipments.length
  await beginHoldingTimes(order, before, tables)
  const released =
    before.hold_ms === 0 ? shipments : Math.max(before.released, ended?.shipment ?? 0)
  const { heldOf } = await rulesOf(tables)
  const taxesOf = (await isGroupAt('0.5.0', tables)) ? creditTaxes : creditTaxesOf040
  const credited_amounts = order.rebates?.refunded.lines ?? null
  const moved = { ...before, shipments, released, held: heldOf(order), credited_amounts }
  const booked = worthOf(order, moved)
  const change = addAmounts(booked, before.booked, -1)
  const isChanged = Object.keys(change).length > 0
  if (!isChanged && isDeepStrictEqual(moved, before)) return
  const after = { ...moved, credited: order.lines.map(({ refunded }) => refunded), booked }
  const taxes = change.goods || change.postage ? taxesOf({ order, before, after }) : undefined
  tables.put(orderBooks, taxes ? { ...after, taxes_left: taxes.left } : after)
  if (taxes) await bookRefund(order, { before, after, change, taxes }, tables)
  else if (isChanged) {
    const kind = allOf(change).available > 0 ? 'release' : 'hold'
    const about = { order_id: order.id, reference: before.receipt_number }
    await book({ seller_id, kind, ...about, change, ...(ended && { at_ms: ended.atMs }) }, tables)
  }
}

/** The earliest due time in `releases`, or 0. With it, an idle group runs no SQL to find none. */
export const nextRelease = 'next release'

async function beginHoldingTimes(
  { id: order_id, shipments }: OwnOrder,
  { hold_ms, shipments: known }: OrderBooksRow,
  tables: TableSession,
): Promise<void> {
  for (const [place, { atMs }] of hold_ms > 0 ? shipments.slice(known).entries() : []) {
    const due_at_ms = atMs + hold_ms
    tables.put(releases, { order_id, shipment: known + place + 1, due_at_ms })
    const earliest = (await lastNumber(nextRelease, tables)) || Infinity
    if (due_at_ms < earliest) tables.put(counters, { name: nextRelease, value: due_at_ms })
  }
}

type Refunded = {
  readonly before: OrderBooksRow
  readonly after: OrderBooksRow
  readonly change: SomeAmounts
  readonly taxes: CreditedTaxes
}

const REVERSAL_NOTE = 'A lost dispute was won after all'

/** Books the change as a refund, and issues its credit note. */
async function bookRefund(
  { id: order_id, seller_id, lines: all }: OwnOrder,
  { before, after, change, taxes }: Refunded,
  tables: TableSession,
): Promise<void> {
  const lines = all
    .map((line, place) => ({ ...line, quantity: line.refunded - (before.credited[place] ?? 0) }))
    .filter(({ quantity }) => quantity > 0)
  const number = await drawDocumentNumber('credit note', { id: order_id, seller_id }, tables)
  const [now, earlier] = [byLine(after.credited_amounts), byLine(before.credited_amounts)]
  const amounts = amountsBy(all, (line) => now(line) - earlier(line))
  const isReversal = allOf(change).goods + allOf(change).postage > 0
  const note = isReversal ? REVERSAL_NOTE : itemsNote(lines)
  const entry = await book(
    { seller_id, kind: 'refund', order_id, reference: number, note, change },
    tables,
  )
  const adjustment = lines.reduce(
    (rest, one) => rest - one.price * one.quantity,
    -(change.goods ?? 0),
  )
  tables.put(creditNotes, {
    order_id,
    entry_id: entry.id,
    number,
    issued_at_ms: entry.at_ms,
    lines: lines.map(({ serial, quantity }) => ({ serial, quantity })),
    postage: allOf(before.booked).postage - allOf(after.booked).postage,
    tax: taxes.tax,
    adjustment: adjustment || null,
    taxes: taxes.parts,
    amounts: amounts.length > 0 ? amounts : null,
    is_reversal: isReversal || null,
  })
}

/**
 * The ledger has never owed anything for an older sale, so its refund is only shown. `refunded`: the
 * sale, with the units of this refund. A sale of 0.2.0 has no order.
 */
export async function showIfEarlier(
  refunded: SaleRow,
  order: SellerOrderRow | undefined,
  tables: TableSession,
): Promise<void> {
  if (order && (order.at_pickup || (await tables.get(orderBooks, { order_id: order.id })))) return
  const { seller_id, purchase_id: reference } = refunded
  const entry = { seller_id, kind: 'earlier_refund', reference, sign: -1 } as const
  await showInLedger({ ...entry, lines: [refunded] }, tables)
}
