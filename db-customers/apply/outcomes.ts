/**
 * The values that commands return when they succeed. They are stored with the request id and sent
 * to callers, so they are JSON and contain no password hash.
 */
import type { AccountRow, CartLine, PurchaseExtras, PurchaseRow, SessionRow } from '../tables.ts'

/** Without the tier if it is `standard`. During an upgrade, all replicas must store the same. */
export type AccountView = Omit<AccountRow, 'password_hash' | 'tier'> &
  Partial<Pick<AccountRow, 'tier'>>

export function accountView(account: AccountRow): AccountView {
  const { password_hash: _, tier, ...view } = account
  return tier === 'standard' ? view : { ...view, tier }
}

/** Without the extras that are null, for the same reason. `place`: in the queue. */
export type PurchaseView = Omit<PurchaseRow, keyof PurchaseExtras> & {
  [Extra in keyof PurchaseExtras]?: PurchaseExtras[Extra] | undefined
} & { readonly place?: number }

export function purchaseView(purchase: PurchaseRow): PurchaseView {
  const { facts, screening, bought_together } = purchase
  // Stored results leave out what is undefined.
  return {
    ...purchase,
    facts: facts ?? undefined,
    screening: screening ?? undefined,
    ticket: undefined,
    bought_together: bought_together ?? undefined,
  }
}

/** As in version 1. During an upgrade, all replicas must store the same results. */
export type SessionView = Omit<SessionRow, 'started_at_ms' | 'address' | 'program'>

export function sessionView(session: SessionRow): SessionView {
  const { started_at_ms: _, address: __, program: ___, ...view } = session
  return view
}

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
