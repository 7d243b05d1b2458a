/**
 * Recovery has no card, so it gives up a purchase that the payment service does not know. But if
 * that service has just come back, the buyer's request may be about to repeat its charge. So
 * recovery believes such an answer only once the service has been answering for a moment.
 */
import { AppError } from '../common/errors.ts'
import type { Payments, Ports } from './ports.ts'
import { LATE_CHARGE_WITHIN_MS } from './timing.ts'

/**
 * After so long without an answer, the service may have been away. It is longer than the pause
 * between two tries to recover a purchase, so that the second try does not wait again.
 */
const IN_TOUCH_MS = 30_000
/** Calls that fail for so long show an outage. A slow service fails only at a try's deadline. */
const OUTAGE_MS = 1_000

/**
 * During the wait, `getPayment` throws a retryable error instead of answering UNKNOWN. All purchases
 * share the wait, so a backlog is not worked off more slowly.
 */
export function awaitingLateCharges({ payments, clock }: Ports): Payments {
  let answeredAtMs = -Infinity
  let believedFromMs = 0
  /** The failures since the last answer. */
  let failed: { readonly firstMs: number; readonly lastMs: number } | undefined
  const noteAnswer = (nowMs: number): void => {
    const recent = failed && nowMs - failed.lastMs <= IN_TOUCH_MS ? failed : undefined
    const wasOut = recent !== undefined && recent.lastMs - recent.firstMs >= OUTAGE_MS
    if (wasOut || nowMs - answeredAtMs > IN_TOUCH_MS) {
      believedFromMs = nowMs + LATE_CHARGE_WITHIN_MS[recent ? 'afterFailure' : 'usual']
    }
    answeredAtMs = nowMs
    failed = undefined
  }
  return {
    ...payments,
    async getPayment(reference, deadline) {
      const found = await payments.getPayment(reference, deadline).catch((error: unknown) => {
        const lastMs = clock.steadyMs()
        failed = { firstMs: failed?.firstMs ?? lastMs, lastMs }
        throw error
      })
      const nowMs = clock.steadyMs()
      noteAnswer(nowMs)
      if (found.status !== 'UNKNOWN' || nowMs >= believedFromMs) return found
      throw new AppError('UNAVAILABLE', {
        message: "The buyer's request may still charge the card",
      })
    },
  }
}
