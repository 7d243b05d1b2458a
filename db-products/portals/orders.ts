/**
 * Orders on account. An order has a reservation, like a purchase: it holds the units while the
 * order is open, delivery confirms it, and deleting the order releases it. revisions.ts explains
 * the lines whose items lie in other groups.
 */
import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { idOfKey, keyOfId, keysVisibleAs } from '../../common/businesses.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { groupOfNumber, groupOfProduct, SLOTS } from '../../common/product-groups.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { command, query } from '../declare.ts'
import { areManyLines } from '../fields.ts'
import { skus } from '../items/tables.ts'
import { confirm, hold, release } from '../reservations/holds.ts'
import type { ReservationLine } from '../reservations/tables.ts'
import { showOrder } from './feed.ts'
import * as field from './fields.ts'
import { clientNotFound, estimateProducts, findVisible, queryById, skuOf } from './find.ts'
import { addedUp, changedLines } from './lines.ts'
import { isElsewhere, orderReply, type OrderResult, revise } from './revisions.ts'
import { clients, type OrderLine, orderRevisions, type OrderRow, orders } from './tables.ts'

/**
 * The shared orders of the client $1 after the id $2, merged with those whose keys have the prefix
 * $3. An order has up to 100 lines, and a gRPC message at most 4 MiB.
 */
const ordersSql = `
  (SELECT *, id AS place FROM state.orders WHERE client_id = $1 AND id > $2 ORDER BY id LIMIT 25)
  UNION ALL
  (SELECT *, substr(id, length($3) + 1) FROM state.orders
   WHERE $3 <> '' AND client_id = $3 || $1 AND id > $3 || $2 ORDER BY id LIMIT 25)
  ORDER BY place LIMIT 25`

const givenOrder = field.putFields.extend({
  fields: field.freeFields.optional(),
  clientId: z.union([z.literal(''), field.chosenId]),
  lines: field.orderedUnits,
  deliver: z.boolean(),
  business: field.business,
})

type PutOrder = z.output<typeof givenOrder>

const costlyFor = ({ lines, business, clientId }: PutOrder): string | undefined =>
  areManyLines(lines) ? `client ${keyOfId({ business, id: clientId })}` : undefined

const givenStep = z.object({
  order: givenOrder,
  groupCount: integer(1, SLOTS),
  held: z
    .object({
      purchaseId: field.reservationOfOrder,
      revision: field.positive,
      // Nothing here checks their units, so they must not be this group's own.
      lines: field.partLines.refine((all) => all.every(isElsewhere), 'must lie in other groups'),
      refusalCode: z.enum(['', 'ITEM_NOT_FOUND', 'OUT_OF_STOCK', 'ILLEGAL_TRANSITION']),
      refusalMessage: field.label,
    })
    .nullable(),
})

const refusalsOfOrders = [
  'ID_TAKEN',
  'ORDER_NOT_FOUND',
  'CLIENT_NOT_FOUND',
  'ITEM_NOT_FOUND',
  'OUT_OF_STOCK',
  'QUANTITY_LIMIT',
  'ILLEGAL_TRANSITION',
] as const

export const orderCalls = {
  /** It finds no item of another group, so such a line can only stay or shrink. */
  putOrder: command('putOrder', {
    callers: ['partners'],
    refusals: refusalsOfOrders,
    shape: givenOrder,
    costlyFor,
    weigh: ({ lines }, source) => estimateProducts(lines, source),
    prefetch({ business, id, clientId, lines }, keys) {
      for (const key of keysVisibleAs({ business, id })) keys.add(orders, { id: key })
      for (const key of keysVisibleAs({ business, id: clientId })) keys.add(clients, { id: key })
      keys.add(skus, ...lines.map(({ productId }) => skuOf(productId)))
    },
    async apply(command, tables, groupTimeMs): Promise<Outcome<OrderResult>> {
      const order = await orderToChange(command, undefined, tables)
      if (!order.ok) return order
      return await changeOrder(order.value, { ...command, heldElsewhere: [] }, tables, groupTimeMs)
    },
    reply: orderReply,
  }),

  /** Says which units other groups must hold. Called again with their answer, it decides. */
  putOrderInSteps: command('putOrderInSteps', {
    callers: ['partners'],
    refusals: refusalsOfOrders,
    shape: givenStep,
    costlyFor: ({ order }) => costlyFor(order),
    weigh: ({ order }, source) => estimateProducts(order.lines, source),
    apply: takeStep,
    reply: orderReply,
  }),

  /** Cancels it: its units are for sale again. */
  deleteOrder: command('deleteOrder', {
    callers: ['partners'],
    refusals: ['ORDER_NOT_FOUND', 'ILLEGAL_TRANSITION'],
    shape: z.object({ id: field.chosenId, business: field.business }),
    async apply(command, tables, groupTimeMs) {
      const order = await findOpenOrder({ ...command, clientId: '' }, tables)
      if (!order.ok) return order
      const released = await release({ purchaseId: order.value.purchase_id }, tables, groupTimeMs)
      assert(released.ok, 'the reservation of an open order is held')
      tables.remove(orders, order.value)
      const groups = groupsOf(order.value.lines)
      return succeed<OrderResult>(
        groups.length > 0 ? await revise(order.value, { groups }, tables, groupTimeMs) : {},
      )
    },
    reply: orderReply,
  }),

  getOrder: queryById((wanted, rows) => findVisible(orders, wanted, rows), showOrder),

  listOrders: query({
    callers: ['partners'],
    shape: z.object({ clientId: field.chosenId, afterId: field.label, business: field.business }),
    async answer({ clientId, afterId, business }, { pool }, { currency }) {
      const values = [clientId, afterId, keyOfId({ business, id: '' })]
      const found = await selectRows<OrderRow>(pool, 'orders', ordersSql, values)
      return { json: found.map((order) => JSON.stringify(showOrder(order, currency))) }
    },
  }),
}

async function takeStep(
  { order: command, groupCount, held }: z.output<typeof givenStep>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<OrderResult>> {
  const attempt = held && (await tables.get(orderRevisions, { purchase_id: held.purchaseId }))
  const isLatest =
    attempt && attempt.number === held.revision && keysVisibleAs(command).includes(attempt.order_id)
  const found = await orderToChange(command, isLatest ? attempt.purchase_id : undefined, tables)
  if (!found.ok) return found
  const order = found.value
  if (isLatest && held?.purchaseId === order.purchase_id) {
    if (held.refusalCode !== '') return refuse(held.refusalCode, { message: held.refusalMessage })
    return await changeOrder(order, { ...command, heldElsewhere: held.lines }, tables, groupTimeMs)
  }

  const named = addedUp(command.lines)
  const wanted = named.filter(({ productId, quantity }) => {
    const group = groupOfProduct(productId)
    const before = order.lines.find((line) => line.productId === productId)
    return group > 1 && group <= groupCount && quantity > (before?.quantity ?? 0)
  })
  if (wanted.length === 0) {
    return await changeOrder(order, { ...command, heldElsewhere: [] }, tables, groupTimeMs)
  }
  // No other group holds units for a change that this one would refuse.
  const others = { named: named.filter((one) => !wanted.includes(one)), heldElsewhere: [] }
  const checked = await changedLines(order.lines, others, tables)
  if (!checked.ok) return checked
  const groups = wanted.map(({ productId }) => groupOfProduct(productId))
  const begun = await revise(order, { groups, isAttempt: true }, tables, groupTimeMs)
  return succeed({ ...begun, wanted })
}

/** Changes all lines that the command names, or none. */
async function changeOrder(
  order: OrderRow,
  command: PutOrder & { readonly heldElsewhere: readonly ReservationLine[] },
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<OrderResult>> {
  const { deliver, heldElsewhere, fields = order.fields } = command
  const named = addedUp(command.lines)
  const changed = await changedLines(order.lines, { named, heldElsewhere }, tables)
  if (!changed.ok) return changed
  const lines = changed.value
  if (deliver && lines.length === 0) {
    return refuse('ILLEGAL_TRANSITION', { message: 'An order without lines cannot be delivered' })
  }

  const { purchase_id } = order
  const held = lines.filter((line) => !isElsewhere(line)).map(({ productId: _, ...line }) => line)
  await hold({ purchase_id, buyer_id: null, lines: held }, tables, groupTimeMs)
  if (deliver) {
    const confirmed = await confirm({ purchaseId: purchase_id }, tables, groupTimeMs)
    assert(confirmed.ok, 'the reservation of an open order is held')
  }
  tables.put(orders, { ...order, state: deliver ? 'delivered' : 'open', lines, fields })

  const groups = groupsOf([...order.lines, ...lines])
  const isSame = isDeepStrictEqual(order.lines.filter(isElsewhere), lines.filter(isElsewhere))
  if (groups.length === 0 || (isSame && !deliver)) return succeed({})
  return succeed(await revise(order, { groups }, tables, groupTimeMs))
}

function groupsOf(lines: readonly OrderLine[]): number[] {
  return lines.filter(isElsewhere).map(({ serial }) => groupOfNumber(serial))
}

/** `purchaseId`: for a new order, if an attempt has drawn one. */
async function orderToChange(
  command: PutOrder,
  purchaseId: string | undefined,
  tables: TableSession,
): Promise<Outcome<OrderRow>> {
  const { isNew, deliver } = command
  const found = await (isNew
    ? newOrder(command, purchaseId, tables)
    : findOpenOrder(command, tables))
  if (!found.ok) return found
  const { lines, client_id } = found.value
  const isAsBefore = ({ productId, quantity }: field.OrderedUnits): boolean =>
    lines.some((line) => line.productId === productId && line.quantity === quantity)
  const isOnlyDelivery = !isNew && deliver && addedUp(command.lines).every(isAsBefore)
  const client = { business: command.business, id: idOfKey(client_id).id }
  if (isOnlyDelivery || (await findVisible(clients, client, tables)) !== undefined) return found
  return clientNotFound(client.id)
}

async function newOrder(
  { business, id, clientId }: PutOrder,
  purchaseId: string | undefined,
  tables: TableSession,
): Promise<Outcome<OrderRow>> {
  if ((await findVisible(orders, { business, id }, tables)) !== undefined) {
    return refuse('ID_TAKEN', { message: `The order ${id} exists already` })
  }
  // No purchase has a colon in its id, so no buyer server can settle this reservation.
  const purchase_id = purchaseId ?? `order:${await nextNumber('order', tables)}`
  const keys = { id: keyOfId({ business, id }), client_id: keyOfId({ business, id: clientId }) }
  return succeed({ ...keys, state: 'open', purchase_id, lines: [], fields: '{}' })
}

/** An empty `clientId` means any client. */
async function findOpenOrder(
  { business, id, clientId }: Pick<PutOrder, 'business' | 'id' | 'clientId'>,
  tables: TableSession,
): Promise<Outcome<OrderRow>> {
  const order = await findVisible(orders, { business, id }, tables)
  if (order === undefined) return refuse('ORDER_NOT_FOUND', { message: `There is no order ${id}` })
  if (clientId !== '' && clientId !== idOfKey(order.client_id).id) {
    return refuse('ORDER_NOT_FOUND', { message: `The client ${clientId} has no order ${id}` })
  }
  if (order.state === 'open') return succeed(order)
  return refuse('ILLEGAL_TRANSITION', {
    message: `The order ${id} is delivered, and cannot change`,
  })
}
