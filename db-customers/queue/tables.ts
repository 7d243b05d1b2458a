/** The tables of the queue: one row for its lanes, and a ticket for each purchase that waits. */
import type { FairQueue, Tier } from '../../common/fair-queue.ts'
import { defineTable, jsonb, text } from '../../platform/postgres/tables/tables.ts'

export const queues = defineTable({
  name: 'state.queues',
  key: ['name'],
  columns: { name: text<'purchases'>(), lanes: jsonb<FairQueue>() },
})

export const theQueue = { name: 'purchases' } as const

export const tickets = defineTable({
  name: 'state.tickets',
  key: ['tier', 'number'],
  columns: { tier: text<Tier>(), number: 'bigint', purchase_id: 'text' },
})
