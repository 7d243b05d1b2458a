/** The queries for the receipt of an order and its credit notes. orders.ts issues them. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { isTestMoney } from '../../common/ledger/modes.ts'
import {
  CREDIT_NOTES_SHOWN_MAX,
  CREDIT_NOTES_SKIPPED_MAX,
  type LegalDetails,
} from '../../common/ledger/payouts.ts'
import { taxIn } from '../../common/ledger/rates.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import { reservationIdOf } from '../../common/trades.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { integer } from '../../replication/replica/requests.ts'
import { query, rowsIn } from '../declare.ts'
import * as field from '../fields.ts'
import type {
  Document__Output,
  IssuedReceipt__Output,
  LegalDetails__Output,
  ReceiptLine__Output,
} from '../gen/index.ts'
import { countOf } from '../items/units.ts'
import { isOwn, noOrder, ordersOfPurchaseSql, ownOrder } from '../orders/access.ts'
import { asPaid, isUnpaid } from '../orders/at-pickup.ts'
import { byLine } from '../orders/money/amounts.ts'
import { type SellerOrderRow, sellerOrders } from '../orders/tables.ts'
import { ofTrade } from '../trades/trades.ts'
import { type CreditNoteRow, orderBooks } from './tables.ts'
import { taxesAtSale, taxOfParts } from './taxes.ts'

const creditNotesSql = `
  SELECT * FROM state.credit_notes WHERE order_id = $1 AND is_reversal IS NULL
  ORDER BY entry_id OFFSET $2 LIMIT ${CREDIT_NOTES_SHOWN_MAX + 1}`

const reversalsSql = `
  SELECT * FROM state.credit_notes WHERE order_id = $1 AND is_reversal
  ORDER BY entry_id LIMIT ${orderLimits.disputes}`

/** A gRPC message has at most 4 MiB, and so has the JSON that a partner takes. */
const creditNotesBytesMax = 3_900_000
/** In a message, without its name. */
const lineBytesMax = 22
const taxPartBytesMax = 28

const bytesInMessage = ({ lines, adjustments, taxes }: Document__Output): number =>
  taxes.length * taxPartBytesMax +
  [...lines, ...adjustments].reduce(
    (sum, { name }) => sum + Buffer.byteLength(name) + lineBytesMax,
    0,
  )
/** Decoding the message adds this to each line that has a rate. */
const rateMarkBytes = ',"_taxPpm":"taxPpm"'.length
const bytesInJson = (note: Document__Output): number =>
  Buffer.byteLength(JSON.stringify(note)) +
  note.lines.filter(({ taxPpm }) => taxPpm !== undefined).length * rateMarkBytes

type Page = { readonly skipNotes: number; readonly bytesOf: (note: Document__Output) => number }

const page = z.object({ skipNotes: integer(0, CREDIT_NOTES_SKIPPED_MAX).default(0) })

export const receiptQueries = {
  /** RECEIPT_NOT_FOUND for an order from before the ledger. */
  getReceipt: query({
    callers: ['sellers', 'buyers'],
    route: 'order',
    refusals: ['ORDER_NOT_FOUND', 'RECEIPT_NOT_FOUND'],
    shape: ownOrder.safeExtend(page.shape),
    async answer({ skipNotes, ...named }, source) {
      const order = await rowsIn(source).get(sellerOrders, { id: named.orderId })
      if (!isOwn(order, named)) throw new AppError('ORDER_NOT_FOUND', noOrder(named.orderId))
      const { id: orderId, purchase_id: purchaseId, origin, lines } = order
      const sellerId = order.seller_id ?? HOUSE_SELLER
      const test = isTestMoney(order.mode) && { isTest: true }
      const about = { orderId, purchaseId, sellerId, addressId: order.address_id ?? '', ...test }
      const wanted = { skipNotes, bytesOf: bytesInMessage }
      const payment = order.at_pickup && { isAtPickup: true }
      if (origin === null)
        return { ...about, ...payment, issued: await issuedFor(order, wanted, source) }
      const itemId = lines[0]?.idAtPartner ?? ''
      return { ...about, atPartner: { partner: origin.partner, purchaseId, itemId } }
    },
  }),

  getTradedReceipt: query({
    callers: ['buyers'],
    route: 'chosen',
    refusals: ['RECEIPT_NOT_FOUND'],
    shape: page.extend({ order: ofTrade.extend({ itemId: field.itemReference }) }),
    async answer({ order: { partner, purchaseId, itemId }, skipNotes }, source) {
      const values = [reservationIdOf(partner, purchaseId)]
      const name = 'orders of a purchase'
      const all = await selectRows<SellerOrderRow>(source.pool, name, ordersOfPurchaseSql, values)
      const order = all.find(({ lines }) => countOf(itemId.serial, lines) > 0)
      if (order === undefined) throw new AppError('RECEIPT_NOT_FOUND')
      return await issuedFor(order, { skipNotes, bytesOf: bytesInJson }, source)
    },
  }),
}

async function issuedFor(
  placed: SellerOrderRow,
  { skipNotes, bytesOf }: Page,
  source: ReadSource,
): Promise<IssuedReceipt__Output> {
  const order = asPaid(placed)
  const { id, lines, postage } = order
  const issued_at_ms = order.at_pickup?.paidAtMs ?? order.placed_at_ms
  const books = await rowsIn(source).get(orderBooks, { order_id: id })
  if (books === undefined) {
    const message = isUnpaid(order)
      ? `Order ${id} is not paid. It gets its receipt when it is handed over.`
      : `Order ${id} is older than this marketplace's receipts.`
    throw new AppError('RECEIPT_NOT_FOUND', { message })
  }
  const { receipt_number: number, issuer, tax_rates: rates } = books
  const taxes = rates && taxesAtSale({ lines, rates }, postage)
  const tax = taxes ? taxOfParts(taxes) : taxIn(totalOf(lines, postage), issuer?.taxPpm ?? 0)
  const sale = { number, issued_at_ms, lines, postage, tax, taxes, adjustment: null, amounts: null }
  const notes = await selectRows<CreditNoteRow>(source.pool, 'credit notes', creditNotesSql, [
    id,
    skipNotes,
  ])
  const reversed = order.disputes?.some(({ reversals }) => reversals)
    ? await selectRows<CreditNoteRow>(source.pool, 'reversals', reversalsSql, [id])
    : []
  const reversals = reversed.map((row) => documentOf(row, order, rates))
  // Each may repeat the names of all lines.
  const creditNotes: Document__Output[] = []
  let bytes = reversals.reduce((sum, one) => sum + bytesOf(one), 0)
  for (const row of notes.slice(0, CREDIT_NOTES_SHOWN_MAX)) {
    const note = documentOf(row, order, rates)
    bytes += bytesOf(note)
    if (bytes > creditNotesBytesMax) break
    creditNotes.push(note)
  }
  return {
    issuer: legalMessage(issuer),
    receipt: documentOf(sale, order, rates),
    creditNotes,
    reversals,
    ...(creditNotes.length < notes.length && { hasMoreNotes: true }),
  }
}

function documentOf(
  {
    number,
    issued_at_ms,
    lines: units,
    postage,
    tax,
    taxes,
    adjustment,
    amounts,
  }: Omit<CreditNoteRow, 'order_id' | 'entry_id' | 'is_reversal'>,
  order: SellerOrderRow,
  rates: readonly number[] | null,
): Document__Output {
  const named = order.lines.map(({ serial, name, price }, place) => {
    const taxPpm = rates?.[place]
    return { serial, price, about: { name, ...(taxPpm !== undefined && { taxPpm }) } }
  })
  const lines = named
    .map(({ serial, price, about }) => ({ ...about, price, quantity: countOf(serial, units) }))
    .filter(({ quantity }) => quantity > 0)
  const amountOf = byLine(amounts)
  const adjustments = named
    .map((line) => ({ ...line.about, amount: amountOf(line) }))
    .filter(({ amount }) => amount !== 0)
  const total = totalOf(lines, postage) + (adjustment ?? 0)
  return {
    number,
    issuedAtMs: issued_at_ms,
    lines,
    postage,
    total,
    tax,
    taxes: [...(taxes ?? [])],
    adjustments,
    ...(adjustment && { adjustment }),
  }
}

function totalOf(lines: readonly ReceiptLine__Output[], postage: number): number {
  return lines.reduce((sum, { price, quantity }) => sum + price * quantity, postage)
}

export function legalMessage(legal: LegalDetails | null): LegalDetails__Output | null {
  if (legal === null) return null
  const { isTrader, addressLines, ...rest } = legal
  return { ...rest, addressLines: [...addressLines], ...(isTrader !== undefined && { isTrader }) }
}
