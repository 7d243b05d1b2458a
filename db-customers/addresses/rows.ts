/** Remembers the addresses of buyers, for the commands of carts. */
import { isDeepStrictEqual } from 'node:util'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { Recipient } from '../../common/orders/address.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { accountAt } from '../accounts/tables.ts'
import { type AddressRow, addresses } from './tables.ts'

/** A buyer's list shows so many. Older ones stay for their orders. */
export const LISTED_MAX = 100
/** Of those that no purchase has used. The oldest are forgotten. */
const UNUSED_MAX = 20

export const addressesOfBuyerSql = `
  SELECT * FROM state.addresses WHERE buyer_id = $1 ORDER BY place DESC LIMIT ${LISTED_MAX}`

/** Without those that a reset has hidden (accounts/hidden.ts). */
export const shownAddressesSql = `
  SELECT * FROM state.addresses WHERE buyer_id = $1 AND abs(place) > coalesce(
    (SELECT (hidden ->> 'addressPlace')::bigint FROM state.accounts WHERE role = 'buyer' AND id = $1), 0
  ) ORDER BY place DESC LIMIT ${LISTED_MAX}`

export const noAddress = (id: string) => ({ message: `You have no address ${id}.` })

/** With a `recipient`, the id is for a new row. It stays unused if the buyer has that address. */
type Chosen = { readonly addressId: string; readonly recipient?: Recipient | undefined }

/** Puts the address first in the buyer's list. ADDRESS_NOT_FOUND. */
export async function chooseAddress(
  buyer_id: number,
  { addressId: id, recipient }: Chosen,
  tables: TableSession,
): Promise<Outcome<AddressRow>> {
  const listed = (await tables.select(addressesOfBuyerSql, [buyer_id])).rows as AddressRow[]
  const hiddenUpTo = (await accountAt('buyer', buyer_id, tables)).hidden?.addressPlace ?? 0
  const isShown = ({ place }: AddressRow): boolean => Math.abs(place) > hiddenUpTo
  const found =
    listed.find((row) => isShown(row) && isDeepStrictEqual(row.recipient, recipient)) ??
    (await tables.get(addresses, { id })) ??
    (recipient && { id, buyer_id, recipient, purchases: 0 })
  if (found?.buyer_id !== buyer_id || ('place' in found && !isShown(found))) {
    return refuse('ADDRESS_NOT_FOUND', noAddress(id))
  }
  const chosen = { ...found, place: Math.max(listed[0]?.place ?? 0, hiddenUpTo) + 1 }
  tables.put(addresses, chosen)
  const unused = listed.filter((row) => row.purchases === 0 && row.id !== chosen.id)
  for (const row of unused.slice(UNUSED_MAX - 1)) tables.remove(addresses, { id: row.id })
  return succeed(chosen)
}

/**
 * For an address that the buyer has corrected. If purchases have used it, it stays for their orders
 * until the buyer erases it. An id that the buyer does not have changes nothing.
 */
export async function retireAddress(
  buyerId: number,
  id: string,
  tables: TableSession,
): Promise<void> {
  if (!(await isGroupAt('0.6.0', tables))) return
  const address = await tables.get(addresses, { id })
  if (address?.buyer_id !== buyerId) return
  if (address.purchases === 0) tables.remove(addresses, { id })
  else tables.put(addresses, { ...address, place: -Math.abs(address.place) })
}
