/**
 * Recovery has no card, so it gives up a purchase that the payment service does not know. But if
 * that service has just come back, the buyer's request may be about to repeat its charge. So
 * recovery believes such an answer only once the service has been answering for a moment.
 */
import { AppError } from '../../common/errors.ts'
import type { Payments, Ports } from './ports.ts'
import { LATE_CHARGE_WITHIN_MS } from './timing.ts'

/**
 * After so long without an answer, the service may have been away. This spans several claims.
 * Otherwise a slow service could make the wait begin anew under each of them.
 */
const IN_TOUCH_MS = 30_000

/**
 * Until then, `getPayment` throws a retryable error instead of that answer. All purchases share the
 * wait, so a backlog is not worked off more slowly.
 */
export function awaitingLateCharges({ payments, clock }: Ports): Payments {
  let answeredAtMs = -Infinity
  let believedFromMs = 0
  let hasFailed = false
  return {
    ...payments,
    async getPayment(reference, deadline) {
      const found = await payments.getPayment(reference, deadline).catch((error: unknown) => {
        hasFailed = true
        throw error
      })
      const nowMs = clock.steadyMs()
      if (nowMs - answeredAtMs > IN_TOUCH_MS) {
        believedFromMs = nowMs + LATE_CHARGE_WITHIN_MS[hasFailed ? 'afterFailure' : 'usual']
      }
      answeredAtMs = nowMs
      hasFailed = false
      if (found.status !== 'UNKNOWN' || nowMs >= believedFromMs) return found
      throw new AppError('UNAVAILABLE', {
        message: "The buyer's request may still charge the card",
      })
    },
  }
}
