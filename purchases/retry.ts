/** Retries with backoff, for steps of a purchase that fail for a reason that may pass. */
import { backoff } from '../common/backoff.ts'
import type { Deadline } from '../common/deadline.ts'
import { AppError, isOutage, isRetryable } from '../common/errors.ts'
import type { Ports } from './ports.ts'

/** A call that takes longer is repeated. (One of the test cards is never answered.) */
const ATTEMPT_TIMEOUT_MS = 4_000
const BACKOFF_MS = { first: 50, max: 1_000 }

/** The provider has put the call off, for much longer than any deadline. */
export const isPostponed = (error: unknown): boolean =>
  error instanceof AppError && error.details.isPostponed === true

/**
 * Repeats `call` while its errors are retryable. Throws the last one once `deadline` has passed.
 */
export async function withRetry<T>(
  call: (attempt: Deadline) => Promise<T>,
  { clock, random }: Pick<Ports, 'clock' | 'random'>,
  deadline: Deadline,
  onOutage?: () => void,
): Promise<T> {
  for (let pauses = 0; ; pauses += 1) {
    try {
      const atUnixMs = Math.min(clock.nowMs() + ATTEMPT_TIMEOUT_MS, deadline.atUnixMs)
      return await call({ ...deadline, atUnixMs })
    } catch (error) {
      if (!(error instanceof AppError && isRetryable(error)) || isPostponed(error)) throw error
      if (isOutage(error)) onOutage?.()
      const backoffMs = backoff(pauses, BACKOFF_MS)
      const pauseMs = random.integer(backoffMs / 2, backoffMs)
      if (clock.nowMs() + pauseMs >= deadline.atUnixMs) throw error
      await clock.sleep(pauseMs)
    }
  }
}
