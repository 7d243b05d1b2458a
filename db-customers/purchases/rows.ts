/** What the commands that move a purchase on have in common. */
import { type Outcome, refuse } from '../../common/errors.ts'
import type { PurchaseState } from '../../common/purchase-states.ts'
import type { RowKeys } from '../../replication/state-machine/prefetch.ts'
import { type PurchaseRow, purchases } from './tables.ts'

export function prefetchPurchase(
  { purchaseId }: { readonly purchaseId: string },
  keys: RowKeys,
): void {
  keys.add(purchases, { id: purchaseId })
}

export function inState(purchase: PurchaseRow, state: PurchaseState, atMs: number): PurchaseRow {
  const transitions = [...purchase.transitions, { state, atMs }]
  return { ...withoutPage(purchase), state, transitions, stepped_at_ms: atMs }
}

/** Nobody is told where to pay once the wait is over. */
function withoutPage(purchase: PurchaseRow): PurchaseRow {
  const { checkout } = purchase
  return checkout?.url ? { ...purchase, checkout: { ...checkout, url: '' } } : purchase
}

export function withNextClaim(
  purchase: PurchaseRow,
  { claimedBy, claimSeconds }: { readonly claimedBy: string; readonly claimSeconds: number },
  groupTimeMs: number,
): PurchaseRow {
  return {
    ...withoutPage(purchase),
    claim: purchase.claim + 1,
    claimed_by: claimedBy,
    claim_expires_at_ms: groupTimeMs + claimSeconds * 1000,
  }
}

export function staleClaim(purchase: PurchaseRow): Outcome<never> {
  return refuse('STALE_CLAIM', {
    message: `Purchase ${purchase.id} is driven by ${purchase.claimed_by} (claim ${purchase.claim})`,
    details: { claim: purchase.claim, claimExpiresAtMs: purchase.claim_expires_at_ms },
  })
}
