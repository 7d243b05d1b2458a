/**
 * Refunds of our sales to the buyers of partners, by the seller or by the partner. No money moves
 * here: the partner owes less, and repays its buyer.
 */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { AppError, type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { unitsIn } from '../../common/money.ts'
import { unitSources } from '../../common/orders/refunds.ts'
import { senderOf } from '../../common/orders/shipping.ts'
import { reservationIdOf } from '../../common/trades.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { command, type Context, query, type Rows, rowsIn } from '../declare.ts'
import * as field from '../fields.ts'
import { type Fate, fateOf } from '../fulfilment/units.ts'
import type { TradedRefund__Output } from '../gen/index.ts'
import type { Units } from '../items/tables.ts'
import { atMost, minus } from '../items/units.ts'
import { ordersOfPurchase } from '../orders/access.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { keptOf } from '../orders/units.ts'
import { decideRefund } from '../refunds/decide.ts'
import { placeUnits } from '../refunds/of-sales.ts'
import { countUnits } from '../refunds/recovery/count.ts'
import { countInSale, salesOfPurchase } from '../sales/restock.ts'
import { type SaleRow, sales } from '../sales/tables.ts'
import { serialNumber } from '../stores/access.ts'
import {
  type TradedRefundRow,
  tradedRefunds,
  type TradeKey,
  type TradeLine,
  type TradeRow,
  trades,
} from '../trades/tables.ts'
import {
  cancelUnits,
  deliveredOf,
  postageOwed,
  putTrade,
  sellingKeyOf,
  tradeAt,
} from '../trades/trades.ts'

const ownRefund = z.object({ refundId: field.purchaseId, sellerId: field.accountId })
const newRefund = ownRefund.extend({
  saleId: serialNumber,
  quantity: field.lineQuantity,
  restock: z.boolean(),
  from: unlessEmpty(z.enum(unitSources)),
})

const refunding = command('refundTradedSale', {
  mustApply: true,
  callers: ['sellers'],
  route: 'seller',
  refusals: ['SALE_NOT_FOUND', 'NOT_REFUNDABLE'],
  shape: newRefund,
  apply: refundTradedSale,
  reply: refundMessage,
})

export const tradedRefundCalls = {
  refundTradedSale: refunding,

  getTradedRefund: query({
    callers: ['sellers'],
    route: 'seller',
    refusals: ['REFUND_NOT_FOUND'],
    shape: ownRefund,
    async answer(named, source, context) {
      const refund = await findRefund(named, rowsIn(source))
      if (refund === undefined) throw new AppError('REFUND_NOT_FOUND')
      return refundMessage(refund, false, context)
    },
  }),
}

const idOf = ({ category, serial }: SaleRow): string => itemId(category, serial)

function lineOf(sale: SaleRow, { lines }: TradeRow): TradeLine {
  const line = lines.find((one) => one.itemId === idOf(sale))
  assert(line !== undefined, 'a trade has a line for each of its sales')
  return line
}

type RefundView = Omit<TradedRefund__Output, 'total' | 'replayed'> & { readonly amount: number }

function viewOf(refund: TradedRefundRow, sale: SaleRow, { heard }: TradeLine): RefundView {
  const { id, quantity, restock } = refund
  return {
    id,
    purchaseId: sale.purchase_id,
    isTold: heard === undefined || heard >= refund.cancelled,
    lines: [{ itemId: idOf(sale), quantity }],
    amount: quantity * sale.price,
    restock,
    openedAtMs: refund.opened_at_ms,
  }
}

function refundMessage(
  { amount, ...refund }: RefundView,
  replayed: boolean,
  { currency }: Pick<Context, 'currency'>,
): TradedRefund__Output {
  return { ...refund, total: { amount, currency }, replayed }
}

async function findRefund(
  { refundId: id, sellerId }: z.output<typeof ownRefund>,
  rows: Rows,
): Promise<RefundView | undefined> {
  const refund = await rows.get(tradedRefunds, { id })
  const sale = refund && (await rows.get(sales, { sale_serial: refund.sale_serial }))
  const key = sale?.seller_id === sellerId ? sellingKeyOf(sale.purchase_id) : undefined
  const trade = key && (await rows.get(trades, key))
  return refund && sale && trade && viewOf(refund, sale, lineOf(sale, trade))
}

async function refundTradedSale(
  { saleId, quantity, restock, from, ...named }: z.output<typeof newRefund>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<RefundView>> {
  // The stored result of the first request is kept for a day only.
  const earlier = await findRefund(named, tables)
  if (earlier !== undefined) return succeed(earlier)
  const sale = await tables.get(sales, { sale_serial: saleId })
  const key = sale?.seller_id === named.sellerId ? sellingKeyOf(sale.purchase_id) : undefined
  if (!sale || !key) return refuse('SALE_NOT_FOUND', { message: `You have no sale ${saleId}.` })
  const trade = await tradeAt(key, tables)
  const line = lineOf(sale, trade)
  const left = deliveredOf(line)
  if (left < quantity) {
    const message =
      left === 0
        ? 'All units of this sale are refunded already'
        : `Only ${left} of the units of this sale can be refunded`
    return refuse('NOT_REFUNDABLE', { message })
  }
  const lines = [{ serial: sale.serial, quantity }]
  const order = await decidingOrderOf(sale, tables)
  if (order === undefined) {
    const fate = await fateOf(restock, undefined, tables)
    await refundUnits(await countCancelled(trade, tables), { lines, fate }, tables)
  } else {
    const units = placeUnits(order, lines, from)
    if (typeof units === 'string') return refuse('NOT_REFUNDABLE', { message: units })
    const fate = await fateOf(restock, from, tables)
    const plan = { ...units, id: named.refundId, fate, reason: '' }
    const decided = await decideRefund(
      order,
      { ...plan, by: 'seller', postage: 0, amount: 0 },
      tables,
    )
    if (!decided.ok) return decided
  }
  const now = await tradeAt(key, tables)
  const unsynced = { ...lineOf(sale, now), heard: line.heard ?? line.cancelled }
  putTrade({ ...now, lines: now.lines.with(trade.lines.indexOf(line), unsynced) }, tables)
  const refund = {
    id: named.refundId,
    sale_serial: saleId,
    quantity,
    restock,
    cancelled: line.cancelled + quantity,
    opened_at_ms: groupTimeMs,
  }
  tables.put(tradedRefunds, refund)
  return succeed(viewOf(refund, sale, unsynced))
}

/** Undefined: the sale has no order, or the log entry is from before orders decided refunds. */
async function decidingOrderOf(
  sale: SaleRow,
  tables: TableSession,
): Promise<SellerOrderRow | undefined> {
  if (!(await isGroupAt('0.4.0', tables))) return undefined
  const orders = await ordersOfPurchase(sale.purchase_id, tables)
  return orders.find(({ seller_id }) => seller_id === sale.seller_id)
}

/**
 * A store's order from before version 12 lowers its trade, but not its sales, as the rules
 * of that time did. This catches up. Returns the sales of the trade.
 */
async function countCancelled(trade: TradeRow, tables: TableSession): Promise<SaleRow[]> {
  const sold = await salesOfPurchase(reservationIdOf(trade.partner, trade.purchase_id), tables)
  for (const sale of sold) {
    const units = lineOf(sale, trade).cancelled - sale.refunded
    if (units > 0) await countInSale(sale.sale_serial, units, tables)
  }
  return sold
}

type Refunded = {
  readonly lines: readonly Units[]
  readonly fate: Fate
  readonly postageOf?: readonly number[]
}

/** Counts them in the trade, and then like any refund. `sold`: all sales of the trade. */
async function refundUnits(
  sold: readonly SaleRow[],
  { lines, fate, postageOf = [] }: Refunded,
  tables: TableSession,
): Promise<void> {
  const purchaseId = sold[0]?.purchase_id
  if (purchaseId === undefined || lines.length + postageOf.length === 0) return
  const named = sold.map((sale) => ({
    itemId: idOf(sale),
    quantity: unitsIn(atMost(lines, [sale])),
  }))
  await cancelUnits(purchaseId, { lines: named, postageOf }, tables)
  const repaid = { refundId: '', purchaseId, lines, postageOf: postageOf.map((id) => senderOf(id)) }
  await countUnits(repaid, { sold, fate }, tables)
}

type PartnersWord = {
  /** For so many units in all, its buyer has the money back. */
  readonly refunded?: readonly { readonly itemId: string; readonly quantity: number }[] | undefined
  /** Its buyer has paid only the postage of these sellers. */
  readonly postageOf?: readonly number[] | undefined
  readonly evidence: string
}

/** What the partner has refunded on its own is not delivered any more. A repeat changes nothing. */
export async function takeRefunds(
  key: TradeKey,
  { refunded = [], postageOf: paid, evidence }: PartnersWord,
  tables: TableSession,
): Promise<void> {
  const trade = await tradeAt(key, tables)
  const postageOf = postageOwed(trade).flatMap(({ sellerId }) =>
    paid?.includes(sellerId) === false ? sellerId : [],
  )
  const isWhole = refunded.length + postageOf.length === 0
  if (trade.state !== 'sold' || (isWhole && trade.lines.every((one) => one.cancelled === 0))) return
  const sold = await countCancelled(trade, tables)
  const units = sold.flatMap((sale) => {
    const line = lineOf(sale, trade)
    const said = unitsIn(refunded.filter((one) => one.itemId === line.itemId))
    const quantity = Math.min(said, line.quantity) - line.cancelled
    return quantity > 0 ? { serial: sale.serial, quantity } : []
  })
  if (units.length + postageOf.length === 0) return
  const orders = await ordersOfPurchase(reservationIdOf(key.partner, key.purchase_id), tables)
  // Only an order can show that units have not left.
  const gone = orders.length === 0 ? units : atMost(units, orders.flatMap(keptOf))
  await refundUnits(sold, { lines: gone, fate: 'restock in stores', postageOf }, tables)
  await refundUnits(sold, { lines: minus(units, gone), fate: 'restock' }, tables)
  const now = await tradeAt(key, tables)
  putTrade(now, tables, now.evidence.includes(evidence) ? undefined : evidence)
}
