/** Finds accounts for the office. Each way has an index, so the number of accounts does not matter. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import {
  cutPage,
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { accountMessage } from '../accounts/messages.ts'
import { type AccountRow, accounts } from '../accounts/tables.ts'
import { query } from '../declare.ts'
import * as field from '../fields.ts'
import type { ManagedAccount__Output, ManagedAccounts__Output } from '../gen/index.ts'
import { formerKeys } from '../mail/notices.ts'
import { emailKey } from '../mail/rows.ts'
import { emails, formerEmails } from '../mail/tables.ts'

const conditions = {
  ALL_ACCOUNTS: 'true',
  UNAPPROVED: "standing IS NOT NULL AND standing ->> 'state' = 'unapproved'",
  SUSPENDED: "standing IS NOT NULL AND standing ->> 'state' = 'suspended'",
  UNTOLD: "standing ->> 'isUntold' = 'true'",
} as const

const search = z.object({
  role: field.role,
  which: z.enum(['ALL_ACCOUNTS', 'UNAPPROVED', 'SUSPENDED', 'UNTOLD']),
  usernameKey: field.usernameKey.or(z.literal('')),
  email: field.email.or(z.literal('')),
  cursor: field.beforeSerial,
  limit: pageLimit,
})

/** Its cursor is an account, too. The next page begins after that account's username. */
const usernamesSql = (range: string): string => `(
  SELECT account_id, username_key FROM state.usernames
  WHERE role = $1 AND username_key >= $4 AND username_key < $4 || chr(1114111) AND ${range}
    AND username_key >
      coalesce((SELECT username_key FROM state.accounts WHERE role = $1 AND id = $2), '')
  ORDER BY username_key LIMIT $3)`

/** Generated usernames are skipped unless `buyer-` is typed, or `b` would find every shopper. */
const byUsernameSql = `
  SELECT accounts.* FROM (
    ${usernamesSql("username_key < 'buyer-0'")} UNION ALL ${usernamesSql(
      "username_key >= CASE WHEN starts_with($4, 'buyer-') THEN 'buyer-0' ELSE 'buyer-g' END",
    )}
  ) AS found, LATERAL (
    SELECT * FROM state.accounts WHERE role = $1 AND id = account_id OFFSET 0
  ) AS accounts
  ORDER BY found.username_key LIMIT $3`

/** With the buyers who have not confirmed it, because they may know no username. */
const byEmailSql = `
  SELECT * FROM state.accounts WHERE role = $1 AND id < $2 AND id IN (
    SELECT account_id FROM state.emails WHERE role = $1 AND lower(address) = lower($4 COLLATE "C")
    UNION ALL
    SELECT account_id FROM state.emails
    WHERE role = $1 AND $1 = 'buyer' AND address IS NULL AND lower(pending) = lower($4 COLLATE "C")
    UNION ALL
    SELECT buyer_id FROM state.sign_ups WHERE $1 = 'buyer' AND lower(address) = lower($4 COLLATE "C")
  ) ORDER BY id DESC LIMIT $3`

const newestSql = (condition: string): string => `
  SELECT * FROM state.accounts WHERE role = $1 AND id < $2 AND ${condition}
  ORDER BY id DESC LIMIT $3`

export const managedAccountQueries = {
  getManagedAccount: query({
    callers: [],
    refusals: ['ACCOUNT_NOT_FOUND'],
    shape: z.object({ account: field.accountKey }),
    async answer({ account }, source) {
      const [row] = await findRows(source, accounts, [account])
      const [managed] = row ? await withEmails([row], source) : []
      if (managed === undefined) throw new AppError('ACCOUNT_NOT_FOUND')
      return managed
    },
  }),

  findAccounts: query({ callers: [], shape: search, answer: findAccounts }),
}

async function findAccounts(
  { role, which, usernameKey, email, cursor, limit }: z.output<typeof search>,
  source: ReadSource,
): Promise<ManagedAccounts__Output> {
  const select = (name: string, text: string, ...more: string[]): Promise<AccountRow[]> =>
    selectRows(source.pool, `accounts: ${name}`, text, [role, cursor, limit + 1, ...more])
  const find = (): Promise<AccountRow[]> => {
    if (email !== '') return select('by email', byEmailSql, email)
    if (usernameKey !== '') return select('by username', byUsernameSql, usernameKey)
    return select(which, newestSql(conditions[which]))
  }
  const { page, last } = cutPage(await find(), limit)
  return { accounts: await withEmails(page, source), nextCursor: String(last?.id ?? '') }
}

export async function withEmails(
  rows: readonly AccountRow[],
  source: ReadSource,
): Promise<ManagedAccount__Output[]> {
  const found = await findRows(source, emails, rows.map(emailKey))
  const former = (await findRows(source, formerEmails, rows.flatMap(formerKeys)))
    .filter((row) => row !== undefined)
    .sort((a, b) => a.expires_at_ms - b.expires_at_ms)
  return rows.map((account, place) => ({
    account: accountMessage(account),
    email: found[place]?.address ?? '',
    pendingEmail: found[place]?.pending ?? '',
    formerEmails: former
      .filter(({ role, account_id }) => role === account.role && account_id === account.id)
      .map(({ address }) => address),
    revision: account.standing?.revision ?? 0,
    isUntold: account.standing?.isUntold ?? false,
  }))
}
