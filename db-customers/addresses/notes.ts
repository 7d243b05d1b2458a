/** What a buyer writes to the sellers of a purchase. It may name people, so it goes with the address. */
import type { BuyerDetails } from '../../common/orders/buyer-details.ts'
import {
  defineTable,
  jsonb,
  nullable,
  type TableSession,
} from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import type { PurchaseRow } from '../purchases/tables.ts'
import type { AddressRow } from './tables.ts'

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
    /** For all sellers. Empty: there are only details. */
    text: 'text',
    details: nullable(jsonb<BuyerDetails>()),
  },
  isReadOnce: true,
})

type Written = { readonly note?: string | undefined; readonly details?: BuyerDetails | undefined }

export function keepNote(
  { note = '', details }: Written,
  { purchase, address }: { readonly purchase: PurchaseRow; readonly address: AddressRow | null },
  tables: TableSession,
): void {
  const { id: purchase_id, buyer_id, delivery } = purchase
  const text = delivery ? note : ''
  if (text === '' && details === undefined) return
  const key = {
    kept_with: address?.id ?? purchase_id,
    place: (address?.purchases ?? 0) % NOTES_MAX,
  }
  tables.put(notes, { ...key, purchase_id, buyer_id, text, details: details ?? null })
}

export const eraseNotesSql = 'DELETE FROM state.notes WHERE kept_with = $1'

export async function eraseNotes(addressId: string, tables: TableSession): Promise<void> {
  if (await isGroupAt('0.4.0', tables)) await tables.execute(eraseNotesSql, [addressId], [notes])
}

export const notesOfPurchasesSql =
  'SELECT purchase_id AS "purchaseId", text, details FROM state.notes WHERE purchase_id = ANY ($1)'
