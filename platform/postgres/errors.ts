import { DatabaseError } from 'pg'

/** The server does not fit DATABASE_URL, or Agora. The message says what the operator must change. */
export class UnusableDatabase extends Error {
  override readonly name = 'UnusableDatabase'
}

/** The SQLSTATE, or the code of an error of Node. Empty if there is none. */
export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : ''
}

/**
 * Whether the same statement may succeed later. If not, it is a bug. SQLSTATE: 08 connection, 25006
 * standby, 25P03 idle in a transaction, 3D000 no such database, 40 rollback, 53 resources, 57
 * operator. An error of a broken connection has no SQLSTATE and no name.
 */
export function isPassing(error: unknown): error is Error {
  if (error instanceof DatabaseError)
    return /^(08|25006|25P03|3D000|40|53|57)/.test(error.code ?? '08')
  if (error instanceof UnusableDatabase) return true
  return error instanceof Error && ['Error', 'AggregateError'].includes(error.name)
}

/**
 * Whether the program is at fault, provided that the connection still works. SQLSTATE, besides those
 * above: 55P03 a lock, 58 input and output, XX001 and XX002 damaged files.
 */
export function isBug(error: unknown): boolean {
  if (!(error instanceof DatabaseError)) return true
  return !isPassing(error) && !/^(55P03|58|XX00[12])/.test(codeOf(error))
}
