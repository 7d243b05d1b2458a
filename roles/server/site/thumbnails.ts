/**
 * A server's cache of thumbnails, and the bounds on making them. Anybody can ask for any thumbnail,
 * so whoever exceeds a bound gets the picture itself, which costs no more than asking for that.
 */
import { AppError, errorTable } from '../../../common/errors.ts'
import { LruMap } from '../../../common/lru-map.ts'
import type { ThumbnailSide } from '../../../common/pictures.ts'
import { AddressLimiter } from '../../../platform/http/rate-limit.ts'
import { TaskQueue } from '../accounts/task-queue.ts'
import { makeThumbnail, type Picture } from './make-thumbnail.ts'

const CACHE_MAX_BYTES = 32 * 2 ** 20
/** For its key and its objects. */
const ENTRY_BYTES = 500
/** After this time, a request looks whether the picture is still shown. It may have been hidden. */
const FRESH_MS = 1_000
/** Until this time, a thumbnail is also served if the group cannot say that. */
const UNCONFIRMED_MAX_MS = 60_000
/** Until then, a request waits only so long for the group. */
const CONFIRM_WAIT_MS = 200
/** Each holds its picture in memory. */
const WAITING_MAX = 64
/** From the beginning of a request. nginx waits for 7 s. */
const WAIT_MAX_MS = 4_000
/** For each address: a quarter of a core on average, and some ten pages at once. */
const MADE_PER_SECOND = 5
const MADE_BURST = 200

export type ThumbnailRequest = {
  /** Of the picture, whose bytes never change. */
  readonly name: string
  readonly side: ThumbnailSide
  /** Of the client. */
  readonly address: string
  /** Rejects if the picture is gone or cannot be reached. */
  findOriginal(): Promise<Picture>
  /** Rejects if the picture is gone, or if that is unknown. It need not reach the bytes. */
  confirm(): Promise<unknown>
  /** From now on the request only waits for its turn. */
  onWait(): void
}

/** `isSubstitute`: the picture itself stands in for now, so nobody should keep this answer. */
export type Thumbnail = { readonly picture: Picture; readonly isSubstitute: boolean }

type Entry = { readonly picture: Picture; readonly foundAtMs: number }

export const isNotFound = (error: unknown): boolean =>
  error instanceof AppError && errorTable[error.code].http === 404

export class Thumbnails {
  readonly #entries: LruMap<string, Entry>
  readonly #confirming = new Map<string, Promise<undefined>>()
  /** One at a time: of Node's four threads, the others are left for passwords and files. */
  readonly #queue = new TaskQueue(1, WAITING_MAX)
  readonly #limiter = new AddressLimiter(MADE_PER_SECOND, MADE_BURST)
  readonly #make: typeof makeThumbnail

  constructor(make = makeThumbnail, maxBytes = CACHE_MAX_BYTES) {
    this.#make = make
    this.#entries = new LruMap(maxBytes, ({ picture }) => picture.bytes.length + ENTRY_BYTES)
  }

  /** Rejects as `findOriginal` and `confirm` do, and asks again the next time. */
  async get(request: ThumbnailRequest): Promise<Thumbnail> {
    const { name, side, address } = request
    const key = `${name} ${side}`
    const beganAtMs = performance.now()
    const kept = this.#entries.get(key)
    const keep = (picture: Picture | undefined): Picture | undefined => {
      if (picture !== undefined) this.#entries.set(key, { picture, foundAtMs: beganAtMs })
      return picture
    }
    if (kept !== undefined) {
      const ageMs = beganAtMs - kept.foundAtMs
      if (ageMs >= FRESH_MS) {
        const confirming = this.#confirm(key, kept, request)
        if (ageMs >= UNCONFIRMED_MAX_MS) await confirming
        else {
          await unlessLate(confirming, beganAtMs + CONFIRM_WAIT_MS).catch((error) => {
            if (isNotFound(error)) throw error
          })
        }
      }
      return { picture: kept.picture, isSubstitute: false }
    }
    const original = await request.findOriginal()
    let picture: Picture | undefined
    if (this.#limiter.take(address, beganAtMs).waitMs === 0) {
      request.onWait()
      // Somebody earlier in the queue may have asked for the same one.
      const make = async () =>
        this.#entries.get(key)?.picture ?? keep(await this.#make(original, side))
      picture = await unlessLate(this.#queue.run(make, address), beganAtMs + WAIT_MAX_MS)
    }
    return { picture: picture ?? original, isSubstitute: picture === undefined }
  }

  /** Requests that come meanwhile share the answer. */
  #confirm(key: string, { picture }: Entry, request: ThumbnailRequest): Promise<undefined> {
    const ask = async (): Promise<undefined> => {
      const foundAtMs = performance.now()
      await request.confirm().catch((error) => {
        // Otherwise an outage would bring it back.
        if (isNotFound(error)) this.#entries.set(key, { picture, foundAtMs: -Infinity })
        throw error
      })
      this.#entries.set(key, { picture, foundAtMs })
    }
    return this.#confirming.getOrInsertComputed(key, () =>
      ask().finally(() => this.#confirming.delete(key)),
    )
  }
}

/** Undefined if the queue is full, or at `untilMs`. A late thumbnail is still made, for the next. */
async function unlessLate(
  making: Promise<Picture | undefined>,
  untilMs: number,
): Promise<Picture | undefined> {
  let timer: NodeJS.Timeout | undefined
  const late = new Promise<undefined>((resolve) => {
    timer = setTimeout(() => resolve(undefined), Math.max(0, untilMs - performance.now()))
  })
  try {
    return await Promise.race([making, late])
  } catch (error) {
    if (error instanceof AppError && error.code === 'OVERLOADED') return undefined
    throw error
  } finally {
    clearTimeout(timer)
  }
}
