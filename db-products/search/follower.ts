/**
 * Keeps the search index in step with the database. It reads all items once, and from then on the
 * new and the changed ones (changes.ts). Usually these rows are still in memory.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import {
  findRows,
  noCommittedRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { items } from '../tables.ts'
import { changes, changesKept, progress } from './changes.ts'
import { SearchIndex } from './search-index.ts'

const rowsAtOnce = 500
/** Then other work of this process comes first, such as Raft's heartbeats. */
const workMaxMs = 10
const waitMaxMs = 1_000

/** How far the database is, and a source whose rows are at least that new. */
type Target = {
  readonly epoch: number
  readonly changes: number
  readonly items: number
  readonly source: ReadSource
}

export class IndexFollower {
  readonly #source: ReadSource
  #index = new SearchIndex()
  /** Undefined: the index must be built anew. */
  #epoch: number | undefined
  #changes = 0
  #isBuilt = false
  #running: Promise<unknown> = Promise.resolve()
  /** The round that has not begun yet. All who ask meanwhile share it. */
  #next: Promise<SearchIndex> | undefined

  constructor(source: ReadSource) {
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
  catchUp(): Promise<SearchIndex> {
    if (this.#next !== undefined) return this.#next
    this.#next = this.#running.then(() => {
      this.#next = undefined
      return this.#round()
    })
    this.#running = this.#next.catch(() => undefined)
    return this.#next
  }

  async #round(): Promise<SearchIndex> {
    const target = await readTarget(this.#source)
    // A shared database goes backwards if its new primary lacks writes.
    const isAhead = this.#changes > target.changes || this.#index.size > target.items
    if (target.epoch !== this.#epoch || isAhead) {
      this.#index = new SearchIndex()
      this.#epoch = target.epoch
      this.#changes = target.changes
      this.#isBuilt = false
    }
    await this.#addNew(target)
    if (!(await this.#updateChanged(target))) {
      this.#epoch = undefined
      return await this.#round()
    }
    this.#isBuilt = true
    return this.#index
  }

  async #addNew(target: Target): Promise<void> {
    let yieldAtMs = performance.now() + workMaxMs
    while (this.#index.size < target.items) {
      const keys = numbersAfter(this.#index.size, target.items).map((serial) => ({ serial }))
      for (const item of await findRows(target.source, items, keys)) {
        assert(item !== undefined, 'there is an item for every serial')
        this.#index.add(item)
        if (performance.now() < yieldAtMs) continue
        await nextTurn()
        yieldAtMs = performance.now() + workMaxMs
      }
    }
  }

  /** False if changes were overwritten before they were read. */
  async #updateChanged(target: Target): Promise<boolean> {
    while (this.#changes < target.changes) {
      const numbers = numbersAfter(this.#changes, target.changes)
      const slots = numbers.map((number) => ({ slot: number % changesKept }))
      const found = await findRows(target.source, changes, slots)
      const kept = found.flatMap((one, place) => (one && one.number === numbers[place] ? one : []))
      if (kept.length < numbers.length) return false
      for (const item of await findRows(target.source, items, kept)) {
        if (item !== undefined) this.#index.update(item)
      }
      this.#changes += numbers.length
    }
    return true
  }
}

function numbersAfter(done: number, last: number): number[] {
  return Array.from({ length: Math.min(rowsAtOnce, last - done) }, (_, place) => done + 1 + place)
}

const targetSql = `
  SELECT epoch, changes,
         coalesce((SELECT value FROM state.counters WHERE name = 'item_serial'), 0) AS items
  FROM search.progress`

async function readTarget(source: ReadSource): Promise<Target> {
  const { pool, rows } = source
  const known = rows.find(progress, { one: true })?.row
  const counted = rows.find(counters, { name: 'item_serial' })
  if (known && counted) return { ...known, items: counted.row?.value ?? 0, source }
  const [found] = await selectRows<Omit<Target, 'source'>>(pool, 'search target', targetSql, [])
  assert(found !== undefined, 'an epoch begins at every start')
  // A commit reaches the rows in memory a moment after it reaches the database.
  return { ...found, source: { pool, rows: noCommittedRows } }
}
