/** The tables of schema.sql for sellers whose items are off sale. hidden.ts says how they work. */
import { defineTable, jsonb, type RowOf, text } from '../../platform/postgres/tables/tables.ts'

/** A seller without a row is active. The reason is in the customers group. */
export const standings = defineTable({
  name: 'state.standings',
  key: ['seller_id'],
  columns: {
    seller_id: 'bigint',
    /** `closed` is final. */
    state: text<'active' | 'suspended' | 'closed'>(),
    /** Of the standing in the customers group. */
    revision: 'bigint',
  },
})

export type StandingRow = RowOf<typeof standings>

/** A seller's standing. An active one may be held back (setup/rule.ts), or else away. */
export type ShopState = StandingRow['state'] | 'heldBack' | 'holiday'

/** A seller whose items show the new state only up to the serial `after`. */
export type Marking = {
  readonly sellerId: number
  readonly state: ShopState
  readonly after: number
}

/** At most one row, and none while all items are marked. The first seller has the next step. */
export const markings = defineTable({
  name: 'state.markings',
  key: ['one'],
  columns: { one: 'boolean', sellers: jsonb<readonly Marking[]>() },
})
