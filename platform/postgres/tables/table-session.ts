/**
 * A TableSession over one connection. It loads rows when they are needed, and writes all changes
 * in a single statement, unless they are large. Committed rows stay in a RowCache for the next batches.
 *
 * It relies on this connection being the only one that writes the tables, which the replica lock
 * ensures, or begin(). So a batch needs no transaction if it only gets and puts rows: its one
 * statement is atomic, and nobody changes what it has read. A transaction starts when a batch runs
 * SQL of its own, or needs several statements.
 *
 * It may guess that new keys have no rows, instead of asking. PostgreSQL then checks the guesses in
 * the one statement, or before the transaction starts. After a WrongGuess nothing is written.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import type { Client, QueryResult } from 'pg'
import { assert } from '../../../common/assert.ts'
import type { RowCache } from './committed-rows.ts'
import { HeldRows, type TableRows } from './held-rows.ts'
import { changedBytes, rowBytes, rowWeight } from './row-bytes.ts'
import type { SelectedRows } from './selected-rows.ts'
import {
  type AnyRow,
  checkStatement,
  keyText,
  selectByKeys,
  type Statement,
  storedRow,
  type TableChanges,
  writeStatement,
} from './table-sql.ts'
import type { Table, TableSession } from './tables.ts'
import { statementBytesMax } from './write-parts.ts'

const nothing: Statement = { text: 'SELECT', values: [] }

/** With more, makeRoom() drops all rows. With twice as much, prefetch() loads no more. */
const heldBytesMax = 48 * 2 ** 20
/** Rows may be a hundred bytes or a hundred thousand. The first part of a load shows which. */
const loadedRows = { first: 128, growthMax: 8 }
/** Rows in memory never wait for anything. After so many, heartbeats and callers get their turn. */
const putsPerTurnMax = 200

/** Abandon the session, and do its work again in one that does not guess. */
export class WrongGuess extends Error {}

export class SqlTableSession implements TableSession {
  readonly #client: Client
  readonly #held: HeldRows
  /** The current command has run SQL after a savepoint. */
  #savepoint = false
  #inTransaction = false
  #hasEnded = false
  #workBytes = 0
  #weight = 0
  #putsThisTurn = 0
  #mayGuess = false
  #isGuessWrong = false

  /** `committed` must contain no row that has changed since. */
  constructor(client: Client, committed: RowCache, selected?: SelectedRows) {
    this.#client = client
    this.#held = new HeldRows(committed, selected)
  }

  /**
   * About the bytes of all rows that were loaded, selected or put so far, without the values that a
   * put has left as they were. It never shrinks.
   */
  get workBytes(): number {
    return this.#workBytes
  }

  /** The weight (row-bytes.ts) of all work so far. A row that is put counts whole. */
  get weight(): number {
    return this.#weight
  }

  /** The statement given to commit() must then fit writeStatement() with guesses. */
  allowGuesses(): void {
    this.#mayGuess = true
  }

  async get<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): Promise<Row | undefined> {
    if (this.#putsThisTurn >= putsPerTurnMax) {
      this.#putsThisTurn = 0
      await nextTurn()
    }
    const rows = this.#held.of(table)
    const text = keyText(rows.table, key)
    const known = this.#held.find(rows, text, key as AnyRow)
    if (known !== undefined) return known.row as Row | undefined
    await this.#load(rows, [key as AnyRow])
    return rows.known.get(text)?.row as Row | undefined
  }

  async prefetch<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    keys: readonly Pick<Row, Key>[],
    expected?: 'new',
  ): Promise<void> {
    const rows = this.#held.of(table)
    const missing = new Map<string, AnyRow>()
    for (const key of keys) {
      const text = keyText(rows.table, key)
      if (this.#held.find(rows, text, key as AnyRow) === undefined) missing.set(text, key as AnyRow)
    }
    if (expected === 'new' && this.#mayGuess && !this.#inTransaction) {
      for (const [text, key] of missing) this.#held.guessAbsent(rows, text, key)
      return
    }
    const wanted = [...missing.values()]
    let count = loadedRows.first
    for (let from = 0; from < wanted.length && this.#held.bytes <= 2 * heldBytesMax;) {
      const bytes = await this.#load(rows, wanted.slice(from, from + count))
      from += count
      count = Math.ceil(count * Math.min(loadedRows.growthMax, statementBytesMax / bytes))
    }
  }

  put<Row extends object, Key extends keyof Row & string>(table: Table<Row, Key>, row: Row): void {
    const rows = this.#held.of(table)
    const before = rows.known.get(keyText(rows.table, row))
    const stored = storedRow(rows.table, row, before?.row)
    const { added, dropped } = changedBytes(stored, before?.row)
    const bytes = before?.row === undefined ? added : before.bytes + added - dropped
    this.#workBytes += added
    this.#weight += rowWeight + bytes
    this.#putsThisTurn += 1
    this.#held.change(rows, { row: stored, key: stored, bytes })
  }

  remove<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): void {
    this.#weight += rowWeight
    this.#held.change(this.#held.of(table), {
      row: undefined,
      key: key as AnyRow,
      bytes: rowBytes(key),
    })
  }

  async select(
    sql: string,
    parameters: readonly unknown[] = [],
  ): Promise<{ rows: Record<string, unknown>[] }> {
    if (this.#held.hasChanges()) await this.#writeOut()
    return await this.#counted({ text: sql, values: parameters })
  }

  async execute(
    sql: string,
    parameters: readonly unknown[] = [],
    changes?: readonly { readonly name: string }[],
  ): Promise<{ rows: Record<string, unknown>[] }> {
    await this.#writeOut()
    if (changes === undefined) this.#held.forgetAll()
    else for (const table of changes) this.#held.forget(table)
    return await this.#counted({ text: sql, values: parameters })
  }

  /**
   * Starts the transaction with this statement. Only needed when other connections write the tables,
   * too: the statement must then lock them out, before anything else is read.
   */
  async begin(first: Statement): Promise<{ rows: Record<string, unknown>[] }> {
    assert(!this.#inTransaction, 'nothing was read before')
    this.#inTransaction = true
    const [, result] = await Promise.all([this.#open.query('BEGIN'), this.#run(first)])
    return result
  }

  /**
   * If the session holds too many rows, sends its changes and drops them all. Call it between
   * commands, while nothing is being loaded.
   */
  async makeRoom(): Promise<void> {
    assert(!this.#held.isInCommand, 'the last command has ended')
    if (this.#held.bytes <= heldBytesMax) return
    await this.#writeOut()
    this.#held.forgetAll()
  }

  /** From now on, undoCommand() can undo changes. */
  beginCommand(): void {
    assert(!this.#held.isInCommand, 'one command at a time')
    this.#held.beginCommand()
  }

  keepCommand(): void {
    assert(this.#held.isInCommand, 'beginCommand() was called')
    this.#held.endCommand()
    this.#savepoint = false
  }

  /** Undoes all changes of the command, also those of its SQL. */
  async undoCommand(): Promise<void> {
    if (this.#savepoint) {
      await this.#open.query('ROLLBACK TO SAVEPOINT command')
      this.#held.forgetAll()
    } else {
      this.#held.undoChanges()
    }
    this.keepCommand()
  }

  /** Writes all changes and `last` atomically. Do not use the session afterwards. */
  async commit(last: Statement): Promise<void> {
    assert(!this.#held.isInCommand, 'the last command has ended')
    // A command may have caught the first one.
    if (this.#isGuessWrong) throw new WrongGuess()
    const parts = this.#held.changes()
    const final = parts.pop() ?? []
    if (parts.length > 0) await this.#write(parts)
    const guesses = this.#held.takeGuesses()
    const written = this.#run(writeStatement(final, last, guesses))
    // A pipelined connection sends both at once. If the first fails, COMMIT rolls back.
    const committed = this.#inTransaction ? this.#open.query('COMMIT') : undefined
    const [{ rowCount }] = await Promise.all([written, committed])
    if (guesses.length > 0 && rowCount === 0) throw new WrongGuess()
    this.#hasEnded = true
    this.#held.passToCache()
  }

  /**
   * After a failure: rolls back, and keeps work that is still under way from the database. Resolves
   * with false if the session may have committed.
   */
  async abandon(): Promise<boolean> {
    if (this.#hasEnded) return false
    this.#hasEnded = true
    // Also without a transaction, to see that the connection still works.
    const last = this.#client.query(this.#inTransaction ? 'ROLLBACK' : nothing.text)
    return await last.then(
      () => true,
      () => false,
    )
  }

  get #open(): Client {
    assert(!this.#hasEnded, 'the session has not ended')
    return this.#client
  }

  /** Sends all changes to the database, in a transaction that can undo those of the command. */
  async #writeOut(): Promise<void> {
    await this.#beginTransaction()
    if (this.#held.isInCommand && !this.#savepoint) await this.#setSavepoint()
    await this.#flush()
  }

  async #beginTransaction(): Promise<void> {
    if (this.#inTransaction) return
    this.#inTransaction = true
    const guesses = this.#held.takeGuesses()
    const checked = guesses.length > 0 ? this.#run(checkStatement(guesses)) : undefined
    const [found] = await Promise.all([checked, this.#open.query('BEGIN')])
    this.#isGuessWrong = found?.rowCount === 0
    if (this.#isGuessWrong) throw new WrongGuess()
  }

  /** One statement after the other, so that only one is in memory, and other work gets in between. */
  async #write(parts: readonly TableChanges[][]): Promise<void> {
    await this.#beginTransaction()
    for (const changes of parts) await this.#run(writeStatement(changes, nothing))
  }

  /** Sets a savepoint after the changes of earlier commands and before those of this one. */
  async #setSavepoint(): Promise<void> {
    const mine = this.#held.undoChanges()
    await this.#flush()
    await this.#open.query('SAVEPOINT command')
    this.#savepoint = true
    for (const { rows, known } of mine) this.#held.change(rows, known)
  }

  async #flush(): Promise<void> {
    const parts = this.#held.changes()
    this.#held.markAsSent()
    if (parts[0]?.length !== 0) await this.#write(parts)
  }

  /** Resolves with the bytes of the rows. */
  async #load(rows: TableRows, keys: readonly AnyRow[]): Promise<number> {
    const loaded = await this.#run(selectByKeys(rows.table, keys))
    const loadedBytes = this.#held.addLoaded(rows, keys, loaded.rows)
    this.#workBytes += loadedBytes
    this.#weight += loadedBytes
    return loadedBytes
  }

  async #counted(statement: Statement): Promise<{ rows: Record<string, unknown>[] }> {
    const { rows, command, rowCount } = await this.#run(statement)
    const bytes = rowBytes(rows)
    this.#workBytes += bytes
    this.#weight += bytes + (command === 'SELECT' ? 0 : rowWeight * (rowCount ?? 0))
    return { rows }
  }

  async #run({ text, values }: Statement): Promise<QueryResult<Record<string, unknown>>> {
    return this.#open.query({ ...preparedName(this.#client, text), text, values: [...values] })
  }
}

const preparedMax = 256
const namesOf = new WeakMap<Client, Map<string, string>>()

/** Named statements are parsed and planned once per connection. */
function preparedName(client: Client, text: string): { name: string } | undefined {
  const names = namesOf.getOrInsertComputed(client, () => new Map())
  const present = names.get(text)
  if (present !== undefined) return { name: present }
  // With too many different statements, the others are parsed each time.
  if (names.size >= preparedMax) return undefined
  const name = `session-${names.size}`
  names.set(text, name)
  return { name }
}
