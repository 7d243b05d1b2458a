/** The tables of schema.sql for sales and their refunds. Confirming a reservation makes a sale. */
import { defineTable } from '../../platform/postgres/tables/tables.ts'

export type SaleRow = {
  /** Numbers the sales in their order. */
  sale_serial: number
  purchase_id: string
  serial: number
  category: number
  seller_id: number
  /** Null for an order at a portal. */
  buyer_id: number | null
  name: string
  quantity: number
  /** Per unit, as paid. */
  price: number
  sold_at_ms: number
  /** Units whose money the buyer has got back. */
  refunded: number
  /** Units that went back on sale: by a refund, or because no store could deliver them. */
  returned: number
}

export const sales = defineTable<SaleRow>()({
  name: 'state.sales',
  key: ['sale_serial'],
  columns: {
    sale_serial: 'bigint',
    purchase_id: 'text',
    serial: 'bigint',
    category: 'integer',
    seller_id: 'bigint',
    buyer_id: 'bigint',
    name: 'text',
    quantity: 'bigint',
    price: 'bigint',
    sold_at_ms: 'bigint',
    refunded: 'bigint',
    returned: 'bigint',
  },
})

export const refunds = defineTable<{ refund_id: string }>()({
  name: 'state.refunds',
  key: ['refund_id'],
  columns: { refund_id: 'text' },
})
