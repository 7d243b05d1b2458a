/**
 * Finds out that buyers have paid: from hints, and by asking the provider about each unpaid purchase
 * now and then. Without unpaid purchases it does nothing.
 *
 * The servers share the asking without a word to each other. Each asks about all purchases, but
 * only at its own times. So if one dies, answers come later, and none is missed.
 */
import { createHash, randomUUID } from 'node:crypto'
import { AppError, isRetryable } from '../../common/errors.ts'
import { isClaimLost } from '../drive.ts'
import type { Ports, ReportProblem, Unpaid } from '../ports.ts'
import { RECOVERY_WORK_MS } from '../timing.ts'
import { followHint, type Hint, type Looking, lookAt } from './updates.ts'

/** Of all servers together. Stripe allows 25 of one kind, and in test mode 25 in all. */
const ASKS_PER_SECOND = 10
/**
 * Between two asks about one purchase. Most buyers who pay at all do so early, and Stripe also
 * limits the reads in a month.
 */
const gap = { minMs: 4_000, maxMs: 30_000, shareOfWait: 1 / 10 }
const TICK_MS = 500
const ASKING_MAX = 16

export type PaymentWatchOptions = {
  readonly ports: Ports
  /** Names this process as the holder of its claims. */
  readonly claimedBy: string
  /** Which of the buyer servers this is. */
  readonly turn: { readonly index: number; readonly count: number }
  readonly report: ReportProblem
}

export type PaymentWatch = {
  /** All purchases that wait for their payment now. Recovery lists them in each round. */
  notice(unpaid: readonly Unpaid[]): void
  /** Asks at once. False if that has failed, and is worth another try. */
  hint(hint: Hint): Promise<boolean>
  /** Resolves once the work that has begun has ended. */
  stop(): Promise<void>
}

/** It is this server's time to ask when `due` reaches 1. */
type Watched = { unpaid: Unpaid; due: number; isAsking: boolean }

export function createPaymentWatch(options: PaymentWatchOptions): PaymentWatch {
  const { ports, claimedBy, turn, report } = options
  const { clock } = ports
  const working = new Set<Promise<unknown>>()
  let watched = new Map<string, Watched>()
  let isTicking = false
  let isStopped = false

  function attend(purchaseId: string, work: (looking: Looking) => Promise<void>): Promise<boolean> {
    const deadline = { atUnixMs: clock.nowMs() + RECOVERY_WORK_MS, requestId: randomUUID() }
    const attended = work({ ports, claimedBy, deadline })
      .then(
        () => true,
        (error: unknown) => {
          if (isClaimLost(error)) return true
          // An outage would fill the log. Recovery reports the purchases that it stalls.
          const isPassing = error instanceof AppError && isRetryable(error)
          if (!isPassing) report(purchaseId, error, deadline.requestId)
          return false
        },
      )
      .finally(() => working.delete(attended))
    working.add(attended)
    return attended
  }

  function askThoseDue(passedMs: number): void {
    const all = [...watched.values()]
    const sharedGapMs = (all.length * 1_000) / ASKS_PER_SECOND
    for (const one of all) {
      const ownGapMs = Math.min(one.unpaid.waitedMs * gap.shareOfWait, gap.maxMs)
      one.due += passedMs / (turn.count * Math.max(gap.minMs, ownGapMs, sharedGapMs))
    }
    const due = all.filter((one) => one.due >= 1 && !one.isAsking).sort((a, b) => b.due - a.due)
    // After a pause it catches up at twice the usual rate, not all at once.
    const most = Math.ceil((2 * ASKS_PER_SECOND * TICK_MS) / 1_000 / turn.count)
    const room = ASKING_MAX - all.filter(({ isAsking }) => isAsking).length
    for (const one of due.slice(0, Math.max(0, Math.min(most, room)))) {
      one.due %= 1
      one.isAsking = true
      void attend(one.unpaid.purchaseId, (looking) => lookAt(one.unpaid, looking)).then(() => {
        one.isAsking = false
      })
    }
  }

  async function tick(): Promise<void> {
    isTicking = true
    while (watched.size > 0 && !isStopped) {
      const sinceMs = clock.steadyMs()
      await clock.sleep(TICK_MS)
      if (!isStopped) askThoseDue(clock.steadyMs() - sinceMs)
    }
    isTicking = false
  }

  /** Spread evenly over the purchases, and for each purchase over the servers. */
  function firstDue(purchaseId: string): number {
    const ofPurchase = createHash('sha256').update(purchaseId).digest().readUInt16BE() / 2 ** 16
    return (ofPurchase + turn.index / turn.count) % 1
  }

  return {
    notice(list) {
      const entries = list.map((unpaid): [string, Watched] => {
        const id = unpaid.purchaseId
        const one = watched.get(id) ?? { unpaid, due: firstDue(id), isAsking: false }
        one.unpaid = unpaid
        return [id, one]
      })
      watched = new Map(entries)
      if (!isTicking) void tick()
    },
    hint: (hint) => attend(hint.purchaseId, (looking) => followHint(hint, looking)),
    async stop() {
      isStopped = true
      await Promise.all(working)
    },
  }
}
