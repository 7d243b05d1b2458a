/** Refuses what a suspended account, or one that is being deleted, may not begin. */
import { type Outcome, refuse } from '../../common/errors.ts'
import { restrictionOf } from '../../common/office/standing.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { accountAt, type Role } from './tables.ts'

/** ACCOUNT_RESTRICTED. Undefined: the account of this session may trade. */
export async function refuseRestricted(
  { role, account_id }: { readonly role: Role; readonly account_id: number },
  tables: TableSession,
): Promise<Outcome<never> | undefined> {
  const { standing, deletion } = await accountAt(role, account_id, tables)
  const message = restrictionOf({ standing: standing?.state ?? '', deletion: deletion ?? '' })
  return message === undefined ? undefined : refuse('ACCOUNT_RESTRICTED', { message })
}
