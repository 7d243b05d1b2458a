/**
 * Remembers which of several products groups have not answered lately. Purchases that need such a
 * group then do not lock carts, or take the time that the others need.
 *
 * A group counts as silent from a call without an answer to the next call with one. Recovery asks
 * every group in each of its rounds, so it finds out when the silence has ended.
 */
import { AppError } from '../../common/errors.ts'
import type { ProductGroup } from '../../roles/server/groups.ts'

export class Silence {
  readonly #groups: readonly ProductGroup[]
  readonly #silent = new Set<ProductGroup | undefined>()

  constructor(groups: readonly ProductGroup[]) {
    this.#groups = groups
  }

  has(group: ProductGroup | undefined): boolean {
    return this.#silent.has(group)
  }

  /** Passes the outcome of `call` on, which must be one that needs a majority of the group. */
  watch<Reply>(group: ProductGroup, call: Promise<Reply>): Promise<Reply> {
    // If the only group is silent, there is nothing else to do than to wait for it.
    if (this.#groups.length === 1) return call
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
}
