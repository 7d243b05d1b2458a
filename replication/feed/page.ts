/**
 * Makes the next page for a reader: the present state first, then the changes.
 *
 * The present state is read in parts while people go on writing, and no replica remembers anything
 * about a reader. Before each part come all changes up to the moment when it was read. So the
 * messages for a key never go back in time, and a cursor does not expire however long the state
 * takes.
 */
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import type { ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { AnyRow } from '../../platform/postgres/tables/table-sql.ts'
import { type Cursor, formatCursor, fromNow, parseCursor, type StatePlace } from './cursor.ts'
import type { Extent, Kind, Op } from './feed.ts'
import { LongTexts } from './long-texts.ts'
import { goesOnFrom, readChanges, readExtent, readState, requireKept } from './read.ts'

export type Change = {
  readonly kind: string
  readonly op: Op
  readonly key: string
  /** JSON. */
  readonly data: string
  /** The number of the change. For a row of the present state: the latest one when it was read. */
  readonly position: number
}

export type Page = {
  readonly changes: readonly Change[]
  readonly cursor: string
  /** What comes next: more of the present state, changes that have happened, or new ones. */
  readonly phase: 'STATE' | 'BEHIND' | 'CAUGHT_UP'
  /** The number of the last change that the cursor covers. */
  readonly position: number
}

export type PageQuery = {
  /** Empty: begin with the present state. */
  readonly cursor: string
  /** Begins the present state again, although there is a cursor. */
  readonly withState: boolean
  readonly kinds: readonly Kind[]
  readonly owner: number | undefined
  readonly limit: number
}

/** In UTF-16 units, which take up to three bytes each. A gRPC message has at most 4 MiB. */
const pageLengthMax = 1_000_000
/** Rows may be a hundred bytes or a hundred thousand. The first few of a page show which. */
const firstPartRows = 20
const partGrowthMax = 8
/** Rows that readers do not see take no room, but one page must not search a whole table. */
const rowsSeenMax = 2_000

/** Throws CURSOR_EXPIRED, INVALID_ARGUMENT, and UNAVAILABLE while the feed has not begun. */
export async function readPage(source: ReadSource, query: PageQuery): Promise<Page> {
  const kept = await readExtent(source)
  if (kept === undefined) {
    const message = 'The feed begins as soon as all replicas run this version. Try again later'
    throw new AppError('UNAVAILABLE', { message })
  }
  const start = startOf(query, kept)
  if (!goesOnFrom(start, kept)) await requireKept(source, start)
  const page = new PageBuilder(source, query, start)
  await page.fill(kept.last)
  const { changes, cursor } = page
  const phase = cursor.state ? 'STATE' : cursor.number < kept.last ? 'BEHIND' : 'CAUGHT_UP'
  return { changes, cursor: formatCursor(cursor), phase, position: cursor.number }
}

function startOf({ cursor, withState, kinds }: PageQuery, { epoch, last }: Extent): Cursor {
  const isNew = cursor === '' || cursor === fromNow
  const start = isNew ? { epoch, number: last, state: undefined } : parseCursor(cursor, kinds)
  return cursor === '' || withState ? { ...start, state: beginningOf(kinds[0]) } : start
}

function beginningOf(kind: Kind | undefined): StatePlace | undefined {
  return kind && { kind, after: [] }
}

class PageBuilder {
  readonly changes: Change[] = []
  /** Points just after the last entry of `changes`. */
  cursor: Cursor
  readonly #source: ReadSource
  readonly #query: PageQuery
  readonly #longTexts: LongTexts
  #length = 0
  #rowsSeen = 0

  constructor(source: ReadSource, query: PageQuery, cursor: Cursor) {
    this.#source = source
    this.#query = query
    this.#longTexts = new LongTexts(source)
    this.cursor = cursor
  }

  async fill(latest: number): Promise<void> {
    const { kinds, owner } = this.#query
    while (this.cursor.state !== undefined && this.#room > 0) {
      const { kind } = this.cursor.state
      const limit = this.#partRows
      const part = await readState(this.#source, this.cursor.state, { owner, limit })
      if (part !== undefined) {
        // The rows may come only after all changes that they include.
        const hasAllChanges = await this.#addChanges(part.asOf)
        if (!hasAllChanges) return
        const hasAllRows = this.#addRows(kind, part.rows)
        const isKindComplete = hasAllRows && part.rows.length < limit
        if (!isKindComplete && this.#rowsSeen >= rowsSeenMax) return
        if (!isKindComplete) continue
      }
      this.cursor = { ...this.cursor, state: beginningOf(kinds[kinds.indexOf(kind) + 1]) }
    }
    await this.#addChanges(latest)
  }

  get #room(): number {
    return this.#length < pageLengthMax ? this.#query.limit - this.changes.length : 0
  }

  /** How many rows to read next: about as many as still fit, if they are like those so far. */
  get #partRows(): number {
    const { length } = this.changes
    const fitting =
      length === 0 ? 0 : Math.ceil(((pageLengthMax - this.#length) / this.#length) * length)
    return Math.min(this.#room, Math.max(firstPartRows, Math.min(fitting, partGrowthMax * length)))
  }

  /** Whether all changes up to `upTo` are on the page now. */
  async #addChanges(upTo: number): Promise<boolean> {
    const { kinds, owner } = this.#query
    const selection = { kinds: kinds.map(({ name }) => name), owner }
    while (this.#room > 0) {
      const range = { after: this.cursor, upTo, limit: this.#partRows }
      const { found, reached, isFull } = await readChanges(this.#source, selection, range)
      for (const change of found) {
        if (this.#room === 0) return false
        const { number, kind, op, key } = change
        const data = await this.#longTexts.dataOf(change)
        if (data === undefined) await requireKept(this.#source, this.cursor)
        assert(data !== undefined, 'a long text is kept as long as the changes that refer to it')
        this.#add({ kind, op, key, data, position: number })
        this.cursor = { ...this.cursor, number }
      }
      this.cursor = { ...this.cursor, number: reached }
      if (!isFull) break
    }
    return this.cursor.number >= upTo
  }

  /** Whether all rows are on the page now. */
  #addRows(kind: Kind, rows: readonly AnyRow[]): boolean {
    const position = this.cursor.number
    let taken = 0
    for (const row of rows) {
      if (this.#room === 0) break
      taken += 1
      const shown = kind.show(row)
      if (shown === undefined) continue
      const data = JSON.stringify(shown)
      this.#add({ kind: kind.name, op: 'ADD', key: kind.keyOf(row), data, position })
    }
    this.#rowsSeen += taken
    const last = rows[taken - 1]
    if (last !== undefined) {
      const after = kind.table.key.map((column) => last[column])
      this.cursor = { ...this.cursor, state: { kind, after } }
    }
    return taken === rows.length
  }

  #add(change: Change): void {
    this.changes.push(change)
    this.#length += change.data.length + change.key.length
  }
}
