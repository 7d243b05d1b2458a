/**
 * Logs buyers in with a code that is sent to their address. The servers make, send and compare the
 * codes. This group counts the emails and the tries, and finds the account.
 */
import { z } from 'zod'
import { CODE_LASTS_MS, CODE_TRIES_MAX } from '../../common/email-codes.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { UNNAMED_BUYER } from '../../common/office/mail.ts'
import { LOCKED_PASSWORD } from '../../common/office/standing.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { limitsOfClient, tooMany } from '../mail/links.ts'
import { emailKey, limitsOfCodes, takeAttempt } from '../mail/rows.ts'
import { emails } from '../mail/tables.ts'
import { restoredAt } from '../purchases/lineage.ts'
import { createAccount } from './calls.ts'
import { accountReply } from './messages.ts'
import { type AccountView, accountView } from './outcomes.ts'
import { type AccountRow, attempts } from './tables.ts'

const tried = z.object({
  codeId: field.ascii(1, 64),
  expiresAtMs: integer(0, Number.MAX_SAFE_INTEGER),
  isRight: z.boolean(),
})

const proven = z.object({ email: field.email, username: field.username, client: field.clientLimit })

const ofBuyers = { callers: ['buyers'] } as const

export const codeCalls = {
  askForCode: command('askForCode', {
    ...ofBuyers,
    refusals: ['RATE_LIMITED'],
    shape: z.object({ email: field.email, client: field.clientLimit }),
    async apply({ email, client }, tables, groupTimeMs): Promise<Outcome<{ expiresAtMs: number }>> {
      const limits = [...limitsOfClient(client, 'code'), ...limitsOfCodes(email, client.address)]
      const waitMs = await takeAttempt(limits, tables, groupTimeMs)
      return waitMs > 0 ? tooMany(waitMs) : succeed({ expiresAtMs: groupTimeMs + CODE_LASTS_MS })
    },
    reply: ({ expiresAtMs }, replayed) => ({ expiresAtMs, replayed }),
  }),

  tryCode: command('tryCode', {
    ...ofBuyers,
    refusals: ['CODE_EXPIRED'],
    shape: tried,
    apply: tryCode,
    reply: ({ triesLeft }) => ({ triesLeft }),
  }),

  enterByEmail: command('enterByEmail', {
    ...ofBuyers,
    refusals: ['RATE_LIMITED'],
    shape: proven,
    apply: enterByEmail,
    reply: accountReply,
  }),
}

/** A wrong code succeeds too, because a refusal could not count it. The right one uses all tries. */
async function tryCode(
  { codeId, expiresAtMs, isRight }: z.output<typeof tried>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<{ readonly triesLeft: number }>> {
  const key = { kind: 'code_tried', address: codeId, role: '', username_key: '' } as const
  const before = (await tables.get(attempts, key))?.count ?? 0
  // A restore forgets the tries since its backup, so it ends the codes that were sent before it.
  const restoredAtMs = await restoredAt(tables)
  const isFromBefore = expiresAtMs - CODE_LASTS_MS < restoredAtMs && restoredAtMs <= groupTimeMs
  if (groupTimeMs >= expiresAtMs || isFromBefore || before >= CODE_TRIES_MAX) {
    return refuse('CODE_EXPIRED')
  }
  const count = isRight ? CODE_TRIES_MAX : before + 1
  tables.put(attempts, { ...key, count, window_ends_at_ms: expiresAtMs })
  return succeed({ triesLeft: CODE_TRIES_MAX - count })
}

/** Purchases stand in for the logins that releases before `last_logins` have not recorded. */
const lastUsedSql = `
  SELECT accounts.* FROM (
    SELECT account_id FROM state.emails WHERE role = 'buyer' AND lower(address) = lower($1 COLLATE "C")
    ORDER BY account_id DESC LIMIT 50
  ) holders JOIN state.accounts ON role = 'buyer' AND id = holders.account_id
  ORDER BY greatest(
    created_at_ms,
    (SELECT at_ms FROM state.last_logins WHERE buyer_id = accounts.id),
    (SELECT max(last_activity_ms) FROM state.sessions WHERE role = 'buyer' AND account_id = accounts.id),
    (SELECT stepped_at_ms FROM state.purchases WHERE buyer_id = accounts.id ORDER BY serial DESC LIMIT 1)
  ) DESC, id DESC LIMIT 1`

/** A new account has no password, so nobody else can know it. */
async function enterByEmail(
  { email: address, username, client }: z.output<typeof proven>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<AccountView>> {
  const [holder] = (await tables.select(lastUsedSql, [address])).rows as AccountRow[]
  if (holder) return succeed(accountView(holder))
  const names = { username, usernameKey: username, name: UNNAMED_BUYER }
  const wanted = { ...names, ...client, role: 'buyer', passwordHash: LOCKED_PASSWORD } as const
  const created = await createAccount(wanted, tables, groupTimeMs)
  if (!created.ok) return created
  tables.put(emails, { ...emailKey(created.value), address, pending: null, revision: 1 })
  return created
}
