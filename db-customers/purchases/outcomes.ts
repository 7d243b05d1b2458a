/** What commands return of a purchase. Results are stored, so they list their columns. */
import type { Lengths } from '../../common/fair-queue.ts'
import { columnsOf } from '../../replication/state-machine/results.ts'
import type { PurchaseExtras, PurchaseRow } from './tables.ts'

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

/** Without the extras that are null, as older versions store it. `place`: in the queue. */
export type PurchaseView = Pick<PurchaseRow, (typeof purchaseColumns)[number]> & {
  [Extra in keyof PurchaseExtras]?: PurchaseExtras[Extra] | undefined
} & { readonly place?: number }

export function purchaseView(purchase: PurchaseRow): PurchaseView {
  const { facts, screening, bought_together, delivery, postage, checkout } = purchase
  // Stored results leave out what is undefined.
  return {
    ...columnsOf(purchase, purchaseColumns),
    facts: facts ?? undefined,
    screening: screening ?? undefined,
    bought_together: bought_together ?? undefined,
    delivery: delivery ?? undefined,
    postage: postage ?? undefined,
    checkout: checkout ?? undefined,
  }
}

/** `queued`: how many still wait. */
export type Admitted = { readonly purchases: readonly PurchaseView[]; readonly queued: Lengths }
