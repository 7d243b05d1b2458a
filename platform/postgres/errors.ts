import { DatabaseError } from 'pg'

/**
 * Whether the same statement may succeed later. If not, it is a bug. SQLSTATE: 08 connection, 25006
 * standby, 25P03 idle in a transaction, 3D000 no such database, 40 rollback, 53 resources, 57
 * operator. An error of a broken connection has no SQLSTATE and no name.
 */
export function isPassing(error: unknown): error is Error {
  if (error instanceof DatabaseError)
    return /^(08|25006|25P03|3D000|40|53|57)/.test(error.code ?? '08')
  return error instanceof Error && ['Error', 'AggregateError'].includes(error.name)
}
