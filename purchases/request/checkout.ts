/**
 * Runs the purchases that requests to this server have opened. Each is driven to its end even if
 * its client has gone. A server that stops waits for them.
 */
import type { Card } from '../../common/card.ts'
import { type RequestDeadline, remainingMs } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { Tier } from '../../common/fair-queue.ts'
import { AddressSlots } from '../../platform/http/rate-limit.ts'
import type { Ports, Purchase, ReportProblem } from '../ports.ts'
import { finishPurchase } from './finish.ts'
import { DRIVE_WITHIN_MS } from '../timing.ts'
import type { Permit, Turns } from './turns.ts'

/**
 * Purchases in progress, and half as many for one address. Further ones are refused before anything
 * is recorded. Repeats count, too: they wait for the outcome, also when their client has gone.
 * Purchases in the line and in the queue do not count.
 */
const IN_PROGRESS_MAX = 1_000
/** For reading the record once more when the time to answer is up. */
const LATEST_TIMEOUT_MS = 500
/**
 * After each of these waits in the line, a request asks whether it is a repeat. In a rush, a purchase
 * that another server was opening when it died may take seconds to be on record.
 */
const REPEAT_CHECKS_AFTER_MS = [1_000, 4_000]
const DRAIN_POLL_MS = 20

export type CheckoutRequest = {
  /**
   * Opens the purchase, or finds the one that an earlier request with the same key has opened. With
   * `outage`, it opens none, and throws that instead.
   */
  readonly open: (outage?: AppError) => Promise<{ purchase: Purchase; replayed: boolean }>
  /** Called if no turn is free. */
  readonly beforeWaiting: () => Promise<{ readonly tier: Tier; isOpened(): Promise<boolean> }>
  readonly card?: Card | undefined
  /** Names this request as the holder of a claim. */
  readonly claimedBy: string
  /** Of the client. */
  readonly address: string
  /** How long the request has waited to begin. The time for its answer is that much shorter. */
  readonly delayMs?: number
  readonly deadline: RequestDeadline
}

export type CheckoutAnswer = {
  /** Ended, waiting, or as it was when the time was up or an outage became known. */
  readonly purchase: Purchase
  /** True when an earlier request with the same key opened it. */
  readonly isRepeat: boolean
}

export type Checkout = {
  /** Throws OVERLOADED, and what `open` throws. */
  run(request: CheckoutRequest): Promise<CheckoutAnswer>
  /** Resolves when no purchase is in progress any more, or after `graceMs`. */
  drain(graceMs: number): Promise<void>
}

export type CheckoutOptions = {
  readonly ports: Ports
  readonly turns: Turns
  readonly report: ReportProblem
  /** After the line, the client gets its answer within this time, settled or not. */
  readonly answerWithinMs: number
}

export function createCheckout(options: CheckoutOptions): Checkout {
  const { ports, turns, report, answerWithinMs } = options
  const { clock, records } = ports
  const inProgress = new Set<Promise<unknown>>()
  const slots = new AddressSlots(IN_PROGRESS_MAX / 2)

  function track<T>(work: Promise<T>): Promise<T> {
    const ended = work.catch(() => undefined).finally(() => inProgress.delete(ended))
    inProgress.add(ended)
    return work
  }

  /** The cart of an open purchase would stay locked for as long as the outage lasts. */
  async function openUnlessOutage({ open, deadline }: CheckoutRequest) {
    if (deadline.waitsInOutage !== false) return await open()
    return await open(await ports.reservations.outageOfAll())
  }

  async function runWith(permit: Permit, request: CheckoutRequest): Promise<CheckoutAnswer> {
    const { card, claimedBy, address, delayMs = 0 } = request
    const answerBy = { ...request.deadline, atUnixMs: clock.nowMs() + answerWithinMs - delayMs }
    if (inProgress.size >= IN_PROGRESS_MAX || !slots.take(address)) {
      permit.end()
      throw new AppError('OVERLOADED')
    }
    const release = (): void => {
      slots.release(address)
      permit.end()
    }
    // The first step needs the answer, which can travel while the purchase is opened.
    if (card !== undefined) void ports.isPaymentDown?.()
    const { purchase, replayed } = await track(openUnlessOutage(request)).catch(
      (error: unknown) => {
        release()
        throw error
      },
    )
    const deadline = { ...answerBy, atUnixMs: clock.nowMs() + DRIVE_WITHIN_MS }
    const work = { purchase, claimedBy, card, permit, ports, report, deadline }
    let onOutage = (): void => undefined
    // The purchase goes on, but neither its client nor the line waits for it.
    const heldUp = new Promise<undefined>((resolve) => {
      onOutage = () => {
        permit.end()
        resolve(undefined)
      }
    })
    const finishing = track(finishPurchase({ ...work, onOutage }).finally(release))
    finishing.then(
      (finished) => finished?.state === 'queued' && turns.notice(),
      // If the client has its answer already, this is the only way to learn of a bug.
      (error: unknown) => report(purchase.id, error, deadline.requestId),
    )
    const finished = await within(
      Promise.race([finishing, heldUp]),
      remainingMs(answerBy, clock.nowMs()),
    )
    const isRepeat = replayed && purchase.claimedBy !== claimedBy
    return { purchase: finished ?? (await latest(purchase, answerBy)), isRepeat }
  }

  async function waitForPermit({ beforeWaiting, address }: CheckoutRequest): Promise<Permit> {
    const { tier, isOpened } = await beforeWaiting()
    const waiting = turns.waitInLine(tier, address)
    if (!(await provesRepeat(isOpened, waiting))) return await waiting
    // It skips the line. If its first server has died, the card must come before recovery does.
    waiting.then(
      (permit) => permit.end(),
      () => undefined,
    )
    return turns.withoutTurn()
  }

  return {
    async run(request) {
      return await runWith(turns.takeFree() ?? (await waitForPermit(request)), request)
    },
    async drain(graceMs) {
      const untilMs = clock.steadyMs() + graceMs
      turns.stop()
      while ((inProgress.size > 0 || !turns.isIdle) && clock.steadyMs() < untilMs) {
        await clock.sleep(DRAIN_POLL_MS)
      }
    },
  }

  /** As recorded now, or as opened if the record cannot be read in time. */
  async function latest(purchase: Purchase, answerBy: RequestDeadline): Promise<Purchase> {
    const deadline = { ...answerBy, atUnixMs: clock.nowMs() + LATEST_TIMEOUT_MS }
    try {
      return await records.get(purchase.id, deadline)
    } catch (error) {
      report(purchase.id, error, deadline.requestId)
      return purchase
    }
  }
}

/** False as soon as the wait is over. A question that gets no answer is asked again. */
async function provesRepeat(isOpened: () => Promise<boolean>, waiting: Promise<Permit>) {
  const waitsMs = [...REPEAT_CHECKS_AFTER_MS]
  const isOver = waiting.then(() => 'over' as const)
  for (let [waitMs] = waitsMs; waitMs !== undefined; [waitMs] = waitsMs) {
    if (await within(isOver, waitMs)) return false
    const answer = await Promise.race([isOpened().catch(() => 'unknown' as const), isOver])
    if (answer === true || answer === 'over') return answer === true
    if (answer === false) waitsMs.shift()
  }
  return false
}

/** Undefined when `work` takes longer. */
async function within<T>(work: Promise<T>, durationMs: number): Promise<T | undefined> {
  let timer: NodeJS.Timeout | undefined
  const timeUp = new Promise<undefined>((resolve) => {
    timer = setTimeout(resolve, Math.max(0, durationMs), undefined)
  })
  try {
    return await Promise.race([work, timeUp])
  } finally {
    clearTimeout(timer)
  }
}
