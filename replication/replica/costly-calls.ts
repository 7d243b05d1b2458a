/**
 * Runs costly calls, such as searches or large edits, a few at a time. The next is always for whoever
 * has used the least time lately. So a client that asks for hundreds waits for itself, and others are
 * served soon.
 */
import { type Deadline, remainingMs } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { LruMap } from '../../common/lru-map.ts'

/** Addresses share the time, and so do the accounts behind one address. See also `writerOf`. */
export type Client = { readonly address: string; readonly accountId: number }

/** Writes have a session, so their account takes the place of the address. */
export const writerOf = (account: number | string): Client => ({
  address: `${account}`,
  accountId: 0,
})

/** Leaves two of the connections for reads (database.ts) to those that cost little. */
const runningMax = 6
/** Together with the time that a call may take, less than callers wait for a replica (3 s). */
const waitMaxMs = 1_500
const waitingPerAddressMax = 200
const waitingMax = 1_000
const rememberedMax = 10_000
/** Of the time that a client has used, half is forgotten after this time. */
const halfLifeMs = 10_000
/**
 * An account that sends long writes faster than they end rests after each, `times` as long as it took.
 * The other replicas apply it meanwhile, and a purchase does not meet another one at each step.
 */
const rest = { afterMs: 100, times: 6, maxMs: 3_000 }
/** One that got no turn is repeated within this time. */
const repeatedWithinMs = 5_000

type Waiting = { readonly client: Client; readonly begin: () => void }

export class CostlyCalls {
  readonly #isForWrites: boolean
  readonly #runningMax: number
  /** Of one address. */
  readonly #ownMax: number
  readonly #waitMaxMs: number
  /** In the order of their arrival. */
  readonly #waiting = new Set<Waiting>()
  readonly #running: Client[] = []
  /** By address and by account. */
  readonly #used = new LruMap<string, { readonly ms: number; readonly atMs: number }>(rememberedMax)
  /** Their call has ended. They stay in #running, but take no place from others. */
  readonly #resting = new Set<string>()
  /** When each account last had two writes here at once. */
  readonly #overlappedAtMs = new LruMap<string, number>(rememberedMax)
  readonly #nowMs: () => number

  constructor(
    options: {
      readonly isForWrites?: boolean
      readonly runningMax?: number
      readonly waitMaxMs?: number
      readonly nowMs?: () => number
    } = {},
  ) {
    this.#isForWrites = options.isForWrites ?? false
    this.#runningMax = options.runningMax ?? runningMax
    // Everybody waits for a write that is ordered before theirs. Reads leave one place to others.
    this.#ownMax = this.#isForWrites ? 1 : this.#runningMax - 1
    this.#waitMaxMs = options.waitMaxMs ?? waitMaxMs
    this.#nowMs = options.nowMs ?? (() => performance.now())
  }

  /**
   * Rejects with RATE_LIMITED if the client has too many reads here. Otherwise, and for writes, a
   * call that gets no turn is OVERLOADED, which servers and clients repeat.
   */
  async run<T>(client: Client, deadline: Deadline, call: () => Promise<T>): Promise<T> {
    if (this.#mayBegin(client)) this.#running.push(client)
    else await this.#wait(client, deadline)
    const startedAtMs = this.#nowMs()
    try {
      return await call()
    } finally {
      const atMs = this.#nowMs()
      for (const key of keysOf(client)) {
        this.#used.set(key, { ms: this.#usedLatelyMs(key) + atMs - startedAtMs, atMs })
      }
      const restMs = this.#restMs(client, atMs - startedAtMs)
      if (restMs === 0) this.#leave(client)
      else {
        this.#resting.add(client.address)
        setTimeout(() => this.#leave(client), restMs).unref()
        this.#beginNext()
      }
    }
  }

  #restMs({ address }: Client, tookMs: number): number {
    const overlapAgoMs = this.#nowMs() - (this.#overlappedAtMs.get(address) ?? -Infinity)
    const mustRest = tookMs >= rest.afterMs && overlapAgoMs < repeatedWithinMs
    return mustRest ? Math.min(rest.maxMs, rest.times * tookMs) : 0
  }

  #leave(client: Client): void {
    this.#resting.delete(client.address)
    this.#running.splice(this.#running.indexOf(client), 1)
    this.#beginNext()
  }

  #mayBegin(client: Client): boolean {
    const working = this.#running.length - this.#resting.size
    return working < this.#runningMax && this.#runningAt(client) < this.#ownMax
  }

  #runningAt({ address }: Client): number {
    return this.#running.filter((one) => one.address === address).length
  }

  #usedLatelyMs(key: string): number {
    const { ms, atMs } = this.#used.get(key) ?? { ms: 0, atMs: 0 }
    return ms * 0.5 ** ((this.#nowMs() - atMs) / halfLifeMs)
  }

  async #wait(client: Client, deadline: Deadline): Promise<void> {
    if (this.#waitingAt(client) >= waitingPerAddressMax) throw this.#tooMany()
    if (this.#waiting.size >= waitingMax) throw this.#busy()
    const hasOther = this.#runningAt(client) > 0 && !this.#resting.has(client.address)
    if (this.#isForWrites && (hasOther || this.#waitingAt(client) > 0)) {
      this.#overlappedAtMs.set(client.address, this.#nowMs())
    }
    const waitMs = Math.min(this.#waitMaxMs, remainingMs(deadline, Date.now()))
    await new Promise<void>((resolve, reject) => {
      const giveUp = (): void => {
        this.#waiting.delete(waiting)
        reject(this.#waitsForItself(client) ? this.#tooMany() : this.#busy())
      }
      const timer = setTimeout(giveUp, waitMs)
      const begin = (): void => {
        clearTimeout(timer)
        this.#waiting.delete(waiting)
        this.#running.push(client)
        resolve()
      }
      const waiting = { client, begin }
      this.#waiting.add(waiting)
    })
  }

  #waitingAt({ address }: Client): number {
    return [...this.#waiting].filter(({ client }) => client.address === address).length
  }

  /** Many accounts may share an address, and one with a single call is not to blame for theirs. */
  #waitsForItself(client: Client): boolean {
    const own = [...this.#running, ...[...this.#waiting].map((one) => one.client)].filter(
      ({ address, accountId }) => address === client.address && accountId === client.accountId,
    )
    return this.#runningAt(client) >= this.#ownMax && own.length >= this.#ownMax
  }

  #tooMany(): AppError {
    if (this.#isForWrites) {
      const message = 'Other large changes of this account come first. Try again in a moment'
      // At another replica, it would begin beside them.
      return new AppError('OVERLOADED', { message, details: { waitsForTurn: true } })
    }
    const message = 'Too many searches from this address at once. Wait for their answers first'
    return new AppError('RATE_LIMITED', { message })
  }

  #busy(): AppError {
    const doing = this.#isForWrites ? 'making large changes' : 'searching'
    const message = `Too many others are ${doing}. Try again in a moment`
    return new AppError('OVERLOADED', { message })
  }

  #beginNext(): void {
    let next: { readonly one: Waiting; readonly usedMs: readonly [number, number] } | undefined
    for (const one of this.#waiting) {
      if (!this.#mayBegin(one.client)) continue
      const [address, account] = keysOf(one.client)
      const usedMs = [this.#usedLatelyMs(address), this.#usedLatelyMs(account)] as const
      if (next === undefined || isBefore(usedMs, next.usedMs)) next = { one, usedMs }
    }
    next?.one.begin()
  }
}

function keysOf({ address, accountId }: Client): readonly [string, string] {
  return [address, `${address} ${accountId}`]
}

function isBefore(one: readonly [number, number], other: readonly [number, number]): boolean {
  return one[0] < other[0] || (one[0] === other[0] && one[1] < other[1])
}
