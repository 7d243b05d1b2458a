/**
 * Every buyer server runs this loop. It finds purchases whose server has stopped driving them,
 * claims them one by one, and brings them to their end. It has no card, so it never charges.
 */
import { randomUUID } from 'node:crypto'
import { AppError, isRetryable } from '../../common/errors.ts'
import { shuffled } from '../../common/random.ts'
import { drive, isClaimLost } from './drive.ts'
import type { Ports, Purchase, ReportProblem } from './ports.ts'
import { RECOVERY_INTERVAL_MS, RECOVERY_WORK_MS, STALLED_AFTER_MS } from './timing.ts'

/** Per round. If there are more, later rounds and other servers take them. */
const PURCHASES_MAX = 32
const CONCURRENCY = 4
const LIST_TIMEOUT_MS = 5_000

export type RecoveryOptions = {
  readonly ports: Ports
  /** Names this process as the holder of its claims. */
  readonly claimedBy: string
  readonly report: ReportProblem
  /** Called for each purchase that was brought to its end here. */
  readonly onSettled?: (purchase: Purchase, requestId: string) => void
  /**
   * Called when the stalled purchases cannot be listed for a reason that will not pass by itself.
   */
  readonly onError: (error: unknown) => void
}

/** Runs rounds until `stop` is called, which resolves once the current round has ended. */
export function startRecovery(options: RecoveryOptions): { stop(): Promise<void> } {
  const { clock, random } = options.ports
  const stopping = new AbortController()
  const { signal } = stopping
  const stopped = new Promise((resolve) => signal.addEventListener('abort', resolve))
  const rounds = async (): Promise<void> => {
    let isQuiet = true
    for (;;) {
      // Without work, all servers ask at the same moment, so that an idle group wakes only once.
      const pauseMs = isQuiet
        ? RECOVERY_INTERVAL_MS - (clock.nowMs() % RECOVERY_INTERVAL_MS)
        : random.integer(RECOVERY_INTERVAL_MS / 2, RECOVERY_INTERVAL_MS)
      await Promise.race([clock.sleep(pauseMs), stopped])
      if (signal.aborted) return
      try {
        isQuiet = (await recoverStalled(options)) === 0
      } catch (error) {
        if (!(error instanceof AppError && isRetryable(error))) options.onError(error)
      }
    }
  }
  const running = rounds()
  return {
    stop: () => {
      stopping.abort()
      return running
    },
  }
}

/** Resolves with how many it has found. */
async function recoverStalled(options: RecoveryOptions): Promise<number> {
  const { records, clock, random } = options.ports
  const stalled = await records.listStalled(
    { idleMs: STALLED_AFTER_MS, limit: PURCHASES_MAX },
    { atUnixMs: clock.nowMs() + LIST_TIMEOUT_MS },
  )
  // Shuffled, so that servers that list at the same time do not compete for the same purchases.
  const waiting = shuffled(stalled, random)
  const worker = async (): Promise<void> => {
    for (let next = waiting.pop(); next !== undefined; next = waiting.pop()) {
      await recover(next, options)
    }
  }
  await Promise.all(Array.from({ length: Math.min(CONCURRENCY, stalled.length) }, worker))
  return stalled.length
}

async function recover({ id, claim }: Purchase, options: RecoveryOptions): Promise<void> {
  const { ports, claimedBy, report, onSettled } = options
  // There is no HTTP request. An id of its own still connects the log lines of all processes.
  const requestId = randomUUID()
  const deadline = { atUnixMs: ports.clock.nowMs() + RECOVERY_WORK_MS, requestId }
  try {
    const request = { purchaseId: id, expected: claim, claimedBy }
    // The claim returns the current state: the purchase may have moved since it was listed.
    const purchase = await ports.records.claim(request, deadline)
    const driven = await drive(purchase, { ports, deadline })
    if (driven !== 'lost') onSettled?.(driven, requestId)
  } catch (error) {
    // Bugs are reported like any other error: one broken record must not hold up the others.
    if (!isClaimLost(error)) report(id, error, requestId)
  }
}
