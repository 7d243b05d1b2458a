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
 * Whether the same statement may succeed later without a repair. SQLSTATE: 08 connection, 25006
 * standby, 25P03 idle in a transaction, 3D000 no such database, 40 rollback, 53 resources, 57
 * operator. An error of a broken connection has no SQLSTATE and no name.
 */
export function isPassing(error: unknown): error is Error {
  if (error instanceof DatabaseError)
    return /^(08|25006|25P03|3D000|40|53|57)/.test(error.code ?? '08')
  if (error instanceof UnusableDatabase) return true
  return error instanceof Error && ['Error', 'AggregateError'].includes(error.name)
}

/** PostgreSQL's source files that work on files and their pages. An error names its source file. */
const storageSources =
  /^(md|smgr|fd|buffile|bufmgr|bufpage|slru|xlog\w*|dsm_impl|relmapper|heaptoast|nbt\w+)\.c$/

/**
 * Whether PostgreSQL cannot use its files: they are protected, missing or damaged, or the disk fails.
 * SQLSTATE: 42501 no permission (also a read-only file system), 58 input and output, F0 settings,
 * XX001 and XX002 damage. A folder in a file's place gives 42809, and rarer errors of the system give
 * XX000. Wrong SQL can cause these two as well, so their source decides.
 */
export function isFileTrouble(error: unknown): boolean {
  if (!(error instanceof DatabaseError)) return false
  const code = codeOf(error)
  if (code === '42809' || code === 'XX000') return storageSources.test(error.file ?? '')
  return /^(42501|58|F0|XX00[12])/.test(code)
}

/** Whether stored bytes are wrong. SQLSTATE XX001 is data_corrupted, and XX002 index_corrupted. */
export function isCorruption(error: unknown): error is DatabaseError {
  return error instanceof DatabaseError && (error.code === 'XX001' || error.code === 'XX002')
}

/** Whether the program is at fault, provided that the connection still works. 55P03 is a lock. */
export function isBug(error: unknown): boolean {
  if (!(error instanceof DatabaseError)) return true
  return !isPassing(error) && !isFileTrouble(error) && codeOf(error) !== '55P03'
}
