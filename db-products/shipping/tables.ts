/** The table of schema.sql for shipping terms. A seller without a row ships anywhere for free. */
import type { LocalZone, Zone } from '../../common/orders/shipping.ts'
import { defineTable, jsonb, nullable, type RowOf } from '../../platform/postgres/tables/tables.ts'

export type PickupTerms = {
  readonly storeId: number
  /** The seller's words for buyers, such as the street and the opening hours. */
  readonly where: string
  /** Once an order is ready here, its buyer can only ask the seller to cancel it. */
  readonly cancelsByRequest?: true
}

/** With the name of the store. An order keeps it as it was at the purchase. */
export type PickupPlace = PickupTerms & { readonly name: string }

export const shipping = defineTable({
  name: 'state.shipping',
  key: ['seller_id'],
  columns: {
    seller_id: 'bigint',
    zones: jsonb<readonly Zone[]>(),
    pickup: jsonb<readonly PickupTerms[]>(),
    /** Null: none. */
    local_zones: nullable(jsonb<readonly LocalZone[]>()),
  },
})

export type ShippingRow = RowOf<typeof shipping>
