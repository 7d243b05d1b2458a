/**
 * The table of addresses. Only these rows say who gets a parcel, and where. Carts, purchases,
 * orders and stored results have just the id, so removing the row erases the address.
 */
import type { Recipient } from '../../common/orders/address.ts'
import { defineTable, jsonb, nullable, type RowOf } from '../../platform/postgres/tables/tables.ts'

export const addresses = defineTable({
  name: 'state.addresses',
  key: ['id'],
  columns: {
    id: 'text',
    /** Null for the buyer of a partner. */
    buyer_id: nullable('bigint'),
    /** It never changes. A corrected address is another row. */
    recipient: jsonb<Recipient>(),
    /**
     * Orders the addresses of a buyer. The one that was chosen last has the highest. It is negated
     * when a corrected address replaces this one.
     */
    place: 'bigint',
    /** How many purchases were opened with it. */
    purchases: 'bigint',
  },
})

export type AddressRow = RowOf<typeof addresses>

/** Of the buyers of partners. With this row, a late message cannot bring an address back. */
export const droppedAddresses = defineTable({
  name: 'state.dropped_addresses',
  key: ['id'],
  columns: { id: 'text' },
})
