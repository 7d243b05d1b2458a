/**
 * Keeps the indexes of the sellers who have searched lately. A seller's first search reads their
 * items, and each later one reads those that the feed has named since. Nothing runs in between.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { AppError } from '../../../common/errors.ts'
import { parseItemId } from '../../../common/ids.ts'
import { LruMap } from '../../../common/lru-map.ts'
import { type ReadSource, selectRows } from '../../../platform/postgres/tables/committed-rows.ts'
import type { Extent } from '../../../replication/feed/feed.ts'
import {
  type ChangeRange,
  goesOnFrom,
  readChanges,
  readFeedFirst,
} from '../../../replication/feed/read.ts'
import { briefColumns, findBriefItems } from '../../items/brief.ts'
import type { ItemRow } from '../../items/tables.ts'
import { SellerIndex } from './seller-index.ts'

/** Of all indexes together. That is about 200,000 items with usual names. */
const BYTES_MAX = 128 * 2 ** 20
const ROWS_AT_ONCE = 500
/** For each item of an index. With more changes in the feed, reading the items again is cheaper. */
const CHANGES_PER_ITEM_MAX = 10
/** Then other work of this process comes first, such as Raft's heartbeats. */
const WORK_MAX_MS = 10
/** With the wait for its turn (costly-calls.ts), about as long as callers wait for a replica. */
const CALL_MAX_MS = 1_500

/** Cuts the work of one call into slices, and ends it in time. */
export class Pace {
  readonly #endAtMs: number
  #pauseAtMs = performance.now() + WORK_MAX_MS

  constructor(callMaxMs = CALL_MAX_MS) {
    this.#endAtMs = performance.now() + callMaxMs
  }

  get isPauseDue(): boolean {
    return performance.now() >= this.#pauseAtMs
  }

  get isOver(): boolean {
    return performance.now() >= this.#endAtMs
  }

  async pause(): Promise<void> {
    await nextTurn()
    this.#pauseAtMs = performance.now() + WORK_MAX_MS
  }
}

type Kept = {
  readonly sellerId: number
  readonly index: SellerIndex
  /** The items up to this serial were read. Undefined: all. */
  readUpTo: number | undefined
  /** Each entry is at least as new as this change. Undefined: the feed had not begun. */
  position: { readonly epoch: number; readonly number: number } | undefined
}

/** The rows of `source` are at least as new as the index. */
type Work<Value> = (index: SellerIndex, source: ReadSource) => Promise<Value>

export class SellerIndexes {
  readonly #bytesMax: number
  readonly #kept: LruMap<number, { readonly kept: Kept; readonly bytes: number }>
  /** By seller, the end of their latest call. */
  readonly #turns = new Map<number, Promise<unknown>>()

  constructor(bytesMax = BYTES_MAX) {
    this.#bytesMax = bytesMax
    this.#kept = new LruMap(bytesMax, ({ bytes }) => bytes)
  }

  /**
   * Runs `work` with an index that has everything which the database had at the call. The calls of a
   * seller take turns, so it does not change meanwhile.
   *
   * OVERLOADED if the index is not complete in time: the next call goes on from there. TOO_BROAD if
   * it does not fit into memory.
   */
  use<Value>(sellerId: number, given: ReadSource, pace: Pace, work: Work<Value>): Promise<Value> {
    const before = this.#turns.get(sellerId) ?? Promise.resolve()
    const done = before.then(async () => {
      const { feed, source } = await readFeedFirst(given)
      const kept = this.#keptOrNew(sellerId, feed)
      try {
        await this.#catchUp(kept, { feed, source, pace })
      } finally {
        const bytes = 1_000 + kept.index.bytes
        if (kept.index.bytes > this.#bytesMax) this.#kept.delete(sellerId)
        else this.#kept.set(sellerId, { kept, bytes })
      }
      return await work(kept.index, source)
    })
    const leave = (): void => {
      if (this.#turns.get(sellerId) === turn) this.#turns.delete(sellerId)
    }
    const turn = done.then(leave, leave)
    this.#turns.set(sellerId, turn)
    return done
  }

  #keptOrNew(sellerId: number, feed: Extent | undefined): Kept {
    const kept = this.#kept.get(sellerId)?.kept
    if (kept?.position && feed && goesOnFrom(kept.position, feed)) {
      const changesMax = CHANGES_PER_ITEM_MAX * Math.max(ROWS_AT_ONCE, kept.index.size)
      if (feed.last - kept.position.number <= changesMax) return kept
    }
    const position = feed && { epoch: feed.epoch, number: feed.last }
    return { sellerId, index: new SellerIndex(), readUpTo: 0, position }
  }

  async #catchUp(
    kept: Kept,
    { feed, source, pace }: { feed: Extent | undefined; source: ReadSource; pace: Pace },
  ): Promise<void> {
    for (;;) {
      if (kept.readUpTo !== undefined) await readNextItems(kept, source, pace)
      else if (kept.position && feed && kept.position.number < feed.last) {
        const range = { after: kept.position, upTo: feed.last, limit: ROWS_AT_ONCE }
        const { reached, serials } = await changedItems(kept.sellerId, source, range)
        await take(kept, await findBriefItems(source, serials), pace)
        kept.position = { epoch: feed.epoch, number: reached }
      } else return
      if (kept.index.bytes > this.#bytesMax) {
        throw new AppError('TOO_BROAD', { message: 'You have too many items to search or sort' })
      }
      if (pace.isOver) throw stillReading()
    }
  }
}

const stillReading = (): AppError =>
  new AppError('OVERLOADED', { message: 'Your items are still being read. Try again in a moment' })

// With `=`, the planner could walk the primary key, and skip the items of all others.
const nextItemsSql = `
  SELECT ${briefColumns} FROM state.items WHERE seller_id BETWEEN $1 AND $1 AND serial > $2
  ORDER BY seller_id, serial LIMIT ${ROWS_AT_ONCE}`

async function readNextItems(kept: Kept, { pool }: ReadSource, pace: Pace): Promise<void> {
  const values = [kept.sellerId, kept.readUpTo]
  const rows = await selectRows<ItemRow>(pool, 'items to index', nextItemsSql, values)
  await take(kept, rows, pace)
  kept.readUpTo = rows.length < ROWS_AT_ONCE ? undefined : rows.at(-1)?.serial
}

async function changedItems(
  owner: number,
  source: ReadSource,
  range: ChangeRange,
): Promise<{ readonly reached: number; readonly serials: number[] }> {
  const { found, reached } = await readChanges(source, { kinds: ['item'], owner }, range).catch(
    (error: unknown) => {
      // The feed was trimmed just now. The next call sees that, and begins anew.
      throw error instanceof AppError && error.code === 'CURSOR_EXPIRED' ? stillReading() : error
    },
  )
  const serials = new Set(found.flatMap(({ key }) => parseItemId(key)?.serial ?? []))
  return { reached, serials: [...serials] }
}

async function take(kept: Kept, rows: readonly (ItemRow | undefined)[], pace: Pace): Promise<void> {
  for (const row of rows) {
    if (row !== undefined) kept.index.set(row)
    if (pace.isPauseDue) await pace.pause()
  }
}
