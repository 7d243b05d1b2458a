/**
 * Keeps public answers for those who accept older ones (docs/internals/decisions/0057). It does nothing
 * unless somebody asks.
 */
import { unlessOutage } from '../../../common/deadline.ts'
import { AppError, errorTable, isRetryable } from '../../../common/errors.ts'
import { LruMap } from '../../../common/lru-map.ts'
import type { ChangedSubjects__Output } from '../../../db-products/api.ts'
import {
  type Clocks,
  elapsedMs,
  hasJumped,
  type Moment,
  momentOf,
} from '../../../platform/moment.ts'
import type { Products } from '../../../roles/server/groups.ts'
import { AcceptedAge } from '../../../roles/server/older-data.ts'
import { ageMsOf, type Basis, type Dated, type Entry, sizeBytesOf } from './entry.ts'

/** Makes an answer. It must pass `older` on to all its reads. */
export type Load = (
  older: AcceptedAge,
) => Promise<{ readonly json: string; readonly basis?: Basis | undefined }>

type Outcome =
  /** `isIncomplete`: a group is missing in it. */
  | { readonly json: string; readonly isIncomplete: boolean }
  /** Such as ITEM_NOT_FOUND, which has an age, too. With `lagMs`, no majority has confirmed it. */
  | { readonly refusal: AppError; readonly lagMs: number }

export type Answer = Outcome & { readonly ageMs: number }

type Loading = { readonly askedAt: Moment; readonly loaded: Promise<Outcome & Dated> }

/** After this time the groups are asked again, however old an answer the client accepts. */
const ASK_AGAIN_MS = 1_000
/** So early that requests for items need not wait for it. */
const RENEW_AFTER_MS = 500
/** After no replica has answered, requests get the kept answer without waiting for so long. */
const FAILURE_KNOWN_MS = 10_000

type RenewalOptions = {
  readonly products: Pick<Products, 'listChangedSubjects'>
  readonly clocks: Clocks
}

/** Requests may wait for it. */
const RENEWAL_TIMEOUT_MS = 500
/**
 * Then an item is read again. A shared database goes backwards if its new primary lacks writes, and
 * the feed does not say which. An item must not show such a write for ever.
 */
const RENEWABLE_MS = 300_000

/** Renews all kept items of a products group with one linearizable read: what has changed since? */
class Renewals {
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
    const deadline = unlessOutage({ atUnixMs: clocks.nowUnixMs() + RENEWAL_TIMEOUT_MS })
    try {
      return await products.listChangedSubjects({ context: {}, group, after }, { deadline })
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      return { upTo: null, subjects: [] }
    }
  }
}

export class AnswerCache {
  /** `old`: misses that got the kept answer, because no replica answered. */
  readonly counts = { hit: 0, miss: 0, old: 0 }
  readonly #entries: LruMap<string, Entry>
  readonly #renewals: Renewals
  readonly #clocks: Clocks
  readonly #loading = new Map<string, Loading>()

  constructor(options: RenewalOptions & { readonly maxBytes: number }) {
    this.#entries = new LruMap<string, Entry>(options.maxBytes, ({ sizeBytes }) => sizeBytes)
    this.#renewals = new Renewals(this.#entries, options)
    this.#clocks = options.clocks
  }

  get sizeBytes(): number {
    return this.#entries.weight
  }

  /** The answer, if it can be had without waiting. */
  peek(key: string, maxAgeMs: number): Answer | undefined {
    const entry = this.#entries.get(key)
    if (entry === undefined) return undefined
    const sinceMs = elapsedMs(entry.askedAt, momentOf(this.#clocks))
    const ageMs = sinceMs + entry.lagMs
    if (sinceMs > ASK_AGAIN_MS || ageMs > maxAgeMs) return undefined
    // If it fails by a bug, so does the one for which a request waits half a second later.
    if (entry.basis && sinceMs > RENEW_AFTER_MS) this.#renewals.renew(entry.basis).catch(() => {})
    this.counts.hit += 1
    return { json: entry.json, isIncomplete: false, ageMs }
  }

  /**
   * The answer reflects all writes that were acknowledged `maxAgeMs` before this call, and usually
   * those of a second before. Rejects if there is no such answer.
   */
  async get(key: string, maxAgeMs: number, load: Load): Promise<Answer> {
    const hit = this.peek(key, maxAgeMs) ?? (await this.#renewed(key, maxAgeMs))
    if (hit !== undefined) return hit
    const loading = this.#shared(key, maxAgeMs, load)
    const known = this.#isFailing(key, maxAgeMs) ? this.#old(key, maxAgeMs) : undefined
    if (known !== undefined) {
      // The load goes on, and finds out when a replica answers again.
      loading.catch(() => {})
      return known
    }
    try {
      const loaded = await loading
      const now = momentOf(this.#clocks)
      const ageMs = ageMsOf(loaded, now)
      // After a jump, nobody knows whether the answer has been on its way for so long.
      if (ageMs > maxAgeMs && hasJumped(loaded.askedAt, now)) return this.get(key, maxAgeMs, load)
      this.counts.miss += 1
      return { ...loaded, ageMs }
    } catch (error) {
      const old = isNoAnswer(error) ? this.#old(key, maxAgeMs) : undefined
      if (old !== undefined) return old
      this.counts.miss += 1
      throw error
    }
  }

  async #renewed(key: string, maxAgeMs: number): Promise<Answer | undefined> {
    const basis = this.#entries.get(key)?.basis
    if (basis === undefined) return undefined
    await this.#renewals.renew(basis)
    return this.peek(key, maxAgeMs)
  }

  /** A replica that was too far behind for one request may still do for one that accepts more. */
  #isFailing(key: string, maxAgeMs: number): boolean {
    const failure = this.#entries.get(key)?.failure
    if (failure === undefined || maxAgeMs > failure.maxAgeMs) return false
    return elapsedMs(failure.at, momentOf(this.#clocks)) < FAILURE_KNOWN_MS
  }

  #old(key: string, maxAgeMs: number): Answer | undefined {
    const entry = this.#entries.get(key)
    const ageMs = entry ? ageMsOf(entry, momentOf(this.#clocks)) : Infinity
    if (entry === undefined || ageMs > maxAgeMs) return undefined
    this.counts.old += 1
    return { json: entry.json, isIncomplete: false, ageMs }
  }

  /** Requests that come at the same time share one load, if they accept the same age. */
  async #shared(key: string, maxAgeMs: number, load: Load): Promise<Outcome & Dated> {
    const name = `${maxAgeMs} ${key}`
    const now = momentOf(this.#clocks)
    const running = this.#loading.get(name)
    if (running !== undefined && elapsedMs(running.askedAt, now) <= ASK_AGAIN_MS) {
      const loaded = await running.loaded.catch(ignoreOthersLimit)
      if (loaded !== undefined && ageMsOf(loaded, now) <= maxAgeMs) return loaded
    }
    const own = { askedAt: momentOf(this.#clocks), loaded: this.#load(key, maxAgeMs, load) }
    this.#loading.set(name, own)
    try {
      return await own.loaded
    } finally {
      if (this.#loading.get(name) === own) this.#loading.delete(name)
    }
  }

  /** Keeps only complete answers. A refusal replaces what was kept, but is not kept itself. */
  async #load(key: string, maxAgeMs: number, load: Load): Promise<Outcome & Dated> {
    const askedAt = momentOf(this.#clocks)
    const older = new AcceptedAge(maxAgeMs)
    try {
      const { json, basis: given } = await load(older)
      const { lagMs, isIncomplete } = older
      // During an outage, a renewal would only make requests wait.
      const basis = lagMs === 0 ? given : undefined
      const sizeBytes = sizeBytesOf(key, json, basis)
      const entry = { json, askedAt, readAt: askedAt, lagMs, basis, sizeBytes, failure: undefined }
      if (!isIncomplete) this.#entries.set(key, entry)
      return { json, isIncomplete, askedAt, lagMs }
    } catch (error) {
      if (error instanceof AppError && errorTable[error.code].http === 404) {
        this.#entries.delete(key)
        return { refusal: error, askedAt, lagMs: older.lagMs }
      }
      const kept = this.#entries.get(key)
      if (kept && isNoAnswer(error)) kept.failure = { at: momentOf(this.#clocks), maxAgeMs }
      throw error
    }
  }
}

function isNoAnswer(error: unknown): boolean {
  return error instanceof AppError && isRetryable(error)
}

/** A load counts for the address of the request that has begun it. Its limit binds nobody else. */
function ignoreOthersLimit(error: unknown): undefined {
  if (error instanceof AppError && error.code === 'RATE_LIMITED') return undefined
  throw error
}
