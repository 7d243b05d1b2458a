/** The table of schema.sql for shipping terms. A seller without a row ships anywhere for free. */
import type { Zone } from '../../common/orders/shipping.ts'
import { defineTable } from '../../platform/postgres/tables/tables.ts'

/** `where`: the seller's words for buyers, such as the street and the opening hours. */
export type PickupTerms = { readonly storeId: number; readonly where: string }

/** With the name of the store. */
export type PickupPlace = PickupTerms & { readonly name: string }

export type ShippingRow = {
  seller_id: number
  zones: readonly Zone[]
  pickup: readonly PickupTerms[]
}

export const shipping = defineTable<ShippingRow>()({
  name: 'state.shipping',
  key: ['seller_id'],
  columns: { seller_id: 'bigint', zones: 'jsonb', pickup: 'jsonb' },
})
