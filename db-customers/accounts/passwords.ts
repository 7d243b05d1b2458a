/** Passwords. The servers hash and check them; this group keeps the hashes and counts failures. */
import type { Pool } from 'pg'
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { REQUEST_ID_LENGTH_MAX } from '../../common/ids.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command, type Context, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { Candidate, Credentials } from '../gen/index.ts'
import { notify } from '../mail/notices.ts'
import { signedUpSql, signedUpWithHashSql } from '../mail/sign-ups.ts'
import { recordActivity } from '../sessions/idle.ts'
import type { SessionsEnded } from '../sessions/outcomes.ts'
import { endsSessions } from '../sessions/lease.ts'
import {
  liveSession,
  prefetchHolder,
  prefetchSession,
  removeOtherSessions,
} from '../sessions/rows.ts'
import { countAttempt, failedLoginKeys, findAllowance } from './attempts.ts'
import { accountMessage } from './messages.ts'
import { accountAt, type AccountRow, accounts, attempts } from './tables.ts'

const login = z.object({
  role: field.role,
  usernameKey: field.usernameKey,
  address: field.clientAddress,
})

const passwordCheck = login.extend({
  /** Failed logins allowed in a window; 0: no limit. */
  limit: field.attemptLimit,
  /** Of the change of password that the check is for. Empty: for a login. */
  requestId: field.ascii(0, REQUEST_ID_LENGTH_MAX),
  /** It names the account instead of `usernameKey`, which then only names the count of failures. */
  email: field.email.or(z.literal('')),
  /** The password, salted with `email`. */
  signUpHash: field.ascii(0, 512).default(''),
})

const newPassword = field.provenSession.extend({ passwordHash: field.passwordHash })

export const passwordCalls = {
  getCredentials: query({
    callers: ['sellers', 'buyers'],
    shape: passwordCheck,
    answer: getCredentials,
  }),

  recordFailedLogin: command('recordFailedLogin', {
    callers: ['sellers', 'buyers'],
    shape: login.extend({ windowSeconds: field.windowSeconds }),
    prefetch: (body, keys) => keys.add(attempts, ...failedLoginKeys(body)),
    async apply(body, tables, groupTimeMs) {
      for (const key of failedLoginKeys(body)) {
        await countAttempt(key, body.windowSeconds, tables, groupTimeMs)
      }
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  changePassword: command('changePassword', {
    ...endsSessions,
    callers: ['sellers', 'buyers'],
    refusals: ['UNAUTHENTICATED', 'SESSION_EXPIRED', 'WRONG_PASSWORD'],
    shape: newPassword,
    prefetch: prefetchSession,
    prefetchFound: prefetchHolder,
    apply: changePassword,
    reply: ({ ended }, replayed) => ({ ended, replayed }),
  }),
}

const byUsernameSql = `
  SELECT accounts.* FROM state.usernames
  JOIN state.accounts ON accounts.role = usernames.role AND accounts.id = usernames.account_id
  WHERE usernames.role = $1 AND usernames.username_key = $2`

/** A login costs a hash for each. */
const HOLDERS_MAX = 8

const byEmailSql = `
  SELECT accounts.* FROM state.emails
  JOIN state.accounts ON accounts.role = emails.role AND accounts.id = emails.account_id
  WHERE emails.role = $1 AND lower(address) = lower($2 COLLATE "C")
  ORDER BY account_id DESC LIMIT ${HOLDERS_MAX}`

async function getCredentials(
  request: z.output<typeof passwordCheck>,
  source: ReadSource,
  { groupTimeMs }: Context,
): Promise<Credentials> {
  const { role, usernameKey, email, limit, requestId } = request
  const { pool } = source
  const named = await (email === ''
    ? selectRows<AccountRow>(pool, 'credentials', byUsernameSql, [role, usernameKey])
    : selectRows<AccountRow>(pool, 'credentials by address', byEmailSql, [role, email]))
  const account = named.length === 1 ? named[0] : undefined
  const signedUp = await findSignedUp(request, pool)
  const candidates = {
    holders: email === '' ? [] : named.map(candidate),
    signedUp: signedUp ? candidate(signedUp) : null,
  }
  const allowance = await findAllowance(source, failedLoginKeys(request), limit, groupTimeMs())
  // Last, because a change of password that is applied meanwhile also changes the account.
  const answered = requestId !== '' && (await isAnswered(pool, requestId))
  const found = account ? { found: true, ...candidate(account) } : { found: false }
  return { ...found, ...candidates, ...allowance, answered }
}

function candidate(account: AccountRow): Candidate {
  return { account: accountMessage(account), passwordHash: account.password_hash }
}

/** The cost and the salt of an encoded hash. */
const recipeOf = (hash: string): string => hash.slice(0, hash.lastIndexOf('$'))

/** If the operator has changed the cost or the secret, equal passwords no longer have equal hashes. */
async function findSignedUp(
  { email, signUpHash }: z.output<typeof passwordCheck>,
  pool: Pool,
): Promise<AccountRow | undefined> {
  if (signUpHash === '') return undefined
  const [[same], likely] = await Promise.all([
    selectRows<AccountRow>(pool, 'sign-up by hash', signedUpWithHashSql, [email, signUpHash]),
    selectRows<AccountRow>(pool, 'sign-ups', signedUpSql, [email]),
  ])
  return same ?? likely.find((one) => recipeOf(one.password_hash) !== recipeOf(signUpHash))
}

/** Refusals that do not answer a repeat (writeOnce in roles/server/groups.ts) do not count. */
async function isAnswered(pool: Pool, requestId: string): Promise<boolean> {
  const text = `
    SELECT FROM state.results WHERE request_id = $1 AND coalesce(outcome->>'code', '')
      NOT IN ('RATE_LIMITED', 'UNAUTHENTICATED', 'SESSION_EXPIRED', 'WRONG_PASSWORD')`
  const answers = await selectRows(pool, 'answered', text, [requestId])
  return answers.length > 0
}

/**
 * The account of a session whose holder has just given the password. UNAUTHENTICATED,
 * SESSION_EXPIRED, and WRONG_PASSWORD when the password has changed since it was checked.
 */
export async function provenAccount(
  body: z.output<typeof field.provenSession>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<AccountRow>> {
  const found = await liveSession(body, tables, groupTimeMs)
  if (!found.ok) return found
  const account = await accountAt(body.role, found.value.account_id, tables)
  if (account.password_hash !== body.checkedHash) return refuse('WRONG_PASSWORD')
  recordActivity(found.value, tables, groupTimeMs)
  return succeed(account)
}

/** Ends all other sessions. */
async function changePassword(
  body: z.output<typeof newPassword>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<SessionsEnded>> {
  const found = await provenAccount(body, tables, groupTimeMs)
  if (!found.ok) return found
  const account = found.value
  const own = { role: account.role, account_id: account.id, token_hash: body.tokenHash }
  const ended = await removeOtherSessions(own, tables, groupTimeMs)
  tables.put(accounts, { ...account, password_hash: body.passwordHash })
  await notify(account, 'password', tables, groupTimeMs)
  return succeed({ ended })
}
