/** Appends to a seller's ledger. Nothing else changes a balance. */
import { assert } from '../../common/assert.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { addAmounts, allOf, isBalanced, NOTE_LENGTH_MAX } from '../../common/ledger/entries.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { readDate } from '../../replication/state-machine/date.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { type PayeeRow, payees } from '../sellers/tables.ts'
import { isLive } from './live.ts'
import { balances, entries, type EntryRow } from './tables.ts'

export const entryCounter = 'ledger_entry'

type NewEntry = Pick<EntryRow, 'seller_id' | 'kind' | 'change'> &
  Partial<Pick<EntryRow, 'at_ms' | 'order_id' | 'reference' | 'note'>>

/** Returns the new row. */
export async function book(entry: NewEntry, tables: TableSession): Promise<EntryRow> {
  const { seller_id } = entry
  const change = addAmounts({}, entry.change)
  assert(isBalanced(allOf(change)), `an entry makes and loses no money: ${entry.kind}`)
  const before = await tables.get(balances, { seller_id })
  const totals = addAmounts(before?.totals ?? {}, change)
  const nowMs = entry.at_ms ?? (await readDate(tables))
  // Readers order entries by time, so it must not run backwards, not even after a restore.
  const at_ms = Math.max(nowMs, before?.at_ms ?? 0)
  const id = await nextNumber(entryCounter, tables)
  const hasMode = ['adjustment', 'payout', 'payment'].includes(entry.kind)
  const mode = hasMode && (await isLive(tables)) ? ('live' as const) : null
  const unset = { order_id: null, reference: '', note: '' }
  const row = { ...unset, ...entry, id, at_ms, change, totals, mode }
  tables.put(entries, row)
  tables.put(balances, { seller_id, at_ms, totals })
  return row
}

type Line = { readonly name: string; readonly quantity: number; readonly price: number }

/** `2 × Mug, 1 × Teapot` */
export function itemsNote(lines: readonly Line[]): string {
  const letters = [...lines.map(({ name, quantity }) => `${quantity} × ${name}`).join(', ')]
  if (letters.length <= NOTE_LENGTH_MAX) return letters.join('')
  return `${letters.slice(0, NOTE_LENGTH_MAX - 1).join('')}…`
}

const shownAs = {
  counter: 'atCounter',
  on_account: 'onAccount',
  earlier_refund: 'earlierRefunds',
} as const

type Shown = Pick<EntryRow, 'seller_id' | 'reference'> & {
  readonly kind: keyof typeof shownAs
  readonly lines: readonly Line[]
  /** −1: the money has gone back. */
  readonly sign: 1 | -1
}

/** For money that is outside the balance. A log entry from before the ledger shows nothing. */
export async function showInLedger(
  { lines, sign, ...entry }: Shown,
  tables: TableSession,
): Promise<void> {
  const worth = lines.reduce((sum, { price, quantity }) => sum + price * quantity, 0)
  // Before 0.3.0, there is no ledger.
  if (worth === 0 || !(await isGroupAt('0.3.0', tables))) return
  // No report of a till is refused, whatever its total.
  const change = { [shownAs[entry.kind]]: sign * Math.min(worth, AMOUNT_MAX) }
  await book({ ...entry, change, note: itemsNote(lines) }, tables)
}

/** A seller has a row once something is set. The marketplace takes no commission from itself. */
export async function findPayee(
  seller_id: number,
  rows: Pick<TableSession, 'get'>,
): Promise<PayeeRow> {
  const commission_ppm = seller_id === HOUSE_SELLER ? 0 : null
  const unset = {
    bank: null,
    has_bounced: false,
    is_withheld: false,
    legal: null,
    waits_until_ms: null,
  }
  return (await rows.get(payees, { seller_id })) ?? { seller_id, commission_ppm, ...unset }
}

export async function updatePayee(
  seller_id: number,
  fields: Partial<PayeeRow>,
  tables: TableSession,
): Promise<void> {
  tables.put(payees, { ...(await findPayee(seller_id, tables)), ...fields })
}
