/** Which rows the commands of a batch need, so that they are loaded together. */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { prefetchWith, type RowKeys } from '../../replication/state-machine/prefetch.ts'
import type { CustomersCommand } from '../commands/command.ts'
import { accountKey, addressKey } from '../purchases/activity.ts'
import {
  accounts,
  activity,
  attempts,
  carts,
  purchases,
  type Role,
  savedCarts,
  sessions,
  usernames,
} from '../tables.ts'
import { accountCreationKey, failedLoginKeys } from './attempts.ts'

export const prefetch = prefetchWith<CustomersCommand>({ addNamed, addFound })

function addNamed(command: CustomersCommand, keys: RowKeys): void {
  if ('tokenHash' in command) {
    const key = { token_hash: command.tokenHash }
    keys.add(sessions, key)
    keys.add(carts, key)
  }
  if ('purchaseId' in command) keys.add(purchases, { id: command.purchaseId })
  switch (command.type) {
    case 'createAccount':
      keys.add(counters, { name: command.role })
      keys.add(usernames, { role: command.role, username_key: command.usernameKey })
      if (command.address !== '') keys.add(attempts, accountCreationKey(command.address))
      break
    case 'recordFailedLogin':
      keys.add(attempts, ...failedLoginKeys(command))
      break
    case 'openPurchase':
      keys.add(counters, { name: 'purchase' })
      if (command.address) keys.add(activity, addressKey(command.address))
      break
    default:
  }
}

async function addFound(
  command: CustomersCommand,
  keys: RowKeys,
  tables: TableSession,
): Promise<void> {
  const addAccount = (role: Role, id: number): void => {
    keys.add(accounts, { role, id })
    if (role === 'buyer') keys.add(savedCarts, { buyer_id: id })
  }
  if (command.type === 'createSession') addAccount(command.role, command.accountId)
  else if ('tokenHash' in command) {
    const session = await tables.get(sessions, { token_hash: command.tokenHash })
    if (session !== undefined) addAccount(session.role, session.account_id)
    if (session && command.type === 'openPurchase')
      keys.add(activity, accountKey(session.account_id))
  }
  if ('purchaseId' in command) {
    const purchase = await tables.get(purchases, { id: command.purchaseId })
    if (purchase === undefined) return
    addAccount('buyer', purchase.buyer_id)
    keys.add(carts, { token_hash: purchase.token_hash })
  }
}
