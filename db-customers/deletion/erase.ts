/**
 * Erases what identifies the holder of an account from the rows of this group. Its id, its
 * purchases and their amounts stay. A new table with personal data needs a line here.
 */
import { DELETED_NAME } from '../../common/office/standing.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { mailsOfAccount } from '../../replication/mail/rows.ts'
import { type BulkChange, changeSome } from '../../replication/state-machine/steps.ts'
import { type AccountRow, accounts, attempts, lastLogins, usernames } from '../accounts/tables.ts'
import { notes } from '../addresses/notes.ts'
import { addresses } from '../addresses/tables.ts'
import { savedCarts } from '../carts/tables.ts'
import { emailKey } from '../mail/rows.ts'
import { signUpOf } from '../mail/sign-ups.ts'
import { emails, formerEmails, outbox, signUps } from '../mail/tables.ts'
import { actions } from '../office/tables.ts'
import { purchases } from '../purchases/tables.ts'
import { itemReports } from '../reports/tables.ts'
import { accountKey } from '../screening/activity.ts'
import { activity } from '../screening/tables.ts'
import { removeSession, sessionsOfAccount } from '../sessions/rows.ts'
import { eraseShop } from '../shops/calls.ts'

/** $1: the role, $2: the id. */
const ofAnyAccount: readonly BulkChange[] = [
  { table: emails, where: 'role = $1 AND account_id = $2' },
  { table: formerEmails, where: 'role = $1 AND account_id = $2' },
  { table: outbox, where: 'role = $1 AND account_id = $2' },
  { table: actions, where: "role = $1 AND account_id = $2 AND note <> ''", set: "note = ''" },
  mailsOfAccount,
]

/** $1: the id. The feed shows neither the facts of a purchase, with its IP address, nor the note. */
const ofBuyers: readonly BulkChange[] = [
  { table: addresses, where: 'buyer_id = $1' },
  { table: lastLogins, where: 'buyer_id = $1' },
  { table: notes, where: 'buyer_id = $1' },
  { table: savedCarts, where: 'buyer_id = $1' },
  { table: itemReports, where: 'buyer_id = $1' },
  {
    table: purchases,
    where: `buyer_id = $1 AND (facts IS NOT NULL OR NOT screening @> '{"note": ""}')`,
    set: `facts = NULL, screening = screening || '{"note": ""}'`,
  },
]

/** If one step does not reach them all, the others end with their windows (sweep.ts). */
const failedLogins: BulkChange = {
  table: attempts,
  where: "kind = 'login_failed_for_username' AND role = $1 AND username_key = $2",
}

/** What is left of the names of an account. */
export function erasedNames(id: number): Pick<AccountRow, 'username' | 'username_key' | 'name'> {
  return { username: `deleted-${id}`, username_key: '', name: DELETED_NAME }
}

/** Erases some of the rows that an account may have any number of. False: none was left. */
export async function eraseMore({ role, id }: AccountRow, tables: TableSession): Promise<boolean> {
  let erased = 0
  for (const rows of ofAnyAccount) erased += (await changeSome(rows, [role, id], tables)).changed
  for (const rows of role === 'buyer' ? ofBuyers : []) {
    erased += (await changeSome(rows, [id], tables)).changed
  }
  return erased > 0
}

/** The username is free afterwards. A long history needs eraseMore(), too. */
export async function eraseRows(account: AccountRow, tables: TableSession): Promise<void> {
  const { role, id, username_key } = account
  const signUp = await signUpOf(await tables.get(emails, emailKey(account)), tables)
  if (signUp) tables.remove(signUps, signUp)
  await eraseMore(account, tables)
  if (role === 'buyer') tables.remove(activity, accountKey(id))
  else await eraseShop(id, tables)
  await changeSome(failedLogins, [role, username_key], tables)
  for (const one of await sessionsOfAccount({ role, account_id: id }, tables)) {
    removeSession(one, tables)
  }
  tables.remove(usernames, { role, username_key })
  const erased = { ...erasedNames(id), password_hash: '', standing: null }
  tables.put(accounts, { ...account, ...erased, deletion: 'erasing' })
}
