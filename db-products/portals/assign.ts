/** The operator gives shared clients and their orders to a business, or moves them to another. */
import { z } from 'zod'
import { idOfKey, keyOfId } from '../../common/businesses.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command, query } from '../declare.ts'
import { business, businessName, chosenId, label } from './fields.ts'
import { clients, type OrderRow, orderRevisions, orders } from './tables.ts'

const ORDERS_AT_ONCE = 25

export const ordersToAssignSql = `SELECT id FROM state.orders WHERE client_id = $1
  ORDER BY id LIMIT ${ORDERS_AT_ONCE}`

/** The keys after $2 that consist of the prefix $1 and an id. */
const keysSql = (table: string, column: string): string => `
  SELECT DISTINCT ${column} AS key FROM ${table}
  WHERE ${column} > $2 AND starts_with(${column}, $1)
    AND strpos(substr(${column}, length($1) + 1), chr(9)) = 0
  ORDER BY key LIMIT 100`

/** Orders outlive their client, so their ids count, too. */
const clientsSql = `(${keysSql('state.clients', 'id')})
  UNION (${keysSql('state.orders', 'client_id')}) ORDER BY key LIMIT 100`

const assignment = z
  .object({ id: chosenId, from: business, to: businessName })
  .refine(({ from, to }) => from !== to, { path: ['to'], error: 'must be another business' })

type Assigned = { readonly hasClient: boolean; readonly orders: number; readonly isDone: boolean }

export const assignCalls = {
  /** Moves the client and some of its orders. Repeat it until `isDone`. */
  assignClient: command('assignClient', {
    // Only the operator.
    callers: [],
    refusals: ['ID_TAKEN'],
    shape: assignment,
    apply: assignClient,
    reply: (assigned) => assigned,
  }),

  listClientIds: query({
    // Only the operator.
    callers: [],
    shape: z.object({ business, afterId: label }),
    async answer({ business, afterId }, { pool }) {
      const values = ['', afterId].map((id) => keyOfId({ business, id }))
      const found = await selectRows<{ key: string }>(pool, 'client ids', clientsSql, values)
      return { ids: found.map(({ key }) => idOfKey(key).id) }
    },
  }),
}

/**
 * Each old row is read before its new one. So the feed has the DELETE before the ADD, and the
 * business, which knows both rows under one id, ends up with the new one.
 */
async function assignClient(
  { id, from, to }: z.output<typeof assignment>,
  tables: TableSession,
): Promise<Outcome<Assigned>> {
  const moved = (key: string): string => keyOfId({ business: to, id: idOfKey(key).id })
  const taken = (what: string): Outcome<never> =>
    refuse('ID_TAKEN', { message: `The business ${to} has another ${what}` })
  const key = keyOfId({ business: from, id })
  const client = await tables.get(clients, { id: key })
  if (client && (await tables.get(clients, { id: moved(key) }))) return taken(`client ${id}`)
  const keys = (await tables.select(ordersToAssignSql, [key])).rows as Pick<OrderRow, 'id'>[]
  await tables.prefetch(orders, [...keys, ...keys.map((one) => ({ id: moved(one.id) }))])
  const found: OrderRow[] = []
  for (const one of keys) {
    found.push((await tables.get(orders, one)) as OrderRow)
    if (await tables.get(orders, { id: moved(one.id) })) return taken(`order ${idOfKey(one.id).id}`)
  }

  if (client) {
    tables.remove(clients, client)
    tables.put(clients, { ...client, id: moved(key) })
  }
  for (const order of found) {
    tables.remove(orders, order)
    tables.put(orders, { ...order, id: moved(order.id), client_id: moved(key) })
    // A revision that finds no order tells the other groups that it is cancelled.
    const revision = await tables.get(orderRevisions, { purchase_id: order.purchase_id })
    if (revision) tables.put(orderRevisions, { ...revision, order_id: moved(order.id) })
  }
  const isDone = found.length < ORDERS_AT_ONCE
  return succeed({ hasClient: client !== undefined, orders: found.length, isDone })
}
