/**
 * Runs costly calls, such as searches or large edits, a few at a time. The next is always for whoever
 * has used the least lately. So a client that asks for hundreds waits for itself, and others are
 * served soon.
 */
import { type Deadline, remainingMs } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { LruMap } from '../../common/lru-map.ts'

/** Addresses share the time, and so do the accounts behind one address. */
export type Client = { readonly address: string; readonly accountId: number }

/**
 * `used` is in milliseconds for reads, and a weight for writes. An account whose calls overlap
 * begins no other for `restMs`.
 */
export type Charge = { readonly used: number; readonly restMs: number }

type Tariff<T> = {
  /** A queue has a few places for running calls. This is the fraction of one that the call takes. */
  readonly share: number
  chargeOf(ended: PromiseSettledResult<T>, tookMs: number): Charge
}

const byTime: Tariff<unknown> = { share: 1, chargeOf: (_, tookMs) => ({ used: tookMs, restMs: 0 }) }

/** Leaves two of the connections for reads (database.ts) to those that cost little. */
const runningMax = 6
/** Together with the time that a call may take, less than callers wait for a replica (3 s). */
const waitMaxMs = 1_500
const waitingPerAddressMax = 200
const waitingMax = 1_000
const rememberedMax = 10_000
/** Of what a client has used, half is forgotten after this time. */
const halfLifeMs = 10_000
/** One that got no turn is repeated within this time. */
const repeatedWithinMs = 5_000

type Call = { readonly client: Client; readonly share: number }
type Waiting = Call & { readonly begin: () => void }

export class CostlyCalls {
  readonly #isForWrites: boolean
  readonly #runningMax: number
  /** Of one address. */
  readonly #ownMax: number
  readonly #waitMaxMs: number
  /** In the order of their arrival. */
  readonly #waiting = new Set<Waiting>()
  readonly #running = new Set<Call>()
  /** The shares of the running calls, by address and in total. */
  readonly #places = { byAddress: new Map<string, number>(), total: 0 }
  /** By address and by account. */
  readonly #used = new LruMap<string, { readonly used: number; readonly atMs: number }>(
    rememberedMax,
  )
  /** The timer that ends each rest. These accounts take no place from others. */
  readonly #resting = new Map<string, NodeJS.Timeout>()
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
  async run<T>(
    client: Client,
    deadline: Deadline,
    work: () => Promise<T>,
    { share, chargeOf }: Tariff<T> = byTime,
  ): Promise<T> {
    // Sums of such fractions are exact, so the places return to zero.
    const call = { client, share: Math.ceil(share * 1_024) / 1_024 }
    if (this.#isForWrites && (this.#runningAt(client) > 0 || this.#waitingAt(client) > 0)) {
      this.#overlappedAtMs.set(client.address, this.#nowMs())
    }
    if (this.#mayBegin(client)) this.#enter(call)
    else await this.#wait(call, deadline)
    const startedAtMs = this.#nowMs()
    const [ended] = await Promise.allSettled([(async () => work())()])
    this.#charge(client, chargeOf(ended, this.#nowMs() - startedAtMs))
    this.#leave(call)
    if (ended.status === 'rejected') throw ended.reason
    return ended.value
  }

  #charge(client: Client, { used, restMs }: Charge): void {
    const { address } = client
    const atMs = this.#nowMs()
    for (const key of keysOf(client))
      this.#used.set(key, { used: this.#usedLately(key, atMs) + used, atMs })
    const overlapAgoMs = atMs - (this.#overlappedAtMs.get(address) ?? -Infinity)
    if (restMs === 0 || overlapAgoMs >= repeatedWithinMs) return
    const end = (): void => {
      this.#resting.delete(address)
      this.#beginWaiting()
    }
    clearTimeout(this.#resting.get(address))
    this.#resting.set(address, setTimeout(end, restMs).unref())
  }

  #enter(call: Call): void {
    this.#running.add(call)
    this.#addPlaces(call.client, call.share)
  }

  #leave(call: Call): void {
    this.#running.delete(call)
    this.#addPlaces(call.client, -call.share)
    this.#beginWaiting()
  }

  #addPlaces(client: Client, share: number): void {
    const own = this.#runningAt(client) + share
    if (own === 0) this.#places.byAddress.delete(client.address)
    else this.#places.byAddress.set(client.address, own)
    this.#places.total += share
  }

  /** The call's own share does not count, or smaller ones could overtake it for ever. */
  #mayBegin(client: Client): boolean {
    if (this.#resting.has(client.address)) return false
    return this.#places.total < this.#runningMax && this.#runningAt(client) < this.#ownMax
  }

  #runningAt({ address }: Client): number {
    return this.#places.byAddress.get(address) ?? 0
  }

  #usedLately(key: string, nowMs: number): number {
    const { used, atMs } = this.#used.get(key) ?? { used: 0, atMs: 0 }
    return used * 0.5 ** ((nowMs - atMs) / halfLifeMs)
  }

  async #wait(call: Call, deadline: Deadline): Promise<void> {
    const { client } = call
    if (this.#waitingAt(client) >= waitingPerAddressMax) throw this.#tooMany()
    if (this.#waiting.size >= waitingMax) throw this.#busy()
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
        this.#enter(call)
        resolve()
      }
      const waiting = { ...call, begin }
      this.#waiting.add(waiting)
    })
  }

  #waitingAt({ address }: Client): number {
    return [...this.#waiting].filter(({ client }) => client.address === address).length
  }

  /** Many accounts may share an address, and one with a single call is not to blame for theirs. */
  #waitsForItself(client: Client): boolean {
    if (this.#resting.has(client.address)) return true
    const own = [...this.#running, ...this.#waiting].filter(
      (one) => one.client.address === client.address && one.client.accountId === client.accountId,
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

  #beginWaiting(): void {
    for (let next = this.#next(); next !== undefined; next = this.#next()) next.begin()
  }

  #next(): Waiting | undefined {
    // With one reading of the clock, the calls of a client tie, and the earliest is next.
    const nowMs = this.#nowMs()
    let next: { readonly one: Waiting; readonly used: readonly [number, number] } | undefined
    for (const one of this.#waiting) {
      if (!this.#mayBegin(one.client)) continue
      const [address, account] = keysOf(one.client)
      const used = [this.#usedLately(address, nowMs), this.#usedLately(account, nowMs)] as const
      if (next === undefined || isBefore(used, next.used)) next = { one, used }
    }
    return next?.one
  }
}

function keysOf({ address, accountId }: Client): readonly [string, string] {
  return [address, `${address} ${accountId}`]
}

function isBefore(one: readonly [number, number], other: readonly [number, number]): boolean {
  return one[0] < other[0] || (one[0] === other[0] && one[1] < other[1])
}
