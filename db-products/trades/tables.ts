/** The tables of schema.sql about the other marketplaces of a consortium, the *partners*. */
import type { Mode } from '../../common/ledger/modes.ts'
import type { HoldRefusal, Side } from '../../common/trades.ts'
import {
  defineTable,
  jsonb,
  nullable,
  type RowOf,
  text,
} from '../../platform/postgres/tables/tables.ts'

/** How far our copy of a partner's catalogue is. Only the first products group has copies. */
export const catalogues = defineTable({
  name: 'state.catalogues',
  key: ['partner'],
  columns: {
    partner: 'text',
    /** In the partner's feed. */
    cursor: 'text',
    /** Counts the changes of this row. A server may change it only if it has seen the latest. */
    step: 'bigint',
    /** The server that has changed it last. */
    follower: 'text',
    /** Counts how often the whole catalogue was begun. */
    load: 'bigint',
    /** The last load after which all offers that it did not name were withdrawn. */
    swept: 'bigint',
    /** All that were ever made, because their rows stay. Those with long texts count more. */
    copies: 'bigint',
    for_sale: 'bigint',
    /** Why the partner cannot be reached. */
    problem: nullable('text'),
    /** When it has last answered, and when we last had all its changes. 0: never. */
    heard_at_ms: 'bigint',
    current_at_ms: 'bigint',
    /**
     * Whether the latest load takes whole items, or the catalogue must be loaded again to get them.
     * Null: the latest step was one of version 9.
     */
    details: nullable(text<'taken' | 'due'>()),
  },
})

export type CatalogueRow = RowOf<typeof catalogues>

/** Links an item of a partner to its copy, which is a row of `items`. */
export const offers = defineTable({
  name: 'state.offers',
  key: ['partner', 'item_id'],
  columns: {
    partner: 'text',
    /** At the partner. */
    item_id: 'text',
    copy_id: 'text',
    /** The copy that this one has replaced. */
    former_id: nullable('text'),
    /** The latest load that has offered it. Null: it is not for sale. */
    load: nullable('bigint'),
    /** Counts the changes of the copy, so that the feed names it to the search index. */
    revision: 'bigint',
  },
})

export type OfferRow = RowOf<typeof offers>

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

/**
 * What one purchase has at one partner. Both marketplaces keep such a row, for ever.
 *
 *   buying:  asked ─▶ held ─▶ sold          selling:  held ─▶ sold
 *              └───────┴────▶ released                  └───▶ released
 */
export const trades = defineTable({
  name: 'state.trades',
  key: ['partner', 'side', 'purchase_id'],
  columns: {
    partner: 'text',
    side: text<Side>(),
    purchase_id: 'text',
    /** Of the statement. The buyer's marketplace chooses it, so both sides have the same. */
    month: 'text',
    state: text<'asked' | 'held' | 'sold' | 'released'>(),
    lines: jsonb<readonly TradeLine[]>(),
    /** What the buyer's marketplace owes. */
    amount: 'bigint',
    refusal: nullable(jsonb<HoldRefusal>()),
    /** The partner has yet to hear something from us: the outcome, a refund, or a cancellation. */
    is_untold: 'boolean',
    refunds: jsonb<readonly DueRefund[]>(),
    /** There is something to ask, to tell or to refund. */
    is_due: 'boolean',
    /** The messages that have changed this row, with the partner's signature. Each is JSON. */
    evidence: jsonb<readonly string[]>(),
    /** Null if one of the two sides knows nothing of orders. */
    parcels: nullable(jsonb<readonly TradeParcel[]>()),
    /** Only if we are selling: that of the buyer's payment, if the partner has told it. */
    mode: nullable(text<Mode>()),
  },
})

export type TradeRow = RowOf<typeof trades>
export type TradeKey = Pick<TradeRow, 'partner' | 'side' | 'purchase_id'>

/** A seller's refund of a sale to a partner's buyer. The partner moves the money. */
export const tradedRefunds = defineTable({
  name: 'state.traded_refunds',
  key: ['id'],
  columns: {
    id: 'text',
    sale_serial: 'bigint',
    quantity: 'bigint',
    restock: 'boolean',
    /** That of the trade's line, with this refund. */
    cancelled: 'bigint',
    opened_at_ms: 'bigint',
  },
})

export type TradedRefundRow = RowOf<typeof tradedRefunds>
