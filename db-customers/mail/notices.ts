/**
 * Tells an account of changes that somebody with its stolen password would make. Such a thief
 * changes the address first, so the former addresses are told, too.
 */
import {
  type AccountChange,
  FORMER_ADDRESS_DAYS,
  formerAddressNumbers,
} from '../../common/office/mail.ts'
import { DAY_MS } from '../../common/time.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type Addressee, noticeToFormerAddresses, writeMail } from '../../replication/mail/rows.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { emailKey } from './rows.ts'
import { emails, type FormerEmailRow, formerEmails } from './tables.ts'

type FormerKey = Pick<FormerEmailRow, 'role' | 'account_id' | 'number'>

export const formerKeys = (account: Addressee): FormerKey[] =>
  formerAddressNumbers.map((number) => ({ ...emailKey(account), number }))

export async function formerEmailsOf(
  account: Addressee,
  tables: TableSession,
): Promise<FormerEmailRow[]> {
  const keys = formerKeys(account)
  await tables.prefetch(formerEmails, keys)
  const found: FormerEmailRow[] = []
  for (const key of keys) {
    const row = await tables.get(formerEmails, key)
    if (row !== undefined) found.push(row)
  }
  return found
}

/** To the confirmed address, and to the former ones. */
export async function notify(
  account: Addressee,
  about: AccountChange,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  if (!(await isGroupAt('0.4.0', tables))) return
  const email = await tables.get(emails, emailKey(account))
  if (!email?.address && (await formerEmailsOf(account, tables)).length === 0) return
  await writeMail(account, { kind: 'notice', about, number: 0 }, tables, groupTimeMs)
  await noticeToFormerAddresses(account, about, tables, groupTimeMs)
}

type Replacement = { readonly before: string | null; readonly after: string | null }

/** For a change of the confirmed address. The new one needs no notice: it has just used a link. */
export async function retireAddress(
  account: Addressee,
  { before, after }: Replacement,
  tables: TableSession,
  groupTimeMs: number,
): Promise<void> {
  if (before === after || !(await isGroupAt('0.4.0', tables))) return
  const kept: FormerEmailRow[] = []
  for (const row of await formerEmailsOf(account, tables)) {
    if (row.address === after) tables.remove(formerEmails, row)
    else kept.push(row)
  }
  if (before !== null) {
    const expires_at_ms = groupTimeMs + FORMER_ADDRESS_DAYS * DAY_MS
    const number = placeAmong(kept, expires_at_ms)
    if (number !== undefined) {
      tables.put(formerEmails, { ...emailKey(account), number, address: before, expires_at_ms })
    }
  } else if (kept.length === 0) return
  await noticeToFormerAddresses(account, after ? 'address' : 'address_removed', tables, groupTimeMs)
}

/**
 * If none is free, the address that the account has had for the shortest time gives way. That may
 * be the new one: undefined. So quick changes cannot push the owner's out.
 */
function placeAmong(kept: readonly FormerEmailRow[], expiresAtMs: number): number | undefined {
  const free = formerAddressNumbers.find((number) => kept.every((row) => row.number !== number))
  if (free !== undefined) return free
  const inOrder = kept.toSorted((a, b) => a.expires_at_ms - b.expires_at_ms)
  // An address lasts from one change to the next. The first has lasted longer than is known.
  const ends = [...inOrder.map((row) => row.expires_at_ms), expiresAtMs]
  const lastedMs = ends.map((endMs, place) => endMs - (ends[place - 1] ?? -Infinity))
  return inOrder[lastedMs.lastIndexOf(Math.min(...lastedMs))]?.number
}
