/**
 * Orders with the items of other groups, as the first group keeps them. It alone decides an order.
 * The others hold its units under the id of its reservation (parts.ts), and a portal carries the
 * updates in numbered *revisions* (groups/portal-orders.ts).
 *
 * Lines grow in the other group first, under a revision that is an *attempt*. They shrink, and are
 * sold or released there, after the decision. So an order never has units that nobody holds. Each
 * decision, and the end of an attempt, draws a new number. So what was held under an attempt is
 * still held for as long as that attempt is the latest revision.
 */
import { z } from 'zod'
import { succeed } from '../../common/errors.ts'
import { groupOfNumber } from '../../common/product-groups.ts'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { command, query } from '../declare.ts'
import type { ReservationLine } from '../reservations/tables.ts'
import {
  label,
  type OrderedUnits,
  otherGroups,
  positive,
  reservationOfOrder,
  rowKey,
} from './fields.ts'
import type { Done__Output, Revision__Output } from './gen/index.ts'
import { type OrderRow, orderRevisions, orders, type RevisionRow } from './tables.ts'

/** Longer than a call at a portal can take. */
const dueAfterMs = 10_000

const dueSql = `SELECT * FROM state.order_revisions
  WHERE due_at_ms <= $1 AND purchase_id > $2 ORDER BY purchase_id LIMIT 25`

/** The stored result of a command about an order. It is empty if no other group is concerned. */
export type OrderResult = {
  readonly revision?: Revision__Output
  readonly wanted?: OrderedUnits[]
}

export const orderReply = ({ revision, wanted = [] }: OrderResult): Done__Output => ({
  revision: revision ?? null,
  wanted,
})

export const isElsewhere = ({ serial }: ReservationLine): boolean => groupOfNumber(serial) > 1

export const revisionCalls = {
  /**
   * With `isHeard`, all groups have heard of it, and the order is settled. Without, the caller
   * gives an attempt up or takes over, and gets the next revision.
   */
  endRevision: command('endRevision', {
    mustApply: true,
    callers: ['partners'],
    shape: z.object({ purchaseId: reservationOfOrder, revision: positive, isHeard: z.boolean() }),
    async apply({ purchaseId: purchase_id, revision, isHeard }, tables, groupTimeMs) {
      const row = await tables.get(orderRevisions, { purchase_id })
      // Whoever has begun a later one sees to that.
      if (row?.number !== revision) return succeed<OrderResult>({})
      if (isHeard && !row.is_attempt) {
        tables.remove(orderRevisions, { purchase_id })
        return succeed<OrderResult>({})
      }
      const order = { id: row.order_id, purchase_id }
      return succeed(await revise(order, { groups: [] }, tables, groupTimeMs))
    },
    reply: orderReply,
  }),

  /** After a restore, the groups must hear again how the order stands. */
  beginRevision: command('beginRevision', {
    // Only the operator.
    callers: [],
    shape: z.object({
      purchaseId: reservationOfOrder,
      orderId: z.union([z.literal(''), rowKey]),
      groups: otherGroups,
    }),
    async apply({ purchaseId: purchase_id, orderId: id, groups }, tables, groupTimeMs) {
      return succeed(await revise({ id, purchase_id }, { groups }, tables, groupTimeMs))
    },
    reply: orderReply,
  }),

  /** Those whose portal has died, or could not reach a group. */
  listDueRevisions: query({
    callers: ['partners'],
    shape: z.object({ afterPurchaseId: label }),
    async answer({ afterPurchaseId }, source, { groupTimeMs }) {
      const values = [groupTimeMs(), afterPurchaseId]
      const due = await selectRows<RevisionRow>(source.pool, 'due revisions', dueSql, values)
      return {
        revisions: due.map(({ purchase_id, number }) => ({ purchaseId: purchase_id, number })),
      }
    },
  }),
}

/** Call it when the order has its new row. Calls that want more units share one attempt. */
export async function revise(
  { id, purchase_id }: Pick<OrderRow, 'id' | 'purchase_id'>,
  {
    groups,
    isAttempt = false,
  }: { readonly groups: readonly number[]; readonly isAttempt?: boolean },
  tables: TableSession,
  groupTimeMs: number,
): Promise<OrderResult> {
  const before = await tables.get(orderRevisions, { purchase_id })
  const row: RevisionRow = {
    purchase_id,
    order_id: id || (before?.order_id ?? ''),
    // A restore leaves a gap in this counter, so later revisions are above those of the lost time.
    number: isAttempt && before?.is_attempt ? before.number : await nextNumber('order', tables),
    is_attempt: isAttempt,
    groups: [...new Set([...(before?.groups ?? []), ...groups])],
    due_at_ms: groupTimeMs + dueAfterMs,
  }
  tables.put(orderRevisions, row)
  return { revision: await viewOf(row, tables) }
}

async function viewOf(row: RevisionRow, tables: TableSession): Promise<Revision__Output> {
  const found = await tables.get(orders, { id: row.order_id })
  const order = found?.purchase_id === row.purchase_id ? found : undefined
  return {
    purchaseId: row.purchase_id,
    number: row.number,
    // A new order has no row until its attempt succeeds.
    state: row.is_attempt ? 'open' : (order?.state ?? 'cancelled'),
    groups: [...row.groups],
    lines: (order?.lines ?? [])
      .filter(isElsewhere)
      .map(({ serial, category, sellerId, name, quantity, price }) => {
        return { serial, category, sellerId, name, quantity, price }
      }),
  }
}
