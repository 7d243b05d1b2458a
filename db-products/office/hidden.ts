/**
 * Says whether an item is hidden. Its row has a *mark* for that, so that search, the feed and
 * partners need no join. A seller may have too many items to mark in one command (marking.ts).
 * Until the last one is marked, the seller is among the *markings*, and these overrule the marks.
 *
 * So one row, which is in memory, is all that a purchase or a search reads besides its items.
 */
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Hidden, ItemRow } from '../items/tables.ts'
import { type Marking, markings, type StandingRow, standings } from './tables.ts'

type Rows = Pick<TableSession, 'get'>

export async function markingsIn(tables: Rows): Promise<readonly Marking[]> {
  return (await tables.get(markings, { one: true }))?.sellers ?? []
}

/** A query calls this before it reads items. Otherwise a marking could end in between. */
export async function readMarkings(source: ReadSource): Promise<readonly Marking[]> {
  const [row] = await findRows(source, markings, [{ one: true }])
  return row?.sellers ?? []
}

/** The mark of an item that has had `before`. A closed seller keeps no reason. */
export function markFor(state: StandingRow['state'], before: Hidden | null): Hidden | null {
  if (before?.by === 'item' && state !== 'closed') return before
  return state === 'active' ? null : { by: 'seller' }
}

/** The item with the mark that it has, or is about to get. */
export function asMarked<Item extends ItemRow>(item: Item, due: readonly Marking[]): Item {
  const marking = due.find(({ sellerId }) => sellerId === item.seller_id)
  return marking ? { ...item, hidden: markFor(marking.state, item.hidden) } : item
}

/** The sellers whose items are hidden, although some of them have no mark yet. */
export function unmarkedSellers(due: readonly Marking[]): number[] {
  return due.flatMap(({ sellerId, state }) => (state === 'active' ? [] : sellerId))
}

export async function isHidden(item: ItemRow, tables: Rows): Promise<boolean> {
  return asMarked(item, await markingsIn(tables)).hidden !== null
}

/** For whoever wants to hold units: a hidden item has none for sale. Never store the result. */
export async function asOffered(item: ItemRow, tables: Rows): Promise<ItemRow> {
  return (await isHidden(item, tables)) ? { ...item, quantity: 0 } : item
}

/**
 * What buyers see of an item. A hidden one looks like a removed one. It keeps the name and the
 * price that their carts and orders have anyway. Never store the result.
 */
export function asBuyersSee(item: ItemRow): ItemRow {
  if (item.hidden === null) return item
  const bare = { keywords: [], details: item.details && {}, pictures: [], sku: null, listing: null }
  return { ...item, ...bare, quantity: 0, is_removed: true, hidden: null }
}

export async function stateOfSeller(sellerId: number, tables: Rows): Promise<StandingRow['state']> {
  return (await tables.get(standings, { seller_id: sellerId }))?.state ?? 'active'
}
