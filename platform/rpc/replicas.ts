/** Chooses the replica that a caller asks next, and avoids the ones that have failed. */
import type { Logger } from 'pino'
import { assert } from '../../common/assert.ts'
import { formatHostPort, type HostPort } from '../../common/host-port.ts'
import type { Random } from '../../common/random.ts'

export type Replica = {
  /** Counts from 0 in the order of add(). That of a removed replica is not used again. */
  readonly index: number
  readonly address: string
  /** False after a failure, until a health check or a call succeeds. */
  isHealthy: boolean
  healthySinceMs: number
  /** How long to wait after a failure before the first health check. */
  firstCheckMs: number
  /** When it last answered, other than by saying that it cannot serve. */
  answeredAtMs: number
  /** Of this caller. */
  openCalls: number
  /** Its latest slow answers, the oldest first. */
  slow: readonly { readonly method: string; readonly atMs: number }[]
}

export type ReplicasOptions = {
  /** Resolves with whether the replica reports that it is serving. Never rejects. */
  readonly checkHealth: (index: number) => Promise<boolean>
  readonly checkIntervalMs: number
  readonly nowMs: () => number
  readonly random: Random
  readonly logger: Logger
}

/**
 * A replica may report that it is healthy and still fail, because it is cut off from its group.
 * Each time, callers avoid it for longer, up to this limit. After it has been healthy for longer
 * than this, its next failure counts as the first.
 */
const FIRST_CHECK_MAX_MS = 8_000

/** With more calls of one caller waiting, a replica is busy. */
const OPEN_CALLS_BUSY = 48
/** With so many slow answers in this time, a replica is not preferred. */
const SLOW = { answers: 3, withinMs: 10_000 }
/**
 * From when an answer is slow. A call that queues behind others may take longer. Otherwise load alone
 * would scatter the callers, just when sharing their work helps most.
 */
const SLOW_MS = { alone: 400, perCallBefore: 200, max: 2_000 }

/**
 * All callers prefer the same replica: the leader, or else the first healthy one. Calls that meet
 * there share messages and writes, and the other replicas are woken less often. What a busy replica
 * has no time for goes to a second one, which each caller chooses at random (docs/internals/decisions/0025).
 */
export class Replicas {
  /** The present ones, in the order in which callers prefer them. */
  #replicas: readonly Replica[] = []
  #added = 0
  readonly #options: ReplicasOptions
  readonly #checks = new Map<number, NodeJS.Timeout>()
  /** Their health is being checked. */
  readonly #doubted = new Set<Replica>()
  #leader: Replica | undefined
  #second: Replica | undefined
  #closed = false

  constructor(options: ReplicasOptions) {
    this.#options = options
  }

  add(address: HostPort): Replica {
    const replica: Replica = {
      index: this.#added,
      address: formatHostPort(address),
      isHealthy: true,
      healthySinceMs: Number.NEGATIVE_INFINITY,
      firstCheckMs: this.#options.checkIntervalMs,
      answeredAtMs: Number.NEGATIVE_INFINITY,
      openCalls: 0,
      slow: [],
    }
    this.#added += 1
    this.#replicas = [...this.#replicas, replica]
    return replica
  }

  /** Removes all others, and prefers these in this order. */
  keep(replicas: readonly Replica[]): void {
    for (const one of this.#replicas) if (!replicas.includes(one)) this.#stopChecking(one.index)
    this.#replicas = replicas
  }

  get hasHealthy(): boolean {
    return this.#replicas.some(({ isHealthy }) => isHealthy)
  }

  at(index: number): Replica {
    const replica = this.#find(index)
    assert(replica !== undefined, `the group has a replica at ${index}`)
    return replica
  }

  /** The best replica that is not in `tried`; undefined when all are. */
  choose(tried: ReadonlySet<number>): Replica | undefined {
    const untried = this.#replicas.filter(({ index }) => !tried.has(index))
    const healthy = untried.filter(({ isHealthy }) => isHealthy)
    const sinceMs = this.#options.nowMs() - SLOW.withinMs
    const quick = healthy.filter(({ slow }) => (slow.at(-SLOW.answers)?.atMs ?? sinceMs) <= sinceMs)
    const best = quick.length > 0 ? quick : healthy
    const first = best.find((replica) => replica === this.#leader) ?? best[0]
    if (first === undefined) return this.#anyOf(untried)
    if (first.openCalls < OPEN_CALLS_BUSY) return first
    const others = healthy.filter((replica) => replica !== first)
    this.#second = others.find((replica) => replica === this.#second) ?? this.#anyOf(others)
    const second = this.#second ?? first
    return second.openCalls < first.openCalls ? second : first
  }

  /**
   * A replica may work, but with a slow disk, or while it still builds its search index. A quick answer
   * makes up for a slow one of its method: that has only met a large entry, as it would anywhere.
   */
  noteDuration(
    replica: Replica,
    call: { readonly method: string; readonly tookMs: number; readonly callsBefore: number },
  ): void {
    const { alone, perCallBefore, max } = SLOW_MS
    const { method } = call
    if (call.tookMs > Math.min(alone + call.callsBefore * perCallBefore, max)) {
      replica.slow = [...replica.slow, { method, atMs: this.#options.nowMs() }].slice(-SLOW.answers)
      return
    }
    const madeUpFor = replica.slow.findLastIndex((one) => one.method === method)
    if (madeUpFor >= 0) replica.slow = replica.slow.toSpliced(madeUpFor, 1)
  }

  /** A replica has said which one leads. -1: none that this caller knows. */
  follow(index: number): void {
    this.#leader = this.#find(index)
  }

  /** The replica has answered. `requestId`: of the request that it answered. */
  succeeded(replica: Replica, requestId?: string): void {
    replica.answeredAtMs = this.#options.nowMs()
    if (replica.isHealthy) return
    replica.isHealthy = true
    replica.healthySinceMs = this.#options.nowMs()
    this.#stopChecking(replica.index)
    this.#options.logger.info({ replica: replica.address, requestId }, 'a replica answers again')
  }

  /** The replica cannot be reached, hangs or cannot serve. */
  failed(replica: Replica, reason: string, requestId?: string): void {
    if (!replica.isHealthy || !this.#isInUse(replica)) return
    const { nowMs, checkIntervalMs, logger } = this.#options
    const healthyForMs = nowMs() - replica.healthySinceMs
    replica.firstCheckMs =
      healthyForMs > FIRST_CHECK_MAX_MS
        ? checkIntervalMs
        : Math.min(2 * replica.firstCheckMs, FIRST_CHECK_MAX_MS)
    replica.isHealthy = false
    const line = { replica: replica.address, reason, requestId }
    logger.warn(line, 'a replica has failed: using the others')
    this.#scheduleCheck(replica, replica.firstCheckMs)
  }

  /**
   * The replica has been silent for a moment, which alone says little. Resolves with true if a health
   * check then shows that it has failed, or if it was removed. If it answers calls meanwhile, only the
   * check was slow, as it is when this process is overloaded. Never rejects.
   */
  async doubted(index: number, requestId?: string): Promise<boolean> {
    const replica = this.#find(index)
    if (replica === undefined) return true
    if (this.#doubted.has(replica)) return false
    this.#doubted.add(replica)
    const sinceMs = this.#options.nowMs()
    const isServing = await this.#options.checkHealth(replica.index)
    this.#doubted.delete(replica)
    if (isServing || replica.answeredAtMs > sinceMs) return false
    this.failed(replica, 'no answer to a health check', requestId)
    return true
  }

  close(): void {
    this.#closed = true
    for (const index of this.#checks.keys()) this.#stopChecking(index)
  }

  #find(index: number): Replica | undefined {
    return this.#replicas.find((replica) => replica.index === index)
  }

  #isInUse(replica: Replica): boolean {
    return !this.#closed && this.#replicas.includes(replica)
  }

  #anyOf(replicas: readonly Replica[]): Replica | undefined {
    return replicas[this.#options.random.integer(0, Math.max(0, replicas.length - 1))]
  }

  #scheduleCheck(replica: Replica, delayMs: number): void {
    const { checkHealth, checkIntervalMs } = this.#options
    const timer = setTimeout(async () => {
      const isServing = await checkHealth(replica.index)
      if (!this.#isInUse(replica) || replica.isHealthy) return
      if (isServing) this.succeeded(replica)
      else this.#scheduleCheck(replica, checkIntervalMs)
    }, delayMs)
    timer.unref()
    this.#checks.set(replica.index, timer)
  }

  #stopChecking(index: number): void {
    clearTimeout(this.#checks.get(index))
    this.#checks.delete(index)
  }
}
