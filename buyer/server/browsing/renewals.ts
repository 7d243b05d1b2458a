/** Renews all kept items of a products group with one linearizable read: what has changed since? */
import { unlessOutage } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import type { LruMap } from '../../../common/lru-map.ts'
import type { ChangedSubjects__Output } from '../../../db-products/api.ts'
import { type Clocks, elapsedMs, momentOf } from '../../../platform/moment.ts'
import type { Products } from '../../../roles/server/groups.ts'
import type { Basis, Entry } from './entry.ts'

export type RenewalOptions = {
  readonly products: Pick<Products, 'listChangedSubjects'>
  readonly clocks: Clocks
}

/** Requests may wait for it. */
const TIMEOUT_MS = 500
/**
 * Then an item is read again. A shared database goes backwards if its new primary lacks writes, and
 * the feed does not say which. An item must not show such a write for ever.
 */
const RENEWABLE_MS = 300_000

export class Renewals {
  readonly #entries: LruMap<string, Entry>
  readonly #options: RenewalOptions
  /** By group. */
  readonly #running = new Map<number, Promise<void>>()

  constructor(entries: LruMap<string, Entry>, options: RenewalOptions) {
    this.#entries = entries
    this.#options = options
  }

  /**
   * Drops the entries that have changed, and renews the others of the same group. If the group cannot
   * tell, they lose their basis, and expire. All who ask meanwhile share the renewal.
   */
  renew({ group, position }: Basis): Promise<void> {
    const running =
      this.#running.get(group) ??
      this.#renew(group, position.epoch).finally(() => this.#running.delete(group))
    this.#running.set(group, running)
    return running
  }

  async #renew(group: number, epoch: number): Promise<void> {
    const renewing = [...this.#entries].flatMap(([key, entry]) => {
      const { basis } = entry
      return basis?.group === group && basis.position.epoch === epoch ? { key, entry, basis } : []
    })
    const number = renewing.reduce(
      (min, { basis }) => Math.min(min, basis.position.number),
      Infinity,
    )
    const askedAt = momentOf(this.#options.clocks)
    const { upTo, subjects } = await this.#askChanges(group, { epoch, number })
    const changed = new Set(subjects)
    for (const { key, entry, basis } of renewing) {
      const isDue = elapsedMs(entry.readAt, askedAt) > RENEWABLE_MS
      if (basis.subjects.some((subject) => changed.has(subject))) this.#entries.delete(key)
      else if (upTo === null || isDue) entry.basis = undefined
      else Object.assign(entry, { askedAt, basis: { ...basis, position: upTo } })
    }
  }

  async #askChanges(group: number, after: Basis['position']): Promise<ChangedSubjects__Output> {
    const { products, clocks } = this.#options
    const deadline = unlessOutage({ atUnixMs: clocks.nowUnixMs() + TIMEOUT_MS })
    try {
      return await products.listChangedSubjects({ context: {}, group, after }, { deadline })
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      return { upTo: null, subjects: [] }
    }
  }
}
