/** The table of schema.sql with the counts of each seller. Accounts are in the customers group. */
import { defineTable, type RowOf } from '../../platform/postgres/tables/tables.ts'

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
  },
})

export type SellerRow = RowOf<typeof sellers>
