/** The table of schema.sql with the counts of each seller. Accounts are in the customers group. */
import { defineTable } from '../../platform/postgres/tables/tables.ts'

export type SellerRow = {
  seller_id: number
  up: number
  down: number
  /** Units, without those that were refunded. */
  items_sold: number
  /** Put up so far, with those that were removed. */
  items: number
  /** The sum over its items, even if they share a picture. A listing counts as one item. */
  picture_bytes: number
}

export const sellers = defineTable<SellerRow>()({
  name: 'state.sellers',
  key: ['seller_id'],
  columns: {
    seller_id: 'bigint',
    up: 'bigint',
    down: 'bigint',
    items_sold: 'bigint',
    items: 'bigint',
    picture_bytes: 'bigint',
  },
})
