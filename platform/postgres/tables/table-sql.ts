/**
 * The SQL of a TableSession: many rows per statement, as JSON or with an array for each column. Also
 * converts rows to what PostgreSQL stores.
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
  readonly weightOf?: (row: never) => number
}

export type Statement = { readonly text: string; readonly values: readonly unknown[] }

/** `removed` holds keys. */
export type TableChanges = {
  readonly table: AnyTable
  readonly put: readonly AnyRow[]
  readonly removed: readonly AnyRow[]
  /** If there are any, all rows of `put` exist, lack these columns, and keep their values. */
  readonly kept: readonly string[]
}

/** Keys of which it is only guessed that they have no rows. */
export type Guess = { readonly table: AnyTable; readonly keys: readonly AnyRow[] }

/** Identifies a row. Keys contain no NUL. */
export function keyText(table: AnyTable, row: object): string {
  const { key } = table
  if (key.length === 1) return String((row as AnyRow)[key[0] as string])
  return key.map((column) => String((row as AnyRow)[column])).join('\0')
}

export function selectByKeys(table: AnyTable, keys: readonly AnyRow[]): Statement {
  const text = selectTexts.getOrInsertComputed(table, selectText)
  return { text, values: keyArrays(table, keys) }
}

/**
 * Writes all changes in one statement, which is atomic: each change is a common table expression,
 * and the statement ends with `last`, an INSERT, UPDATE, DELETE or SELECT without WITH.
 *
 * With `guesses`, `last` must be an UPDATE of a row that ends with its WHERE. If a guess is wrong,
 * the statement changes nothing, and so counts no row. All its parts see the rows as they were
 * before it.
 */
export function writeStatement(
  changes: readonly TableChanges[],
  last: Statement,
  guesses: readonly Guess[] = [],
): Statement {
  const values: unknown[] = [...last.values, ...keysOf(guesses)]
  for (const { table, put, removed } of changes) {
    if (put.length > 0) values.push(asJson(table, put))
    if (removed.length > 0) values.push(...keyArrays(table, removed))
  }
  return { text: writeTextOf(changes, last, guesses), values }
}

/** Selects one row if all guesses are right, and otherwise none. */
export function checkStatement(guesses: readonly Guess[]): Statement {
  return { text: checkText(guesses, parametersAfter(0)), values: keysOf(guesses) }
}

const keysOf = (guesses: readonly Guess[]): unknown[][] =>
  guesses.flatMap(({ table, keys }) => keyArrays(table, keys))

// The same few statements are used again and again, and creating one takes longer than sending it.

const selectTexts = new WeakMap<AnyTable, string>()
/** By the text of `last`, then by the tables that change and how. */
const writeTexts = new Map<string, Map<string, string>>()
const writeTextsMax = 1_024

/** Names would not do: two applications in one process may have tables of the same name. */
const tableNumbers = new Map<AnyTable, number>()

function numberOf(table: AnyTable): number {
  return tableNumbers.getOrInsert(table, tableNumbers.size)
}

function writeTextOf(
  changes: readonly TableChanges[],
  last: Statement,
  guesses: readonly Guess[],
): string {
  let shape = `${last.values.length}`
  for (const { table } of guesses) shape += ` ${numberOf(table)}?`
  for (const { table, put, removed, kept } of changes) {
    shape += ` ${numberOf(table)}${put.length > 0 ? '+' : ''}${removed.length > 0 ? '-' : ''}`
    for (const column of kept) shape += `=${column}`
  }
  const known = writeTexts.getOrInsertComputed(last.text, () => new Map())
  const text = known.get(shape) ?? writeText(changes, last, guesses)
  if (known.size < writeTextsMax) known.set(shape, text)
  return text
}

/** Returns the next numbered parameter, of this type. */
type Parameter = (type: string) => string

function parametersAfter(count: number): Parameter {
  let last = count
  return (type) => {
    last += 1
    return `$${last}::${type}`
  }
}

function selectText(table: AnyTable): string {
  const columns = Object.keys(table.columns)
    .map((column) => `t.${quote(column)}`)
    .join(', ')
  return `SELECT ${columns} ${fromKeys(table, parametersAfter(0))}`
}

function fromKeys(table: AnyTable, parameter: Parameter): string {
  const from = `FROM ${table.name} t`
  const [single, ...others] = table.key
  if (single !== undefined && others.length === 0) {
    return `${from} WHERE t.${quote(single)} = ANY(${parameter(`${table.columns[single]}[]`)})`
  }
  return `${from} ${joinOf(table, 'JOIN', 'ON', parameter)}`
}

function checkText(guesses: readonly Guess[], parameter: Parameter): string {
  const absent = guesses.map(({ table }) => `NOT EXISTS (SELECT ${fromKeys(table, parameter)})`)
  return `SELECT WHERE ${absent.join(' AND ')}`
}

function writeText(
  changes: readonly TableChanges[],
  last: Statement,
  guesses: readonly Guess[],
): string {
  const parameter = parametersAfter(last.values.length)
  const check = guesses.length === 0 ? [] : [`checked AS (${checkText(guesses, parameter)})`]
  const only = (word: 'WHERE' | 'AND'): string =>
    guesses.length === 0 ? '' : ` ${word} EXISTS (TABLE checked)`
  const parts: string[] = []
  for (const { table, put, removed, kept } of changes) {
    if (put.length > 0 && kept.length > 0) parts.push(update(table, kept, parameter) + only('AND'))
    else if (put.length > 0) parts.push(upsert(table, parameter, only('WHERE')))
    if (removed.length > 0) {
      const using = joinOf(table, 'USING', 'WHERE', parameter)
      parts.push(`DELETE FROM ${table.name} t ${using}${only('AND')}`)
    }
  }
  const expressions = [...check, ...parts.map((part, place) => `w${place} AS (${part})`)]
  if (expressions.length === 0) return last.text
  return `WITH ${expressions.join(', ')} ${last.text}${only('AND')}`
}

function upsert(table: AnyTable, parameter: Parameter, condition: string): string {
  const columns = Object.keys(table.columns)
  const names = columns.map(quote).join(', ')
  const changed = columns.filter((column) => !table.key.includes(column))
  const assignments = changed.map((column) => `${quote(column)} = excluded.${quote(column)}`)
  const resolution = changed.length === 0 ? 'NOTHING' : `UPDATE SET ${assignments.join(', ')}`
  return (
    `INSERT INTO ${table.name} (${names}) ` +
    `SELECT * FROM ${givenRows(table, columns, parameter)}${condition} ` +
    `ON CONFLICT (${table.key.map(quote).join(', ')}) DO ${resolution}`
  )
}

function update(table: AnyTable, kept: readonly string[], parameter: Parameter): string {
  const columns = Object.keys(table.columns).filter((column) => !kept.includes(column))
  const changed = columns.filter((column) => !table.key.includes(column)).map(quote)
  const equal = table.key.map(quote).map((name) => `t.${name} = given.${name}`)
  return (
    `UPDATE ${table.name} t SET ${changed.map((name) => `${name} = given.${name}`).join(', ')} ` +
    `FROM ${givenRows(table, columns, parameter)} WHERE ${equal.join(' AND ')}`
  )
}

function givenRows(table: AnyTable, columns: readonly string[], parameter: Parameter): string {
  const types = columns.map((column) => `${quote(column)} ${table.columns[column]}`)
  return `jsonb_to_recordset(${parameter('jsonb')}) AS given(${types.join(', ')})`
}

/** `JOIN unnest(…) AS k(a, b) ON t.a = k.a AND t.b = k.b`, or the same with USING and WHERE. */
function joinOf(
  table: AnyTable,
  join: 'JOIN' | 'USING',
  on: 'ON' | 'WHERE',
  parameter: Parameter,
): string {
  const names = table.key.map(quote)
  const arrays = table.key.map((column) => parameter(`${table.columns[column]}[]`))
  const equal = names.map((name) => `t.${name} = k.${name}`)
  return (
    `${join} unnest(${arrays.join(', ')}) AS k(${names.join(', ')}) ` +
    `${on} ${equal.join(' AND ')}`
  )
}

/** An array for each column of the key. */
function keyArrays(table: AnyTable, rows: readonly AnyRow[]): unknown[][] {
  return table.key.map((column) => rows.map((row) => row[column]))
}

function asJson(table: AnyTable, rows: readonly AnyRow[]): string {
  if (!layoutOf(table.columns).hasBytes) return JSON.stringify(rows)
  return JSON.stringify(rows, function (this: AnyRow, key, value) {
    const given = this[key]
    return Buffer.isBuffer(given) ? `\\x${given.toString('hex')}` : value
  })
}

function quote(name: string): string {
  return `"${name.replaceAll('"', '""')}"`
}

/**
 * A frozen copy of `row`, exactly as it will come back from PostgreSQL. A row that was just put is
 * read from memory on one replica, and from the database on another one where a batch ended in
 * between. Both must see the same, down to the order of the keys in a JSON object.
 *
 * `before`: a stored row. Values that are equal to its own are not checked and copied again.
 */
export function storedRow(
  table: { readonly name: string; readonly columns: Readonly<Record<string, ColumnType>> },
  row: object,
  before?: AnyRow,
): AnyRow {
  const { columns, blankRow } = layoutOf(table.columns)
  const copy: Record<string, unknown> = { ...blankRow }
  for (const { name, type } of columns) {
    const value = (row as AnyRow)[name]
    if (value === null) continue
    const former = before?.[name]
    const stored = type !== 'bytea' && value === former ? value : storedValue(type, value, former)
    if (stored === undefined)
      assert(false, `${table.name}.${name} is a ${type}, not ${typeof value}`)
    copy[name] = stored
  }
  if (Object.keys(row).length !== columns.length)
    assert(false, `a row of ${table.name} has exactly its columns`)
  return Object.freeze(copy)
}

/** What follows from the columns of a table, and is needed for each of its rows. */
type Layout = {
  readonly columns: readonly { readonly name: string; readonly type: ColumnType }[]
  /** V8 makes a hash table of an object that gets 20 properties one by one. That is six times as large. */
  readonly blankRow: AnyRow
  readonly hasBytes: boolean
}

const layouts = new WeakMap<AnyTable['columns'], Layout>()

function layoutOf(types: AnyTable['columns']): Layout {
  const known = layouts.get(types)
  if (known !== undefined) return known
  const columns = Object.entries(types).map(([name, type]) => ({ name, type }))
  const blankRow = Object.fromEntries(columns.map(({ name }) => [name, null]))
  const layout = { columns, blankRow, hasBytes: columns.some(({ type }) => type === 'bytea') }
  layouts.set(types, layout)
  return layout
}

/** Undefined if the value is not of this type. */
function storedValue(type: ColumnType, value: unknown, before: unknown): unknown {
  switch (type) {
    case 'text':
      return typeof value === 'string' ? storableText(value) : undefined
    case 'bigint':
      return Number.isSafeInteger(value) ? value : undefined
    case 'integer':
      return typeof value === 'number' && value === (value | 0) ? value : undefined
    case 'boolean':
      return typeof value === 'boolean' ? value : undefined
    case 'bytea':
      return value instanceof Uint8Array ? Buffer.from(value) : undefined
    case 'jsonb':
      if (value === undefined) return undefined
      return hasSameEntries(value, before) ? before : storedJson(value)
  }
}

/** Whether `value` is a shallow copy of a stored object, as `{ ...before }` is. */
function hasSameEntries(value: unknown, before: unknown): boolean {
  if (!isPlainObject(value) || !isPlainObject(before)) return false
  for (const key in before) if (value[key] !== before[key]) return false
  return Object.keys(value).length === Object.keys(before).length
}

const isPlainObject = (value: unknown): value is AnyRow =>
  typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype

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
  const copy: Record<string, unknown> = {}
  for (const key of inJsonbOrder(Object.keys(value))) {
    const item = (value as AnyRow)[key]
    if (item === undefined) continue
    // An assignment would set the prototype.
    if (key !== '__proto__') copy[key] = storedJson(item)
    else Object.defineProperty(copy, key, { value: storedJson(item), enumerable: true })
  }
  return Object.freeze(copy)
}

/** By their first key. Most objects have one of a few shapes, and sorting takes the time. */
const shapes = new Map<string, { readonly keys: string[]; readonly sorted: string[] }[]>()
const shapesMax = { firstKeys: 256, each: 8 }

function inJsonbOrder(keys: string[]): readonly string[] {
  const [first = ''] = keys
  const similar = shapes.get(first) ?? []
  for (const shape of similar) {
    const isSame =
      shape.keys.length === keys.length && shape.keys.every((key, n) => key === keys[n])
    if (isSame) return shape.sorted
  }
  const sorted = keys.map(storableText).sort(byJsonbOrder)
  if (shapes.size >= shapesMax.firstKeys) shapes.clear()
  shapes.set(first, [{ keys, sorted }, ...similar].slice(0, shapesMax.each))
  return sorted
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
