/**
 * What the commands about an order begin with: the fields with which a request names an order and
 * its units, who may see it, and reading its row.
 */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { HOUSE_SELLER, itemId } from '../../common/ids.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { rowBytes, rowWeight } from '../../platform/postgres/tables/row-bytes.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Estimate } from '../../replication/replica/costly-writes.ts'
import { onlyOperator } from '../../replication/replica/declarations.ts'
import { integer } from '../../replication/replica/requests.ts'
import * as field from '../fields.ts'
import type { Units } from '../items/tables.ts'
import { countOf } from '../items/units.ts'
import { estimateItems } from '../items/weights.ts'
import { serialNumber } from '../stores/access.ts'
import { inCurrentForm } from './money/versions.ts'
import { type SellerOrderRow, sellerOrders } from './tables.ts'

export const sellersOrder = z.object({ orderId: serialNumber, sellerId: field.sellerId })
export const buyersOrder = z.object({ orderId: serialNumber, buyerId: field.accountId })

/** For a call of both: it names the seller or the buyer. */
export const ownOrder = z
  .object({
    orderId: serialNumber,
    sellerId: field.sellerId.optional(),
    buyerId: field.accountId.optional(),
  })
  .refine(({ sellerId, buyerId }) => (sellerId === undefined) !== (buyerId === undefined), {
    error: 'must name either the seller or the buyer',
  })

type OwnOrder = z.output<typeof ownOrder>

/** Without a seller, it is the operator's call. */
export const decidersOrder = z.object({
  orderId: serialNumber,
  sellerId: field.sellerId.optional(),
})

/** For `callersWith`. Only the operator acts as the seller of the marketplace's own items. */
export const unlessOfHouse = ({ sellerId }: { readonly sellerId?: number | undefined }) =>
  sellerId === HOUSE_SELLER ? onlyOperator : undefined

export const unlessByOperator = ({ sellerId = HOUSE_SELLER }: z.output<typeof decidersOrder>) =>
  unlessOfHouse({ sellerId })

/** Returns and shipments are numbered from 1 in each order. */
export const numberInOrder = integer(1, Number.MAX_SAFE_INTEGER)

export const tracking = {
  carrier: field.textOrNone(orderLimits.carrier),
  trackingNumber: field.textOrNone(orderLimits.trackingNumber),
}

export const reason = field.textOrNone(orderLimits.reason)

/** Empty: all that are possible. */
export const wantedLines = z
  .array(z.object({ itemId: field.itemReference, quantity: field.lineQuantity }))
  .max(field.LINES_MAX)
  .refine((lines) => new Set(lines.map((line) => line.itemId.serial)).size === lines.length, {
    error: 'must name each item once',
  })

export type WantedLines = z.output<typeof wantedLines>

/** ORDER_NOT_FOUND, also for that of somebody else. */
export async function findOrder(
  named: OwnOrder,
  tables: TableSession,
): Promise<Outcome<SellerOrderRow>> {
  const order = await readOrder(named.orderId, tables)
  return isOwn(order, named) ? succeed(order) : refuse('ORDER_NOT_FOUND', noOrder(named.orderId))
}

/** The operator finds any. */
export async function findDecidersOrder(
  { orderId: id, sellerId }: z.output<typeof decidersOrder>,
  tables: TableSession,
): Promise<Outcome<SellerOrderRow>> {
  if (sellerId !== undefined) return await findOrder({ orderId: id, sellerId }, tables)
  const order = await readOrder(id, tables)
  return order ? succeed(order) : refuse('ORDER_NOT_FOUND', { message: `There is no order ${id}` })
}

export async function openOrder(
  named: z.output<typeof ownOrder>,
  tables: TableSession,
): Promise<Outcome<SellerOrderRow>> {
  const found = await findOrder(named, tables)
  if (!found.ok || found.value.state === 'open') return found
  return notOpen(found.value, `Order ${named.orderId} is already ${found.value.state}.`)
}

export const notOpen = ({ state }: SellerOrderRow, message: string): Outcome<never> =>
  refuse('ORDER_NOT_OPEN', { message, details: { state } })

export function isOwn(
  order: SellerOrderRow | undefined,
  { sellerId, buyerId }: OwnOrder,
): order is SellerOrderRow {
  if (order === undefined) return false
  return buyerId === undefined ? order.seller_id === sellerId : order.buyer_id === buyerId
}

export const noOrder = (id: number) => ({ message: `You have no order ${id}.` })

export const untracked = (partner: string, what: 'cancellations' | 'returns'): string =>
  `${partner} takes no ${what} for this order. Ask the marketplace's operator for a refund.`

/** Returns the wanted units, or a sentence about the first line that asks for too many. */
export function choose(
  order: SellerOrderRow,
  wanted: WantedLines,
  possible: { readonly units: readonly Units[]; readonly verb: string },
): readonly Units[] | string {
  if (wanted.length === 0) return possible.units
  for (const { itemId: item, quantity } of wanted) {
    const id = itemId(item.category, item.serial)
    const line = order.lines.find((one) => itemId(one.category, one.serial) === id)
    if (line === undefined) return `Order ${order.id} has no item ${id}.`
    const most = countOf(line.serial, possible.units)
    if (quantity > most) {
      return `Of ${line.name}, ${most === 0 ? 'nothing' : `only ${most}`} can be ${possible.verb}.`
    }
  }
  return wanted.map(({ itemId: { serial }, quantity }) => ({ serial, quantity }))
}

export async function readOrder(
  id: number,
  tables: TableSession,
): Promise<SellerOrderRow | undefined> {
  const order = await tables.get(sellerOrders, { id })
  return order && (await inCurrentForm(order, tables))
}

export async function orderAt(id: number, tables: TableSession): Promise<SellerOrderRow> {
  const order = await readOrder(id, tables)
  assert(order !== undefined, 'orders are never deleted')
  return order
}

export const ordersOfPurchaseSql =
  'SELECT * FROM state.seller_orders WHERE purchase_id = $1 ORDER BY id'

export async function ordersOfPurchase(
  id: string,
  tables: TableSession,
): Promise<SellerOrderRow[]> {
  const orders: SellerOrderRow[] = []
  for (const row of (await tables.select(ordersOfPurchaseSql, [id])).rows) {
    orders.push(await inCurrentForm(row as SellerOrderRow, tables))
  }
  return orders
}

/** The whole order is written to its table, the feed and the stored result. */
const copies = 3

/** What a command about an order will weigh (costly-writes.ts). Any item may get units back. */
export async function estimateOrder(
  { orderId }: { readonly orderId: number },
  source: ReadSource,
): Promise<Estimate> {
  const [order] = await findRows(source, sellerOrders, [{ id: orderId }])
  const { weight } = await estimateItems(order?.lines ?? [], source)
  return { weight: copies * (rowWeight + rowBytes(order)) + weight }
}

/** For `costlyFor`. Without lines, a command takes all that is open, so it cannot be repeated. */
export function ifManyLines({ lines, sellerId, buyerId }: OwnOrder & { lines: WantedLines }) {
  return field.areManyLines(lines) ? (sellerId ?? `buyer ${buyerId}`) : undefined
}
