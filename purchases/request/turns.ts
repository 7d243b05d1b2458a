/**
 * A server drives a limited number of purchases at once: each has a *turn*. Without a free turn, a
 * request waits in this server's *line*, which costs nothing. If that takes long, it joins the
 * *queue*, which all servers share. Whoever has free turns admits the next ones from there.
 *
 * Joining costs an authorization and two writes. So only a few join at once, and a rush cannot
 * take the time that the groups need for serving it (docs/internals/decisions/0033).
 */
import { randomUUID } from 'node:crypto'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import {
  emptyQueue,
  join,
  lengthOf,
  type Lengths,
  noneQueued,
  serveNext,
  strides,
  type Tier,
  tiers,
} from '../../common/fair-queue.ts'
import { AddressSlots } from '../../platform/http/rate-limit.ts'
import { drive } from '../drive.ts'
import type { Ports, Purchase, ReportProblem } from '../ports.ts'
import { withRetry } from '../retry.ts'
import { DRIVE_WITHIN_MS, JOIN_AFTER_MS, LINE_WAIT_MAX_MS, RECOVERY_WORK_MS } from '../timing.ts'

/** In one command. */
const ADMITTED_MAX = 100
/** Requests in the line. One address may have half of them. */
const LINE_MAX = 4_000
const LOOK_EVERY_MS = 100

export type TurnsOptions = {
  readonly ports: Ports
  /** Purchases that this server drives at once. A quarter as many may be joining the queue. */
  readonly atOnce: number
  /** Purchases in the queue. */
  readonly queueMax: number
  /** Names this process as the holder of its claims. */
  readonly claimedBy: string
  readonly report: ReportProblem
}

/** Lets a new purchase begin. */
export type Permit = {
  /** Set if it has no turn, and must join the queue. */
  readonly queue: { readonly max: number } | undefined
  /** Lets the next one begin. It may be called more than once. */
  end(): void
}

type Waiting = {
  readonly tier: Tier
  readonly sinceMs: number
  readonly wake: (permit?: Permit) => void
}

export class Turns {
  readonly #options: TurnsOptions
  readonly #line = new Line<Waiting>()
  readonly #inLine = new AddressSlots(LINE_MAX / 2)
  readonly #busy = { driving: 0, joining: 0 }
  /** As the group has last told it. */
  #queued = noneQueued
  /** In strides. Admitting earns it and passing the queue spends it, so each tier has its share. */
  #credit = 0
  #queueMayHaveGrown = false
  #isAdmitting = false
  #isWatching = false
  #isStopped = false

  constructor(options: TurnsOptions) {
    this.#options = options
  }

  get isIdle(): boolean {
    return this.#busy.driving === 0 && !this.#isAdmitting
  }

  /** Whether purchases wait, in this line or in the queue. */
  get isRush(): boolean {
    return this.#line.length + this.#queueLength > 0
  }

  /** A turn, if one is free and nobody is waiting for it. */
  takeFree(): Permit | undefined {
    const isWanted = this.#isAdmitting || this.isRush
    const isFree = this.#busy.driving < this.#options.atOnce && !isWanted
    return isFree ? this.#permit('driving') : undefined
  }

  /** For a repeat that skips the line. If its purchase is still pending, that joins the queue. */
  withoutTurn(): Permit {
    return { queue: { max: this.#options.queueMax }, end: () => undefined }
  }

  /** OVERLOADED if the line is full, or the wait is too long. */
  async waitInLine(tier: Tier, address: string): Promise<Permit> {
    const sinceMs = this.#options.ports.clock.steadyMs()
    if (this.#line.length >= LINE_MAX || !this.#inLine.take(address))
      throw new AppError('OVERLOADED')
    const permit = await new Promise<Permit | undefined>((wake) => {
      this.#line.add({ tier, sinceMs, wake })
      void this.#watchLine()
    })
    this.#inLine.release(address)
    if (permit === undefined) throw new AppError('OVERLOADED')
    return permit
  }

  /** Call it when a purchase has joined the queue, or with the lengths that the group has told. */
  notice(queued: Lengths = this.#queued): void {
    this.#queued = queued
    this.#queueMayHaveGrown = true
    this.#moveOn()
  }

  /** Admits no more. */
  stop(): void {
    this.#isStopped = true
  }

  /** Those who wait get only half of the turns. So each is served quickly, and the order counts. */
  get #freeTurns(): number {
    return Math.ceil(this.#options.atOnce / 2) - this.#busy.driving
  }

  get #queueLength(): number {
    return tiers.reduce((sum, tier) => sum + this.#queued[tier], 0)
  }

  #permit(what: 'driving' | 'joining'): Permit {
    this.#busy[what] += 1
    let hasEnded = false
    return {
      queue: what === 'joining' ? { max: this.#options.queueMax } : undefined,
      end: () => {
        if (hasEnded) return
        hasEnded = true
        this.#busy[what] -= 1
        this.#moveOn()
      },
    }
  }

  /** Time alone changes what happens to the line. */
  async #watchLine(): Promise<void> {
    this.#moveOn()
    if (this.#isWatching) return
    const { clock } = this.#options.ports
    this.#isWatching = true
    while (this.#line.length > 0) {
      await clock.sleep(LOOK_EVERY_MS)
      for (const { wake } of this.#line.takeOlder(clock.steadyMs() - LINE_WAIT_MAX_MS)) wake()
      this.#moveOn()
    }
    this.#isWatching = false
  }

  #moveOn(): void {
    const { ports, atOnce, queueMax } = this.#options
    const line = this.#line
    while (this.#freeTurns > 0 && !this.#isAdmitting) {
      const among = line.tiersWaiting().filter((tier) => this.#mayPassQueue(tier))
      if (among.length === 0) break
      const { tier, wake } = line.takeNext(among)
      this.#credit -= strides[tier]
      wake(this.#permit('driving'))
    }
    void this.#admit()
    while (this.#busy.joining < Math.min(atOnce / 4, queueMax - this.#queueLength)) {
      const among = line.tiersWaiting(ports.clock.steadyMs() - JOIN_AFTER_MS)
      if (among.length === 0) break
      line.takeNext(among).wake(this.#permit('joining'))
    }
  }

  /**
   * The queue has waited longer, so it comes first. But one of a higher tier than all in it would
   * soon be next anyway, and is spared the joining.
   */
  #mayPassQueue(tier: Tier): boolean {
    if (this.#queueLength === 0) return !this.#queueMayHaveGrown
    const equalOrHigher = tiers.slice(0, tiers.indexOf(tier) + 1)
    return this.#credit > 0 && equalOrHigher.every((one) => this.#queued[one] === 0)
  }

  /** One call at a time. Turns that end meanwhile share the next one. */
  async #admit(): Promise<void> {
    const { ports, claimedBy, report } = this.#options
    const count = Math.min(this.#freeTurns, ADMITTED_MAX)
    const isWanted = this.#queueMayHaveGrown || this.#queueLength > 0
    if (!isWanted || count <= 0 || this.#isAdmitting || this.#isStopped) return
    this.#isAdmitting = true
    this.#queueMayHaveGrown = false
    const request = { id: randomUUID(), count, claimedBy }
    const deadline = { atUnixMs: ports.clock.nowMs() + RECOVERY_WORK_MS, requestId: request.id }
    try {
      const next = await withRetry(
        (attempt) => ports.records.admit(request, attempt),
        ports,
        deadline,
      )
      this.#queued = next.queued
      const first = tiers.find((tier) => next.queued[tier] > 0)
      this.#credit = first ? next.purchases.length * strides[first] : 0
      for (const purchase of next.purchases) void this.#serve(purchase)
    } catch (error) {
      // Recovery finds the queue again, and any purchases that were admitted without an answer.
      this.#queued = noneQueued
      if (!(error instanceof AppError)) report('', error, request.id)
    }
    this.#isAdmitting = false
    this.#moveOn()
  }

  async #serve(purchase: Purchase): Promise<void> {
    const { ports, report } = this.#options
    const turn = this.#permit('driving')
    // There is no HTTP request. An id of its own still connects the log lines of all processes.
    const requestId = randomUUID()
    const deadline = { atUnixMs: ports.clock.nowMs() + DRIVE_WITHIN_MS, requestId }
    await drive(purchase, { ports, deadline, onSlow: turn.end }).catch((error) =>
      report(purchase.id, error, requestId),
    )
    turn.end()
  }
}

/**
 * Requests that wait at this server before anything is recorded for them. They are served in the
 * same order as the queue (common/fair-queue.ts).
 */
class Line<Waiting extends { readonly tier: Tier; readonly sinceMs: number }> {
  #order = emptyQueue
  readonly #lanes: Readonly<Record<Tier, Waiting[]>> = { premium: [], standard: [], guest: [] }

  get length(): number {
    return lengthOf(this.#order)
  }

  /** The tiers in which somebody waits; with a time, since then or longer. */
  tiersWaiting(atMs = Number.MAX_VALUE): Tier[] {
    return tiers.filter((tier) => (this.#lanes[tier][0]?.sinceMs ?? Infinity) <= atMs)
  }

  add(waiting: Waiting): void {
    this.#order = join(this.#order, waiting.tier).queue
    this.#lanes[waiting.tier].push(waiting)
  }

  /** Somebody of these tiers must be waiting. */
  takeNext(among: readonly Tier[]): Waiting {
    const { queue, ticket } = serveNext(this.#order, among)
    this.#order = queue
    const next = this.#lanes[ticket.tier].shift()
    assert(next !== undefined, 'each ticket has its request')
    return next
  }

  /** Takes out those that have been waiting since before this time. */
  takeOlder(thanMs: number): Waiting[] {
    return tiers.flatMap((tier) => {
      const lane = this.#lanes[tier]
      const young = lane.findIndex(({ sinceMs }) => sinceMs >= thanMs)
      const old = lane.splice(0, young === -1 ? lane.length : young)
      const { served, ...rest } = this.#order[tier]
      this.#order = { ...this.#order, [tier]: { ...rest, served: served + old.length } }
      return old
    })
  }
}
