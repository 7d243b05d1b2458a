/**
 * The values that commands return when they succeed. They are stored with the request id and sent
 * to callers, so they are JSON and contain no internal fields.
 */
import type { ItemRow, ReservationRow } from '../tables.ts'

export type ItemView = Omit<ItemRow, 'held' | 'product' | 'picture' | 'is_removed' | 'stores'> &
  Partial<Pick<ItemRow, 'picture'>>

export function itemView(item: ItemRow): ItemView {
  const { held: _, product: __, is_removed: ___, stores: ____, picture, ...view } = item
  // Replicas of a version without pictures must store the same result.
  return picture === null ? view : { ...view, picture }
}

export type ReservationView = Pick<ReservationRow, 'state' | 'lines'>

/** An id for each item of a batch. `existing`: the places of those that were there before. */
export type CreatedItems = { ids: string[]; existing: number[] }
