/**
 * Says whether an item is hidden. Its row has a *mark* for that, so that search, the feed and
 * partners need no join. A seller may have too many items to mark in one command (marking.ts).
 * Until the last one is marked, the seller is among the *markings*, and these overrule the marks.
 *
 * So one row, which is in memory, is all that a search reads besides its items. A purchase also
 * reads the rule about the setup of sellers (setup/review.ts).
 */
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { Rows } from '../declare.ts'
import { isHeldBack, isReviewUnderWay } from '../sellers/setup.ts'
import { sellers, type StandingRow, standings } from '../sellers/tables.ts'
import { type Hidden, type ItemRow, type Marking, markings, type ShopState } from './tables.ts'

export async function markingsIn(tables: Rows): Promise<readonly Marking[]> {
  return (await tables.get(markings, { one: true }))?.sellers ?? []
}

/** A query calls this before it reads items. Otherwise a marking could end in between. */
export async function readMarkings(source: ReadSource): Promise<readonly Marking[]> {
  const [row] = await findRows(source, markings, [{ one: true }])
  return row?.sellers ?? []
}

/** What is decided about one item. `reason`: the operator's, or null if it does not hide the item. */
type Decisions = { readonly reason: string | null; readonly isDraft: boolean }

export function decisionsIn(mark: Hidden | null): Decisions {
  return { reason: mark?.by === 'item' ? mark.reason : null, isDraft: mark?.isDraft === true }
}

/** A closed seller keeps no reason. */
export function markFor(state: ShopState, { reason, isDraft }: Decisions): Hidden | null {
  const draft = isDraft && { isDraft }
  if (reason !== null && state !== 'closed') return { by: 'item', reason, ...draft }
  if (state === 'suspended' || state === 'closed') return { by: 'seller', ...draft }
  if (draft) return { by: 'draft', ...draft }
  if (state === 'heldBack') return { by: 'seller' }
  return state === 'holiday' ? { by: 'holiday' } : null
}

/** The item's mark after one of the decisions about it has changed. */
export async function markAfter(
  change: Partial<Decisions>,
  { seller_id, hidden }: Pick<ItemRow, 'seller_id' | 'hidden'>,
  tables: Rows,
): Promise<Hidden | null> {
  return markFor(await stateOfShop(seller_id, tables), { ...decisionsIn(hidden), ...change })
}

/** The item with the mark that it has, or is about to get. */
export function asMarked<Item extends Pick<ItemRow, 'seller_id' | 'hidden'>>(
  item: Item,
  due: readonly Marking[],
): Item {
  const marking = due.find(({ sellerId }) => sellerId === item.seller_id)
  return marking ? { ...item, hidden: markFor(marking.state, decisionsIn(item.hidden)) } : item
}

/** The sellers whose items are hidden, although some of them have no mark yet. */
export function unmarkedSellers(due: readonly Marking[]): number[] {
  return due.flatMap(({ sellerId, state }) => (state === 'active' ? [] : sellerId))
}

export async function isHidden(item: ItemRow, tables: Rows): Promise<boolean> {
  if (asMarked(item, await markingsIn(tables)).hidden !== null) return true
  return (await isReviewUnderWay(tables)) && (await isHeldBack(item.seller_id, tables))
}

/** For whoever wants to hold units: a hidden item has none for sale. Never store the result. */
export async function asOffered(item: ItemRow, tables: Rows): Promise<ItemRow> {
  return (await isHidden(item, tables)) ? { ...item, quantity: 0 } : item
}

/**
 * What buyers see of an item. A hidden one looks like a removed one. It keeps the name and the
 * price that their carts and orders have anyway. During a holiday it only has no units, so links to
 * it keep working. Never store the result.
 */
export function asBuyersSee(item: ItemRow): ItemRow {
  if (item.hidden === null) return item
  if (hasPage(item)) return { ...item, quantity: 0 }
  const bare = { keywords: [], details: item.details && {}, pictures: [], sku: null, listing: null }
  return { ...item, ...bare, quantity: 0, is_removed: true, hidden: null }
}

/** Whether buyers can open the item. */
export function hasPage({ hidden }: ItemRow): boolean {
  return hidden === null || hidden.by === 'holiday'
}

export async function stateOfSeller(sellerId: number, tables: Rows): Promise<StandingRow['state']> {
  return (await tables.get(standings, { seller_id: sellerId }))?.state ?? 'active'
}

export async function stateOfShop(sellerId: number, tables: Rows): Promise<ShopState> {
  const state = await stateOfSeller(sellerId, tables)
  if (state !== 'active') return state
  if (await isHeldBack(sellerId, tables)) return 'heldBack'
  return (await tables.get(sellers, { seller_id: sellerId }))?.holiday ? 'holiday' : 'active'
}
