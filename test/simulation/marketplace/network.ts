/**
 * The network between a buyer server and the services. Messages and answers are lost, delayed or
 * duplicated, and services cannot be reached for a while. A server dies at a chosen point: before
 * a message leaves, or before its answer is used. The promises of a dead server never settle.
 */
import type { Clock } from '../../../purchases/ports.ts'
import type { Deadline } from '../../../common/deadline.ts'
import { AppError, type ErrorCode } from '../../../common/errors.ts'
import type { Random } from '../../../common/random.ts'
import type { VirtualTime } from './virtual-time.ts'

/** With several marketplaces, such as `nord products2`. */
export type Service = 'customers' | 'products' | 'payments' | `${string} ${string}`

export type Faults = {
  /** Probability, per call, that something goes wrong with it. */
  readonly mishapRate: number
  /** Afterwards all calls go well. Delayed messages may still arrive. */
  readonly untilMs: number
  readonly outages: readonly {
    readonly service: Service
    readonly fromMs: number
    readonly toMs: number
  }[]
}

/** A caller waits no longer than this for an answer. */
const TIMEOUT_MS = 3_000
/** The longest that a message can be delayed. */
export const LATEST_MS = 30_000

/** A server is only slow: one of its calls leaves late. */
export type Stall = { readonly atCall: number; readonly forMs: number }

/** A buyer server. It dies when it has passed `diesAfter` points. */
export class ModelServer implements Clock {
  readonly name: string
  readonly #time: VirtualTime
  readonly #stall: Stall | undefined
  #pointsLeft: number
  #calls = 0

  constructor(name: string, time: VirtualTime, diesAfter = Infinity, stall?: Stall) {
    this.#stall = stall
    this.name = name
    this.#time = time
    this.#pointsLeft = diesAfter
  }

  get isAlive(): boolean {
    return this.#pointsLeft > 0
  }

  /** Unless it would die sooner anyway. */
  dieAfter(points: number): void {
    this.#pointsLeft = Math.min(this.#pointsLeft, points)
  }

  /** Passes one more point at which it could die. False when it has died. */
  pass(): boolean {
    this.#pointsLeft -= 1
    return this.isAlive
  }

  /** Counts a call, and tells how much later it leaves. */
  delayOfNextCallMs(): number {
    this.#calls += 1
    return this.#calls === this.#stall?.atCall ? this.#stall.forMs : 0
  }

  steadyMs(): number {
    return this.nowMs()
  }

  nowMs(): number {
    return this.#time.nowMs()
  }

  sleep(durationMs: number): Promise<void> {
    return new Promise((resolve) => {
      this.#time.after(durationMs, () => {
        if (this.isAlive) resolve()
      })
    })
  }
}

export type Network = {
  readonly time: VirtualTime
  readonly random: Random
  readonly faults: Faults
}

export type Call<T> = {
  readonly from: ModelServer
  readonly to: Service
  readonly deadline: Deadline
  /** What the message does when it arrives at the service. */
  readonly effect: () => T | Promise<T>
}

/** One call over the network. It may take effect, be answered, both, or neither. */
export function call<T>(network: Network, made: Call<T>): Promise<T> {
  const delayMs = made.from.delayOfNextCallMs()
  if (delayMs === 0) return send(network, made)
  return made.from.sleep(delayMs).then(() => send(network, made))
}

function send<T>(
  { time, random, faults }: Network,
  { from: server, to: service, deadline, effect }: Call<T>,
): Promise<T> {
  return new Promise((resolve, reject) => {
    if (!server.pass()) return
    let isSettled = false
    const answer = (settle: () => void): void => {
      // Most time-outs come after the answer, and an error is expensive to make.
      if (!server.pass() || isSettled) return
      isSettled = true
      settle()
    }
    const refuse = (code: ErrorCode, definite: boolean): void =>
      answer(() => reject(new AppError(code, { definite, message: `${code} of the model` })))
    const nowMs = time.nowMs()
    const timeoutMs = Math.max(1, Math.min(TIMEOUT_MS, deadline.atUnixMs - nowMs))
    time.after(timeoutMs, () => refuse('UNAVAILABLE', false))
    const isOut = faults.outages.some(
      (outage) => outage.service === service && nowMs >= outage.fromMs && nowMs < outage.toMs,
    )
    if (isOut) return
    const deliver = async (): Promise<void> => {
      const result = await settled(effect)
      time.after(random.integer(1, 30), () => {
        answer(() => (result.ok ? resolve(result.value) : reject(result.error)))
      })
    }
    const deliverWithoutAnswer = async (): Promise<void> => {
      await settled(effect)
    }
    const isMishap = nowMs < faults.untilMs && random.next() < faults.mishapRate
    if (!isMishap) return time.after(random.integer(1, 30), deliver)
    switch (random.integer(0, 6)) {
      case 0: // The message is lost.
        return
      case 1: // The answer is lost.
        return time.after(random.integer(1, 30), deliverWithoutAnswer)
      case 2:
      case 3: // The message arrives when the caller has stopped waiting.
        return time.after(random.integer(TIMEOUT_MS, LATEST_MS), deliverWithoutAnswer)
      case 4: // The message is duplicated, and the copy arrives late.
        time.after(random.integer(1, 30), deliver)
        return time.after(random.integer(30, LATEST_MS), deliverWithoutAnswer)
      case 5: // A refusal on the way: the message does not reach the service.
        return time.after(1, () => refuse('OVERLOADED', false))
      default: // A fault, which decides nothing: the message takes effect all the same, later.
        // The groups give no such answers: what they refuse, they refuse for good.
        if (service !== 'payments') return time.after(1, () => refuse('OVERLOADED', false))
        time.after(1, () => refuse('INVALID_ARGUMENT', true))
        return time.after(random.integer(30, LATEST_MS), deliverWithoutAnswer)
    }
  })
}

type Settled<T> =
  { readonly ok: true; readonly value: T } | { readonly ok: false; readonly error: unknown }

async function settled<T>(effect: () => T | Promise<T>): Promise<Settled<T>> {
  try {
    return { ok: true, value: await effect() }
  } catch (error) {
    return { ok: false, error }
  }
}
