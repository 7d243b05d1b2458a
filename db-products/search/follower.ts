/**
 * Keeps the search index in step with the database. It reads all items once, and from then on the
 * new ones, and those that the feed names. Usually these rows are still in memory.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { parseItemId } from '../../common/ids.ts'
import { sharedRounds } from '../../common/shared-rounds.ts'
import {
  findRows,
  noCommittedRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type ChangeRow, type Extent, extent, theOne } from '../../replication/feed/feed.ts'
import { goesOnFrom, readChanges } from '../../replication/feed/read.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { type ItemRow, items } from '../items/tables.ts'
import type { ShownOffer } from '../trades/offers.ts'
import { SearchIndex } from './index/search-index.ts'

const rowsAtOnce = 500
/** Of rows that are read from the database at once, going by the ones before. */
const bytesAtOnce = 2_000_000
/** Then other work of this process comes first, such as Raft's heartbeats. */
const workMaxMs = 10
const waitMaxMs = 1_000

/** How far the database is, and a source whose rows are at least that new. */
type Target = {
  /** Undefined: the feed has not begun. */
  readonly feed: Extent | undefined
  readonly lastSerial: number
  readonly source: ReadSource
}

export type WithFollower = { readonly follower: IndexFollower }

export class IndexFollower {
  readonly #source: ReadSource
  readonly #slotStart: number
  #index: SearchIndex
  /** Undefined: the feed had not begun in the last round. */
  #position: { readonly epoch: number; readonly number: number } | undefined
  #isBuilt = false
  #pauseAtMs = 0
  #partRows = 100

  /** The serials of the group's items begin after `slotStart`. */
  constructor(source: ReadSource, slotStart = 0) {
    this.#slotStart = slotStart
    this.#index = new SearchIndex({ slotStart })
    this.#source = source
  }

  /** False while all items are read. */
  get isBuilt(): boolean {
    return this.#isBuilt
  }

  /** Like catchUp(), for a caller who can ask another replica: OVERLOADED if it takes long. */
  current(): Promise<SearchIndex> {
    return new Promise((resolve, reject) => {
      const message = 'This replica is still reading its items. Try again in a moment'
      const timer = setTimeout(() => reject(new AppError('OVERLOADED', { message })), waitMaxMs)
      void this.catchUp()
        .then(resolve, reject)
        .finally(() => clearTimeout(timer))
    })
  }

  /** Resolves with an index that has everything which the database had at the call. */
  readonly catchUp = sharedRounds(() => this.#round())

  async #round(): Promise<SearchIndex> {
    const target = await readTarget(this.#source)
    const { feed } = target
    this.#pauseAtMs = performance.now() + workMaxMs
    // Data of 0.1.0 has no feed until just after its upgrade. Nothing says then what has changed.
    const isLost = this.#position === undefined || !goesOnFrom(this.#position, feed)
    // A shared database goes backwards if its new primary lacks writes.
    if (isLost || this.#index.lastSerial > Math.max(this.#slotStart, target.lastSerial))
      this.#beginAnew()
    this.#position ??= feed && { epoch: feed.epoch, number: feed.last }
    await this.#addNew(target)
    try {
      await this.#updateChanged(target)
    } catch (error) {
      if (!(error instanceof AppError && error.code === 'CURSOR_EXPIRED')) throw error
      this.#beginAnew()
      return await this.#round()
    }
    this.#isBuilt = true
    return this.#index
  }

  #beginAnew(): void {
    this.#index = new SearchIndex({ slotStart: this.#slotStart })
    this.#position = undefined
    this.#isBuilt = false
  }

  async #addNew(target: Target): Promise<void> {
    while (this.#index.lastSerial < target.lastSerial) {
      const keys = numbersAfter(this.#index.lastSerial, target.lastSerial).map((serial) => ({
        serial,
      }))
      await this.#forEachItem(target.source, keys, (item) => this.#index.add(item))
      if (this.#index.lastSerial === keys.at(-1)?.serial) continue
      this.#index.lastSerial = await endOfGap(this.#index.lastSerial, target)
    }
  }

  async #pause(): Promise<void> {
    await nextTurn()
    this.#pauseAtMs = performance.now() + workMaxMs
  }

  async #updateChanged({ source, feed }: Target): Promise<void> {
    while (this.#position !== undefined && feed && this.#position.number < feed.last) {
      const range = { after: this.#position, upTo: feed.last, limit: rowsAtOnce }
      const { found, reached } = await readChanges(source, allItems, range)
      const changed = found.flatMap(itemsChangedBy).flatMap((id) => parseItemId(id) ?? [])
      await this.#forEachItem(source, changed, (item) => this.#index.update(item))
      this.#position = { ...this.#position, number: reached }
    }
  }

  async #forEachItem(
    source: ReadSource,
    keys: readonly { readonly serial: number }[],
    take: (item: ItemRow) => void,
  ): Promise<void> {
    for (let from = 0; from < keys.length;) {
      const part = await findRows(source, items, keys.slice(from, from + this.#partRows))
      from += part.length
      // Descriptions are most of a large row, and take up to three bytes for each unit.
      const bytes = part.reduce((sum, one) => sum + 3 * (one?.details?.description?.length ?? 0), 1)
      this.#partRows = Math.min(rowsAtOnce, Math.ceil((part.length * bytesAtOnce) / bytes))
      for (const item of part) {
        if (item !== undefined) take(item)
        if (performance.now() >= this.#pauseAtMs) await this.#pause()
      }
    }
  }
}

const allItems = { kinds: ['item', 'offer'], owner: undefined }

function itemsChangedBy({
  kind,
  op,
  key,
  data,
}: Pick<ChangeRow, 'kind' | 'op' | 'key' | 'data'>): string[] {
  if (kind === 'item') return op === 'ADD' ? [] : [key]
  const { id, formerId }: ShownOffer = JSON.parse(data)
  return formerId === undefined ? [id] : [id, formerId]
}

function numbersAfter(done: number, last: number): number[] {
  return Array.from({ length: Math.min(rowsAtOnce, last - done) }, (_, place) => done + 1 + place)
}

/** The last of the serials after `serial` that a restore has left out. */
async function endOfGap(serial: number, { source, lastSerial }: Target): Promise<number> {
  const text = 'SELECT serial FROM state.items WHERE serial > $1 ORDER BY serial LIMIT 1'
  const [next] = await selectRows<{ serial: number }>(source.pool, 'next item', text, [serial])
  return Math.min(lastSerial, (next?.serial ?? Infinity) - 1)
}

const targetSql = `
  SELECT (SELECT to_jsonb(feed) FROM state.feed) AS feed,
         coalesce((SELECT value FROM state.counters WHERE name = 'item_serial'), 0) AS items`

async function readTarget(source: ReadSource): Promise<Target> {
  const { pool, rows } = source
  const known = rows.find(extent, theOne)
  const counted = rows.find(counters, { name: 'item_serial' })
  if (known && counted) return { feed: known.row, lastSerial: counted.row?.value ?? 0, source }
  type Found = { readonly feed: Extent | null; readonly items: number }
  const [found] = await selectRows<Found>(pool, 'search target', targetSql, [])
  assert(found !== undefined, 'the statement returns one row')
  // A commit reaches the rows in memory a moment after it reaches the database.
  const fresh = { pool, rows: noCommittedRows }
  return { feed: found.feed ?? undefined, lastSerial: found.items, source: fresh }
}

/** With this row in memory, the index sees without SQL that nothing has changed. */
export async function keepCounterInMemory(tables: TableSession): Promise<void> {
  await tables.get(counters, { name: 'item_serial' })
}
