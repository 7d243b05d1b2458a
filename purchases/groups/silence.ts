/**
 * Remembers which products groups have not answered lately. Purchases that need such a group then
 * do not lock carts, or take the time that the others need.
 *
 * A group counts as silent from a call without an answer to the next call with one. Recovery asks
 * every group in each of its rounds, so it finds out when the silence has ended.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError, isOutage } from '../../common/errors.ts'
import type { Served } from '../../platform/rpc/replica-client.ts'
import type { ProductGroup } from '../../roles/server/groups.ts'
import { readProducts } from '../../roles/server/readiness.ts'

/** A group that has answered any call within this time, such as one for the cart, is not asked. */
const TRUST_MS = 500
/** An outage is known after this time. */
const LOOK_WITHIN_MS = 5_500
/** For a group that a purchase may not even need, or that earlier ones have waited for in vain. */
const SHORT_WAIT_MS = 900

export class Silence {
  readonly #groups: readonly ProductGroup[]
  readonly #silent = new Set<ProductGroup | undefined>()
  /** Purchases share them. */
  readonly #looks = new Map<ProductGroup, Promise<AppError | undefined>>()

  constructor(groups: readonly ProductGroup[]) {
    this.#groups = groups
  }

  has(group: ProductGroup | undefined): boolean {
    // If the only group is silent, there is nothing else to do than to wait for it.
    return this.#groups.length > 1 && this.#silent.has(group)
  }

  /** Passes the outcome of `call` on, which must be one that needs a majority of the group. */
  watch<Reply>(group: ProductGroup, call: Promise<Reply>): Promise<Reply> {
    return call.then(
      (reply) => {
        this.#silent.delete(group)
        return reply
      },
      (error: unknown) => {
        const code = error instanceof AppError ? error.code : undefined
        if (code === 'UNAVAILABLE' || code === 'DEADLINE_EXCEEDED') this.#silent.add(group)
        throw error
      },
    )
  }

  /** Asks the groups that have not answered just now. Returns an error if all have an outage. */
  async outageOfAll(): Promise<AppError | undefined> {
    const outages = await Promise.all(this.#groups.map((group) => this.#outageOf(group)))
    const [first] = outages
    if (first === undefined || outages.includes(undefined)) return undefined
    // It is definite, because a read changes nothing even if it gets no answer.
    return new AppError(first.code, { message: first.message, details: first.details })
  }

  #outageOf(group: ProductGroup & Partial<Served>): Promise<AppError | undefined> | undefined {
    const sinceServedMs = group.sinceServedMs?.() ?? Number.POSITIVE_INFINITY
    if (sinceServedMs < TRUST_MS && !this.#silent.has(group)) return undefined
    const open = this.#looks.get(group)
    if (open !== undefined) return open
    const outage = this.watch(group, readProducts(group, LOOK_WITHIN_MS))
      .then(
        () => undefined,
        (error: unknown) => (isOutage(error) ? error : undefined),
      )
      .finally(() => this.#looks.delete(group))
    const look =
      this.#groups.length === 1 && !this.#silent.has(group)
        ? outage
        : Promise.race([outage, sleep(SHORT_WAIT_MS, undefined, { ref: false })])
    this.#looks.set(group, look)
    return look
  }
}
