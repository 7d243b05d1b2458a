/** The tables of schema.sql, for code that reads and writes rows by primary key. */
import type { ErrorCode } from '../common/errors.ts'
import type { FairQueue, Ticket, Tier } from '../common/fair-queue.ts'
import type { Money } from '../common/money.ts'
import type { PurchaseState, RefundState } from '../common/purchase-states.ts'
import { defineTable } from '../platform/postgres/tables/tables.ts'

export type Role = 'seller' | 'buyer'

export type AccountRow = {
  role: Role
  id: number
  username: string
  username_key: string
  name: string
  password_hash: string
  /** Units, without those that were refunded. */
  items_purchased: number
  created_at_ms: number
  tier: Tier
}

export const accounts = defineTable<AccountRow>()({
  name: 'state.accounts',
  key: ['role', 'id'],
  columns: {
    role: 'text',
    id: 'bigint',
    username: 'text',
    username_key: 'text',
    name: 'text',
    password_hash: 'text',
    items_purchased: 'bigint',
    created_at_ms: 'bigint',
    tier: 'text',
  },
})

export type UsernameRow = { role: Role; username_key: string; account_id: number }

export const usernames = defineTable<UsernameRow>()({
  name: 'state.usernames',
  key: ['role', 'username_key'],
  columns: { role: 'text', username_key: 'text', account_id: 'bigint' },
})

export type AttemptRow = {
  kind: 'account_created' | 'login_failed_at_address' | 'login_failed_for_username'
  address: string
  /** Empty, as username_key is, in counts per address. */
  role: Role | ''
  username_key: string
  count: number
  window_ends_at_ms: number
}

export const attempts = defineTable<AttemptRow>()({
  name: 'state.attempts',
  key: ['kind', 'address', 'role', 'username_key'],
  columns: {
    kind: 'text',
    address: 'text',
    role: 'text',
    username_key: 'text',
    count: 'bigint',
    window_ends_at_ms: 'bigint',
  },
})

export type SessionRow = {
  token_hash: string
  role: Role
  account_id: number
  idle_timeout_seconds: number
  /** Recorded activity. The latest use may be up to `touchAfterMs` later (apply/sessions.ts). */
  last_activity_ms: number
  /** Computed from the two columns above; the sweep's index needs it. */
  expires_at_ms: number
  /** Version 1 did not record this and the next two: 0 and empty. */
  started_at_ms: number
  address: string
  program: string
}

/** PostgreSQL computes the column `id`, which only SQL uses. */
export const sessions = defineTable<SessionRow>()({
  name: 'state.sessions',
  key: ['token_hash'],
  columns: {
    token_hash: 'text',
    role: 'text',
    account_id: 'bigint',
    idle_timeout_seconds: 'integer',
    last_activity_ms: 'bigint',
    expires_at_ms: 'bigint',
    started_at_ms: 'bigint',
    address: 'text',
    program: 'text',
  },
})

/**
 * `price`: when the item was added or prices were last accepted. It is the most that will be paid.
 */
export type CartLine = {
  readonly itemId: string
  readonly quantity: number
  readonly price: Money
  /** How often the item had been renamed when the buyer saw that price. Undefined: never. */
  readonly renames?: number | undefined
}

export type CartRow = {
  token_hash: string
  /** In the order in which they were added. */
  lines: readonly CartLine[]
  /** The open purchase of this cart. Until it ends, the lines do not change. */
  locked_by: string | null
}

export const carts = defineTable<CartRow>()({
  name: 'state.carts',
  key: ['token_hash'],
  columns: { token_hash: 'text', lines: 'jsonb', locked_by: 'text' },
})

export type SavedCartRow = { buyer_id: number; lines: readonly CartLine[] }

export const savedCarts = defineTable<SavedCartRow>()({
  name: 'state.saved_carts',
  key: ['buyer_id'],
  columns: { buyer_id: 'bigint', lines: 'jsonb' },
})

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

/** What an account or an address has done within the last hour, with the purchase itself. */
export type Activity = {
  readonly purchases: number
  readonly declines: number
  readonly declinedCards: number
  /** For each of the latest different cards, the total of its smallest purchase. */
  readonly cardTotals: readonly number[]
}

/** What was known about the buyer when the purchase was opened. Screening rules use it. */
export type BuyerFacts = {
  readonly tier: Tier
  readonly accountAgeSeconds: number
  readonly ofAccount: Activity
  /** Empty: it is not known, and `ofAddress` is null. */
  readonly address: string
  readonly ofAddress: Activity | null
}

/** The rule that has fired, and what has become of a review. */
export type Screening = {
  readonly verdict: 'allow' | 'decline' | 'review'
  readonly rule: string
  /** It has fired because its facts could not be had. */
  readonly lackedFacts: boolean
  /** For a review: what the time limit decides. */
  readonly approvesAtLimit: boolean
  /** `operator` or `time limit`. Empty until a review is decided. */
  readonly decidedBy: string
  readonly note: string
}

export type Suggestion = { readonly itemId: string; readonly name: string }

/** The columns that version 6 did not have. Each is null until there is something to say. */
export type PurchaseExtras = {
  /** BuyerFacts as JSON; text is cheaper to write at each step. Null if version 6 has opened it. */
  facts: string | null
  screening: Screening | null
  /** While it is `queued`. */
  ticket: Ticket | null
  bought_together: readonly Suggestion[] | null
}

export type PurchaseRow = PurchaseExtras & {
  id: string
  serial: number
  buyer_id: number
  /** The session whose cart is bought. It may have ended since. */
  token_hash: string
  state: PurchaseState
  lines: readonly PurchaseLine[]
  /** Of the ceilings until `reserved`, then of the prices. */
  total: Money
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
  /** Under review, this is the time limit: then a server claims it and decides. */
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
  },
})

export type ActivityRow = {
  /** `account 7`, `address 192.0.2.1`. */
  subject: string
  /** JSON: see purchases/activity.ts. */
  recent: string
  /** From then on it says nothing about the last hour. */
  expires_at_ms: number
}

export const activity = defineTable<ActivityRow>()({
  name: 'state.activity',
  key: ['subject'],
  columns: { subject: 'text', recent: 'text', expires_at_ms: 'bigint' },
})

export const queues = defineTable<{ name: 'purchases'; lanes: FairQueue }>()({
  name: 'state.queues',
  key: ['name'],
  columns: { name: 'text', lanes: 'jsonb' },
})

export const tickets = defineTable<{ tier: Tier; number: number; purchase_id: string }>()({
  name: 'state.tickets',
  key: ['tier', 'number'],
  columns: { tier: 'text', number: 'bigint', purchase_id: 'text' },
})

export type RefundRow = {
  id: string
  serial: number
  purchase_id: string
  /** Null unless a seller has asked for it. */
  seller_id: number | null
  state: RefundState
  lines: readonly { readonly itemId: string; readonly quantity: number }[]
  total: Money
  /** The units go back on sale. */
  restock: boolean
  opened_at_ms: number
  /** Why nobody can deliver its units. Null if somebody has asked for it. */
  reason: string | null
}

export const refunds = defineTable<RefundRow>()({
  name: 'state.refunds',
  key: ['id'],
  columns: {
    id: 'text',
    serial: 'bigint',
    purchase_id: 'text',
    seller_id: 'bigint',
    state: 'text',
    lines: 'jsonb',
    total: 'jsonb',
    restock: 'boolean',
    opened_at_ms: 'bigint',
    reason: 'text',
  },
})
