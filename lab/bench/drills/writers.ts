/**
 * The clients of a drill, which write all the time, and how long they waited for an
 * acknowledgement.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../../common/errors.ts'
import { commandMaker, keyOf } from '../group/command.ts'
import type { MemberClient } from '../group/member-client.ts'

/** Times are in milliseconds, of performance.now(). */
export type Acknowledged = {
  /** The member that the client prefers. */
  readonly home: number
  readonly key: string
  readonly invokedMs: number
  readonly atMs: number
}

export type Span = { readonly fromMs: number; readonly toMs: number }

/** The part of a member that clients use. */
export type WriteMember = {
  readonly client: Pick<MemberClient, 'submit'>
}

export type WritersOptions = {
  readonly members: readonly WriteMember[]
  /** Spread evenly over the members. */
  readonly clients: number
  readonly sizeBytes: number
  readonly signal: AbortSignal
}

/** Longer than an election takes. */
const attemptTimeoutMs = 2_000
/** For how long a member is not asked after it failed. */
const avoidMs = 500
/** Between attempts, once every member has been asked. */
const allFailedMs = 20
/** Paced clients that are later than this do not catch up. */
const catchUpMaxMs = 1_000
const acknowledgedWithinMs = 60_000

/** A client whose member fails repeats the same command at another member. */
export class Writers {
  /** In the order of the acknowledgements. */
  readonly acknowledged: Acknowledged[] = []
  /** Attempts that failed and were repeated. */
  failedAttempts = 0
  readonly #options: WritersOptions
  readonly #running: Promise<unknown>
  readonly #avoidedUntilMs = new Map<WriteMember, number>()
  #pace: { readonly intervalMs: number; nextAtMs: number } | undefined
  #isStopping = false

  constructor(options: WritersOptions) {
    this.#options = options
    const clients = Array.from({ length: options.clients }, (_, client) => this.#run(client))
    this.#running = Promise.all(clients)
    // stop() reports a failure; without this it would also be an unhandled rejection.
    this.#running.catch(() => undefined)
  }

  /** From now on, all clients together begin at most so many writes per second. */
  pace(perSecond: number): void {
    this.#pace = { intervalMs: 1_000 / perSecond, nextAtMs: performance.now() }
  }

  /** From now on, no client asks this member. */
  avoid(member: WriteMember): void {
    this.#avoidedUntilMs.set(member, Number.POSITIVE_INFINITY)
  }

  /** Resolves when no call is under way any more. */
  async stop(): Promise<void> {
    this.#isStopping = true
    await this.#running
  }

  /** Resolves when a write that began after `sinceMs` is acknowledged. */
  async acknowledgeAgain(sinceMs: number): Promise<void> {
    const giveUpAtMs = performance.now() + acknowledgedWithinMs
    while ((this.acknowledged.at(-1)?.invokedMs ?? 0) <= sinceMs) {
      if (performance.now() > giveUpAtMs) {
        throw new Error(`No write was acknowledged within ${acknowledgedWithinMs} ms.`)
      }
      await sleep(5, undefined, { signal: this.#options.signal })
    }
  }

  async #run(client: number): Promise<void> {
    const { members, sizeBytes, signal } = this.#options
    const makeCommand = commandMaker(sizeBytes)
    while (!this.#isStopping && !signal.aborted) {
      await this.#awaitTurn()
      await this.#write(client % members.length, makeCommand())
    }
  }

  async #awaitTurn(): Promise<void> {
    if (this.#pace === undefined) return
    const nowMs = performance.now()
    const atMs = Math.max(this.#pace.nextAtMs, nowMs - catchUpMaxMs)
    this.#pace.nextAtMs = atMs + this.#pace.intervalMs
    // A timer may fire a little early.
    for (let leftMs = atMs - nowMs; leftMs > 0; leftMs = atMs - performance.now()) {
      await sleep(leftMs)
    }
  }

  async #write(home: number, command: Buffer): Promise<void> {
    const { members, signal } = this.#options
    const invokedMs = performance.now()
    for (let attempt = 0; !signal.aborted; attempt += 1) {
      const member = this.#choose(home + attempt)
      try {
        await member.client.submit(command, attemptTimeoutMs)
        const atMs = performance.now()
        this.acknowledged.push({ home, key: keyOf(command), invokedMs, atMs })
        return
      } catch (error) {
        if (!(error instanceof AppError)) throw error
        this.failedAttempts += 1
        const untilMs = Math.max(performance.now() + avoidMs, this.#avoidedUntil(member))
        this.#avoidedUntilMs.set(member, untilMs)
      }
      if ((attempt + 1) % members.length === 0) await sleep(allFailedMs)
    }
  }

  /** The next member that has not failed lately, or else the one that failed first. */
  #choose(place: number): WriteMember {
    const { members } = this.#options
    const nowMs = performance.now()
    const inTurn = members.map((_, step) => members[(place + step) % members.length] as WriteMember)
    const good = inTurn.find((member) => this.#avoidedUntil(member) < nowMs)
    const [oldest] = inTurn.sort((a, b) => this.#avoidedUntil(a) - this.#avoidedUntil(b))
    return good ?? (oldest as WriteMember)
  }

  #avoidedUntil(member: WriteMember): number {
    return this.#avoidedUntilMs.get(member) ?? 0
  }
}

/**
 * The longest time without an acknowledgement that touches `span`. It begins with the last
 * acknowledgement before the span, if there is one, and may end after the span.
 */
export function writeGapMs(
  acknowledged: Iterable<Pick<Acknowledged, 'atMs'>>,
  { fromMs, toMs }: Span,
): number {
  let lastMs = fromMs
  let longestMs = 0
  for (const { atMs } of acknowledged) {
    if (atMs > fromMs) longestMs = Math.max(longestMs, atMs - lastMs)
    lastMs = atMs
    if (atMs > toMs) return longestMs
  }
  return Math.max(longestMs, toMs - Math.max(lastMs, fromMs))
}

/** Acknowledgements in `span`, per second. */
export function writesPerSecond(
  acknowledged: readonly Pick<Acknowledged, 'atMs'>[],
  { fromMs, toMs }: Span,
): number {
  const { length } = acknowledged.filter(({ atMs }) => atMs >= fromMs && atMs < toMs)
  return (length * 1_000) / (toMs - fromMs)
}
