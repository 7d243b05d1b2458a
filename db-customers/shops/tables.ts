/** The tables of what sellers have published about their shops. The name is the account's. */
import { defineTable, jsonb, type RowOf } from '../../platform/postgres/tables/tables.ts'

/** Has only what is filled in. */
export type ShopPage = {
  readonly text?: string
  readonly place?: string
  readonly hours?: string
  readonly email?: string
  readonly phone?: string
  readonly dispatchDays?: number
  readonly returnPolicy?: string
  readonly logoHash?: string
}

/** A seller has a row from the first change on. */
export const shops = defineTable({
  name: 'state.shops',
  key: ['seller_id'],
  columns: {
    seller_id: 'bigint',
    page: jsonb<ShopPage>(),
    /** The oldest first. Receipts keep the name that they were issued under. */
    former_names: jsonb<readonly { readonly name: string; readonly untilMs: number }[]>(),
    /** Counts the changes of all shops, so that name-index.ts finds those that it has missed. */
    revision: 'bigint',
  },
})

export type ShopRow = RowOf<typeof shops>

export const REVISION_COUNTER = 'shop revision'

export const shopLogos = defineTable({
  name: 'state.shop_logos',
  key: ['seller_id'],
  columns: { seller_id: 'bigint', hash: 'text', type: 'text', bytes: 'bytea' },
  isReadOnce: true,
})
