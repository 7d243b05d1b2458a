/**
 * A mail that is due is a row in the group that has decided its cause. The same command writes both,
 * so no mail is lost or made up (docs/internals/decisions/0052).
 */
import {
  type AccountChange,
  formerAddressNumbers,
  type MailCause,
} from '../../common/office/mail.ts'
import type { AccountRole } from '../../common/office/standing.ts'
import {
  defineTable,
  jsonb,
  type RowOf,
  type TableSession,
  text,
} from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../state-machine/counters.ts'
import { isGroupAt } from '../state-machine/state-tables.ts'
import type { BulkChange } from '../state-machine/steps.ts'

/** Each group's schema.sql creates it. */
export const mails = defineTable({
  name: 'state.mails',
  key: ['id'],
  columns: {
    id: 'bigint',
    role: text<AccountRole>(),
    account_id: 'bigint',
    cause: jsonb<MailCause>(),
    caused_at_ms: 'bigint',
    /** That have failed. */
    attempts: 'integer',
    due_at_ms: 'bigint',
    /** Of the last attempt. */
    problem: 'text',
  },
  isReadOnce: true,
})

export type MailRow = RowOf<typeof mails>

export type Addressee = { readonly role: AccountRole; readonly id: number }

/** Does nothing for an old log entry, which must give the rows that it gave the other replicas. */
export async function writeMail(
  to: Addressee,
  cause: MailCause,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  // Before 0.3.0, commands write no mails.
  if (!(await isGroupAt('0.3.0', tables))) return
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

/**
 * A row for each former address that the account may have when the mails are sent. The sender drops
 * the others.
 */
export async function noticeToFormerAddresses(
  to: Addressee,
  about: AccountChange,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  // Before 0.4.0, they write no notices.
  if (!(await isGroupAt('0.4.0', tables))) return
  for (const number of formerAddressNumbers) {
    await writeMail(to, { kind: 'notice', about, number }, tables, groupTimeMs)
  }
}

/** After a restore. They may have been sent since the backup. */
export async function restoreMails(gap: number, tables: TableSession): Promise<void> {
  if (!(await isGroupAt('0.3.0', tables))) return
  await nextNumber('mail', tables, gap)
  await tables.execute('DELETE FROM state.mails', [], [mails])
}

/** For changeSome(), with a role and an id. */
export const mailsOfAccount: BulkChange = { table: mails, where: 'role = $1 AND account_id = $2' }
