/**
 * The names of all sellers, in memory. SQL cannot fold names as the search for items does, and rows
 * with folded names would depend on a replica's Unicode tables. The first search reads all names.
 * Each later one reads those that are new or changed, and then walks through all of them.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { IdSet } from '../../common/id-set.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { type Matcher, type Name, nameOf } from './names.ts'
import { REVISION_COUNTER } from './tables.ts'

/** After so many, the protocol gets its turn. Either takes a few milliseconds. */
const READ_AT_ONCE = 500
const COMPARED_AT_ONCE = 10_000

type Entry = Name & { readonly id: number; readonly hasPage: boolean }
type Ranked = { readonly rank: number; readonly key: string; readonly id: number }

export type Search = {
  readonly matcher: Matcher
  /** Others are found only if they have filled in their page. */
  readonly selling: IdSet
  /** The seller with whom the page before has ended. */
  readonly after: number | undefined
  readonly count: number
}

type Position = { readonly id: number; readonly revision: number }
type Found = Position & { readonly name: string; readonly has_page: boolean }

const counterSql = (name: string): string =>
  `coalesce((SELECT value FROM state.counters WHERE name = '${name}'), 0)`

const positionSql = `SELECT ${counterSql('seller')} AS id, ${counterSql(REVISION_COUNTER)} AS revision`

const firstIdSql = "(SELECT min(id) FROM state.accounts WHERE role = 'seller' AND id > $1)"

/**
 * With a LIMIT on ids and no statistics, PostgreSQL would sort all the rest each time. Without the
 * OFFSET, it may hash all shops each time.
 */
const namesSql: Readonly<Record<keyof Position, string>> = {
  id: `
    SELECT id, name, EXISTS (
      SELECT FROM state.shops WHERE seller_id = id AND page <> '{}' OFFSET 0
    ) AS has_page
    FROM state.accounts
    WHERE role = 'seller' AND id >= ${firstIdSql} AND id < ${firstIdSql} + ${READ_AT_ONCE}
    ORDER BY id`,
  revision: `
    SELECT seller_id AS id, revision, page <> '{}' AS has_page,
      (SELECT name FROM state.accounts WHERE role = 'seller' AND id = seller_id) AS name
    FROM state.shops WHERE revision > $1 ORDER BY revision LIMIT ${READ_AT_ONCE}`,
}

export class NameIndex {
  #entries = new Map<number, Entry>()
  /** Undefined: it has not read any yet. */
  #position: Position | undefined
  #running: Promise<unknown> = Promise.resolve()
  /** The round that has not begun yet. All who ask meanwhile share it. */
  #next: Promise<void> | undefined

  /** Resolves when it has all that the database had at the call. */
  catchUp(source: ReadSource): Promise<void> {
    this.#next ??= this.#running.then(() => {
      this.#next = undefined
      return this.#round(source)
    })
    this.#running = this.#next.catch(() => undefined)
    return this.#next
  }

  async #round(source: ReadSource): Promise<void> {
    const [target] = await selectRows<Position>(source.pool, 'shops: position', positionSql, [])
    const known = this.#position
    if (target === undefined) return
    // A shared database goes backwards if its new primary lacks writes.
    if (known === undefined || known.id > target.id || known.revision > target.revision) {
      const entries = new Map<number, Entry>()
      await readNames(source, 'id', { after: 0, upTo: target.id }, entries)
      this.#entries = entries
    } else {
      for (const column of ['id', 'revision'] as const) {
        const range = { after: known[column], upTo: target[column] }
        await readNames(source, column, range, this.#entries)
      }
    }
    this.#position = target
  }

  has(id: number): boolean {
    return this.#entries.has(id)
  }

  /** The ids of the first matches, in any standing: the better ones first, and then by name. */
  async find({ matcher, selling, after, count }: Search): Promise<number[]> {
    const last = after === undefined ? undefined : this.#entries.get(after)
    const from = last && { ...last, rank: matcher(last) ?? 0 }
    let best: Ranked[] = []
    let worst: Ranked | undefined
    let compared = 0
    for (const entry of this.#entries.values()) {
      compared += 1
      if (compared % COMPARED_AT_ONCE === 0) await nextTurn()
      const { id, key, hasPage } = entry
      const rank = hasPage || selling.has(id) ? matcher(entry) : undefined
      if (rank === undefined) continue
      const ranked = { rank, key, id }
      if ((worst && compare(ranked, worst) > 0) || (from && compare(ranked, from) <= 0)) continue
      if (best.push(ranked) < 2 * count) continue
      best = best.sort(compare).slice(0, count)
      worst = best.at(-1)
    }
    const found = best.sort(compare).slice(0, count)
    return found.map(({ id }) => id)
  }
}

function compare(a: Ranked, b: Ranked): number {
  return a.rank - b.rank || (a.key < b.key ? -1 : a.key > b.key ? 1 : a.id - b.id)
}

async function readNames(
  { pool }: ReadSource,
  column: keyof Position,
  { after, upTo }: { readonly after: number; readonly upTo: number },
  entries: Map<number, Entry>,
): Promise<void> {
  for (let done = after; done < upTo; ) {
    const rows = await selectRows<Found>(pool, `shops: by ${column}`, namesSql[column], [done])
    for (const { id, name, has_page: hasPage } of rows) {
      const { key, words } = nameOf(name)
      entries.set(id, { id, key, words, hasPage })
    }
    done = rows.at(-1)?.[column] ?? upTo
  }
}
