/** Reads committed rows: from a cache of the latest ones, or with SQL, by the page. */
import type { Pool } from 'pg'
import { assert } from '../../../common/assert.ts'
import { rowBytes } from './row-bytes.ts'
import { type AnyRow, type AnyTable, keyText, selectByKeys } from './table-sql.ts'
import type { Table } from './tables.ts'

/** `row` is undefined when it is known that the row does not exist. */
export type CommittedRow<Row> = { readonly row: Row | undefined }

export interface CommittedRows {
  /** Undefined when the row is not cached: ask the database. Treat the row as immutable. */
  find<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): CommittedRow<Row> | undefined
}

export const noCommittedRows: CommittedRows = { find: () => undefined }

const rowsPerTableMax = 4_096
/** Of all tables together. The most that one command writes is about half of this. */
const cachedBytesMax = 64 * 2 ** 20

export type CachedRow = CommittedRow<AnyRow> & { readonly bytes: number }
/** By key. set() moves a row to the end, so the first one is the oldest. */
type CachedTable = { readonly rows: Map<string, CachedRow>; bytes: number }

/**
 * Keeps the latest committed rows from one batch to the next. This is correct only if a single
 * connection writes the tables, and all its writes go through here.
 */
export class RowCache implements CommittedRows {
  readonly #rowsMax: number
  readonly #bytesMax: number
  readonly #tables = new Map<string, CachedTable>()
  #bytes = 0

  constructor(rowsMax = rowsPerTableMax, bytesMax = cachedBytesMax) {
    assert(rowsMax >= 1, 'the cache has room for a row')
    this.#rowsMax = rowsMax
    this.#bytesMax = bytesMax
  }

  find<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): CommittedRow<Row> | undefined {
    return this.get(table, keyText(table, key)) as CommittedRow<Row> | undefined
  }

  get(table: AnyTable, key: string): CachedRow | undefined {
    return this.#tables.get(table.name)?.rows.get(key)
  }

  /** Only for a row that is committed, or was read and has not changed since. */
  set(table: AnyTable, key: string, row: AnyRow | undefined, bytes = rowBytes(row)): void {
    if (table.isReadOnce === true) return
    const cached = this.#tables.get(table.name) ?? { rows: new Map(), bytes: 0 }
    this.#tables.set(table.name, cached)
    this.#drop(cached, key)
    cached.rows.set(key, { row, bytes })
    cached.bytes += bytes
    this.#bytes += bytes
    if (cached.rows.size > this.#rowsMax) this.#dropOldest(cached)
    // So the large rows of one table do not push out the small ones of the others.
    while (this.#bytes > this.#bytesMax) {
      this.#dropOldest([...this.#tables.values()].reduce((a, b) => (b.bytes > a.bytes ? b : a)))
    }
  }

  /** Several at once: to find its first key, a Map walks over all that were deleted before. */
  #dropOldest(cached: CachedTable): void {
    const left = cached.rows.size - 1 - (cached.rows.size >> 4)
    for (const oldest of cached.rows.keys()) {
      this.#drop(cached, oldest)
      if (cached.rows.size <= left) break
    }
  }

  #drop(cached: CachedTable, key: string): void {
    const bytes = cached.rows.get(key)?.bytes ?? 0
    cached.rows.delete(key)
    cached.bytes -= bytes
    this.#bytes -= bytes
  }

  delete({ name }: Pick<AnyTable, 'name'>, key: string): void {
    const cached = this.#tables.get(name)
    if (cached !== undefined) this.#drop(cached, key)
  }

  /** For SQL that may have changed any row of the table. */
  clearTable({ name }: Pick<AnyTable, 'name'>): void {
    this.#bytes -= this.#tables.get(name)?.bytes ?? 0
    this.#tables.delete(name)
  }

  clear(): void {
    this.#tables.clear()
    this.#bytes = 0
  }
}

/** `brief`: without some long values. */
export type Form = 'whole' | 'brief'

/** What queries see of SelectedRows. */
export interface KeptRows {
  find(table: AnyTable, key: AnyRow, form: Form): CommittedRow<AnyRow> | undefined
  /** Runs `select`, and keeps its rows if that is safe. */
  keep<Row extends object>(
    table: AnyTable,
    form: Form,
    select: () => Promise<Row[]>,
  ): Promise<Row[]>
}

export type ReadSource = {
  readonly pool: Pool
  readonly rows: CommittedRows
  /** Only where one connection writes the tables. */
  readonly selected?: KeptRows | undefined
}

/** Runs a named statement, which each connection plans only once. */
export async function selectRows<Row extends object>(
  pool: Pool,
  name: string,
  text: string,
  values: readonly unknown[],
): Promise<Row[]> {
  const result = await pool.query<Row>({ name, text, values: [...values] })
  return result.rows
}

/**
 * SQLSTATE query_canceled: the statement took longer than statement_timeout. It does without pg's
 * class of errors, because the servers import the queries of the products group, but not pg.
 */
export function isTimeout(error: unknown): boolean {
  return error instanceof Error && 'code' in error && error.code === '57014'
}

/**
 * One row for each key, or undefined if there is none. Only the rows that are not in memory need SQL,
 * so they may be of a later moment than the others.
 */
export async function findRows<Row extends object, Key extends keyof Row & string>(
  { pool, rows }: ReadSource,
  table: Table<Row, Key>,
  keys: readonly Pick<Row, Key>[],
): Promise<(Row | undefined)[]> {
  const known = keys.map((key) => rows.find(table, key))
  const missing = keys.filter((_key, place) => known[place] === undefined)
  if (missing.length === 0) return known.map((one) => one?.row)
  const { text, values } = selectByKeys(table, missing)
  const selected = await selectRows<Row>(pool, table.name, text, values)
  const byKey = new Map(selected.map((row) => [keyText(table, row), row]))
  return keys.map((key, place) => known[place]?.row ?? byKey.get(keyText(table, key)))
}

export type Page<Row> = {
  readonly page: readonly Row[]
  /** The next page begins after this row. Undefined when there is no next page. */
  readonly last: Row | undefined
}

/** A gRPC message has at most 4 MiB, and may be larger than its rows. */
export const pageBytesMax = 2_000_000

/**
 * `found`: up to `limit` + 1 rows. The additional one shows that there is a next page. A page of large
 * rows has fewer than `limit`, but at least one.
 */
export function cutPage<Row>(found: readonly Row[], limit: number): Page<Row> {
  let bytes = 0
  const page = found.slice(0, limit).filter((row, place) => {
    bytes += rowBytes(row)
    return place === 0 || bytes <= pageBytesMax
  })
  return { page, last: found.length > page.length ? page.at(-1) : undefined }
}

/**
 * SQL for the first rows of the statement `rows` that fit on a page, so that the others are not even
 * sent. The last one may go beyond it. `bytes` estimates a row, and the column `found` counts them all.
 */
export function fittingSql(rows: string, { bytes, order }: Record<'bytes' | 'order', string>) {
  return `
    SELECT * FROM (
      SELECT *, count(*) OVER () AS found, coalesce(sum(${bytes}) OVER (
        ORDER BY ${order} ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING), 0) AS bytes_before
      FROM (${rows}) AS given
    ) AS counted
    WHERE bytes_before < ${pageBytesMax} ORDER BY ${order}`
}
