/** Brings a new name, address or hours of a place to its open orders, as group time moves. */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { orderAt } from '../orders/access.ts'
import { type SellerOrderRow, sellerOrders } from '../orders/tables.ts'
import { type PickupPlace, shipping } from '../sellers/tables.ts'
import { Step } from '../step.ts'
import { placeCounters } from '../stores/changed-places.ts'
import { stores } from '../stores/tables.ts'
import { withNewPlace } from './pickups.ts'

/** Every other command waits meanwhile. */
export const PLACES_AT_ONCE = 100

export const placesSql = {
  /** The seller after this one, by name. */
  next: `
    SELECT name, value FROM state.counters
    WHERE name > $1::text || $2::text AND name < $1::text || '~' ORDER BY name LIMIT 1`,
  orders: `
    SELECT id, pickup FROM state.seller_orders
    WHERE seller_id = $1 AND state = 'open' AND (placed_at_ms, id) > ($2, $3)
    ORDER BY placed_at_ms, id LIMIT ${PLACES_AT_ONCE}`,
} as const

/**
 * A place that is no longer offered keeps its last hours. `cancelsByRequest` is a term of the
 * purchase, so it never changes. Returns `place` itself if it is up to date.
 */
export async function placeToday(place: PickupPlace, tables: TableSession): Promise<PickupPlace> {
  // Before 0.6.0, a pickup keeps the place that it had at its purchase.
  if (!(await isGroupAt('0.6.0', tables))) return place
  const store = await tables.get(stores, { id: place.storeId })
  if (store === undefined) return place
  const { name, seller_id } = store
  const terms = await tables.get(shipping, { seller_id })
  const { where } = terms?.pickup.find(({ storeId }) => storeId === place.storeId) ?? place
  return name === place.name && where === place.where ? place : { ...place, name, where }
}

/** One step for one seller. Sellers take turns, so a large one holds up nobody. */
export async function updateMorePickups(
  tables: TableSession,
  groupTimeMs: number,
): Promise<'more' | 'heavy' | 'done'> {
  const turn = await tables.get(counters, { name: placeCounters.turn })
  if (turn === undefined) return 'done'
  const { rows } = await tables.select(placesSql.next, [placeCounters.seller, String(turn.value)])
  const [next] = rows as { name: string; value: number }[]
  if (next === undefined) {
    if (turn.value === 0) tables.remove(counters, { name: turn.name })
    else tables.put(counters, { ...turn, value: 0 })
    return turn.value === 0 ? 'done' : 'more'
  }
  const sellerId = Number(next.name.slice(placeCounters.seller.length))
  const step = await Step.begin(tables)
  const reached = await updateSome({ sellerId, afterId: next.value }, step, groupTimeMs)
  if (reached === undefined) tables.remove(counters, { name: next.name })
  else tables.put(counters, { name: next.name, value: reached })
  tables.put(counters, { ...turn, value: sellerId })
  return step.isFull ? 'heavy' : 'more'
}

/** Returns the last order that it has looked at, unless the seller has no more. */
async function updateSome(
  { sellerId, afterId }: { readonly sellerId: number; readonly afterId: number },
  step: Step,
  groupTimeMs: number,
): Promise<number | undefined> {
  const afterMs = afterId === 0 ? 0 : (await orderAt(afterId, step)).placed_at_ms
  const { rows } = await step.select(placesSql.orders, [sellerId, afterMs, afterId])
  const open = rows as Pick<SellerOrderRow, 'id' | 'pickup'>[]
  for (const { id, pickup: before } of open) {
    const pickup = before && (await placeToday(before, step))
    if (pickup === before) continue
    const order = { ...(await orderAt(id, step)), pickup }
    step.put(sellerOrders, await withNewPlace(order, step, groupTimeMs))
    if (step.isFull) return id
  }
  return open[PLACES_AT_ONCE - 1]?.id
}
