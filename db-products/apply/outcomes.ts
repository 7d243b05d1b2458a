/**
 * The values that commands return when they succeed. They are stored with the request id and sent
 * to callers, so they are JSON and contain no internal fields.
 */
import type { ItemRow, ReservationRow } from '../tables.ts'

export type ItemView = Omit<ItemRow, 'held' | 'product'>

export function itemView(item: ItemRow): ItemView {
  const { held: _held, product: _product, ...view } = item
  return view
}

export type ReservationView = Pick<ReservationRow, 'state' | 'lines'>

/** An id for each item of a batch. `existing`: the places of those that were there before. */
export type CreatedItems = { ids: string[]; existing: number[] }
