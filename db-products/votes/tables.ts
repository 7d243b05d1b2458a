/** The table of schema.sql that says who has bought what, and how they have voted. */
import { defineTable } from '../../platform/postgres/tables/tables.ts'

export type BoughtRow = { buyer_id: number; serial: number; vote: 'up' | 'down' | null }

export const bought = defineTable<BoughtRow>()({
  name: 'state.bought',
  key: ['buyer_id', 'serial'],
  columns: { buyer_id: 'bigint', serial: 'bigint', vote: 'text' },
})
