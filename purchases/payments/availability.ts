/**
 * Finds out whether the payment service is down, before a purchase holds anything. One that has sent
 * its card without an answer must keep its cart and its units until the service is back. That is
 * right during a restart, because the purchase then completes, but not for hours.
 */
import { AppError } from '../../common/errors.ts'
import type { WatchedPayments } from './trouble.ts'
import type { Payments, Ports } from '../ports.ts'
import { SLOW_MS } from '../timing.ts'

/** A service that has answered any call within this time is not asked. Nor is one that has failed. */
const ASK_EVERY_MS = 500
/** A purchase waits so long for a service that may be starting together with this server. */
const START_MS = 3_000
/** A service that has stopped answering gets this long for a reboot of its machine. */
const REBOOT_MS = 120_000
/** No purchase has this id. */
const REFERENCE = 'availability'

/** Asks again and again until the service answers. Purchases share it. */
type Look = {
  readonly sinceMs: number
  readonly answered: Promise<void>
  /** The latest call has failed at once, as at a closed port. */
  isRefused: boolean
}

/** Returns `isPaymentDown` of Ports. It begins to ask at once. */
export function watchAvailability(
  { payments, sinceAnsweredMs }: Omit<WatchedPayments<Pick<Payments, 'getPayment'>>, 'trouble'>,
  clock: Ports['clock'],
): () => Promise<boolean> {
  let answeredAtMs: number | undefined
  let current: Look | undefined = beginLook()

  function beginLook(): Look {
    return { sinceMs: clock.steadyMs(), answered: askUntilAnswered(), isRefused: false }
  }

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
    if (sinceAnsweredMs() < ASK_EVERY_MS) return false
    if (answeredAtMs !== undefined && clock.steadyMs() - answeredAtMs < ASK_EVERY_MS) return false
    current ??= beginLook()
    const look = current
    const isUnheard = answeredAtMs === undefined
    await Promise.race([look.answered, clock.sleep(isUnheard ? START_MS : SLOW_MS)])
    if (current !== look) return false
    return (isUnheard && look.isRefused) || clock.steadyMs() - look.sinceMs > REBOOT_MS
  }
}
