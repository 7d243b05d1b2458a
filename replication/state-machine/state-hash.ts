/**
 * Hashes each table of schema `state`, or ranges of their rows. Replicas at the same position get
 * the same hashes: consistency checks and tests compare them.
 *
 * A table's hash is its number of rows and the exclusive or of the rows' hashes. That needs no
 * order, so no sort and no memory. Each row contains its key, so no two rows cancel each other
 * out.
 */
import { createHash } from 'node:crypto'
import type { ClientBase } from 'pg'

export type StateReport = {
  /** Of the tables, their columns and the hash. Only equal shapes can be compared. */
  readonly shape: string
  /** By table. */
  readonly hashes: Readonly<Record<string, string>>
}

/** The values of a primary key's columns, as text. */
type Key = readonly string[]

/** Rows of a table by their primary key. Without a bound, it is open at that end. */
export type KeyRange = {
  readonly table: string
  readonly after?: Key | undefined
  readonly upTo?: Key | undefined
}

/** Rows as they were when it was opened. */
export type StateSnapshot = {
  readonly connection: ClientBase
  readonly tables: readonly StateTable[]
  /** At most one for each table. Undefined: all rows. */
  readonly ranges: readonly KeyRange[] | undefined
}

/** Hashes by table. */
export async function stateHash(connection: ClientBase): Promise<Readonly<Record<string, string>>> {
  const snapshot = await openSnapshot(connection)
  try {
    return (await hashSnapshot(snapshot)).hashes
  } finally {
    await closeSnapshot(snapshot)
  }
}

/** Begins a transaction on the connection. The caller must end it with closeSnapshot(). */
export async function openSnapshot(
  connection: ClientBase,
  ranges?: readonly KeyRange[],
): Promise<StateSnapshot> {
  const tables = await tablesOfState(
    connection,
    ranges?.map(({ table }) => table),
  )
  const names = tables.map(({ name }) => `state.${connection.escapeIdentifier(name)}`)
  // Locked first: to an older snapshot, a table that is truncated by the install of another
  // member's state would seem empty.
  const lock = names.length === 0 ? '' : `LOCK TABLE ${names.join(', ')} IN ACCESS SHARE MODE;`
  // The same row must have the same text on every server.
  await connection.query(
    `BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY;
     SET LOCAL timezone = 'UTC'; SET LOCAL datestyle = 'ISO, YMD';
     SET LOCAL intervalstyle = 'iso_8601'; SET LOCAL bytea_output = 'hex';
     SET LOCAL extra_float_digits = 1; SET LOCAL search_path = pg_catalog;
     ${lock}
     SELECT`,
  )
  // The transaction's snapshot is taken at its first query, which is that SELECT.
  return { connection, tables, ranges }
}

export async function hashSnapshot(snapshot: StateSnapshot): Promise<StateReport> {
  const { connection, tables, ranges } = snapshot
  const hashes: Record<string, string> = {}
  for (const table of tables) {
    const range = ranges?.find((one) => one.table === table.name)
    hashes[table.name] = await hashOf(connection, table, range)
  }
  return { shape: shapeOf(snapshot), hashes }
}

export async function closeSnapshot({ connection }: StateSnapshot): Promise<void> {
  await connection.query('ROLLBACK')
}

/** The names of columns are quoted. */
export type StateTable = {
  readonly name: string
  /** By name, because replicas may have added their columns in a different order. */
  readonly columns: readonly string[]
  /** Those of type bytea. */
  readonly binary: readonly string[]
  /** Those of the primary key, in its order. */
  readonly key: readonly string[]
}

/** Ordered by name. Without `names`: all. */
export async function tablesOfState(
  connection: Pick<ClientBase, 'query'>,
  names?: readonly string[],
): Promise<StateTable[]> {
  const { rows } = await connection.query(
    `SELECT c.relname AS name,
            array_agg(quote_ident(a.attname) ORDER BY a.attname COLLATE "C") AS columns,
            array_agg(quote_ident(a.attname)) FILTER (WHERE a.atttypid = 'bytea'::regtype) AS binary,
            array_agg(quote_ident(a.attname) ORDER BY array_position(p.conkey, a.attnum))
              FILTER (WHERE a.attnum = ANY (p.conkey)) AS key
     FROM pg_class c
     JOIN pg_attribute a ON a.attrelid = c.oid AND a.attnum > 0 AND NOT a.attisdropped
     LEFT JOIN pg_constraint p ON p.conrelid = c.oid AND p.contype = 'p'
     WHERE c.relnamespace = 'state'::regnamespace AND c.relkind = 'r'
       AND ($1::name[] IS NULL OR c.relname = ANY ($1))
     GROUP BY c.relname ORDER BY c.relname COLLATE "C"`,
    [names],
  )
  return rows.map(({ name, columns, binary, key }) => ({
    name,
    columns,
    binary: binary ?? [],
    key: key ?? [],
  }))
}

/** A condition on the table `r`, with its parameters. */
export function withinRange(
  { key }: StateTable,
  { after, upTo }: Omit<KeyRange, 'table'>,
): { readonly sql: string; readonly values: string[] } {
  const values: string[] = []
  const columns = key.map((column) => `r.${column}`).join(', ')
  const bound = (operator: string, at: Key | undefined): string =>
    at ? `(${columns}) ${operator} (${at.map((one) => `$${values.push(one)}`).join(', ')})` : 'true'
  return { sql: `${bound('>', after)} AND ${bound('<=', upTo)}`, values }
}

/** To be raised when the way of hashing changes. */
const hashVersions = { whole: 1, ranges: 2 }

function shapeOf({ tables, ranges }: StateSnapshot): string {
  const text = JSON.stringify(
    ranges === undefined
      ? [hashVersions.whole, tables.map(({ name, columns }) => [name, columns])]
      : [hashVersions.ranges, tables.map(({ name, columns, key }) => [name, columns, key])],
  )
  return createHash('sha256').update(text).digest('hex').slice(0, 16)
}

async function hashOf(
  connection: ClientBase,
  table: StateTable,
  range: KeyRange | undefined,
): Promise<string> {
  // Turning bytes into text costs several times as much as hashing them. But the hash of a whole
  // table must stay the one that older versions compute.
  const isDigested = (column: string): boolean =>
    range !== undefined && table.binary.includes(column)
  const fields = table.columns.map((one) => (isDigested(one) ? `md5(r.${one})` : `r.${one}`))
  const within = withinRange(table, range ?? {})
  const { rows } = await connection.query(
    `SELECT count(*) || ':' ||
            coalesce(bit_xor(('x' || md5(ROW(${fields.join(', ')})::text))::bit(128))::text, '') AS hash
     FROM state.${connection.escapeIdentifier(table.name)} r WHERE ${within.sql}`,
    within.values,
  )
  const [count = '', bits = ''] = String(rows[0].hash).split(':')
  const digest = bits === '' ? '' : BigInt(`0b${bits}`).toString(16).padStart(32, '0')
  return `${count}:${digest}`
}
