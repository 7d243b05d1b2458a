/**
 * The table of addresses. Only these rows say who gets a parcel, and where. Carts, purchases,
 * orders and stored results have just the id, so removing the row erases the address.
 */
import type { Recipient } from '../../common/orders/address.ts'
import { defineTable } from '../../platform/postgres/tables/tables.ts'

export type AddressRow = {
  id: string
  /** Null for the buyer of a partner. */
  buyer_id: number | null
  /** It never changes. A corrected address is another row. */
  recipient: Recipient
  /** Orders the addresses of a buyer. The one that was chosen last has the highest. */
  place: number
  /** How many purchases were opened with it. */
  purchases: number
}

export const addresses = defineTable<AddressRow>()({
  name: 'state.addresses',
  key: ['id'],
  columns: {
    id: 'text',
    buyer_id: 'bigint',
    recipient: 'jsonb',
    place: 'bigint',
    purchases: 'bigint',
  },
})

/** Of the buyers of partners. With this row, a late message cannot bring an address back. */
export const droppedAddresses = defineTable<{ id: string }>()({
  name: 'state.dropped_addresses',
  key: ['id'],
  columns: { id: 'text' },
})
