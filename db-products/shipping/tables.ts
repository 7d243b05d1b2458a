/** The table of schema.sql for shipping terms. A seller without a row ships anywhere for free. */
import type { Zone } from '../../common/orders/shipping.ts'
import { defineTable, jsonb, type RowOf } from '../../platform/postgres/tables/tables.ts'

/** `where`: the seller's words for buyers, such as the street and the opening hours. */
export type PickupTerms = { readonly storeId: number; readonly where: string }

/** With the name of the store. */
export type PickupPlace = PickupTerms & { readonly name: string }

export const shipping = defineTable({
  name: 'state.shipping',
  key: ['seller_id'],
  columns: {
    seller_id: 'bigint',
    zones: jsonb<readonly Zone[]>(),
    pickup: jsonb<readonly PickupTerms[]>(),
  },
})

export type ShippingRow = RowOf<typeof shipping>
