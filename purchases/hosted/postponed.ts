/**
 * After an error at Stripe, a refund may have to wait for a day (integrations/stripe/refunds.ts). Stripe
 * may make it by itself meanwhile, so it is still looked for, but ever more rarely. A look in each
 * round of recovery would use up the reads that Stripe allows, and fill the log.
 */
import type { Clock } from '../ports.ts'
import { isPostponed } from '../retry.ts'

const pause = { shareOfWait: 1 / 4, maxMs: 3_600_000 }

/** Calls `drive`, unless it is too early for this refund. Then it resolves with false. */
export type UnlessPostponed = (refundId: string, drive: () => Promise<void>) => Promise<boolean>

export function rememberPostponed(clock: Clock): UnlessPostponed {
  const postponed = new Map<string, { readonly sinceMs: number; readonly untilMs: number }>()

  function postpone(refundId: string): void {
    const nowMs = clock.steadyMs()
    const sinceMs = postponed.get(refundId)?.sinceMs ?? nowMs
    const pauseMs = Math.min((nowMs - sinceMs) * pause.shareOfWait, pause.maxMs)
    postponed.set(refundId, { sinceMs, untilMs: nowMs + pauseMs })
    // Those that are no longer listed have ended.
    for (const [id, { untilMs }] of postponed) {
      if (untilMs + pause.maxMs < nowMs) postponed.delete(id)
    }
  }

  return async (refundId, drive) => {
    if (clock.steadyMs() < (postponed.get(refundId)?.untilMs ?? -Infinity)) return false
    try {
      await drive()
      return true
    } catch (error) {
      if (isPostponed(error)) postpone(refundId)
      throw error
    }
  }
}
