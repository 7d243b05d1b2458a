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

type Group = TableChanges & { readonly put: AnyRow[]; readonly removed: AnyRow[] }

/** The changes of each statement. There is at least one, and a row is never divided. */
export function writeParts(changed: readonly ChangedTable[]): TableChanges[][] {
  let part: Group[] = []
  const parts = [part]
  let partBytes = 0
  for (const { table, rows } of changed) {
    let group: Group | undefined
    for (const one of rows) {
      const { kept, row, bytes } = withoutKept(table, one)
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
  one === other || one.join() === other.join()

const none: readonly string[] = []

/** Large values that have not changed stay where they are. An empty text stands in for each. */
function withoutKept(table: AnyTable, { row, stored, bytes }: ChangedRow) {
  if (bytes < largeBytes || row === undefined || stored === undefined) {
    return { kept: none, row, bytes }
  }
  const kept = Object.keys(table.columns).filter(
    (column) =>
      row[column] === stored[column] &&
      !table.key.includes(column) &&
      rowBytes(row[column]) >= largeBytes,
  )
  const sent = { ...row }
  for (const column of kept) sent[column] = ''
  return { kept, row: sent, bytes: rowBytes(sent) }
}
