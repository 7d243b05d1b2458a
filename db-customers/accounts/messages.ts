/**
 * Accounts as messages of customers.proto. The return types name every field, so a new one that is
 * missing here does not compile.
 */
import type { Account__Output, AccountReply__Output } from '../gen/index.ts'
import type { AccountView } from './outcomes.ts'

export function accountMessage(account: AccountView): Account__Output {
  return {
    id: account.id,
    role: account.role === 'seller' ? 'SELLER' : 'BUYER',
    username: account.username,
    name: account.name,
    itemsPurchased: account.items_purchased,
    createdAtMs: account.created_at_ms,
    tier: account.tier ?? 'standard',
  }
}

export function accountReply(account: AccountView, replayed = false): AccountReply__Output {
  return { account: accountMessage(account), replayed }
}
