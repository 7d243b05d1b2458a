/**
 * Erases what identifies the holder of an account from the rows of this group. Its id, its
 * purchases and their amounts stay. A new table with personal data needs a line here.
 */
import { DELETED_NAME } from '../../common/office/standing.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { dropMailsOf } from '../../replication/mail/rows.ts'
import { type AccountRow, accounts, attempts, usernames } from '../accounts/tables.ts'
import { addresses } from '../addresses/tables.ts'
import { savedCarts } from '../carts/tables.ts'
import { emails, outbox } from '../mail/tables.ts'
import { actions } from '../office/tables.ts'
import { purchases } from '../purchases/tables.ts'
import { itemReports } from '../reports/tables.ts'
import { accountKey } from '../screening/activity.ts'
import { activity } from '../screening/tables.ts'
import { removeSession, sessionsOfAccount } from '../sessions/rows.ts'

type Erasure = readonly [table: { readonly name: string }, sql: string]

/** $1: the role, $2: the id. */
const ofAnyAccount: readonly Erasure[] = [
  [emails, 'DELETE FROM state.emails WHERE role = $1 AND account_id = $2'],
  [outbox, 'DELETE FROM state.outbox WHERE role = $1 AND account_id = $2'],
  [actions, "UPDATE state.actions SET note = '' WHERE role = $1 AND account_id = $2"],
]

/** $1: the id. The feed shows neither the facts of a purchase, with its IP address, nor the note. */
const ofBuyers: readonly Erasure[] = [
  [addresses, 'DELETE FROM state.addresses WHERE buyer_id = $1'],
  [savedCarts, 'DELETE FROM state.saved_carts WHERE buyer_id = $1'],
  [itemReports, 'DELETE FROM state.item_reports WHERE buyer_id = $1'],
  [
    purchases,
    `UPDATE state.purchases SET facts = NULL, screening = screening || '{"note": ""}'
     WHERE buyer_id = $1`,
  ],
]

const failedLoginsSql = `
  DELETE FROM state.attempts
  WHERE kind = 'login_failed_for_username' AND role = $1 AND username_key = $2`

/** What is left of the names of an account. */
export function erasedNames(id: number): Pick<AccountRow, 'username' | 'username_key' | 'name'> {
  return { username: `deleted-${id}`, username_key: '', name: DELETED_NAME }
}

/** The username is free afterwards. */
export async function eraseRows(account: AccountRow, tables: TableSession): Promise<void> {
  const { role, id, username_key } = account
  for (const [table, sql] of ofAnyAccount) await tables.execute(sql, [role, id], [table])
  if (role === 'buyer') {
    for (const [table, sql] of ofBuyers) await tables.execute(sql, [id], [table])
    tables.remove(activity, accountKey(id))
  }
  await tables.execute(failedLoginsSql, [role, username_key], [attempts])
  await dropMailsOf(account, tables)
  for (const one of await sessionsOfAccount({ role, account_id: id }, tables)) {
    removeSession(one, tables)
  }
  tables.remove(usernames, { role, username_key })
  const erased = { ...erasedNames(id), password_hash: '', standing: null }
  tables.put(accounts, { ...account, ...erased, deletion: 'erasing' })
}
