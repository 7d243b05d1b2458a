/** What a buyer writes to the sellers of a purchase. It may name people, so it goes with the address. */
import { defineTable, type TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import type { PurchaseRow } from '../purchases/tables.ts'
import type { AddressRow } from './tables.ts'

const notesSinceVersion = 16

/** An address keeps those of its latest purchases. So one command can erase them all. */
export const NOTES_MAX = 1_000

export const notes = defineTable({
  name: 'state.notes',
  key: ['kept_with', 'place'],
  columns: {
    /** The id of the address, or that of a purchase without one. */
    kept_with: 'text',
    place: 'integer',
    purchase_id: 'text',
    buyer_id: 'bigint',
    text: 'text',
  },
  isReadOnce: true,
})

export function keepNote(
  text: string,
  { purchase, address }: { readonly purchase: PurchaseRow; readonly address: AddressRow | null },
  tables: TableSession,
): void {
  const { id: purchase_id, buyer_id } = purchase
  const key = {
    kept_with: address?.id ?? purchase_id,
    place: (address?.purchases ?? 0) % NOTES_MAX,
  }
  tables.put(notes, { ...key, purchase_id, buyer_id, text })
}

export const eraseNotesSql = 'DELETE FROM state.notes WHERE kept_with = $1'

export async function eraseNotes(addressId: string, tables: TableSession): Promise<void> {
  if (await isGroupAt(notesSinceVersion, tables))
    await tables.execute(eraseNotesSql, [addressId], [notes])
}

export const notesOfPurchasesSql =
  'SELECT purchase_id AS "purchaseId", text FROM state.notes WHERE purchase_id = ANY ($1)'
