/** The queries for the receipt of an order and its credit notes. orders.ts issues them. */
import { AppError } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import type { LegalDetails } from '../../common/ledger/payouts.ts'
import { taxIn } from '../../common/ledger/rates.ts'
import { reservationIdOf } from '../../common/trades.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { ofTrade } from '../consortium/fields.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type { Document__Output, LegalDetails__Output, OrderReceipt__Output } from '../gen/index.ts'
import { isOwn, noOrder, ownOrder } from '../orders/access.ts'
import { type SellerOrderRow, sellerOrders } from '../orders/tables.ts'
import { countOf } from '../orders/units.ts'
import { rowsIn } from '../shipping/calls.ts'
import { type CreditNoteRow, orderBooks } from './tables.ts'

const tradedOrderSql =
  'SELECT * FROM state.seller_orders WHERE purchase_id = $1 AND seller_id + 0 = $2'

/** A message may have 4 MiB. The ledger has all of them. */
const creditNotesSql =
  'SELECT * FROM state.credit_notes WHERE order_id = $1 ORDER BY entry_id LIMIT 1000'

export const receiptQueries = {
  /** RECEIPT_NOT_FOUND for an order from before the ledger, and for the copy of a partner's. */
  getReceipt: query({
    callers: ['sellers', 'buyers'],
    route: 'order',
    refusals: ['ORDER_NOT_FOUND', 'RECEIPT_NOT_FOUND'],
    shape: ownOrder,
    async answer(named, source) {
      const order = await rowsIn(source).get(sellerOrders, { id: named.orderId })
      if (isOwn(order, named)) return await receiptOf(order, source)
      throw new AppError('ORDER_NOT_FOUND', noOrder(named.orderId))
    },
  }),

  getTradedReceipt: query({
    callers: ['buyers'],
    route: 'seller',
    refusals: ['RECEIPT_NOT_FOUND'],
    shape: ofTrade.extend({ sellerId: field.sellerId }),
    async answer({ partner, purchaseId, sellerId }, source) {
      const values = [reservationIdOf(partner, purchaseId), sellerId]
      const name = 'traded order'
      const [order] = await selectRows<SellerOrderRow>(source.pool, name, tradedOrderSql, values)
      if (order !== undefined) return await receiptOf(order, source)
      throw new AppError('RECEIPT_NOT_FOUND')
    },
  }),
}

async function receiptOf(order: SellerOrderRow, source: ReadSource): Promise<OrderReceipt__Output> {
  const { id: orderId, seller_id: sellerId, lines, postage } = order
  const books = await rowsIn(source).get(orderBooks, { order_id: orderId })
  if (books === undefined || sellerId === null) {
    const message = `Order ${orderId} is older than this marketplace's receipts.`
    throw new AppError('RECEIPT_NOT_FOUND', sellerId === null ? {} : { message })
  }
  const issued = { number: books.receipt_number, issued_at_ms: order.placed_at_ms, lines, postage }
  const receipt = documentOf({ ...issued, tax: 0 }, order)
  const notes = await selectRows<CreditNoteRow>(source.pool, 'credit notes', creditNotesSql, [
    orderId,
  ])
  return {
    ...{ orderId, sellerId, issuer: legalMessage(books.issuer) },
    receipt: { ...receipt, tax: taxIn(receipt.total, books.issuer?.taxPpm ?? 0) },
    creditNotes: notes.map((note) => documentOf(note, order)),
  }
}

function documentOf(
  {
    number,
    issued_at_ms,
    lines: units,
    postage,
    tax,
  }: Omit<CreditNoteRow, 'order_id' | 'entry_id'>,
  order: SellerOrderRow,
): Document__Output {
  const lines = order.lines
    .map(({ category, serial, name, sku, price }) => {
      return {
        itemId: itemId(category, serial),
        name,
        sku,
        price,
        quantity: countOf(serial, units),
      }
    })
    .filter(({ quantity }) => quantity > 0)
  const total = lines.reduce((sum, { price, quantity }) => sum + price * quantity, postage)
  return { number, issuedAtMs: issued_at_ms, lines, postage, total, tax }
}

export function legalMessage(legal: LegalDetails | null): LegalDetails__Output | null {
  return legal && { ...legal, addressLines: [...legal.addressLines] }
}
