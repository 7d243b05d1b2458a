/** The rows that a session holds in memory: what it has loaded, guessed or changed. It runs no SQL. */
import type { RowCache } from './committed-rows.ts'
import { rowBytes } from './row-bytes.ts'
import type { SelectedRows } from './selected-rows.ts'
import {
  type AnyRow,
  type AnyTable,
  frozenRow,
  type Guess,
  keyText,
  type TableChanges,
} from './table-sql.ts'
import { type ChangedRow, type ChangedTable, writeParts } from './write-parts.ts'

/**
 * `row` is undefined when the row does not exist. `isChanged`: the change has not been sent to the
 * database yet.
 */
type Known = ChangedRow & { readonly isChanged: boolean }
/** `guessed`: keys in `known` of which nobody has checked yet that they had no row. */
export type TableRows = {
  readonly table: AnyTable
  readonly known: Map<string, Known>
  readonly guessed: AnyRow[]
}
/** Undoes one change. `before`: what was known of the row. */
type Undo = { readonly rows: TableRows; readonly key: string; readonly before: Known | undefined }
type Change = { readonly rows: TableRows; readonly known: Known }

/** So that the same tables always give the same statement. */
const byName = (a: { table: AnyTable }, b: { table: AnyTable }): number =>
  a.table.name < b.table.name ? -1 : 1

export class HeldRows {
  readonly #committed: RowCache
  readonly #selected: SelectedRows | undefined
  readonly #tables = new Map<string, TableRows>()
  /** Changes of the current command, oldest first. Undefined between commands. */
  #undo: Undo[] | undefined
  #bytes = 0

  constructor(committed: RowCache, selected: SelectedRows | undefined) {
    this.#selected = selected
    this.#committed = committed
  }

  /** Of the rows, and of some that have been dropped. */
  get bytes(): number {
    return this.#bytes
  }

  get isInCommand(): boolean {
    return this.#undo !== undefined
  }

  of(table: AnyTable): TableRows {
    const present = this.#tables.get(table.name)
    if (present !== undefined) return present
    const made: TableRows = { table, known: new Map(), guessed: [] }
    this.#tables.set(table.name, made)
    return made
  }

  /** From this session, or from the cache. `text`: keyText() of `key`. */
  find(rows: TableRows, text: string, key: AnyRow): Known | undefined {
    const present = rows.known.get(text)
    if (present !== undefined) return present
    const committed = this.#committed.get(rows.table, text)
    return committed && this.#hold(rows, text, { row: committed.row, key, bytes: committed.bytes })
  }

  /** `found`: the rows that the database has for `keys`. Returns their bytes. */
  addLoaded(rows: TableRows, keys: readonly AnyRow[], found: readonly AnyRow[]): number {
    const { known, table } = rows
    let loadedBytes = 0
    for (const row of found) {
      const text = keyText(table, row)
      const bytes = rowBytes(row)
      loadedBytes += bytes
      // Keeps a change that was made while the query ran.
      if (!known.has(text)) this.#hold(rows, text, { row: frozenRow(row), key: row, bytes })
    }
    for (const key of keys) {
      const text = keyText(table, key)
      if (!known.has(text)) this.#hold(rows, text, { row: undefined, key, bytes: rowBytes(key) })
    }
    return loadedBytes
  }

  guessAbsent(rows: TableRows, text: string, key: AnyRow): void {
    this.#hold(rows, text, { row: undefined, key, bytes: rowBytes(key) })
    rows.guessed.push(key)
  }

  /** The caller must have them checked. */
  takeGuesses(): Guess[] {
    return [...this.#tables.values()]
      .filter(({ guessed }) => guessed.length > 0)
      .map(({ table, guessed }) => ({ table, keys: guessed.splice(0) }))
      .sort(byName)
  }

  change(rows: TableRows, { row, key, bytes }: ChangedRow): void {
    const text = keyText(rows.table, key)
    const before = rows.known.get(text)
    this.#selected?.willChange(rows.table, text)
    this.#undo?.push({ rows, key: text, before })
    const stored = before?.isChanged ? before.stored : before?.row
    rows.known.set(text, { row, key, bytes, stored, isChanged: true })
    this.#bytes += bytes - (before?.bytes ?? 0)
  }

  beginCommand(): void {
    this.#undo = []
  }

  endCommand(): void {
    this.#undo = undefined
  }

  /** Undoes the changes of the command that have not been sent, and returns them. */
  undoChanges(): Change[] {
    const undo = this.#undo?.splice(0) ?? []
    const made = new Map<Known, Change>()
    for (const { rows, key } of undo) {
      const known = rows.known.get(key)
      if (known !== undefined) made.set(known, { rows, known })
    }
    for (const { rows, key, before } of undo.reverse()) {
      if (before === undefined) rows.known.delete(key)
      else rows.known.set(key, before)
    }
    return [...made.values()]
  }

  hasChanges(): boolean {
    for (const { known } of this.#tables.values()) {
      for (const { isChanged } of known.values()) if (isChanged) return true
    }
    return false
  }

  /** The changes of each statement. */
  changes(): TableChanges[][] {
    const changed: ChangedTable[] = []
    for (const { table, known } of this.#tables.values()) {
      const rows: Known[] = []
      for (const one of known.values()) if (one.isChanged) rows.push(one)
      if (rows.length > 0) changed.push({ table, rows })
    }
    return writeParts(changed.sort(byName))
  }

  /** From then on, only the database can undo them. */
  markAsSent(): void {
    this.#undo?.splice(0)
    for (const { known } of this.#tables.values()) {
      for (const [key, one] of known) {
        if (one.isChanged) known.set(key, { ...one, stored: undefined, isChanged: false })
      }
    }
  }

  /** Once they are committed. */
  passToCache(): void {
    for (const { table, known } of this.#tables.values()) {
      for (const [key, { row, bytes }] of known) this.#committed.set(table, key, row, bytes)
    }
    this.#selected?.committed()
  }

  /** For SQL that may change any row of the table. */
  forget(table: { readonly name: string }): void {
    this.#tables.get(table.name)?.known.clear()
    this.#committed.clearTable(table)
    this.#selected?.willChange(table)
  }

  forgetAll(): void {
    for (const { known } of this.#tables.values()) known.clear()
    this.#committed.clear()
    this.#selected?.willChangeAll()
    this.#bytes = 0
  }

  /** For a row as the database has it. */
  #hold({ known }: TableRows, text: string, { row, key, bytes }: ChangedRow): Known {
    const held = { row, key, bytes, stored: undefined, isChanged: false }
    known.set(text, held)
    this.#bytes += bytes
    return held
  }
}
