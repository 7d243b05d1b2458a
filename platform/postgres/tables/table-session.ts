/**
 * A TableSession over one connection. It loads rows when they are needed, and writes all changes
 * in a single statement. Committed rows stay in a RowCache for the next batches.
 *
 * It relies on this connection being the only one that writes the tables, which the replica lock
 * ensures, or begin(). So a batch needs no transaction if it only gets and puts rows: its one
 * statement is atomic, and nobody changes what it has read. A transaction starts when a batch runs
 * SQL of its own.
 */
import type { Client } from 'pg'
import { assert } from '../../../common/assert.ts'
import type { RowCache } from './committed-rows.ts'
import { rowBytes } from './row-bytes.ts'
import {
  type AnyRow,
  type AnyTable,
  frozenRow,
  keyText,
  selectByKeys,
  type Statement,
  storedRow,
  type TableChanges,
  writeStatement,
} from './table-sql.ts'
import type { Table, TableSession } from './tables.ts'

/**
 * `row` is undefined when the row does not exist. `isChanged`: the change has not been sent to the
 * database yet.
 */
type Known = { readonly row: AnyRow | undefined; readonly key: AnyRow; readonly isChanged: boolean }
type TableRows = { readonly table: AnyTable; readonly known: Map<string, Known> }
/** Undoes one change. `before`: what was known of the row. */
type Undo = { readonly rows: TableRows; readonly key: string; readonly before: Known | undefined }

const nothing: Statement = { text: 'SELECT', values: [] }

export class SqlTableSession implements TableSession {
  readonly #client: Client
  readonly #committed: RowCache
  readonly #tables = new Map<string, TableRows>()
  /** Changes of the current command, oldest first. */
  #undo: Undo[] = []
  #inCommand = false
  /** The current command has run SQL after a savepoint. */
  #savepoint = false
  #inTransaction = false
  #workBytes = 0

  /** `committed` must contain no row that has changed since. */
  constructor(client: Client, committed: RowCache) {
    this.#client = client
    this.#committed = committed
  }

  /** About the bytes of all rows that were loaded, selected or put so far. It never shrinks. */
  get workBytes(): number {
    return this.#workBytes
  }

  async get<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): Promise<Row | undefined> {
    const rows = this.#rowsOf(table)
    const text = keyText(rows.table, key)
    const known = this.#knownOf(rows, text, key as AnyRow)
    if (known !== undefined) return known.row as Row | undefined
    await this.#load(rows, [key as AnyRow])
    return rows.known.get(text)?.row as Row | undefined
  }

  async prefetch<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    keys: readonly Pick<Row, Key>[],
  ): Promise<void> {
    const rows = this.#rowsOf(table)
    const missing = new Map<string, AnyRow>()
    for (const key of keys) {
      const text = keyText(rows.table, key)
      if (this.#knownOf(rows, text, key as AnyRow) === undefined) missing.set(text, key as AnyRow)
    }
    if (missing.size > 0) await this.#load(rows, [...missing.values()])
  }

  put<Row extends object, Key extends keyof Row & string>(table: Table<Row, Key>, row: Row): void {
    const rows = this.#rowsOf(table)
    const stored = storedRow(rows.table, row, rows.known.get(keyText(rows.table, row))?.row)
    this.#workBytes += rowBytes(stored)
    this.#change(rows, { row: stored, key: stored, isChanged: true })
  }

  remove<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): void {
    this.#change(this.#rowsOf(table), { row: undefined, key: key as AnyRow, isChanged: true })
  }

  async select(
    sql: string,
    parameters: readonly unknown[] = [],
  ): Promise<{ rows: Record<string, unknown>[] }> {
    if (this.#hasChanges()) await this.#writeOut()
    const { rows } = await this.#run({ text: sql, values: parameters })
    return { rows }
  }

  async execute(
    sql: string,
    parameters: readonly unknown[] = [],
    changes?: readonly { readonly name: string }[],
  ): Promise<{ rows: Record<string, unknown>[] }> {
    await this.#writeOut()
    if (changes === undefined) this.#forgetAll()
    else for (const table of changes) this.#forget(table)
    const { rows } = await this.#run({ text: sql, values: parameters })
    return { rows }
  }

  /**
   * Starts the transaction with this statement. Only needed when other connections write the tables,
   * too: the statement must then lock them out, before anything else is read.
   */
  async begin(first: Statement): Promise<{ rows: Record<string, unknown>[] }> {
    assert(!this.#inTransaction, 'nothing was read before')
    this.#inTransaction = true
    const [, result] = await Promise.all([this.#client.query('BEGIN'), this.#run(first)])
    return result
  }

  /** From now on, undoCommand() can undo changes. */
  beginCommand(): void {
    assert(!this.#inCommand, 'one command at a time')
    this.#inCommand = true
  }

  keepCommand(): void {
    assert(this.#inCommand, 'beginCommand() was called')
    this.#inCommand = false
    this.#savepoint = false
    this.#undo = []
  }

  /** Undoes all changes of the command, also those of its SQL. */
  async undoCommand(): Promise<void> {
    if (this.#savepoint) {
      await this.#client.query('ROLLBACK TO SAVEPOINT command')
      this.#forgetAll()
    } else {
      this.#undoChanges()
    }
    this.keepCommand()
  }

  /** Writes all changes and `last` atomically. Do not use the session afterwards. */
  async commit(last: Statement): Promise<void> {
    assert(!this.#inCommand, 'the last command has ended')
    const written = this.#run(writeStatement(this.#takeChanges(), last))
    // A pipelined connection sends both at once. If the first fails, COMMIT rolls back.
    const committed = this.#inTransaction ? this.#client.query('COMMIT') : undefined
    await Promise.all([written, committed])
    for (const { table, known } of this.#tables.values()) {
      for (const [key, { row }] of known) this.#committed.set(table, key, row)
    }
  }

  /** Sends all changes to the database, in a transaction that can undo those of the command. */
  async #writeOut(): Promise<void> {
    if (!this.#inTransaction) {
      this.#inTransaction = true
      await this.#client.query('BEGIN')
    }
    if (this.#inCommand && !this.#savepoint) await this.#setSavepoint()
    await this.#flush()
  }

  /** Sets a savepoint after the changes of earlier commands and before those of this one. */
  async #setSavepoint(): Promise<void> {
    const mine = this.#undoChanges()
    await this.#flush()
    await this.#client.query('SAVEPOINT command')
    this.#savepoint = true
    for (const { rows, known } of mine) this.#change(rows, known)
  }

  /** Undoes the changes of the command, and returns them. */
  #undoChanges(): { rows: TableRows; known: Known }[] {
    const made = new Map<Known, { rows: TableRows; known: Known }>()
    for (const { rows, key } of this.#undo) {
      const known = rows.known.get(key)
      if (known !== undefined) made.set(known, { rows, known })
    }
    for (const { rows, key, before } of this.#undo.reverse()) {
      if (before === undefined) rows.known.delete(key)
      else rows.known.set(key, before)
    }
    this.#undo = []
    return [...made.values()]
  }

  async #flush(): Promise<void> {
    const changes = this.#takeChanges()
    this.#undo = []
    if (changes.length === 0) return
    for (const { known } of this.#tables.values()) {
      for (const [key, one] of known) {
        if (one.isChanged) known.set(key, { ...one, isChanged: false })
      }
    }
    await this.#run(writeStatement(changes, nothing))
  }

  /** For SQL that may change any row of the table. */
  #forget(table: { readonly name: string }): void {
    this.#tables.get(table.name)?.known.clear()
    this.#committed.clearTable(table)
  }

  #forgetAll(): void {
    for (const { known } of this.#tables.values()) known.clear()
    this.#committed.clear()
  }

  #hasChanges(): boolean {
    for (const { known } of this.#tables.values()) {
      for (const { isChanged } of known.values()) if (isChanged) return true
    }
    return false
  }

  #takeChanges(): TableChanges[] {
    const changes: TableChanges[] = []
    for (const { table, known } of this.#tables.values()) {
      const put: AnyRow[] = []
      const removed: AnyRow[] = []
      for (const { row, key, isChanged } of known.values()) {
        if (!isChanged) continue
        if (row === undefined) removed.push(key)
        else put.push(row)
      }
      if (put.length + removed.length > 0) changes.push({ table, put, removed })
    }
    // Sorted, so that the same tables always give the same statement.
    return changes.sort((a, b) => (a.table.name < b.table.name ? -1 : 1))
  }

  #change(rows: TableRows, known: Known): void {
    const key = keyText(rows.table, known.key)
    if (this.#inCommand) this.#undo.push({ rows, key, before: rows.known.get(key) })
    rows.known.set(key, known)
  }

  /** From this session, or from the cache. */
  #knownOf({ table, known }: TableRows, text: string, key: AnyRow): Known | undefined {
    const present = known.get(text)
    if (present !== undefined) return present
    const committed = this.#committed.get(table, text)
    if (committed === undefined) return undefined
    const found = { row: committed.row, key, isChanged: false }
    known.set(text, found)
    return found
  }

  async #load(rows: TableRows, keys: readonly AnyRow[]): Promise<void> {
    const loaded = await this.#run(selectByKeys(rows.table, keys))
    const { known, table } = rows
    for (const row of loaded.rows) {
      const text = keyText(table, row)
      // Keeps a change that was made while the query ran.
      if (!known.has(text)) known.set(text, { row: frozenRow(row), key: row, isChanged: false })
    }
    for (const key of keys) {
      const text = keyText(table, key)
      if (!known.has(text)) known.set(text, { row: undefined, key, isChanged: false })
    }
  }

  async #run({ text, values }: Statement): Promise<{ rows: Record<string, unknown>[] }> {
    const name = preparedName(this.#client, text)
    const result = await this.#client.query({ ...name, text, values: [...values] })
    this.#workBytes += rowBytes(result.rows)
    return result
  }

  #rowsOf(table: AnyTable): TableRows {
    const present = this.#tables.get(table.name)
    if (present !== undefined) return present
    const made: TableRows = { table, known: new Map() }
    this.#tables.set(table.name, made)
    return made
  }
}

const preparedMax = 256
const namesOf = new WeakMap<Client, Map<string, string>>()

/** Named statements are parsed and planned once per connection. */
function preparedName(client: Client, text: string): { name: string } | undefined {
  const names = namesOf.get(client) ?? new Map<string, string>()
  namesOf.set(client, names)
  const present = names.get(text)
  if (present !== undefined) return { name: present }
  // With too many different statements, the others are parsed each time.
  if (names.size >= preparedMax) return undefined
  const name = `session-${names.size}`
  names.set(text, name)
  return { name }
}
