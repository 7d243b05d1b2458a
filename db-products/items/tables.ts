/** The tables of schema.sql for items, their SKUs, their listings, and markings (hidden.ts). */
import { assert } from '../../common/assert.ts'
import { importedInFormerId } from '../../common/former-count-ids.ts'
import type { Details } from '../../common/item-details.ts'
import type { Imported, Option } from '../../common/listings.ts'
import {
  defineTable,
  jsonb,
  nullable,
  type RowOf,
  type TableSession,
  text,
} from '../../platform/postgres/tables/tables.ts'
import type { StandingRow } from '../sellers/tables.ts'
import { weights } from '../step.ts'

export type ItemCondition = 'new' | 'used'

/**
 * Why an item is off sale. `by` is the first of these that applies: the operator's decision about
 * the item or about its seller, and the seller's about the item or about the whole shop. A draft
 * always has `isDraft`, so it is still one when the operator's decision ends. A seller who is held
 * back (sellers/setup.ts) has `seller` on all items but its drafts.
 */
export type Hidden = { readonly isDraft?: true } & (
  | { readonly by: 'item'; readonly reason: string }
  | { readonly by: 'seller' | 'draft' | 'holiday' }
)

export type InListing = {
  readonly id: number
  readonly handle: string
  /** Without the options. */
  readonly name: string
  /** Empty: the item has a handle, but is no variant. */
  readonly options: readonly Option[]
}

/** What partners that could not edit their copies were told of an item (older-offer.ts). */
export type OlderOffer = {
  readonly name: string
  readonly keywords: readonly string[]
  readonly condition: ItemCondition
  readonly isFinal: boolean
}

export type Origin = { readonly partner: string; readonly itemId: string }

/** stock.ts says how these counts fit together. */
export type InStores = {
  /** The stores that have a shelf for it. */
  readonly ids: readonly number[]
  /** The sum over these shelves. */
  readonly online: number
  /** Sold online, and not yet given to a store or to the warehouse. */
  readonly waiting: number
  /** Held or waiting, although a till has sold them or found them missing. */
  readonly short: number
}

/** What the latest count of the warehouse has changed. Negative units were taken away. */
export type Counted = {
  /** Units that it has left `owed` count as taken away. */
  readonly added: number
  /** The sum of the seller's changes since then. */
  readonly addedByHand: number
  /**
   * Units that are still to be taken away, because they were held, sold or in stores. They are part
   * of `put_up` until they come back.
   */
  readonly owed: number
}

/** `id`: as the business has chosen it. `fields`: a JSON object, as text. */
export type Product = { readonly id: string; readonly fields: string }

export const items = defineTable({
  name: 'state.items',
  key: ['serial'],
  columns: {
    serial: 'bigint',
    /** The one in its id, which never changes. */
    category: 'integer',
    /** The one in which buyers find it. */
    current_category: 'integer',
    seller_id: 'bigint',
    /** With its options, if it has any. */
    name: 'text',
    keywords: jsonb<readonly string[]>(),
    condition: text<ItemCondition>(),
    /**
     * Null until a command of version 10 or later has written the item. Until then, stored results
     * and the feed show it exactly as version 9 does.
     */
    details: nullable(jsonb<Details>()),
    /** Their hashes. */
    pictures: jsonb<readonly string[]>(),
    sku: nullable('text'),
    listing: nullable(jsonb<InListing>()),
    /** Null until its name or its condition changes. Carts remember the count. */
    renamed: nullable(jsonb<{ readonly count: number; readonly from: string }>()),
    /** Null until its name, keywords or condition change. */
    older_offer: nullable(jsonb<OlderOffer>()),
    /** Minor units of the deployment's currency. */
    price: 'bigint',
    /** Units for sale. */
    quantity: 'bigint',
    /** Units that are reserved. They are not part of `quantity`. */
    held: 'bigint',
    /**
     * Units that its seller has put up, less those taken away. No command decides by it: the audit
     * compares it with where the units are. So only a command that brings or removes units changes
     * it. What tills find or miss is counted on their shelves.
     */
    put_up: 'bigint',
    /** Of the latest count of its warehouse. The same count a second time has no effect. */
    count_id: nullable('text'),
    /** Null until its first count in version 24 or later. */
    counted: nullable(jsonb<Counted>()),
    /** Each count replaces it. Null after a program's or an earlier release's. See importedOf(). */
    imported: nullable(jsonb<Imported>()),
    up: 'bigint',
    down: 'bigint',
    /** Starts at 1 and is incremented by every edit of the seller. */
    version: 'bigint',
    created_at_ms: 'bigint',
    /** Null unless it is a product of the portals. */
    product: nullable(jsonb<Product>()),
    /** Sold out for good, and in no list. */
    is_removed: 'boolean',
    /** Null unless it was handed out to stores. */
    stores: nullable(jsonb<InStores>()),
    /** Null unless it is a copy of a partner's item (consortium/catalogue.ts). */
    origin: nullable(jsonb<Origin>()),
    /** Null unless it is hidden. It may lag behind its seller's standing: ask hidden.ts. */
    hidden: nullable(jsonb<Hidden>()),
  },
  weightOf: ({ details }) => weights.item + (details?.description?.length ?? 0),
})

export type ItemRow = RowOf<typeof items>

/** For a serial that another row has. */
export async function itemAt(serial: number, tables: TableSession): Promise<ItemRow> {
  const item = await tables.get(items, { serial })
  assert(item !== undefined, 'the row of an item stays for ever')
  return item
}

export const skus = defineTable({
  name: 'state.skus',
  key: ['seller_id', 'sku'],
  columns: { seller_id: 'bigint', sku: 'text', item_id: 'text' },
  isReadOnce: true,
})

/** `serials`: in the order in which the items have joined it. */
export const listings = defineTable({
  name: 'state.listings',
  key: ['seller_id', 'handle'],
  columns: {
    seller_id: 'bigint',
    handle: 'text',
    id: 'bigint',
    serials: jsonb<readonly number[]>(),
  },
})

export type ListingRow = RowOf<typeof listings>

/** A seller's standing. An active one may be held back (sellers/setup.ts), or else away. */
export type ShopState = StandingRow['state'] | 'heldBack' | 'holiday'

/** A seller whose items show the new state only up to the serial `after`. */
export type Marking = {
  readonly sellerId: number
  readonly state: ShopState
  readonly after: number
}

/** At most one row, and none while all items are marked. The first seller has the next step. */
export const markings = defineTable({
  name: 'state.markings',
  key: ['one'],
  columns: { one: 'boolean', sellers: jsonb<readonly Marking[]>() },
})

export type Units = { readonly serial: number; readonly quantity: number }

/**
 * What imports know about the item. The id of an earlier release's count is converted here, and not
 * in the row, because that must stay the same as on that release's replicas.
 */
export function importedOf(item: Pick<ItemRow, 'count_id' | 'imported'>): Imported | null {
  return item.imported ?? importedInFormerId(item.count_id)
}
