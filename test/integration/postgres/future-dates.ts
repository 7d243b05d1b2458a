/** Finds dates in any column, so that a new one cannot be forgotten when the date is set back. */
import type { ClientBase } from 'pg'

/** These count in group time. */
const ofGroupTime = ['clock', 'group_time', 'results', 'changes', 'feed']

/** The columns that have a later Unix time in ms, also within JSON, as `table.column`. */
export async function datesAfter(client: ClientBase, unixMs: number): Promise<string[]> {
  const tables = await client.query("SELECT tablename FROM pg_tables WHERE schemaname = 'state'")
  const found = new Set<string>()
  for (const { tablename } of tables.rows.filter((one) => !ofGroupTime.includes(one.tablename))) {
    const { rows } = await client.query(`SELECT * FROM state.${tablename}`)
    for (const [column, value] of rows.flatMap((row) => Object.entries(row))) {
      const times = JSON.stringify(value).match(/(?<![\w-])1\d{12}\b/g) ?? []
      if (times.some((time) => Number(time) > unixMs)) found.add(`${tablename}.${column}`)
    }
  }
  return [...found]
}
