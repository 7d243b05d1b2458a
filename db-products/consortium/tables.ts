/** The tables of schema.sql about the other marketplaces of a consortium, the *partners*. */
import type { HoldRefusal, Side } from '../../common/trades.ts'
import { defineTable } from '../../platform/postgres/tables/tables.ts'

/** How far our copy of a partner's catalogue is. Only the first products group has copies. */
export type CatalogueRow = {
  partner: string
  /** In the partner's feed. */
  cursor: string
  /** Counts the changes of this row. A server may change it only if it has seen the latest. */
  step: number
  /** The server that has changed it last. */
  follower: string
  /** Counts how often the whole catalogue was begun. */
  load: number
  /** The last load after which all offers that it did not name were withdrawn. */
  swept: number
  /** All that were ever made, because their rows stay. Those with long texts count more. */
  copies: number
  for_sale: number
  /** Why the partner cannot be reached. */
  problem: string | null
  /** When it has last answered, and when we last had all its changes. 0: never. */
  heard_at_ms: number
  current_at_ms: number
  /**
   * Whether the latest load takes whole items, or the catalogue must be loaded again to get them.
   * Null: the latest step was one of version 9.
   */
  details: 'taken' | 'due' | null
}

export const catalogues = defineTable<CatalogueRow>()({
  name: 'state.catalogues',
  key: ['partner'],
  columns: {
    partner: 'text',
    cursor: 'text',
    step: 'bigint',
    follower: 'text',
    load: 'bigint',
    swept: 'bigint',
    copies: 'bigint',
    for_sale: 'bigint',
    problem: 'text',
    heard_at_ms: 'bigint',
    current_at_ms: 'bigint',
    details: 'text',
  },
})

/** Links an item of a partner to its copy, which is a row of `items`. */
export type OfferRow = {
  partner: string
  /** At the partner. */
  item_id: string
  copy_id: string
  /** The copy that this one has replaced. */
  former_id: string | null
  /** The latest load that has offered it. Null: it is not for sale. */
  load: number | null
  /** Counts the changes of the copy, so that the feed names it to the search index. */
  revision: number
}

export const offers = defineTable<OfferRow>()({
  name: 'state.offers',
  key: ['partner', 'item_id'],
  columns: {
    partner: 'text',
    item_id: 'text',
    copy_id: 'text',
    former_id: 'text',
    load: 'bigint',
    revision: 'bigint',
  },
})

export type TradeLine = {
  /** At its owner. */
  readonly itemId: string
  readonly quantity: number
  /** Per unit. */
  readonly price: number
  /** Units that the owner has cancelled or refunded. Nobody owes anything for them. */
  readonly cancelled: number
  /** Only if we are buying: the id that our buyer knows. */
  readonly copyId?: string
  /** Only if we have refunded units on our own: for how many our buyer then had the money back. */
  readonly repaid?: number
  /** Only while the partner has yet to hear of a seller's refund: `cancelled` before it. */
  readonly heard?: number
}

/** The lines of one seller at the owner. They become one order, which the two sides share. */
export type TradeParcel = {
  readonly sellerId: number
  readonly itemIds: readonly string[]
  readonly postage: number
  /** By the owner's word. Then nobody owes it. */
  readonly isPostageRefunded?: true
  /** Only if we are buying: we have refunded it on our own. */
  readonly isPostageRepaid?: true
  /** Only if we are selling: the hold has named a country, so an address will follow. */
  readonly needsAddress?: true
}

/** Our buyer must get the money for these units back. */
export type DueRefund = {
  readonly id: string
  readonly lines: readonly { readonly itemId: string; readonly quantity: number }[]
}

export type TradeKey = { partner: string; side: Side; purchase_id: string }

/**
 * What one purchase has at one partner. Both marketplaces keep such a row, for ever.
 *
 *   buying:  asked ─▶ held ─▶ sold          selling:  held ─▶ sold
 *              └───────┴────▶ released                  └───▶ released
 */
export type TradeRow = TradeKey & {
  /** Of the statement. The buyer's marketplace chooses it, so both sides have the same. */
  month: string
  state: 'asked' | 'held' | 'sold' | 'released'
  lines: readonly TradeLine[]
  /** What the buyer's marketplace owes. */
  amount: number
  refusal: HoldRefusal | null
  /** The partner has yet to hear something from us: the outcome, a refund, or a cancellation. */
  is_untold: boolean
  refunds: readonly DueRefund[]
  /** There is something to ask, to tell or to refund. */
  is_due: boolean
  /** The messages that have changed this row, with the partner's signature. Each is JSON. */
  evidence: readonly string[]
  /** Null if one of the two sides knows nothing of orders. */
  parcels: readonly TradeParcel[] | null
}

export const trades = defineTable<TradeRow>()({
  name: 'state.trades',
  key: ['partner', 'side', 'purchase_id'],
  columns: {
    partner: 'text',
    side: 'text',
    purchase_id: 'text',
    month: 'text',
    state: 'text',
    lines: 'jsonb',
    amount: 'bigint',
    refusal: 'jsonb',
    is_untold: 'boolean',
    refunds: 'jsonb',
    is_due: 'boolean',
    evidence: 'jsonb',
    parcels: 'jsonb',
  },
})

/** A seller's refund of a sale to a partner's buyer. The partner moves the money. */
export type TradedRefundRow = {
  id: string
  sale_serial: number
  quantity: number
  restock: boolean
  /** That of the trade's line, with this refund. */
  cancelled: number
  opened_at_ms: number
}

export const tradedRefunds = defineTable<TradedRefundRow>()({
  name: 'state.traded_refunds',
  key: ['id'],
  columns: {
    id: 'text',
    sale_serial: 'bigint',
    quantity: 'bigint',
    restock: 'boolean',
    cancelled: 'bigint',
    opened_at_ms: 'bigint',
  },
})
