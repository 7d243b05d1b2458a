/** The tables of carts: one for each session of a buyer, and a saved one for each buyer. */
import type { Money } from '../../common/money.ts'
import type { Delivery } from '../../common/orders/shipping.ts'
import { defineTable, jsonb, nullable, type RowOf } from '../../platform/postgres/tables/tables.ts'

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

export const carts = defineTable({
  name: 'state.carts',
  key: ['token_hash'],
  columns: {
    token_hash: 'text',
    /** In the order in which they were added. */
    lines: jsonb<readonly CartLine[]>(),
    /** The open purchase of this cart. Until it ends, the lines do not change. */
    locked_by: nullable('text'),
    /**
     * The saved cart when this one last equalled it: what differs from that are this session's own
     * changes. Null in sessions that a version before 11 has begun.
     */
    base: nullable(jsonb<readonly CartLine[]>()),
    /** It lasts until the cart is bought, and is not saved with it. */
    delivery: nullable(jsonb<Delivery>()),
  },
})

export type CartRow = RowOf<typeof carts>

export const savedCarts = defineTable({
  name: 'state.saved_carts',
  key: ['buyer_id'],
  columns: { buyer_id: 'bigint', lines: jsonb<readonly CartLine[]>() },
})

export type SavedCartRow = RowOf<typeof savedCarts>
