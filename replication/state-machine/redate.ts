/**
 * Gives the present date to whatever is dated in the future, after the date was set back. No date
 * passes another one by that, so lists keep their order, and new rows follow the old ones.
 */
import type { Table, TableSession } from '../../platform/postgres/tables/tables.ts'

/** Where a table has dates, in Unix ms. */
type Dates<Column extends string> = {
  readonly columns?: readonly Column[]
  /** Keys of the object in a jsonb column, or of each object in its array. */
  readonly inJson?: { readonly [Name in Column]?: readonly string[] }
  /** Columns with a deadline, each with that of `columns` from which it is counted. */
  readonly deadlines?: { readonly [Name in Column]?: Column }
}

export type Redating = (tables: TableSession, dateMs: number) => Promise<unknown>

export function redating<Row extends object, Key extends keyof Row & string>(
  table: Table<Row, Key>,
  { columns = [], inJson = {}, deadlines = {} }: Dates<NoInfer<keyof Row & string>>,
): Redating {
  const ofJson = Object.entries(inJson) as [string, readonly string[]][]
  const changes = [
    ...columns.map((name) => `${name} = ${name} - greatest(${name} - $1::bigint, 0)`),
    ...Object.entries(deadlines).map(
      ([name, start]) => `${name} = ${name} - greatest(${start} - $1::bigint, 0)`,
    ),
    ...ofJson.map(([name, keys]) => `${name} = ${redatedJson(name, keys)}`),
  ]
  const conditions = [
    ...columns.map((name) => `${name} > $1::bigint`),
    ...ofJson.map(([name, keys]) => hasFutureDate(name, keys)),
  ]
  const sql = `UPDATE ${table.name} SET ${changes.join(', ')} WHERE ${conditions.join(' OR ')}`
  return (tables, dateMs) => tables.execute(sql, [dateMs], [table])
}

/** For a deadline whose beginning is not stored: it is at most `lastsMaxMs` away afterwards. */
export function limiting<Row extends object, Key extends keyof Row & string>(
  table: Table<Row, Key>,
  column: NoInfer<keyof Row & string>,
  lastsMaxMs: number,
): Redating {
  const sql = `UPDATE ${table.name} SET ${column} = $1 WHERE ${column} > $1`
  return (tables, dateMs) => tables.execute(sql, [dateMs + lastsMaxMs], [table])
}

/** A path looks into an array by itself. */
function hasFutureDate(column: string, keys: readonly string[]): string {
  const filter = keys.map((key) => `@.${key} > $now`).join(' || ')
  return `jsonb_path_exists(${column}, '$ ? (${filter})', jsonb_build_object('now', $1::bigint))`
}

function redatedJson(column: string, keys: readonly string[]): string {
  const redated = (object: string): string => `
    ${object} || (
      SELECT coalesce(jsonb_object_agg(field.key, $1::bigint), '{}') FROM jsonb_each(${object}) AS field
      WHERE field.key = ANY ('{${keys.join()}}') AND field.value > to_jsonb($1::bigint)
    )`
  return `
    CASE
      WHEN ${hasFutureDate(column, keys)} IS NOT TRUE THEN ${column}
      WHEN jsonb_typeof(${column}) = 'object' THEN ${redated(column)}
      ELSE (
        SELECT jsonb_agg(${redated('element.object')} ORDER BY element.place)
        FROM jsonb_array_elements(${column}) WITH ORDINALITY AS element (object, place)
      )
    END`
}
