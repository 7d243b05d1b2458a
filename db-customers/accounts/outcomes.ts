/**
 * What commands return of an account. Results are stored with the request id, so they are JSON,
 * list their columns, and contain no password hash.
 */
import { columnsOf } from '../../replication/state-machine/results.ts'
import type { AccountRow } from './tables.ts'

const accountColumns = [
  'role',
  'id',
  'username',
  'username_key',
  'name',
  'items_purchased',
  'created_at_ms',
] as const

/** Without the last four if they are as usual. An old log entry must give its old result. */
export type AccountView = Pick<AccountRow, (typeof accountColumns)[number]> &
  Partial<Pick<AccountRow, 'tier' | 'standing' | 'deletion' | 'hidden'>>

export function accountView(account: AccountRow): AccountView {
  const { tier, standing, deletion, hidden } = account
  return {
    ...columnsOf(account, accountColumns),
    ...(tier !== 'standard' && { tier }),
    ...(standing && { standing }),
    ...(deletion && { deletion }),
    ...(hidden && { hidden }),
  }
}
