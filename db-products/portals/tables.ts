/** The tables of schema.sql that only the portals use. Their products are rows of `items`. */
import { defineTable } from '../../platform/postgres/tables/tables.ts'
import type { ReservationLine } from '../reservations/tables.ts'

/** `fields`: a JSON object, as text. */
export type ClientRow = { id: string; fields: string }

export const clients = defineTable<ClientRow>()({
  name: 'state.clients',
  key: ['id'],
  columns: { id: 'text', fields: 'text' },
})

export type OrderLine = ReservationLine & { readonly productId: string }

/** In minor units. */
export function totalOfOrder(lines: readonly OrderLine[]): number {
  return lines.reduce((sum, { price, quantity }) => sum + price * quantity, 0)
}

export type OrderRow = {
  id: string
  client_id: string
  /** A cancelled order has no row. */
  state: 'open' | 'delivered'
  /**
   * The reservation that holds its units. It is another one if the id of the order is used again.
   */
  purchase_id: string
  /** In the order in which they were added. */
  lines: readonly OrderLine[]
  fields: string
}

export const orders = defineTable<OrderRow>()({
  name: 'state.orders',
  key: ['id'],
  columns: {
    id: 'text',
    client_id: 'text',
    state: 'text',
    purchase_id: 'text',
    lines: 'jsonb',
    fields: 'text',
  },
})

/** Only while other groups may hold something else than the order says. */
export type RevisionRow = {
  purchase_id: string
  order_id: string
  number: number
  is_attempt: boolean
  /** The numbers of these groups. */
  groups: readonly number[]
  /** Group time. From then on, any portal finishes it. */
  due_at_ms: number
}

export const orderRevisions = defineTable<RevisionRow>()({
  name: 'state.order_revisions',
  key: ['purchase_id'],
  columns: {
    purchase_id: 'text',
    order_id: 'text',
    number: 'bigint',
    is_attempt: 'boolean',
    groups: 'jsonb',
    due_at_ms: 'bigint',
  },
})

/** It stays for ever, like a released reservation: it refuses requests that come late. */
export const orderParts = defineTable<{ purchase_id: string; revision: number }>()({
  name: 'state.order_parts',
  key: ['purchase_id'],
  columns: { purchase_id: 'text', revision: 'bigint' },
})

export type BookmarkRow = {
  name: string
  /** For a session of MQTT: JSON with its subscriptions and their cursors. */
  cursor: string
  holder: string
  /** Group time. Without a claim: when it was stored. */
  claimed_until_ms: number
}

export const bookmarks = defineTable<BookmarkRow>()({
  name: 'state.bookmarks',
  key: ['name'],
  columns: { name: 'text', cursor: 'text', holder: 'text', claimed_until_ms: 'bigint' },
})
