/**
 * Takes in the reports of a till, each of them once. A report tells what has happened already, so
 * none is ever refused: if it does not fit the books, the books give way.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { firstToLose, unitsOn } from '../../common/stores.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { findItem } from '../apply/items.ts'
import type { TakeReports } from './commands.ts'
import { deliver, route, routeWaitingOrders, withdraw } from './orders.ts'
import { isOnline, split } from './routing.ts'
import { giveBack } from './stores.ts'
import {
  type ReportRow,
  reports,
  type ShelfKey,
  type StoreOrderRow,
  storeOrders,
  stores,
} from './tables.ts'
import { addToItem, shelfAt, storeAt, updateShelf, updateStore } from './units.ts'

type Report = TakeReports['reports'][number]
type Lines = ReportRow['sold']
type Place = {
  readonly store_id: number
  readonly tables: TableSession
  readonly groupTimeMs: number
}

export const wrongKey = (storeId: number) => ({
  message: `This is not the key of store ${storeId}. Its seller can make a new one`,
})

/** UNAUTHENTICATED. */
export async function takeReports(
  { storeId: id, keyHash, reports: told }: TakeReports,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<object>> {
  const store = await tables.get(stores, { id })
  if (store?.key_hash !== keyHash) return refuse('UNAUTHENTICATED', wrongKey(id))
  tables.put(stores, { ...store, heard_at_ms: groupTimeMs })
  const known = told.filter(({ number }) => number <= store.last_report)
  await tables.prefetch(
    reports,
    known.map((report) => ({ store_id: id, number: report.number, id: report.id })),
  )
  for (const report of told) await takeOnce(report, { store_id: id, tables, groupTimeMs })
  if (!isOnline(store, groupTimeMs)) await routeWaitingOrders(store.seller_id, tables, groupTimeMs)
  return succeed({})
}

async function takeOnce(report: Report, place: Place): Promise<void> {
  const { store_id, tables, groupTimeMs } = place
  const { number, id, kind, atMs } = report
  const { last_report, count_round } = await storeAt(store_id, tables)
  if (number <= last_report && (await tables.get(reports, { store_id, number, id }))) return

  const lines = await linesOnShelves(report, place)
  // The same number with other content: the till has lost what it knew, and maybe sales with it.
  // A gap, or an unknown item: this group was restored from a backup.
  const isInDoubt = number !== last_report + 1 || lines.length < report.lines.length
  const now = {
    last_report: Math.max(last_report, number),
    count_round: count_round + Number(isInDoubt),
  }
  await updateStore(store_id, () => now, tables)
  await carryOut(report, lines, place)
  const at_ms = Math.min(atMs, groupTimeMs + CLOCK_LEAD_MS)
  tables.put(reports, { store_id, number, id, kind, at_ms, sold: kind === 'sale' ? lines : [] })
}

/** Group time is up to 5 s behind a good clock. A till that is further ahead has a wrong one. */
const CLOCK_LEAD_MS = 10_000

async function linesOnShelves({ lines }: Report, { store_id, tables }: Place): Promise<Lines> {
  const found: Lines[number][] = []
  for (const { itemId, quantity, price } of lines) {
    const item = await findItem(itemId, tables)
    if (item?.stores?.ids.includes(store_id))
      found.push({ ...itemId, name: item.name, quantity, price })
  }
  return found
}

async function carryOut(report: Report, lines: Lines, place: Place): Promise<void> {
  const { store_id, tables } = place
  const each = async (act: (key: ShelfKey, units: number) => Promise<void>): Promise<void> => {
    for (const { serial, quantity } of lines) await act({ store_id, serial }, quantity)
  }
  switch (report.kind) {
    case 'start':
      return
    case 'sale':
      return await each((key, units) => takeOff(key, { units, isSale: true }, place))
    case 'count':
      return await each((key, units) => count(key, units, place))
    case 'give-back':
      return await each((key, units) => giveBack(key, units, tables))
    case 'accept':
    case 'refuse':
      return await answer(report, place)
    case 'hand-over':
      return await handOver(report, lines, place)
  }
}

/**
 * Units have left a shelf: the till's own ones first, then the online ones, then those of orders.
 * These orders move on. If even more have left, the books had too few.
 */
async function takeOff(
  key: ShelfKey,
  { units, isSale }: { readonly units: number; readonly isSale: boolean },
  place: Place,
): Promise<void> {
  const { tables, groupTimeMs } = place
  const losers = await freePromised(key, units, place)
  const { own, online, sold, corrected } = await shelfAt(key, tables)
  const fromOwn = Math.min(units, own)
  const fromOnline = Math.min(units - fromOwn, online)
  const unitsSold = isSale ? units : 0
  const after = {
    own: own - fromOwn,
    online: online - fromOnline,
    sold: sold + unitsSold,
    corrected: corrected + unitsSold - fromOwn - fromOnline,
  }
  await updateShelf(key, () => after, tables)
  if (fromOnline > 0) await addToItem(key.serial, { forSale: -fromOnline }, tables)
  for (const order of losers) await route(order, tables, groupTimeMs)
}

/** Withdraws orders until so many units of the shelf are free, or none is promised any more. */
async function freePromised(key: ShelfKey, units: number, { tables }: Place) {
  const isEnough = async (): Promise<boolean> => {
    const { own, online, promised } = await shelfAt(key, tables)
    return own + online >= units || promised === 0
  }
  const withdrawn: StoreOrderRow[] = []
  if (await isEnough()) return withdrawn
  const orders: StoreOrderRow[] = []
  for (const id of (await storeAt(key.store_id, tables)).orders) {
    const order = await tables.get(storeOrders, { id })
    assert(order !== undefined, 'orders are never deleted')
    if (order.lines.some(({ serial }) => serial === key.serial)) orders.push(order)
  }
  for (const order of orders.sort(firstToLose)) {
    withdrawn.push(await withdraw(order, { why: 'gone', asksAgain: true }, tables))
    if (await isEnough()) break
  }
  return withdrawn
}

/** `units`: all that lie in the store. Those that are found become the till's own. */
async function count(key: ShelfKey, units: number, place: Place): Promise<void> {
  const { tables } = place
  const difference = units - unitsOn(await shelfAt(key, tables))
  if (difference < 0) await takeOff(key, { units: -difference, isSale: false }, place)
  const found = Math.max(0, difference)
  const { count_round } = await storeAt(key.store_id, tables)
  await updateShelf(
    key,
    ({ own, corrected }) => ({ own: own + found, corrected: corrected + found, count_round }),
    tables,
  )
}

/** Undefined if the store no longer has the offer that the report is about. */
async function orderOf({ order: named }: Report, { store_id, tables }: Place) {
  const order = named ? await tables.get(storeOrders, { id: named.id }) : undefined
  return order?.store_id === store_id && order.offer === named?.offer ? order : undefined
}

/** An answer that comes too late has no effect. A store may still refuse what it has accepted. */
async function answer(report: Report, place: Place): Promise<void> {
  const { tables, groupTimeMs } = place
  const order = await orderOf(report, place)
  if (order === undefined || order.state === 'delivered') return
  if (report.kind === 'accept') {
    tables.put(storeOrders, { ...order, state: 'accepted', due_at_ms: null })
    return
  }
  const refused = await withdraw(order, { why: 'refused', asksAgain: false }, tables)
  await route(refused, tables, groupTimeMs)
}

/** An offline till may hand over units that were refunded meanwhile. They count as missing. */
async function handOver(report: Report, lines: Lines, place: Place): Promise<void> {
  const { store_id, tables } = place
  const order = await orderOf(report, place)
  if (order?.state === 'delivered') return
  if (order !== undefined) await deliver(order, tables)
  const ordered = new Map(order?.lines.map(({ serial, quantity }) => [serial, quantity]))
  for (const { serial, quantity } of split(lines, ordered)[1]) {
    await takeOff({ store_id, serial }, { units: quantity, isSale: false }, place)
  }
}
