/**
 * The values that commands return when they succeed. They are stored with the request id and sent
 * to callers, so they are JSON and contain no internal fields.
 */
import type { ItemRow, ReservationRow } from '../tables.ts'

export type ItemView = Omit<
  ItemRow,
  'held' | 'product' | 'picture' | 'is_removed' | 'stores' | 'origin'
> &
  Partial<Pick<ItemRow, 'picture' | 'origin'>>

export function itemView(item: ItemRow): ItemView {
  const { held: _, product: __, is_removed: ___, stores: ____, picture, origin, ...view } = item
  // Replicas of versions without these two must store the same result.
  return { ...view, ...(picture !== null && { picture }), ...(origin !== null && { origin }) }
}

/** `month`: only with the items of partners. While it is held, that of its trades. */
export type ReservationView = Pick<ReservationRow, 'state' | 'lines'> & { readonly month?: string }

/** An id for each item of a batch. `existing`: the places of those that were there before. */
export type CreatedItems = { ids: string[]; existing: number[] }
