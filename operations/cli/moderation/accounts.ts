/** The commands of `./agora accounts`. */
import { Argument, type Command } from 'commander'
import type { AccountRole } from '../../../common/office/standing.ts'
import * as requests from '../../../office/api/requests.ts'
import { accountColumns, foundAccountColumns } from '../../../office/cli/columns.ts'
import type { Connection } from '../../../office/cli/connection.ts'
import { type ListFlags, printList, readList, sayLeftOut } from '../../../office/cli/print.ts'
import { deleteAccount, recoverAccount } from '../../../office/work/account-changes.ts'
import { getAccount, listAccounts } from '../../../office/work/account-views.ts'
import { readAccountPage } from '../../../office/work/accounts.ts'
import { findTyped } from '../../../office/work/find.ts'
import { acceptName, listLookAlikes } from '../../../office/work/look-alikes.ts'
import { checked } from '../../../office/work/office.ts'
import {
  approveAccount,
  refuseAccount,
  reinstateAccount,
  suspendAccount,
} from '../../../office/work/standing.ts'
import { addDeclared, addListCommand, addOfficeCommand, connected } from '../flags.ts'

export function addCommands(group: Command): void {
  addDeclared(group, suspendAccount, reinstateAccount, recoverAccount, listAccounts)
  addDeclared(group, approveAccount, refuseAccount, listLookAlikes, acceptName)
  addOfficeCommand(group, 'find <text>', 'find accounts by a name, email address or id').action(
    connected(find),
  )
  addListCommand(group, 'list', 'list accounts, newest first')
    .addArgument(new Argument('<role>').choices(['seller', 'buyer']))
    .option('--suspended', 'only the suspended ones')
    .action(connected(list))
  addDeclared(group, getAccount, deleteAccount)
}

async function find(connection: Connection, text: string): Promise<void> {
  const found = await findTyped(connection, text)
  const list = { items: found.accounts, cursor: null }
  printList(connection, list, foundAccountColumns(list.items), 'No account was found.')
  sayLeftOut(found)
}

async function list(
  connection: Connection,
  role: AccountRole,
  flags: ListFlags & { readonly suspended?: boolean },
): Promise<void> {
  const which = flags.suspended ? 'suspended' : 'all'
  const found = await readList(flags, (page) =>
    readAccountPage(connection.call(), checked(requests.accounts, { ...page, role, which })),
  )
  const whenEmpty = flags.suspended ? `No ${role} is suspended.` : `There are no ${role}s.`
  printList(connection, found, accountColumns, whenEmpty)
}
