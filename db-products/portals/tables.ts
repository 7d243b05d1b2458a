/** The tables of schema.sql that only the portals use. Their products are rows of `items`. */
import { defineTable, jsonb, type RowOf, text } from '../../platform/postgres/tables/tables.ts'
import type { ReservationLine } from '../reservations/tables.ts'

/** `id`: a key as in common/businesses.ts. `fields`: a JSON object, as text. */
export const clients = defineTable({
  name: 'state.clients',
  key: ['id'],
  columns: { id: 'text', fields: 'text' },
})

export type ClientRow = RowOf<typeof clients>

export type OrderLine = ReservationLine & { readonly productId: string }

/** In minor units. */
export function totalOfOrder(lines: readonly OrderLine[]): number {
  return lines.reduce((sum, { price, quantity }) => sum + price * quantity, 0)
}

export const orders = defineTable({
  name: 'state.orders',
  key: ['id'],
  columns: {
    /** A key as in common/businesses.ts. */
    id: 'text',
    /** It has the business of the order, even if the client is shared. */
    client_id: 'text',
    /** A cancelled order has no row. */
    state: text<'open' | 'delivered'>(),
    /**
     * The reservation that holds its units. It is another one if the id of the order is used again.
     */
    purchase_id: 'text',
    /** In the order in which they were added. */
    lines: jsonb<readonly OrderLine[]>(),
    fields: 'text',
  },
})

export type OrderRow = RowOf<typeof orders>

/** Only while other groups may hold something else than the order says. */
export const orderRevisions = defineTable({
  name: 'state.order_revisions',
  key: ['purchase_id'],
  columns: {
    purchase_id: 'text',
    order_id: 'text',
    number: 'bigint',
    is_attempt: 'boolean',
    /** The numbers of these groups. */
    groups: jsonb<readonly number[]>(),
    /** Group time. From then on, any portal finishes it. */
    due_at_ms: 'bigint',
  },
})

export type RevisionRow = RowOf<typeof orderRevisions>

/** It stays for ever, like a released reservation: it refuses requests that come late. */
export const orderParts = defineTable({
  name: 'state.order_parts',
  key: ['purchase_id'],
  columns: { purchase_id: 'text', revision: 'bigint' },
})

export const bookmarks = defineTable({
  name: 'state.bookmarks',
  key: ['name'],
  columns: {
    name: 'text',
    /** For a session of MQTT: JSON with its subscriptions and their cursors. */
    cursor: 'text',
    holder: 'text',
    /** Group time. Without a claim: when it was stored. */
    claimed_until_ms: 'bigint',
  },
})
