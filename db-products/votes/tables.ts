/** The table of schema.sql that says who has bought what, and how they have voted. */
import { defineTable, nullable, text } from '../../platform/postgres/tables/tables.ts'

export const bought = defineTable({
  name: 'state.bought',
  key: ['buyer_id', 'serial'],
  columns: { buyer_id: 'bigint', serial: 'bigint', vote: nullable(text<'up' | 'down'>()) },
})
