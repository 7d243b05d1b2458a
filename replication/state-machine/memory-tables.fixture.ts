/**
 * A TableSession over plain maps, for tests of apply code. It stores rows as PostgreSQL would. It
 * knows no SQL: select() and execute() fail unless the test says what they return.
 */
import { assert } from '../../common/assert.ts'
import type { ColumnType, Table, TableSession } from '../../platform/postgres/tables/tables.ts'

type AnyTable = {
  readonly name: string
  readonly key: readonly string[]
  readonly columns: Readonly<Record<string, ColumnType>>
}
type AnyRow = Readonly<Record<string, unknown>>
type Executed = { rows: Record<string, unknown>[] }

export class MemoryTables implements TableSession {
  private readonly tables = new Map<string, Map<string, AnyRow>>()
  /** The rows of each table that has not changed since all() has sorted them. */
  private readonly sorted = new Map<string, readonly AnyRow[]>()
  private readonly onExecute: (sql: string, parameters: readonly unknown[]) => Executed

  constructor(onExecute: (sql: string, parameters: readonly unknown[]) => Executed = refuseSql) {
    this.onExecute = onExecute
  }

  async get<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): Promise<Row | undefined> {
    return this.find(table, key)
  }

  /** As get(), but at once. */
  find<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): Row | undefined {
    return this.rowsOf(table).get(keyText(table, key)) as Row | undefined
  }

  async prefetch(): Promise<void> {}

  put<Row extends object, Key extends keyof Row & string>(table: Table<Row, Key>, row: Row): void {
    this.rowsOf(table).set(keyText(table, row), frozenCopy(table, row))
    this.sorted.delete(table.name)
  }

  remove<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): void {
    this.rowsOf(table).delete(keyText(table, key))
    this.sorted.delete(table.name)
  }

  async select(sql: string, parameters: readonly unknown[] = []): Promise<Executed> {
    return this.onExecute(sql, parameters)
  }

  async execute(sql: string, parameters: readonly unknown[] = []): Promise<Executed> {
    return this.onExecute(sql, parameters)
  }

  /** All rows of a table, ordered by key. */
  all<Row extends object, Key extends keyof Row & string>(table: Table<Row, Key>): Row[] {
    let rows = this.sorted.get(table.name)
    if (rows === undefined) {
      rows = [...this.rowsOf(table)].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, row]) => row)
      this.sorted.set(table.name, rows)
    }
    return rows.slice() as Row[]
  }

  /** All rows, for comparing with toEqual(). */
  contents(): Record<string, AnyRow[]> {
    const filled = [...this.tables].filter(([, rows]) => rows.size > 0).sort()
    return Object.fromEntries(filled.map(([name, rows]) => [name, [...rows.values()]]))
  }

  /** Replaces all rows. */
  copyFrom(other: MemoryTables): void {
    this.tables.clear()
    this.sorted.clear()
    for (const [name, rows] of other.tables) this.tables.set(name, new Map(rows))
  }

  private rowsOf(table: AnyTable): Map<string, AnyRow> {
    const rows = this.tables.get(table.name) ?? new Map<string, AnyRow>()
    this.tables.set(table.name, rows)
    return rows
  }
}

function keyText(table: AnyTable, row: object): string {
  return JSON.stringify(table.key.map((column) => (row as AnyRow)[column]))
}

/** The row as PostgreSQL would return it. Fails unless its values fit the columns. */
function frozenCopy({ name, columns }: AnyTable, row: object): AnyRow {
  const stored: Record<string, unknown> = { ...row }
  const [given, wanted] = [Object.keys(stored), Object.keys(columns)]
  if (given.length !== wanted.length || given.some((column) => !Object.hasOwn(columns, column))) {
    assert(false, `a row of ${name} has exactly its columns: ${wanted.sort().join(', ')}`)
  }
  for (const column of given) {
    const [type, value] = [columns[column], stored[column]]
    if (value === null) continue
    if (!isStorable(type, value)) assert(false, `${name}.${column} is a ${type}`)
    if (type === 'jsonb') stored[column] = JSON.parse(JSON.stringify(value))
  }
  return Object.freeze(stored)
}

function isStorable(type: string | undefined, value: unknown): boolean {
  if (type === 'text') return typeof value === 'string' && !/[\p{Cs}\0]/u.test(value)
  if (type === 'bigint' || type === 'integer') return Number.isSafeInteger(value)
  if (type === 'boolean') return typeof value === 'boolean'
  if (type === 'bytea') return value instanceof Uint8Array
  return type !== 'jsonb' || value !== undefined
}

function refuseSql(sql: string): Executed {
  throw new Error(`MemoryTables knows no SQL: ${sql}`)
}
