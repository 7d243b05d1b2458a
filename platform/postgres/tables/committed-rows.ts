/** Reads committed rows: from a cache of the latest ones, or with SQL, by the page. */
import type { Pool } from 'pg'
import { assert } from '../../../common/assert.ts'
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

/**
 * Keeps the latest committed rows from one batch to the next. This is correct only if a single
 * connection writes the tables, and all its writes go through here.
 */
export class RowCache implements CommittedRows {
  readonly #rowsMax: number
  /** By table, then by key. set() moves a row to the end, so the first one is the oldest. */
  readonly #tables = new Map<string, Map<string, CommittedRow<AnyRow>>>()

  constructor(rowsMax = rowsPerTableMax) {
    assert(rowsMax >= 1, 'the cache has room for a row')
    this.#rowsMax = rowsMax
  }

  find<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): CommittedRow<Row> | undefined {
    return this.get(table, keyText(table, key)) as CommittedRow<Row> | undefined
  }

  get(table: AnyTable, key: string): CommittedRow<AnyRow> | undefined {
    return this.#tables.get(table.name)?.get(key)
  }

  /** Only for a row that is committed, or was read and has not changed since. */
  set(table: AnyTable, key: string, row: AnyRow | undefined): void {
    if (table.isReadOnce === true) return
    const rows = this.#tables.get(table.name) ?? new Map<string, CommittedRow<AnyRow>>()
    this.#tables.set(table.name, rows)
    rows.delete(key)
    rows.set(key, { row })
    if (rows.size <= this.#rowsMax) return
    // Several at once: to find its first key, a Map walks over all that were deleted before.
    for (const oldest of rows.keys()) {
      rows.delete(oldest)
      if (rows.size <= this.#rowsMax - (this.#rowsMax >> 4)) break
    }
  }

  /** For SQL that may have changed any row of the table. */
  clearTable({ name }: Pick<AnyTable, 'name'>): void {
    this.#tables.delete(name)
  }

  clear(): void {
    this.#tables.clear()
  }
}

export type ReadSource = { readonly pool: Pool; readonly rows: CommittedRows }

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

/** `found`: up to `limit` + 1 rows. The additional one shows that there is a next page. */
export function cutPage<Row>(found: readonly Row[], limit: number): Page<Row> {
  const page = found.slice(0, limit)
  return { page, last: found.length > limit ? page.at(-1) : undefined }
}
