/** What one request for a page reads from the catalogue's cache, and what it may conclude. */
import type { Request } from 'express'
import { type Deadline, unlessOutage } from '../../../common/deadline.ts'
import { AppError, errorTable } from '../../../common/errors.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { requestIdOf } from '../../../platform/http/request-id.ts'
import { OLDER_DATA_MAX_SECONDS } from '../../../roles/server/older-data.ts'
import type { AnswerCache } from '../browsing/cache.ts'
import type { Renewable } from '../browsing/catalogue-api.ts'

/** Pages accept any age. They are about a second old unless a group has no majority. */
export const ACCEPTED_AGE_MS = OLDER_DATA_MAX_SECONDS * 1_000
/**
 * For all reads of a page. People wait for it, too, although their script needs none of them. It is
 * enough to wait for current data, and then to take older data.
 */
const WAIT_MS = 2_500

/** An entry of the cache, as a page has used it. */
export type Source = { readonly key: string; readonly json: string }

/** `nextCursor` is empty on the last page. An earlier page may have no entries, too. */
export type List<Entry> = { readonly entries: readonly Entry[]; readonly nextCursor: string }

export const isEmpty = ({ entries, nextCursor }: List<unknown>): boolean =>
  entries.length === 0 && nextCursor === ''

type Read<Body> = (deadline: Deadline) => Promise<{ readonly body: Body } & Renewable>

export class Reading {
  readonly sources: Source[] = []
  /** For the replicas' limit on costly reads. */
  readonly context: { readonly address: string; readonly accountId: 0 }
  /** Of the oldest source. */
  ageMs = 0
  /** A list lacks the items of a group. */
  isIncomplete = false
  /** The cache keeps no answer of some read, for example because that has failed. */
  hasGaps = false
  readonly #cache: AnswerCache
  readonly #deadline: Deadline

  constructor(cache: AnswerCache, request: Request, waitMs = WAIT_MS) {
    this.#cache = cache
    this.context = { address: clientAddressOf(request), accountId: 0 }
    const deadline = { atUnixMs: Date.now() + waitMs, requestId: requestIdOf(request) }
    this.#deadline = unlessOutage(deadline)
  }

  /**
   * `key` is the URL of the REST operation with the same body, or else has a space. Rejects as
   * `read` does, but says that something does not exist only if a majority has said so.
   */
  async get<Body>(key: string, read: Read<Body>): Promise<Body> {
    return JSON.parse((await this.#answer(key, read)).json)
  }

  /** Like `get`, for what is merged from several groups. If it lacks one, it is never empty. */
  async list<Entry>(key: string, read: Read<List<Entry>>): Promise<List<Entry>> {
    const { json, isIncomplete } = await this.#answer(key, read)
    const list: List<Entry> = JSON.parse(json)
    if (isIncomplete && isEmpty(list)) throw new AppError('UNAVAILABLE')
    this.isIncomplete ||= isIncomplete
    return list
  }

  async #answer(key: string, read: Read<unknown>) {
    try {
      const answer = await this.#cache.get(key, ACCEPTED_AGE_MS, async (older) => {
        const { body, basis } = await read({ ...this.#deadline, older })
        return { json: JSON.stringify(body), basis }
      })
      if ('refusal' in answer) throw answer.lagMs > 0 ? new AppError('UNAVAILABLE') : answer.refusal
      this.sources.push({ key, json: answer.json })
      this.ageMs = Math.max(this.ageMs, answer.ageMs)
      this.hasGaps ||= answer.isIncomplete
      return answer
    } catch (error) {
      this.hasGaps = true
      throw error
    }
  }
}

/** Whether a read has failed because of what the address names, such as an id or a cursor. */
export function isNotFound(error: AppError): boolean {
  return errorTable[error.code].http === 404 || error.code === 'INVALID_ARGUMENT'
}
