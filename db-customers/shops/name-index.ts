/**
 * The names of all sellers, in memory. SQL cannot fold names as the search for items does, and rows
 * with folded names would depend on a replica's Unicode tables. The first search reads all names.
 * Each later one reads those that are new or changed, and then walks through all of them.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { IdSet } from '../../common/id-set.ts'
import { sharedRounds } from '../../common/shared-rounds.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { type Looks, looksOf } from './looks.ts'
import { type Matcher, type Name, nameOf } from './names.ts'
import { REVISION_COUNTER } from './tables.ts'

/** After so many, the protocol gets its turn. Either takes a few milliseconds. */
const READ_AT_ONCE = 500
const COMPARED_AT_ONCE = 10_000

/** How a seller's present name looks, and since when the seller has it. */
export type Naming = {
  readonly id: number
  /** None once the account is being deleted, because all erased accounts have the same name. */
  readonly looks: Looks
  readonly namedAtMs: number
  /** 1 for the name of the sign-up. */
  readonly nameNumber: number
}

type Entry = Name & Naming & { readonly hasPage: boolean }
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
type Found = Position & {
  readonly name: string
  readonly has_page: boolean
  readonly is_deleted: boolean
  readonly named_at_ms: number
  readonly name_number: number
}

const counterSql = (name: string): string =>
  `coalesce((SELECT value FROM state.counters WHERE name = '${name}'), 0)`

const positionSql = `SELECT ${counterSql('seller')} AS id, ${counterSql(REVISION_COUNTER)} AS revision`

const firstIdSql = "(SELECT min(id) FROM state.accounts WHERE role = 'seller' AND id > $1)"

const columnsSql = `
  id, name, deletion IS NOT NULL AS is_deleted, coalesce(page <> '{}', false) AS has_page,
  coalesce((former_names -> -1 ->> 'untilMs')::bigint, created_at_ms) AS named_at_ms,
  coalesce(jsonb_array_length(former_names), 0) + 1 AS name_number`

/**
 * With a LIMIT on ids and no statistics, PostgreSQL would sort all the rest each time. Without the
 * OFFSET, it may hash all shops or accounts each time.
 */
const namesSql: Readonly<Record<keyof Position, string>> = {
  id: `
    SELECT ${columnsSql}
    FROM state.accounts LEFT JOIN LATERAL (
      SELECT page, former_names FROM state.shops WHERE seller_id = id OFFSET 0
    ) AS shop ON true
    WHERE role = 'seller' AND id >= ${firstIdSql} AND id < ${firstIdSql} + ${READ_AT_ONCE}
    ORDER BY id`,
  revision: `
    SELECT ${columnsSql}, revision
    FROM state.shops, LATERAL (
      SELECT * FROM state.accounts WHERE role = 'seller' AND id = seller_id OFFSET 0
    ) AS seller
    WHERE revision > $1 ORDER BY revision LIMIT ${READ_AT_ONCE}`,
}

export class NameIndex {
  #entries = new Map<number, Entry>()
  /** Undefined: it has not read any yet. */
  #position: Position | undefined

  /** Resolves when it has all that the database had at the call. */
  readonly catchUp = sharedRounds((source: ReadSource) => this.#round(source))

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

  namingOf(id: number): Naming | undefined {
    return this.#entries.get(id)
  }

  /** Calls `visitor` with each seller, in any standing. */
  async visit(visitor: (naming: Naming) => void): Promise<void> {
    let visited = 0
    for (const entry of this.#entries.values()) {
      visited += 1
      if (visited % COMPARED_AT_ONCE === 0) await nextTurn()
      visitor(entry)
    }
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
  for (let done = after; done < upTo;) {
    const rows = await selectRows<Found>(pool, `shops: by ${column}`, namesSql[column], [done])
    for (const row of rows) {
      const { id, name, has_page: hasPage, named_at_ms: namedAtMs, name_number: nameNumber } = row
      const { key, words } = nameOf(name)
      const looks = row.is_deleted ? [] : looksOf(name)
      entries.set(id, { id, key, words, hasPage, looks, namedAtMs, nameNumber })
    }
    done = rows.at(-1)?.[column] ?? upTo
  }
}
