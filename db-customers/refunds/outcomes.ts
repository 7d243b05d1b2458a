/** What commands return of a refund. Results are stored, so they list their columns. */
import { columnsOf } from '../../replication/state-machine/results.ts'
import type { RefundRow } from './tables.ts'

const refundColumns = [
  'id',
  'serial',
  'purchase_id',
  'seller_id',
  'state',
  'lines',
  'total',
  'restock',
  'opened_at_ms',
] as const

export type RefundView = Pick<RefundRow, (typeof refundColumns)[number]> &
  Partial<Pick<RefundRow, 'reason' | 'failure' | 'postage' | 'checkout_id' | 'decision'>>

/** Replicas of a version without the last five must store the same result. */
export const refundView = (refund: RefundRow): RefundView => ({
  ...columnsOf(refund, refundColumns),
  ...(refund.reason !== null && { reason: refund.reason }),
  ...(refund.failure !== null && { failure: refund.failure }),
  ...(refund.postage !== null && { postage: refund.postage }),
  ...(refund.checkout_id !== null && { checkout_id: refund.checkout_id }),
  ...(refund.decision !== null && { decision: refund.decision }),
})
