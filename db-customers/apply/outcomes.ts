/**
 * The values that commands return when they succeed. They are stored with the request id and sent
 * to callers, so they are JSON, list their columns, and contain no password hash.
 */
import { columnsOf } from '../../replication/state-machine/results.ts'
import type { AccountRow, CartLine, PurchaseExtras, PurchaseRow, SessionRow } from '../tables.ts'

const accountColumns = [
  'role',
  'id',
  'username',
  'username_key',
  'name',
  'items_purchased',
  'created_at_ms',
] as const

/** Without the tier if it is `standard`. During an upgrade, all replicas must store the same. */
export type AccountView = Pick<AccountRow, (typeof accountColumns)[number]> &
  Partial<Pick<AccountRow, 'tier'>>

export function accountView(account: AccountRow): AccountView {
  const { tier } = account
  return { ...columnsOf(account, accountColumns), ...(tier !== 'standard' && { tier }) }
}

const purchaseColumns = [
  'id',
  'serial',
  'buyer_id',
  'token_hash',
  'state',
  'lines',
  'total',
  'card_last4',
  'authorization_id',
  'failure_code',
  'failure_message',
  'transitions',
  'stepped_at_ms',
  'claim',
  'claimed_by',
  'claim_expires_at_ms',
] as const

/** Without the extras that are null, for the same reason. `place`: in the queue. */
export type PurchaseView = Pick<PurchaseRow, (typeof purchaseColumns)[number]> & {
  [Extra in keyof PurchaseExtras]?: PurchaseExtras[Extra] | undefined
} & { readonly place?: number }

export function purchaseView(purchase: PurchaseRow): PurchaseView {
  const { facts, screening, bought_together } = purchase
  // Stored results leave out what is undefined.
  return {
    ...columnsOf(purchase, purchaseColumns),
    facts: facts ?? undefined,
    screening: screening ?? undefined,
    bought_together: bought_together ?? undefined,
  }
}

const sessionColumns = [
  'token_hash',
  'role',
  'account_id',
  'idle_timeout_seconds',
  'last_activity_ms',
  'expires_at_ms',
] as const

export type SessionView = Pick<SessionRow, (typeof sessionColumns)[number]>

export const sessionView = (session: SessionRow): SessionView => columnsOf(session, sessionColumns)

export type SessionOutcome = { readonly session: SessionView; readonly account: AccountView }

/**
 * A touch that finds an expired session removes it. A refusal must not change anything, so this is
 * a success, and the service turns it into SESSION_EXPIRED.
 */
export type TouchOutcome = SessionOutcome | { readonly expired: true }

export type CartOutcome = {
  readonly lines: readonly CartLine[]
  /** True when the cart equals the buyer's saved cart; also when both are empty. */
  readonly saved: boolean
  readonly lockedBy: string | null
}

/** How many sessions were ended. */
export type SessionsEnded = { readonly ended: number }

/** For commands that return nothing. */
export type Done = Readonly<Record<string, never>>
