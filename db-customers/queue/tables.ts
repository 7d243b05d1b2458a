/** The tables of the queue: one row for its lanes, and a ticket for each purchase that waits. */
import type { FairQueue, Tier } from '../../common/fair-queue.ts'
import { defineTable } from '../../platform/postgres/tables/tables.ts'

export type QueueRow = { name: 'purchases'; lanes: FairQueue }

export const queues = defineTable<QueueRow>()({
  name: 'state.queues',
  key: ['name'],
  columns: { name: 'text', lanes: 'jsonb' },
})

export const theQueue = { name: 'purchases' } as const

export type TicketRow = { tier: Tier; number: number; purchase_id: string }

export const tickets = defineTable<TicketRow>()({
  name: 'state.tickets',
  key: ['tier', 'number'],
  columns: { tier: 'text', number: 'bigint', purchase_id: 'text' },
})
