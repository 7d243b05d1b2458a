/**
 * Finds out whether the payment service is down, before a purchase holds anything. One that has sent
 * its card without an answer must keep its cart and its units until the service is back.
 */
import { AppError } from '../../common/errors.ts'
import type { Payments, Ports } from './ports.ts'
import { DRIVE_WITHIN_MS, SLOW_MS } from './timing.ts'

/** A service that has answered within this time is not asked again. Nor is one that has failed. */
const ASK_EVERY_MS = 500
/** A purchase waits so long for a service that may only be restarting. */
const RESTART_MS = 3_000
/** No purchase has this id. */
const REFERENCE = 'availability'

/** Asks again and again until the service answers. Purchases share it. */
type Look = {
  readonly sinceMs: number
  readonly answered: Promise<void>
  /** The latest call has failed at once, as at a closed port. */
  isRefused: boolean
}

/** Returns `isPaymentDown` of Ports. */
export function watchAvailability(
  payments: Pick<Payments, 'getPayment'>,
  clock: Ports['clock'],
): () => Promise<boolean> {
  let answeredAtMs = Number.NEGATIVE_INFINITY
  let current: Look | undefined

  async function askUntilAnswered(): Promise<void> {
    for (; ; await clock.sleep(ASK_EVERY_MS)) {
      const askedAtMs = clock.steadyMs()
      const isAnswered = await payments.getPayment(REFERENCE).then(
        () => true,
        (error: unknown) => !(error instanceof AppError && error.code === 'PAYMENT_UNAVAILABLE'),
      )
      if (isAnswered) break
      if (current) current.isRefused = clock.steadyMs() - askedAtMs < SLOW_MS
    }
    answeredAtMs = clock.steadyMs()
    current = undefined
  }

  return async () => {
    if (clock.steadyMs() - answeredAtMs < ASK_EVERY_MS) return false
    current ??= { sinceMs: clock.steadyMs(), answered: askUntilAnswered(), isRefused: false }
    const look = current
    const ageMs = (): number => clock.steadyMs() - look.sinceMs
    await Promise.race([look.answered, clock.sleep(SLOW_MS)])
    if (look.isRefused) {
      await Promise.race([look.answered, clock.sleep(Math.max(0, RESTART_MS - ageMs()))])
    }
    // A service that is silent may only be slow, until it has been so for longer than a purchase waits.
    return current === look && (look.isRefused || ageMs() > DRIVE_WITHIN_MS)
  }
}
