/** Offers calls in a closed loop or at fixed rates, and works out what became of them. */
import { setTimeout as sleep } from 'node:timers/promises'
import { summarise } from '../../measure.ts'
import { HELD_BACK, NO_ANSWER, type OnAnswer } from './connections.ts'
import { isSuccess } from './shoppers.ts'

export type Callers = {
  call(onAnswer: OnAnswer): void
  giveUpAfter(timeoutMs: number): void
}

export type Outcome = {
  /** Since the beginning of its phase. */
  readonly dueMs: number
  /** How much later it was sent, because this process had no processor. `tookMs` includes that. */
  readonly lateMs: number
  readonly tookMs: number
  readonly status: number
}

/** Calls that are due within this time are sent together. */
const sendEveryMs = 5
const lookEveryMs = 100

export class Load {
  readonly #callers: Callers
  readonly #timeoutMs: number
  readonly #signal: AbortSignal
  readonly #timer: NodeJS.Timeout
  #underWay = 0

  constructor(callers: Callers, timeoutMs: number, signal: AbortSignal) {
    this.#callers = callers
    this.#timeoutMs = timeoutMs
    this.#signal = signal
    this.#timer = setInterval(() => callers.giveUpAfter(timeoutMs), lookEveryMs)
  }

  /** Each client calls again when it has its answer. The list grows until `answered` resolves. */
  async closedLoop(clients: number, durationMs: number): Promise<Outcome[]> {
    const outcomes: Outcome[] = []
    const fromMs = performance.now()
    const callAgain = (): void => {
      const dueMs = performance.now() - fromMs
      if (dueMs < durationMs && !this.#signal.aborted)
        this.#call(outcomes, fromMs, dueMs, callAgain)
    }
    for (let client = 0; client < clients; client += 1) callAgain()
    await sleep(durationMs, undefined, { signal: this.#signal })
    return outcomes
  }

  /** Calls arrive whether or not others are answered. The list grows until `answered` resolves. */
  async openLoop(perSecond: number, durationMs: number): Promise<Outcome[]> {
    const outcomes: Outcome[] = []
    const fromMs = performance.now()
    for (let dueMs = 0; dueMs < durationMs;) {
      await sleep(sendEveryMs)
      this.#signal.throwIfAborted()
      const untilMs = Math.min(performance.now() - fromMs, durationMs)
      for (; dueMs < untilMs; dueMs += 1_000 / perSecond) this.#call(outcomes, fromMs, dueMs)
    }
    return outcomes
  }

  async answered(): Promise<void> {
    while (this.#underWay > 0) await sleep(10, undefined, { signal: this.#signal })
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer)
  }

  #call(outcomes: Outcome[], fromMs: number, dueMs: number, then?: () => void): void {
    const lateMs = performance.now() - fromMs - dueMs
    this.#underWay += 1
    this.#callers.call((status) => {
      const tookMs = performance.now() - fromMs - dueMs
      outcomes.push({
        dueMs,
        lateMs,
        tookMs,
        status: tookMs > this.#timeoutMs ? NO_ANSWER : status,
      })
      this.#underWay -= 1
      then?.()
    })
  }
}

/** Only answers within the phase count. Later ones have had the processor of the next phase. */
export function successesPerSecond(outcomes: readonly Outcome[], durationMs: number): number {
  const inTime = outcomes.filter((one) => isSuccess(one.status) && endMs(one) <= durationMs)
  return (inTime.length * 1_000) / durationMs
}

const endMs = ({ dueMs, tookMs }: Outcome): number => dueMs + tookMs

/** Of the successful calls. */
export function latencyOf(outcomes: readonly Outcome[]) {
  const successes = outcomes.filter(({ status }) => isSuccess(status))
  return summarise(
    'all',
    successes.map(({ tookMs }) => tookMs),
  )
}

const isUnserved = (status: number): boolean =>
  status === NO_ANSWER || status === HELD_BACK || status >= 500

const windowMs = 500
/** So many windows in a row must be usual. */
const usualWindows = 4

/**
 * From when on the calls of two seconds all had an answer below 500, and the median of each half
 * second was at most twice the usual one. Infinity: never.
 */
export function usualAfterMs(outcomes: readonly Outcome[], usualMedianMs: number): number {
  const lastMs = outcomes.reduce((latest, { dueMs }) => Math.max(latest, dueMs), 0)
  let sinceMs = 0
  for (let fromMs = 0; fromMs < lastMs; fromMs += windowMs) {
    const calls = outcomes.filter(({ dueMs }) => dueMs >= fromMs && dueMs < fromMs + windowMs)
    const hasFailure = calls.some(({ status }) => isUnserved(status))
    if (hasFailure || latencyOf(calls).p50Ms > 2 * usualMedianMs) sinceMs = fromMs + windowMs
    else if (fromMs + windowMs - sinceMs >= usualWindows * windowMs) return sinceMs
  }
  return Infinity
}
