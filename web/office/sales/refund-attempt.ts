/** Sends a refund. Unlike the other actions, a second request would take effect a second time. */
import type { RefundRequest } from '../../../office/api/requests.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import type { RefundBody } from '../../../roles/api/bodies.ts'
import { followRefund } from '../../../roles/api/refunds.ts'
import { office } from '../office.ts'
import { reloadViews } from '../views.ts'

export type Attempt = {
  readonly request: RefundRequest
  readonly amount: number
  readonly idempotencyKey: string
}

/** By the id of the purchase. They outlast their dialogs. */
const unanswered = new Map<string, Attempt>()

/** Until it has an answer, this purchase must get no other refund. */
export const unansweredOf = (purchaseId: string): Attempt | undefined => unanswered.get(purchaseId)

export async function sendRefund(purchaseId: string, attempt: Attempt): Promise<RefundBody> {
  const { request, idempotencyKey } = attempt
  unanswered.set(purchaseId, attempt)
  try {
    const opened = await office.refund(purchaseId, request, { idempotencyKey })
    const refund = await followRefund(opened, office.getRefund)
    unanswered.delete(purchaseId)
    return refund
  } catch (error) {
    // A session that has ended says nothing about an earlier try.
    const isRefused = error instanceof ApiProblem && error.status < 500 && error.status !== 401
    if (isRefused) unanswered.delete(purchaseId)
    reloadViews()
    throw error
  }
}
