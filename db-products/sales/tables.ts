/** The tables of schema.sql for sales and their refunds. Confirming a reservation makes a sale. */
import { defineTable, nullable, type RowOf } from '../../platform/postgres/tables/tables.ts'

export const sales = defineTable({
  name: 'state.sales',
  key: ['sale_serial'],
  columns: {
    /** Numbers the sales in their order. */
    sale_serial: 'bigint',
    purchase_id: 'text',
    serial: 'bigint',
    category: 'integer',
    seller_id: 'bigint',
    /** Null for an order at a portal. */
    buyer_id: nullable('bigint'),
    name: 'text',
    quantity: 'bigint',
    /** Per unit, as paid. */
    price: 'bigint',
    sold_at_ms: 'bigint',
    /** Units whose money the buyer has got back. */
    refunded: 'bigint',
    /** Units that went back on sale: by a refund, or because no store could deliver them. */
    returned: 'bigint',
  },
})

export type SaleRow = RowOf<typeof sales>

export const refunds = defineTable({
  name: 'state.refunds',
  key: ['refund_id'],
  columns: { refund_id: 'text' },
})
