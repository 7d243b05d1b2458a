/**
 * A replica's cache of the pictures that it has read from the bucket. It does not know which are
 * still in use, so a caller first finds the picture's row.
 */
import { LruMap } from '../../common/lru-map.ts'

/** At least 127 pictures. */
const CACHE_MAX_BYTES = 32 * 2 ** 20
/** For its key and its objects. */
const ENTRY_BYTES = 500

export type Download = Buffer | 'missing' | 'damaged'

export class Downloads {
  readonly #kept: LruMap<string, Buffer>
  readonly #running = new Map<string, Promise<Download>>()

  constructor(maxBytes = CACHE_MAX_BYTES) {
    this.#kept = new LruMap(maxBytes, (bytes) => bytes.length + ENTRY_BYTES)
  }

  /** What is kept or under way for this key of an object. */
  find(key: string): Buffer | Promise<Download> | undefined {
    return this.#kept.get(key) ?? this.#running.get(key)
  }

  /** It calls `read` only if `find` has nothing, and remembers no failure. */
  async get(key: string, read: () => Promise<Download>): Promise<Download> {
    const found = this.find(key)
    if (found !== undefined) return await found
    const reading = read()
    this.#running.set(key, reading)
    const bytes = await reading.finally(() => this.#running.delete(key))
    if (typeof bytes !== 'string') this.#kept.set(key, bytes)
    return bytes
  }
}
