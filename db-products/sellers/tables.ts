/** The table of schema.sql with the counts of each seller. Accounts are in the customers group. */
import { defineTable, jsonb, nullable, type RowOf } from '../../platform/postgres/tables/tables.ts'

export const sellers = defineTable({
  name: 'state.sellers',
  key: ['seller_id'],
  columns: {
    seller_id: 'bigint',
    up: 'bigint',
    down: 'bigint',
    /** Units, without those that were refunded. */
    items_sold: 'bigint',
    /** Put up so far, with those that were removed. */
    items: 'bigint',
    /** The sum over its items, even if they share a picture. A listing counts as one item. */
    picture_bytes: 'bigint',
    /** Null unless the seller has taken the whole shop off sale. `note` is for buyers. */
    holiday: nullable(jsonb<{ readonly note: string }>()),
  },
})

export type SellerRow = RowOf<typeof sellers>
