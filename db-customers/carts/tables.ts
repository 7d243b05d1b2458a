/** The tables of carts: one for each session of a buyer, and a saved one for each buyer. */
import type { Money } from '../../common/money.ts'
import type { Delivery } from '../../common/orders/shipping.ts'
import { defineTable } from '../../platform/postgres/tables/tables.ts'

/**
 * `price`: when the item was added or prices were last accepted. It is the most that will be paid.
 */
export type CartLine = {
  readonly itemId: string
  readonly quantity: number
  readonly price: Money
  /** How often the item had been renamed when the buyer saw that price. Undefined: never. */
  readonly renames?: number | undefined
  /** Purchases of other sessions that had a copy of this line (copies.ts). Some may have failed. */
  readonly boughtIn?: readonly string[] | undefined
}

export type CartRow = {
  token_hash: string
  /** In the order in which they were added. */
  lines: readonly CartLine[]
  /** The open purchase of this cart. Until it ends, the lines do not change. */
  locked_by: string | null
  /**
   * The saved cart when this one last equalled it: what differs from that are this session's own
   * changes. Null in sessions that a version before 11 has begun.
   */
  base: readonly CartLine[] | null
  /** It lasts until the cart is bought, and is not saved with it. */
  delivery: Delivery | null
}

export const carts = defineTable<CartRow>()({
  name: 'state.carts',
  key: ['token_hash'],
  columns: {
    token_hash: 'text',
    lines: 'jsonb',
    locked_by: 'text',
    base: 'jsonb',
    delivery: 'jsonb',
  },
})

export type SavedCartRow = { buyer_id: number; lines: readonly CartLine[] }

export const savedCarts = defineTable<SavedCartRow>()({
  name: 'state.saved_carts',
  key: ['buyer_id'],
  columns: { buyer_id: 'bigint', lines: 'jsonb' },
})
