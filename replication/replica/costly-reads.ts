/**
 * Runs costly reads, such as searches, a few at a time. The next is always for whoever has used the
 * least time lately. So a client that asks for hundreds waits for itself, and others are served soon.
 */
import { type Deadline, remainingMs } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { LruMap } from '../../common/lru-map.ts'

/** Addresses share the time, and so do the accounts behind one address. */
export type Client = { readonly address: string; readonly accountId: number }

/** Leaves two of the connections for reads (database.ts) to those that cost little. */
const runningMax = 6
/** Together with the time that a read may take, less than callers wait for a replica (3 s). */
const waitMaxMs = 1_500
const waitingPerAddressMax = 200
const waitingMax = 1_000
const rememberedMax = 10_000
/** Of the time that a client has used, half is forgotten after this time. */
const halfLifeMs = 10_000

type Waiting = { readonly client: Client; readonly begin: () => void }

export class CostlyReads {
  readonly #runningMax: number
  readonly #waitMaxMs: number
  /** In the order of their arrival. */
  readonly #waiting = new Set<Waiting>()
  /** The addresses of the reads that are running. */
  readonly #running: string[] = []
  /** By address and by account. */
  readonly #used = new LruMap<string, { readonly ms: number; readonly atMs: number }>(rememberedMax)
  readonly #nowMs: () => number

  constructor(
    options: {
      readonly runningMax?: number
      readonly waitMaxMs?: number
      readonly nowMs?: () => number
    } = {},
  ) {
    this.#runningMax = options.runningMax ?? runningMax
    this.#waitMaxMs = options.waitMaxMs ?? waitMaxMs
    this.#nowMs = options.nowMs ?? (() => performance.now())
  }

  /**
   * Rejects with RATE_LIMITED if the address has too many reads here, and with OVERLOADED if all
   * addresses together have. Another replica may then have time.
   */
  async run<T>(client: Client, deadline: Deadline, read: () => Promise<T>): Promise<T> {
    if (this.#mayBegin(client)) this.#running.push(client.address)
    else await this.#wait(client, deadline)
    const startedAtMs = this.#nowMs()
    try {
      return await read()
    } finally {
      this.#running.splice(this.#running.indexOf(client.address), 1)
      const atMs = this.#nowMs()
      for (const key of keysOf(client)) {
        this.#used.set(key, { ms: this.#usedLatelyMs(key) + atMs - startedAtMs, atMs })
      }
      this.#beginNext()
    }
  }

  /** One place is always left for other addresses. */
  #mayBegin({ address }: Client): boolean {
    const own = this.#running.filter((one) => one === address).length
    return this.#running.length < this.#runningMax && own < this.#runningMax - 1
  }

  #usedLatelyMs(key: string): number {
    const { ms, atMs } = this.#used.get(key) ?? { ms: 0, atMs: 0 }
    return ms * 0.5 ** ((this.#nowMs() - atMs) / halfLifeMs)
  }

  async #wait(client: Client, deadline: Deadline): Promise<void> {
    if (this.#waitingAt(client) >= waitingPerAddressMax) throw tooMany()
    if (this.#waiting.size >= waitingMax) throw busy()
    const waitMs = Math.min(this.#waitMaxMs, remainingMs(deadline, Date.now()))
    await new Promise<void>((resolve, reject) => {
      const giveUp = (): void => {
        this.#waiting.delete(waiting)
        const own = this.#running.filter((one) => one === client.address).length
        reject(own >= this.#runningMax - 1 ? tooMany() : busy())
      }
      const timer = setTimeout(giveUp, waitMs)
      const begin = (): void => {
        clearTimeout(timer)
        this.#waiting.delete(waiting)
        this.#running.push(client.address)
        resolve()
      }
      const waiting = { client, begin }
      this.#waiting.add(waiting)
    })
  }

  #waitingAt({ address }: Client): number {
    return [...this.#waiting].filter(({ client }) => client.address === address).length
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

function tooMany(): AppError {
  const message = 'Too many searches from this address at once. Wait for their answers first'
  return new AppError('RATE_LIMITED', { message })
}

function busy(): AppError {
  const message = 'Too many others are searching. Try again in a moment'
  return new AppError('OVERLOADED', { message })
}
