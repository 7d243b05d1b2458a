/** Accounts. Sellers and buyers have ids and usernames of their own. */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import type { ChangePassword, CreateAccount, SetTier } from '../commands/command.ts'
import { type AccountRow, accounts, attempts, usernames } from '../tables.ts'
import { countAttempt, currentCount, accountCreationKey } from './attempts.ts'
import { type AccountView, accountView, type SessionsEnded } from './outcomes.ts'
import { accountOf, liveSession, recordActivity, removeOtherSessions } from './sessions.ts'

/**
 * RATE_LIMITED (details: retryAfterMs), USERNAME_TAKEN. The limit counts accounts that were
 * created.
 */
export async function createAccount(
  body: CreateAccount,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<AccountView>> {
  const { role, address, limit } = body
  const counted = address !== '' && limit > 0
  if (counted) {
    const window = await tables.get(attempts, accountCreationKey(address))
    if (window !== undefined && currentCount(window, groupTimeMs) >= limit) {
      const retryAfterMs = window.window_ends_at_ms - groupTimeMs
      return refuse('RATE_LIMITED', {
        message: 'Too many accounts have been created from this address; try again later',
        details: { retryAfterMs },
      })
    }
  }
  const name = { role, username_key: body.usernameKey }
  if (await tables.get(usernames, name)) {
    return refuse('USERNAME_TAKEN', {
      message: `The username ${body.username} is taken; choose another one`,
    })
  }

  const account: AccountRow = {
    ...name,
    id: await nextNumber(role, tables),
    username: body.username,
    name: body.name,
    password_hash: body.passwordHash,
    items_purchased: 0,
    created_at_ms: groupTimeMs,
    tier: body.tier ?? 'standard',
  }
  tables.put(accounts, account)
  tables.put(usernames, { ...name, account_id: account.id })
  if (counted)
    await countAttempt(accountCreationKey(address), body.windowSeconds, tables, groupTimeMs)
  return succeed(accountView(account))
}

/**
 * Ends all other sessions. UNAUTHENTICATED, SESSION_EXPIRED. WRONG_PASSWORD when the password has
 * changed since it was checked.
 */
export async function changePassword(
  body: ChangePassword,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<SessionsEnded>> {
  const found = await liveSession(body, tables, groupTimeMs)
  if (!found.ok) return found
  const account = await accountOf(found.value, tables)
  if (account.password_hash !== body.checkedHash) return refuse('WRONG_PASSWORD')
  const ended = await removeOtherSessions(found.value, tables, groupTimeMs)
  recordActivity(found.value, tables, groupTimeMs)
  tables.put(accounts, { ...account, password_hash: body.passwordHash })
  return succeed({ ended })
}

/** It counts from the buyer's next purchase on. ACCOUNT_NOT_FOUND. */
export async function setTier(
  { accountId, tier }: SetTier,
  tables: TableSession,
): Promise<Outcome<AccountView>> {
  const buyer = await tables.get(accounts, { role: 'buyer', id: accountId })
  if (buyer === undefined) return refuse('ACCOUNT_NOT_FOUND')
  tables.put(accounts, { ...buyer, tier })
  return succeed(accountView({ ...buyer, tier }))
}
