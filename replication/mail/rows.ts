/**
 * A mail that is due is a row in the group that has decided its cause. The same command writes both,
 * so no mail is lost or made up (docs/internals/decisions/0052).
 */
import type { MailCause } from '../../common/office/mail.ts'
import type { AccountRole } from '../../common/office/standing.ts'
import { defineTable, type TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../state-machine/counters.ts'
import { groupVersionTable } from '../state-machine/state-tables.ts'

export type MailRow = {
  id: number
  role: AccountRole
  account_id: number
  cause: MailCause
  caused_at_ms: number
  /** That have failed. */
  attempts: number
  due_at_ms: number
  /** Of the last attempt. */
  problem: string
}

/** Each group's schema.sql creates it. */
export const mails = defineTable<MailRow>()({
  name: 'state.mails',
  key: ['id'],
  columns: {
    id: 'bigint',
    role: 'text',
    account_id: 'bigint',
    cause: 'jsonb',
    caused_at_ms: 'bigint',
    attempts: 'integer',
    due_at_ms: 'bigint',
    problem: 'text',
  },
  isReadOnce: true,
})

export type Addressee = { readonly role: AccountRole; readonly id: number }

/** Older replicas have no such table. */
const mailsSinceVersion = 13

/** Does nothing until the group is upgraded, so that old and new replicas keep the same rows. */
export async function writeMail(
  to: Addressee,
  cause: MailCause,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  const { version = 1 } = (await tables.get(groupVersionTable, { one: true })) ?? {}
  if (version < mailsSinceVersion) return
  tables.put(mails, {
    id: await nextNumber('mail', tables),
    role: to.role,
    account_id: to.id,
    cause,
    caused_at_ms: groupTimeMs,
    attempts: 0,
    due_at_ms: groupTimeMs,
    problem: '',
  })
}

export const dropMailsSql = {
  all: 'DELETE FROM state.mails',
  ofAccount: 'DELETE FROM state.mails WHERE role = $1 AND account_id = $2',
} as const

/** After a restore, because they may have been sent since the backup. */
export async function dropAllMails(tables: TableSession): Promise<void> {
  await tables.execute(dropMailsSql.all, [], [mails])
}

export async function dropMailsOf({ role, id }: Addressee, tables: TableSession): Promise<void> {
  await tables.execute(dropMailsSql.ofAccount, [role, id], [mails])
}
