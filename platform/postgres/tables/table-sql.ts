/**
 * The SQL of a TableSession: many rows per statement, with an array for each column. Also converts
 * rows to what PostgreSQL stores.
 */
import { assert } from '../../../common/assert.ts'
import type { ColumnType } from './tables.ts'

export type AnyRow = Readonly<Record<string, unknown>>

/** A Table without the type of its rows. */
export type AnyTable = {
  readonly name: string
  readonly key: readonly string[]
  readonly columns: Readonly<Record<string, ColumnType>>
  readonly isReadOnce?: boolean
}

export type Statement = { readonly text: string; readonly values: readonly unknown[] }

/** `removed` holds keys. */
export type TableChanges = {
  readonly table: AnyTable
  readonly put: readonly AnyRow[]
  readonly removed: readonly AnyRow[]
}

/** Identifies a row. Keys contain no NUL. */
export function keyText(table: AnyTable, row: object): string {
  const parts = table.key.map((column) => String((row as AnyRow)[column]))
  return parts.length === 1 ? (parts[0] as string) : parts.join('\0')
}

export function selectByKeys(table: AnyTable, keys: readonly AnyRow[]): Statement {
  const text = selectTexts.get(table) ?? selectText(table)
  selectTexts.set(table, text)
  return { text, values: valuesOf(table, table.key, keys) }
}

/**
 * Writes all changes in one statement, which is atomic: each change is a common table expression,
 * and the statement ends with `last`, an INSERT, UPDATE, DELETE or SELECT without WITH.
 */
export function writeStatement(changes: readonly TableChanges[], last: Statement): Statement {
  const values: unknown[] = [...last.values]
  for (const { table, put, removed } of changes) {
    if (put.length > 0) values.push(...valuesOf(table, Object.keys(table.columns), put))
    if (removed.length > 0) values.push(...valuesOf(table, table.key, removed))
  }
  return { text: writeTextOf(changes, last), values }
}

// The same few statements are used again and again, and creating one takes longer than sending it.

const selectTexts = new WeakMap<AnyTable, string>()
/** By the text of `last`, then by the tables that change and how. */
const writeTexts = new Map<string, Map<string, string>>()
const writeTextsMax = 1_024

function writeTextOf(changes: readonly TableChanges[], last: Statement): string {
  let shape = `${last.values.length}`
  for (const { table, put, removed } of changes) {
    shape += ` ${table.name}${put.length > 0 ? '+' : ''}${removed.length > 0 ? '-' : ''}`
  }
  const known = writeTexts.get(last.text) ?? new Map<string, string>()
  writeTexts.set(last.text, known)
  const text = known.get(shape) ?? writeText(changes, last)
  if (known.size < writeTextsMax) known.set(shape, text)
  return text
}

/** Returns the next numbered parameter: an array of values for the column. */
type Parameter = (table: AnyTable, column: string) => string

function parametersAfter(count: number): Parameter {
  let last = count
  return (table, column) => {
    last += 1
    return `$${last}::${table.columns[column]}[]`
  }
}

function selectText(table: AnyTable): string {
  const columns = Object.keys(table.columns)
    .map((column) => `t.${quote(column)}`)
    .join(', ')
  const parameter = parametersAfter(0)
  const from = `SELECT ${columns} FROM ${table.name} t`
  const [single, ...others] = table.key
  if (single !== undefined && others.length === 0) {
    return `${from} WHERE t.${quote(single)} = ANY(${parameter(table, single)})`
  }
  return `${from} ${joinOf(table, 'JOIN', 'ON', parameter)}`
}

function writeText(changes: readonly TableChanges[], last: Statement): string {
  const parameter = parametersAfter(last.values.length)
  const parts: string[] = []
  for (const { table, put, removed } of changes) {
    if (put.length > 0) parts.push(upsert(table, parameter))
    if (removed.length > 0) {
      const using = joinOf(table, 'USING', 'WHERE', parameter)
      parts.push(`DELETE FROM ${table.name} t ${using}`)
    }
  }
  if (parts.length === 0) return last.text
  const expressions = parts.map((part, place) => `w${place} AS (${part})`)
  return `WITH ${expressions.join(', ')} ${last.text}`
}

function upsert(table: AnyTable, parameter: Parameter): string {
  const columns = Object.keys(table.columns)
  const names = columns.map(quote).join(', ')
  const arrays = columns.map((column) => parameter(table, column))
  const changed = columns.filter((column) => !table.key.includes(column))
  const assignments = changed.map((column) => `${quote(column)} = excluded.${quote(column)}`)
  const resolution = changed.length === 0 ? 'NOTHING' : `UPDATE SET ${assignments.join(', ')}`
  return (
    `INSERT INTO ${table.name} (${names}) SELECT * FROM unnest(${arrays.join(', ')}) ` +
    `ON CONFLICT (${table.key.map(quote).join(', ')}) DO ${resolution}`
  )
}

/** `JOIN unnest(…) AS k(a, b) ON t.a = k.a AND t.b = k.b`, or the same with USING and WHERE. */
function joinOf(
  table: AnyTable,
  join: 'JOIN' | 'USING',
  on: 'ON' | 'WHERE',
  parameter: Parameter,
): string {
  const names = table.key.map(quote)
  const arrays = table.key.map((column) => parameter(table, column))
  const equal = names.map((name) => `t.${name} = k.${name}`)
  return (
    `${join} unnest(${arrays.join(', ')}) AS k(${names.join(', ')}) ` +
    `${on} ${equal.join(' AND ')}`
  )
}

/** An array for each column. */
function valuesOf(
  table: AnyTable,
  columns: readonly string[],
  rows: readonly AnyRow[],
): unknown[][] {
  return columns.map((column) => {
    const isJson = table.columns[column] === 'jsonb'
    return rows.map((row) => {
      const value = row[column]
      // pg would convert a JSON array to a PostgreSQL array.
      return isJson && value !== null ? JSON.stringify(value) : value
    })
  })
}

function quote(name: string): string {
  return `"${name.replaceAll('"', '""')}"`
}

/**
 * A frozen copy of `row`, exactly as it will come back from PostgreSQL. A row that was just put is
 * read from memory on one replica, and from the database on another one where a batch ended in
 * between. Both must see the same, down to the order of the keys in a JSON object.
 */
export function storedRow(
  table: { readonly name: string; readonly columns: Readonly<Record<string, ColumnType>> },
  row: object,
): AnyRow {
  const copy: Record<string, unknown> = {}
  for (const [column, type] of Object.entries(table.columns)) {
    const value = (row as AnyRow)[column]
    copy[column] = value === null ? null : storedValue(`${table.name}.${column}`, type, value)
  }
  const extra = Object.keys(row).length - Object.keys(copy).length
  assert(extra === 0, `a row of ${table.name} has exactly its columns`)
  return Object.freeze(copy)
}

function storedValue(name: string, type: ColumnType, value: unknown): unknown {
  const what = `${name} is a ${type}, not ${typeof value}`
  switch (type) {
    case 'text':
      assert(typeof value === 'string', what)
      return storableText(value)
    case 'bigint':
      assert(Number.isSafeInteger(value), what)
      return value
    case 'integer':
      assert(Number.isSafeInteger(value) && value === ((value as number) | 0), what)
      return value
    case 'boolean':
      assert(typeof value === 'boolean', what)
      return value
    case 'bytea':
      assert(value instanceof Uint8Array, what)
      return Buffer.from(value)
    case 'jsonb':
      assert(value !== undefined, what)
      return storedJson(value)
  }
}

const unstorable = /[\p{Cs}\0]/u

/** PostgreSQL cannot store NUL, and would change half a surrogate pair. */
function storableText(text: string): string {
  assert(!unstorable.test(text), 'text is well-formed Unicode without NUL')
  return text
}

/** Frozen and as jsonb stores it: with sorted keys, without undefined or negative zero. */
export function storedJson(value: unknown): unknown {
  switch (typeof value) {
    case 'string':
      return storableText(value)
    case 'number':
      assert(Number.isFinite(value), 'a JSON number is finite')
      return value === 0 ? 0 : value
    case 'boolean':
      return value
    case 'object':
      if (value === null) return null
      if (Array.isArray(value)) {
        return Object.freeze(value.map((item) => (item === undefined ? null : storedJson(item))))
      }
      return storedObject(value)
    default:
      assert(false, `JSON has no ${typeof value}`)
  }
}

function storedObject(value: object): object {
  const prototype = Object.getPrototypeOf(value)
  assert(prototype === Object.prototype || prototype === null, 'JSON objects are plain objects')
  const keys = Object.keys(value).sort(byJsonbOrder)
  const copy: Record<string, unknown> = {}
  for (const key of keys) {
    const item = (value as AnyRow)[key]
    if (item === undefined) continue
    storableText(key)
    // An assignment would set the prototype.
    if (key !== '__proto__') copy[key] = storedJson(item)
    else Object.defineProperty(copy, key, { value: storedJson(item), enumerable: true })
  }
  return Object.freeze(copy)
}

/** By length in bytes, then bytewise. */
function byJsonbOrder(a: string, b: string): number {
  const lengths = Buffer.byteLength(a) - Buffer.byteLength(b)
  if (lengths !== 0) return lengths
  return Buffer.compare(Buffer.from(a), Buffer.from(b))
}

/** Freezes a row that pg has returned. */
export function frozenRow(row: Record<string, unknown>): AnyRow {
  for (const value of Object.values(row)) freezeJson(value)
  return Object.freeze(row)
}

function freezeJson(value: unknown): void {
  // Typed arrays cannot be frozen.
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return
  for (const item of Object.values(value)) freezeJson(item)
  Object.freeze(value)
}
