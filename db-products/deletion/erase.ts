/**
 * Erases the words of a deleted account from the rows of this group: from its orders, and a seller's
 * stores, places of pickup and bank accounts. It may have very many, so each command does a part.
 */
import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { type Addressee, mailsOfAccount } from '../../replication/mail/rows.ts'
import { lastNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { changeSome } from '../../replication/state-machine/steps.ts'
import { erasePayee } from '../ledger/payees.ts'
import { ERASED, erasedPlace, withoutWords } from '../orders/erased.ts'
import { orderAt } from '../orders/access.ts'
import { type SellerOrderRow, sellerOrders } from '../orders/tables.ts'
import { reservations } from '../reservations/tables.ts'
import { shipping } from '../sellers/tables.ts'
import { Step } from '../step.ts'
import { stores } from '../stores/tables.ts'

/** Empty to begin. Then `o` with the time and the id of an order, or `r` and a reservation. */
export const rowCursor = z.string().regex(/^(|o\d{1,15}-\d{1,16}|r[\x21-\x7e]{0,200})$/, {
  error: 'must be empty or an earlier cursor',
})

const ORDERS_MAX = 200
const RESERVATIONS_MAX = 5_000

const ordersSql = (owner: string): string => `
  SELECT id, placed_at_ms FROM state.seller_orders
  WHERE ${owner} = $1 AND (placed_at_ms, id) > ($2, $3)
  ORDER BY placed_at_ms, id LIMIT ${ORDERS_MAX}`

/** No index leads to them, and a released one has no order. */
const reservationsSql = `
  SELECT purchase_id, delivery -> 'sellers' @> $2::jsonb AS has_pickup FROM state.reservations
  WHERE purchase_id > $1 ORDER BY purchase_id LIMIT ${RESERVATIONS_MAX}`

/** No key has an empty hash, so their tills are locked out. */
const storesSql = "UPDATE state.stores SET name = $2, key_hash = '' WHERE seller_id = $1"

/** Returns the next cursor. It is empty when all is done. */
export async function eraseWords(
  account: Addressee,
  cursor: string,
  tables: TableSession,
): Promise<string> {
  if (cursor.startsWith('r')) return await eraseInReservations(account.id, cursor.slice(1), tables)
  const [placedAtMs = 0, id = 0] = cursor.slice(1).split('-').map(Number)
  const values = [account.id, placedAtMs, id]
  const { rows } = await tables.select(ordersSql(`${account.role}_id`), values)
  const found = rows as Pick<SellerOrderRow, 'id' | 'placed_at_ms'>[]
  const step = await Step.begin(tables)
  const keepsKinds = await isGroupAt('0.6.0', tables)
  let reached = `o${placedAtMs}-${id}`
  for await (const key of step.through(sellerOrders, found)) {
    const order = await orderAt(key.id, step)
    const wordless = withoutWords(order, account.role, { keepsKinds })
    if (!isDeepStrictEqual(wordless, order)) tables.put(sellerOrders, wordless)
    reached = `o${key.placed_at_ms}-${key.id}`
  }
  if (step.isFull || found.length === ORDERS_MAX) return reached
  if (!(await changeSome(mailsOfAccount, [account.role, account.id], tables)).isDone) return reached
  if (account.role === 'buyer') return ''
  return (await erasePayee(account.id, tables)) ? await eraseStores(account.id, tables) : reached
}

async function eraseStores(seller_id: number, tables: TableSession): Promise<string> {
  if ((await lastNumber(`stores of ${seller_id}`, tables)) === 0) return ''
  await tables.execute(storesSql, [seller_id, ERASED], [stores])
  const terms = await tables.get(shipping, { seller_id })
  if (terms !== undefined) tables.put(shipping, { ...terms, pickup: [] })
  return 'r'
}

async function eraseInReservations(
  sellerId: number,
  after: string,
  tables: TableSession,
): Promise<string> {
  const wanted = JSON.stringify([{ sellerId, pickup: {} }])
  const { rows } = await tables.select(reservationsSql, [after, wanted])
  const looked = rows as { purchase_id: string; has_pickup: boolean | null }[]
  const step = await Step.begin(tables)
  for (const { purchase_id } of looked.filter(({ has_pickup }) => has_pickup)) {
    const reservation = await step.get(reservations, { purchase_id })
    if (!reservation?.delivery) continue
    const sellers = reservation.delivery.sellers.map((one) =>
      one.sellerId === sellerId && one.pickup ? { ...one, pickup: erasedPlace(one.pickup) } : one,
    )
    tables.put(reservations, { ...reservation, delivery: { ...reservation.delivery, sellers } })
    if (step.isFull) return `r${purchase_id}`
  }
  const last = looked[RESERVATIONS_MAX - 1]
  return last === undefined ? '' : `r${last.purchase_id}`
}
