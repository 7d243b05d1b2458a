/** Deletes or updates rows of which there can be any number, a few with each command. */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from './state-tables.ts'

export const CHANGED_AT_ONCE = 100

export type BulkChange = {
  readonly table: { readonly name: string; readonly key: readonly string[] }
  /** A condition in SQL. A row that is updated must no longer meet it. */
  readonly where: string
  /** Assignments in SQL. Without them, the rows are deleted. */
  readonly set?: string
}

/** Changes the rows with the lowest keys. `values`: for `$1`, `$2`, … of the change. */
export async function changeSome(
  { table, where, set }: BulkChange,
  values: readonly unknown[],
  tables: TableSession,
): Promise<{ readonly changed: number; readonly isDone: boolean }> {
  // Before 0.4.0, one command does all the work.
  const limit = (await isGroupAt('0.4.0', tables)) ? CHANGED_AT_ONCE : null
  const key = table.key.join(', ')
  // Materialized, or else the planner could walk the primary key through all rows of the table.
  const sql = `
    WITH found AS MATERIALIZED (SELECT ${key} FROM ${table.name} WHERE ${where})
    ${set === undefined ? `DELETE FROM ${table.name}` : `UPDATE ${table.name} SET ${set}`}
    WHERE (${key}) IN (SELECT ${key} FROM found ORDER BY ${key} LIMIT $${values.length + 1})
    RETURNING true`
  const { rows } = await tables.execute(sql, [...values, limit], [table])
  return { changed: rows.length, isDone: rows.length !== limit }
}
