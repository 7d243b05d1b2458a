/** Finds orders by a pickup code or a tracking number. schema.sql has an index for each. */
import { z } from 'zod'
import { isPlainText } from '../../common/unicode.ts'
import { fittingSql, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { query } from '../declare.ts'
import { orderBytes, type Shown, shownSql } from '../orders/queries.ts'
import { managedOrder } from './orders.ts'

/** A seller may enter `none` as each tracking number. Only so many matches are sorted. */
const SORTED_MAX = 200

const order = "state = 'open' DESC, placed_at_ms DESC, id DESC"

const matchesSql = (condition: string): string => `(
  SELECT id, state, placed_at_ms FROM state.seller_orders WHERE ${condition} LIMIT ${SORTED_MAX})`

const foundSql = `
  SELECT id FROM (
    ${matchesSql('pickup IS NOT NULL AND state.pickup_code(purchase_id) = $1')} UNION
    ${matchesSql("shipments <> '[]' AND state.tracking_keys(shipments) && state.tracking_keys($2)")}
  ) AS matches ORDER BY ${order} LIMIT $3`

const searchSql = fittingSql(`${shownSql} WHERE id = ANY (ARRAY(${foundSql}))`, {
  bytes: orderBytes,
  order,
})

export const orderSearchQueries = {
  searchManagedOrders: query({
    // Only the operator.
    callers: [],
    route: 'chosen',
    shape: z.object({
      text: z.string().min(1).max(1_000).refine(isPlainText, { error: 'must be plain text' }),
      limit: pageLimit,
    }),
    async answer({ text, limit }, { pool }, { currency }) {
      const code = text.replace(/[\s\p{Pd}.]/gu, '').toUpperCase()
      const values = [code, JSON.stringify([{ trackingNumber: text }]), limit + 1]
      type Found = Shown & { readonly found: number }
      const rows = await selectRows<Found>(pool, 'orders: search', searchSql, values)
      const orders = rows.slice(0, limit).map((row) => managedOrder(row, currency))
      return { orders, hasMore: (rows[0]?.found ?? 0) > orders.length }
    },
  }),
}
