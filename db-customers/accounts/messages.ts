/**
 * Accounts as messages of customers.proto. The return types name every field, so a new one that is
 * missing here does not compile.
 */
import type { Account__Output, AccountKey__Output, AccountReply__Output } from '../gen/index.ts'
import type { AccountView } from './outcomes.ts'

export function accountKeyMessage({
  role,
  id,
}: Pick<AccountView, 'role' | 'id'>): AccountKey__Output {
  return { role: role === 'seller' ? 'SELLER' : 'BUYER', id }
}

export function accountMessage(account: AccountView): Account__Output {
  return {
    ...accountKeyMessage(account),
    username: account.username,
    name: account.name,
    itemsPurchased: account.items_purchased,
    createdAtMs: account.created_at_ms,
    tier: account.tier ?? 'standard',
    standing: account.standing?.state ?? 'active',
    standingReason: account.standing?.reason ?? '',
    deletion: account.deletion ?? '',
    hiddenUntilMs: account.hidden?.untilMs ?? 0,
  }
}

export function accountReply(account: AccountView, replayed = false): AccountReply__Output {
  return { account: accountMessage(account), replayed }
}
