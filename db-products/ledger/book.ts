/** Appends to a seller's ledger. Nothing else changes a balance. */
import { assert } from '../../common/assert.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { addAmounts, allOf, isBalanced, NOTE_LENGTH_MAX } from '../../common/ledger/entries.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { groupTimeTable, isGroupAt } from '../../replication/state-machine/state-tables.ts'
import {
  balances,
  entries,
  type EntryRow,
  ledgerSinceVersion,
  type PayeeRow,
  payees,
} from './tables.ts'

export const entryCounter = 'ledger_entry'

type NewEntry = Pick<EntryRow, 'seller_id' | 'kind' | 'change'> &
  Partial<Pick<EntryRow, 'at_ms' | 'order_id' | 'reference' | 'note'>>

/** Returns the new row. */
export async function book(entry: NewEntry, tables: TableSession): Promise<EntryRow> {
  const { seller_id } = entry
  const change = addAmounts({}, entry.change)
  assert(isBalanced(allOf(change)), `an entry makes and loses no money: ${entry.kind}`)
  const totals = addAmounts((await tables.get(balances, { seller_id }))?.totals ?? {}, change)
  const { unix_ms: at_ms = 0 } = (await tables.get(groupTimeTable, { one: true })) ?? {}
  const id = await nextNumber(entryCounter, tables)
  const row = { at_ms, order_id: null, reference: '', note: '', ...entry, id, change, totals }
  tables.put(entries, row)
  tables.put(balances, { seller_id, totals })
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

/** For money that is outside the balance. It does nothing until the group is upgraded. */
export async function showInLedger(
  { lines, sign, ...entry }: Shown,
  tables: TableSession,
): Promise<void> {
  const worth = lines.reduce((sum, { price, quantity }) => sum + price * quantity, 0)
  if (worth === 0 || !(await isGroupAt(ledgerSinceVersion, tables))) return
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
  const unset = { seller_id, commission_ppm, bank: null, has_bounced: false, legal: null }
  return (await rows.get(payees, { seller_id })) ?? unset
}
