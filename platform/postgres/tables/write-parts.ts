/** Divides changed rows among statements of a bounded size, and leaves out what need not be sent. */
import { rowBytes } from './row-bytes.ts'
import type { AnyRow, AnyTable, TableChanges } from './table-sql.ts'

export type ChangedRow = {
  /** Undefined: it is removed. */
  readonly row: AnyRow | undefined
  readonly key: AnyRow
  readonly bytes: number
  /** What the database has, if it is known to have the row. */
  readonly stored?: AnyRow | undefined
}

export type ChangedTable = { readonly table: AnyTable; readonly rows: readonly ChangedRow[] }

/** A statement is built in one go, and is in memory several times over, here and in PostgreSQL. */
export const statementBytesMax = 2 * 2 ** 20
/** PostgreSQL compresses a value of about this size, and stores it apart from its row. */
const largeBytes = 2_000
/** More than the commands of a usual batch change in one table. */
const manyRows = 200

type Group = TableChanges & { readonly put: AnyRow[]; readonly removed: AnyRow[] }

/** The changes of each statement. There is at least one, and a row is never divided. */
export function writeParts(changed: readonly ChangedTable[]): TableChanges[][] {
  let part: Group[] = []
  const parts = [part]
  let partBytes = 0
  for (const { table, rows } of changed) {
    let group: Group | undefined
    for (const one of rows) {
      const sent = withoutKept(table, one, rows.length >= manyRows)
      if (sent === undefined) continue
      const { kept, row, bytes } = sent
      if (partBytes > 0 && partBytes + bytes > statementBytesMax) {
        part = []
        parts.push(part)
        partBytes = 0
        group = undefined
      }
      partBytes += bytes
      if (group === undefined || !isSame(group.kept, kept)) group = groupIn(part, table, kept)
      if (row === undefined) group.removed.push(one.key)
      else group.put.push(row)
    }
  }
  return parts
}

function groupIn(part: Group[], table: AnyTable, kept: readonly string[]): Group {
  const present = part.find((group) => group.table === table && isSame(group.kept, kept))
  if (present !== undefined) return present
  const made: Group = { table, kept, put: [], removed: [] }
  part.push(made)
  return made
}

const isSame = (one: readonly string[], other: readonly string[]): boolean =>
  one.length === other.length && one.every((column, place) => column === other[place])

const none: readonly string[] = []

/**
 * Values that have not changed stay where they are: large ones, and all if the rows are many. Each
 * choice of columns is another statement to plan, so a few small rows are sent whole. Undefined: nothing
 * has changed.
 */
function withoutKept(table: AnyTable, { row, stored, bytes }: ChangedRow, areMany: boolean) {
  const whole = { kept: none, row, bytes }
  if (row === undefined || stored === undefined || (!areMany && bytes < largeBytes)) return whole
  const kept: string[] = []
  const sent: Record<string, unknown> = {}
  for (const column in table.columns) {
    const value = row[column]
    const isKept = value === stored[column] && (areMany || rowBytes(value) >= largeBytes)
    if (isKept && !table.key.includes(column)) kept.push(column)
    else sent[column] = value
  }
  const isAllKept = Object.keys(sent).length === table.key.length
  return isAllKept ? undefined : { kept, row: sent, bytes: rowBytes(sent) }
}
