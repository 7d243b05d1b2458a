/**
 * Marks the items of a seller whose standing or holiday has changed, in steps of bounded size. The command
 * takes the first step, and the others follow when group time moves. An item that is added meanwhile
 * gets its mark at once (items/new-item.ts).
 */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { findSeller } from '../sellers/counts.ts'
import { type SellerRow, sellers, type StandingRow, standings } from '../sellers/tables.ts'
import { Step } from '../step.ts'
import { decisionsIn, markFor, markingsIn, stateOfShop } from './hidden.ts'
import { itemAt, items, type Marking, markings } from './tables.ts'

/** Group time moves every few seconds, and then allows five steps. Other writes wait for them. */
export const MARKED_AT_ONCE = 100

/** With `=`, the planner could walk the primary key, and skip the items of all others. */
export const itemsToMarkSql = `
  SELECT serial FROM state.items WHERE seller_id BETWEEN $1 AND $1 AND serial > $2
  ORDER BY seller_id, serial LIMIT ${MARKED_AT_ONCE}`

/** From this command on, the standing holds for all items of the seller. */
export function putStanding(standing: StandingRow, tables: TableSession): Promise<void> {
  return changeShop(standing.seller_id, tables, () => tables.put(standings, standing))
}

/** From this command on, the holiday or its end holds for all items of the seller. */
export async function putHoliday(
  sellerId: number,
  holiday: SellerRow['holiday'],
  tables: TableSession,
): Promise<void> {
  const seller = await findSeller(sellerId, tables)
  if (holiday === null && seller.holiday === null) return
  await changeShop(sellerId, tables, () => tables.put(sellers, { ...seller, holiday }))
}

async function changeShop(sellerId: number, tables: TableSession, put: () => void): Promise<void> {
  const before = await stateOfShop(sellerId, tables)
  put()
  if ((await stateOfShop(sellerId, tables)) !== before) await startMarking(sellerId, tables)
}

export async function startMarking(sellerId: number, tables: TableSession): Promise<void> {
  const state = await stateOfShop(sellerId, tables)
  const others = (await markingsIn(tables)).filter((one) => one.sellerId !== sellerId)
  await takeStep({ sellerId, state, after: 0 }, others, tables)
}

export async function markMoreItems(tables: TableSession): Promise<'more' | 'done'> {
  const [next, ...others] = await markingsIn(tables)
  return next === undefined ? 'done' : await takeStep(next, others, tables)
}

/** A seller with more items goes behind the others, so a large one holds up nobody. */
async function takeStep(
  marking: Marking,
  others: readonly Marking[],
  tables: TableSession,
): Promise<'more' | 'done'> {
  const { rows } = await tables.select(itemsToMarkSql, [marking.sellerId, marking.after])
  const keys = rows as { serial: number }[]
  const step = await Step.begin(tables)
  let after = marking.after
  for await (const { serial } of step.through(items, keys)) {
    const item = await itemAt(serial, step)
    const hidden = markFor(marking.state, decisionsIn(item.hidden))
    if (hidden?.by !== item.hidden?.by) tables.put(items, { ...item, hidden })
    after = serial
  }
  const hasMore = step.isFull || keys.length === MARKED_AT_ONCE
  const due = hasMore ? [...others, { ...marking, after }] : others
  if (due.length > 0) tables.put(markings, { one: true, sellers: due })
  else tables.remove(markings, { one: true })
  return due.length > 0 ? 'more' : 'done'
}
