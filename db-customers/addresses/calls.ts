/** Reads and erases addresses. A buyer adds one by choosing it for a cart (carts/delivery.ts). */
import { z } from 'zod'
import { AppError, type Outcome, refuse, succeed } from '../../common/errors.ts'
import { findRows, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { Address__Output, Note__Output } from '../gen/index.ts'
import { addressId, recipient } from './fields.ts'
import { eraseNotes, notesOfPurchasesSql } from './notes.ts'
import { noAddress, shownAddressesSql } from './rows.ts'
import { type AddressRow, addresses, droppedAddresses } from './tables.ts'

const ownAddress = z.object({ buyerId: field.accountId, addressId })
const erasure = ownAddress.extend({ purchases: integer(0, Number.MAX_SAFE_INTEGER) })

/** The ids of our own buyers' addresses have no slash. */
const atPartner = addressId.refine((id) => id.includes('/'), 'must name a partner')

/** More than one page of orders, or one store, needs. */
const IDS_MAX = 1_000

const useSql = `
  SELECT purchases, (
    SELECT id FROM state.purchases
    WHERE buyer_id = $1 AND state NOT IN ('completed', 'failed') AND delivery ->> 'addressId' = $2
    ORDER BY serial LIMIT 1
  ) AS "openPurchaseId"
  FROM state.addresses WHERE buyer_id = $1 AND id = $2`

export const addressCalls = {
  /** The one that was chosen last comes first. */
  listAddresses: query({
    callers: ['buyers'],
    shape: z.object({ buyerId: field.accountId }),
    async answer({ buyerId }, { pool }) {
      const rows = await selectRows<AddressRow>(pool, 'addresses', shownAddressesSql, [buyerId])
      return { addresses: rows.map(addressMessage), notes: [] }
    },
  }),

  /** The caller has the ids from a cart or from orders that it may show. Erased ones are left out. */
  getAddresses: query({
    callers: ['sellers', 'buyers'],
    shape: z.object({
      ids: z.array(addressId).max(IDS_MAX),
      notesOf: z.array(field.purchaseId).max(IDS_MAX).default([]),
    }),
    async answer({ ids, notesOf }, source) {
      const keys = ids.map((id) => ({ id }))
      const rows = await findRows(source, addresses, keys)
      const notes =
        notesOf.length === 0
          ? []
          : await selectRows<Note__Output>(source.pool, 'notes', notesOfPurchasesSql, [notesOf])
      return { addresses: rows.flatMap((row) => (row ? addressMessage(row) : [])), notes }
    },
  }),

  getAddressUse: query({
    callers: ['buyers'],
    refusals: ['ADDRESS_NOT_FOUND'],
    shape: ownAddress,
    async answer({ buyerId, addressId }, { pool }) {
      type Use = { purchases: number; openPurchaseId: string | null }
      const [use] = await selectRows<Use>(pool, 'use of an address', useSql, [buyerId, addressId])
      if (use === undefined) throw new AppError('ADDRESS_NOT_FOUND', noAddress(addressId))
      return { purchases: use.purchases, openPurchaseId: use.openPurchaseId ?? '' }
    },
  }),

  eraseAddress: command('eraseAddress', {
    callers: ['buyers'],
    refusals: ['ADDRESS_NOT_FOUND', 'ADDRESS_IN_USE'],
    shape: erasure,
    apply: eraseAddress,
    reply: (_, replayed) => ({ replayed }),
  }),

  keepAddress: command('keepAddress', {
    callers: ['buyers'],
    shape: z.object({ addressId: atPartner, recipient }),
    async apply({ addressId: id, recipient }, tables) {
      const known =
        (await tables.get(addresses, { id })) ?? (await tables.get(droppedAddresses, { id }))
      if (!known) tables.put(addresses, { id, buyer_id: null, recipient, place: 0, purchases: 1 })
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  dropAddresses: command('dropAddresses', {
    callers: ['buyers'],
    shape: z.object({ ids: z.array(atPartner).max(IDS_MAX) }),
    async apply({ ids }, tables) {
      for (const id of ids) {
        if (await tables.get(addresses, { id })) tables.remove(addresses, { id })
        tables.put(droppedAddresses, { id })
      }
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),
}

/** The caller has found that these `purchases` and their orders have ended. Later ones may not. */
async function eraseAddress(
  { buyerId, addressId: id, purchases }: z.output<typeof erasure>,
  tables: TableSession,
): Promise<Outcome<object>> {
  const address = await tables.get(addresses, { id })
  if (address?.buyer_id !== buyerId) return refuse('ADDRESS_NOT_FOUND', noAddress(id))
  if (address.purchases !== purchases) {
    return refuse('ADDRESS_IN_USE', { message: 'A purchase has just been made for this address.' })
  }
  tables.remove(addresses, { id })
  await eraseNotes(id, tables)
  return succeed({})
}

function addressMessage({ id, recipient, place }: AddressRow): Address__Output {
  const { line2 = '', region = '', postalCode = '', contact = '', shippingMethod = '' } = recipient
  const whole = { ...recipient, line2, region, postalCode, contact, shippingMethod }
  return { id, recipient: whole, isReplaced: place < 0 }
}
