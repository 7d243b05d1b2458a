/**
 * Orders on account. An order has a reservation, like a purchase: it holds the units while the
 * order is open, delivery confirms it, and deleting the order releases it.
 */
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { AMOUNT_MAX, QUANTITY_MAX } from '../../common/money.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { command, query } from '../declare.ts'
import { showOrder } from '../feed.ts'
import { findItem } from '../items/rows.ts'
import { skus } from '../items/tables.ts'
import { confirm, hold, release, reservedLine } from '../reservations/holds.ts'
import { chosenId, freeFields, label, putFields } from './fields.ts'
import { clientNotFound, findProduct, productNotFound, queryById, skuOf } from './find.ts'
import { clients, type OrderLine, type OrderRow, orders, totalOfOrder } from './tables.ts'

const ORDER_LINES_MAX = 100

/** An order has up to 100 lines, and a gRPC message at most 4 MiB. */
const ordersSql = 'SELECT * FROM state.orders WHERE client_id = $1 AND id > $2 ORDER BY id LIMIT 25'

const givenOrder = putFields.extend({
  fields: freeFields.optional(),
  clientId: z.union([z.literal(''), chosenId]),
  lines: z
    .array(z.object({ productId: chosenId, quantity: integer(0, QUANTITY_MAX) }))
    .max(2 * ORDER_LINES_MAX, { error: `must be at most ${2 * ORDER_LINES_MAX}` }),
  deliver: z.boolean(),
})

type PutOrder = z.output<typeof givenOrder>

export const orderCalls = {
  putOrder: command('putOrder', {
    since: 5,
    callers: ['partners'],
    refusals: [
      'ID_TAKEN',
      'ORDER_NOT_FOUND',
      'CLIENT_NOT_FOUND',
      'ITEM_NOT_FOUND',
      'OUT_OF_STOCK',
      'QUANTITY_LIMIT',
      'ILLEGAL_TRANSITION',
    ],
    shape: givenOrder,
    prefetch({ id, clientId, lines }, keys) {
      keys.add(orders, { id })
      keys.add(clients, { id: clientId })
      keys.add(skus, ...lines.map(({ productId }) => skuOf(productId)))
    },
    apply: putOrder,
    reply: () => ({}),
  }),

  /** Cancels it: its units are for sale again. */
  deleteOrder: command('deleteOrder', {
    since: 5,
    callers: ['partners'],
    refusals: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION'],
    shape: z.object({ id: chosenId }),
    async apply({ id }, tables, groupTimeMs) {
      const order = await findOpenOrder({ id, clientId: '' }, tables)
      if (!order.ok) return order
      const released = await release({ purchaseId: order.value.purchase_id }, tables, groupTimeMs)
      assert(released.ok, 'the reservation of an open order is held')
      tables.remove(orders, { id })
      return succeed({})
    },
    reply: () => ({}),
  }),

  getOrder: queryById((id, rows) => rows.get(orders, { id }), showOrder),

  listOrders: query({
    callers: ['partners'],
    shape: z.object({ clientId: chosenId, afterId: label }),
    async answer({ clientId, afterId }, { pool }, { currency }) {
      const found = await selectRows<OrderRow>(pool, 'orders', ordersSql, [clientId, afterId])
      return { json: found.map((order) => JSON.stringify(showOrder(order, currency))) }
    },
  }),
}

/** Changes all lines that the command names, or none. */
async function putOrder(
  command: PutOrder,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const found = await (command.isNew ? newOrder(command, tables) : findOpenOrder(command, tables))
  if (!found.ok) return found
  const order = found.value
  const named = addedUp(command.lines)
  const isAsBefore = ({ productId, quantity }: PutOrder['lines'][number]): boolean =>
    order.lines.some((line) => line.productId === productId && line.quantity === quantity)
  const isOnlyDelivery = !command.isNew && command.deliver && named.every(isAsBefore)
  if (!isOnlyDelivery && (await tables.get(clients, { id: order.client_id })) === undefined) {
    return clientNotFound(order.client_id)
  }
  const lines = await changedLines(order.lines, named, tables)
  if (!lines.ok) return lines
  if (command.deliver && lines.value.length === 0) {
    return refuse('ILLEGAL_TRANSITION', { message: 'An order without lines cannot be delivered' })
  }

  const { purchase_id } = order
  const held = lines.value.map(({ productId: _, ...line }) => line)
  await hold({ purchase_id, buyer_id: null, lines: held }, tables, groupTimeMs)
  if (command.deliver) {
    const confirmed = await confirm({ purchaseId: purchase_id }, tables, groupTimeMs)
    assert(confirmed.ok, 'the reservation of an open order is held')
  }
  const state = command.deliver ? 'delivered' : 'open'
  tables.put(orders, {
    ...order,
    state,
    lines: lines.value,
    fields: command.fields ?? order.fields,
  })
  return succeed({})
}

async function newOrder(
  { id, clientId }: PutOrder,
  tables: TableSession,
): Promise<Outcome<OrderRow>> {
  if ((await tables.get(orders, { id })) !== undefined) {
    return refuse('ID_TAKEN', { message: `The order ${id} exists already` })
  }
  // No purchase has a colon in its id, so no buyer server can settle this reservation.
  const purchase_id = `order:${await nextNumber('order', tables)}`
  return succeed({ id, client_id: clientId, state: 'open', purchase_id, lines: [], fields: '{}' })
}

/** An empty `clientId` means any client. */
async function findOpenOrder(
  { id, clientId }: Pick<PutOrder, 'id' | 'clientId'>,
  tables: TableSession,
): Promise<Outcome<OrderRow>> {
  const order = await tables.get(orders, { id })
  if (order === undefined) return refuse('ORDER_NOT_FOUND', { message: `There is no order ${id}` })
  if (clientId !== '' && clientId !== order.client_id) {
    return refuse('ORDER_NOT_FOUND', { message: `The client ${clientId} has no order ${id}` })
  }
  if (order.state === 'open') return succeed(order)
  return refuse('ILLEGAL_TRANSITION', {
    message: `The order ${id} is delivered, and cannot change`,
  })
}

/** One line for each product. */
function addedUp(lines: PutOrder['lines']): PutOrder['lines'] {
  const sums = new Map<string, number>()
  for (const { productId, quantity } of lines) {
    sums.set(productId, (sums.get(productId) ?? 0) + quantity)
  }
  return [...sums].map(([productId, quantity]) => ({ productId, quantity }))
}

async function changedLines(
  before: readonly OrderLine[],
  named: PutOrder['lines'],
  tables: TableSession,
): Promise<Outcome<OrderLine[]>> {
  const byProduct = new Map(before.map((line) => [line.productId, line]))
  for (const { productId, quantity } of named) {
    if (quantity === 0) {
      byProduct.delete(productId)
      continue
    }
    const line = await resizeLine({ productId, quantity }, byProduct.get(productId), tables)
    if (!line.ok) return line
    byProduct.set(productId, line.value)
  }
  const lines = [...byProduct.values()]
  if (lines.length > ORDER_LINES_MAX) {
    return refuse('QUANTITY_LIMIT', { message: `An order has at most ${ORDER_LINES_MAX} lines` })
  }
  if (totalOfOrder(lines) <= AMOUNT_MAX) return succeed(lines)
  return refuse('QUANTITY_LIMIT', { message: 'The total of the order would be too large' })
}

/**
 * A line that grows gets the present price. Otherwise one unit could keep an old price for many.
 */
async function resizeLine(
  { productId, quantity }: PutOrder['lines'][number],
  before: OrderLine | undefined,
  tables: TableSession,
): Promise<Outcome<OrderLine>> {
  if (before !== undefined && quantity <= before.quantity) return succeed({ ...before, quantity })
  // A line keeps its item, even if a new product has got its id.
  const item = await (before ? findItem(before, tables) : findProduct(productId, tables))
  if (item === undefined) return productNotFound(productId)
  if (item.is_removed) {
    const message = `The product ${productId} of this line was deleted. The line can only shrink`
    return refuse('ITEM_NOT_FOUND', { message })
  }
  const available = item.quantity + (before?.quantity ?? 0)
  if (quantity <= available) return succeed({ ...reservedLine(item, quantity), productId })
  const message = `The stock of ${productId} is enough for ${available} units, not for ${quantity}`
  return refuse('OUT_OF_STOCK', { message })
}
