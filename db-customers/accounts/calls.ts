/** Accounts. Sellers and buyers have ids and usernames of their own. */
import { z } from 'zod'
import { AppError, type Outcome, refuse, succeed } from '../../common/errors.ts'
import { tiers } from '../../common/fair-queue.ts'
import { REQUEST_ID_LENGTH_MAX } from '../../common/ids.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { findPopularRow } from '../../platform/postgres/tables/selected-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { unlessEmpty } from '../../replication/replica/requests.ts'
import { counters, nextNumber } from '../../replication/state-machine/counters.ts'
import { command, type Context, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { CreationLimit__Output } from '../gen/index.ts'
import { settingsIn } from '../settings/calls.ts'
import { accountCreationKey, countAttempt, currentCount, findAllowance } from './attempts.ts'
import { accountReply } from './messages.ts'
import { type AccountView, accountView } from './outcomes.ts'
import { type AccountRow, accounts, attempts, type Standing, usernames } from './tables.ts'

const newAccount = z
  .object({
    role: field.role,
    username: field.username,
    usernameKey: field.usernameKey,
    name: field.displayName,
    passwordHash: field.passwordHash,
    address: field.clientAddress,
    limit: field.attemptLimit,
    windowSeconds: z.number(),
    tier: unlessEmpty(z.enum(tiers)),
  })
  .refine(
    ({ limit, windowSeconds }) =>
      limit === 0 || field.windowSeconds.safeParse(windowSeconds).success,
    { path: ['windowSeconds'], error: 'must be an integer from 1 to 86400 when there is a limit' },
  )

const plannedAccount = z.object({
  address: field.clientAddress,
  limit: field.attemptLimit,
  requestId: field.ascii(1, REQUEST_ID_LENGTH_MAX),
  role: field.role,
  usernameKey: field.usernameKey.or(z.literal('')),
})

const unapproved: Standing = { state: 'unapproved', reason: '', revision: 0, isUntold: false }

export const accountCalls = {
  createAccount: command('createAccount', {
    callers: ['sellers', 'buyers'],
    refusals: ['RATE_LIMITED', 'USERNAME_TAKEN'],
    shape: newAccount,
    prefetch({ role, usernameKey, address }, keys) {
      keys.add(counters, { name: role })
      keys.add(usernames, { role, username_key: usernameKey })
      if (address !== '') keys.add(attempts, accountCreationKey(address))
    },
    apply: createAccount,
    reply: accountReply,
  }),

  /** It counts from the buyer's next purchase on. */
  setTier: command('setTier', {
    callers: [],
    refusals: ['ACCOUNT_NOT_FOUND'],
    shape: z.object({ accountId: field.accountId, tier: z.enum(tiers) }),
    async apply({ accountId, tier }, tables): Promise<Outcome<AccountView>> {
      const buyer = await tables.get(accounts, { role: 'buyer', id: accountId })
      if (buyer === undefined) return refuse('ACCOUNT_NOT_FOUND')
      tables.put(accounts, { ...buyer, tier })
      return succeed(accountView({ ...buyer, tier }))
    },
    reply: accountReply,
  }),

  getAccount: query({
    callers: ['sellers', 'buyers'],
    refusals: ['ACCOUNT_NOT_FOUND'],
    shape: z.object({ role: field.role, id: field.accountId }),
    async answer(key, source) {
      const account = await findPopularRow(source, accounts, key)
      if (account === undefined) throw new AppError('ACCOUNT_NOT_FOUND')
      return accountReply(account)
    },
  }),

  getCreationLimit: query({
    callers: ['sellers', 'buyers'],
    shape: plannedAccount,
    answer: getCreationLimit,
  }),
}

/** The limit counts accounts that were created. */
export async function createAccount(
  body: z.output<typeof newAccount>,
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

  const needsApproval = role === 'seller' && (await settingsIn(tables)).sellers_need_approval
  const account: AccountRow = {
    ...name,
    id: await nextNumber(role, tables),
    username: body.username,
    name: body.name,
    password_hash: body.passwordHash,
    items_purchased: 0,
    created_at_ms: groupTimeMs,
    tier: body.tier ?? 'standard',
    standing: needsApproval ? unapproved : null,
    deletion: null,
    hidden: null,
  }
  tables.put(accounts, account)
  tables.put(usernames, { ...name, account_id: account.id })
  if (counted)
    await countAttempt(accountCreationKey(address), body.windowSeconds, tables, groupTimeMs)
  return succeed(accountView(account))
}

/** `answered`: the name is taken, and the group knows this request, which may have taken it. */
async function getCreationLimit(
  { address, limit, requestId, role, usernameKey }: z.output<typeof plannedAccount>,
  source: ReadSource,
  { groupTimeMs }: Context,
): Promise<CreationLimit__Output> {
  const keys = address === '' ? [] : [accountCreationKey(address)]
  const allowance = await findAllowance(source, keys, limit, groupTimeMs())
  const text = 'SELECT FROM state.usernames WHERE role = $1 AND username_key = $2'
  const names = await selectRows(source.pool, 'username', text, [role, usernameKey])
  if (names.length === 0) return { ...allowance, taken: false, answered: false }
  // Any outcome counts: after a refusal for the limit, a later id of the same key may have taken the
  // name (writeOnce in roles/server/groups.ts).
  const known = 'SELECT FROM state.results WHERE request_id = $1'
  const answers = await selectRows(source.pool, 'known', known, [requestId])
  return { ...allowance, taken: true, answered: answers.length > 0 }
}
