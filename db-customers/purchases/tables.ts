/** The table of purchases, and the values in its JSON columns. */
import type { ErrorCode } from '../../common/errors.ts'
import type { Ticket } from '../../common/fair-queue.ts'
import type { Money } from '../../common/money.ts'
import type { Delivery, Postage } from '../../common/orders/shipping.ts'
import type { PurchaseState } from '../../common/purchase-states.ts'
import { defineTable } from '../../platform/postgres/tables/tables.ts'
import type { Screening } from '../screening/tables.ts'

/** Seller, price and name are null until the purchase is `reserved`. */
export type PurchaseLine = {
  readonly itemId: string
  readonly quantity: number
  readonly ceiling: Money
  /** As in the cart. */
  readonly renames?: number | undefined
  readonly sellerId: number | null
  readonly price: Money | null
  readonly name: string | null
  /** Only for the item of another marketplace: its name. */
  readonly soldBy?: string
  /** Units in refunds that have not failed. Missing until the first refund. */
  readonly refunded?: number
}

export type PurchaseTransition = { readonly state: PurchaseState; readonly atMs: number }

export type Suggestion = { readonly itemId: string; readonly name: string }

/** `isRefunded`: it is in a refund that has not failed. */
export type PaidPostage = Postage & { readonly isRefunded: boolean }

/** Of a purchase that is paid on a provider's page. */
export type Checkout = {
  readonly provider: string
  /** The provider's name for the page and its payment. Empty until the purchase is `unpaid`. */
  readonly id: string
  /** Where to pay. Empty unless that can be done now. */
  readonly url: string
  /** Where the provider sends the buyer afterwards. */
  readonly returnUrl: string
  /** How long the buyer has, from `unpaid` on. */
  readonly limitSeconds: number
}

/** The columns that version 6 did not have. Each is null until there is something to say. */
export type PurchaseExtras = {
  /** BuyerFacts as JSON; text is cheaper to write at each step. Null if version 6 has opened it. */
  facts: string | null
  screening: Screening | null
  /** While it is `queued`. */
  ticket: Ticket | null
  bought_together: readonly Suggestion[] | null
  /** As in the cart, so its postage is a ceiling. */
  delivery: Delivery | null
  /** With a delivery, from `reserved` on. Only of the senders that charge any. */
  postage: readonly PaidPostage[] | null
  checkout: Checkout | null
}

export type PurchaseRow = PurchaseExtras & {
  id: string
  serial: number
  buyer_id: number
  /** The session whose cart is bought. It may have ended since. */
  token_hash: string
  state: PurchaseState
  lines: readonly PurchaseLine[]
  /** With postage. Of the ceilings until `reserved`, then of the prices. */
  total: Money
  /** With a checkout, it is empty until the payment is authorized. */
  card_last4: string
  authorization_id: string | null
  failure_code: ErrorCode | null
  failure_message: string | null
  transitions: readonly PurchaseTransition[]
  /** When it reached its current state. */
  stepped_at_ms: number
  claim: number
  /** Empty while no server drives it. */
  claimed_by: string
  /** While it is unpaid or under review, this is the time limit: then a server claims it and decides. */
  claim_expires_at_ms: number
}

export const purchases = defineTable<PurchaseRow>()({
  name: 'state.purchases',
  key: ['id'],
  columns: {
    id: 'text',
    serial: 'bigint',
    buyer_id: 'bigint',
    token_hash: 'text',
    state: 'text',
    lines: 'jsonb',
    total: 'jsonb',
    card_last4: 'text',
    authorization_id: 'text',
    failure_code: 'text',
    failure_message: 'text',
    transitions: 'jsonb',
    stepped_at_ms: 'bigint',
    claim: 'bigint',
    claimed_by: 'text',
    claim_expires_at_ms: 'bigint',
    facts: 'text',
    screening: 'jsonb',
    ticket: 'jsonb',
    bought_together: 'jsonb',
    delivery: 'jsonb',
    postage: 'jsonb',
    checkout: 'jsonb',
  },
})

export type UnpaidHoldsRow = { buyer_id: number; purchase_ids: readonly string[] }

export const unpaidHolds = defineTable<UnpaidHoldsRow>()({
  name: 'state.unpaid_holds',
  key: ['buyer_id'],
  columns: { buyer_id: 'bigint', purchase_ids: 'jsonb' },
})
