/** What sellers do with their stores: open them, change them, and hand units out to them. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import { type StockBody, storeLimits, unitsOn } from '../../common/stores.ts'
import { NAME_LENGTH_MAX } from '../../common/unicode.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { belongsTo, findItem, itemNotFound } from '../items/rows.ts'
import { addToItem, deductOwed, warehouseOf } from '../items/stock.ts'
import { itemAt, type ItemRow, items } from '../items/tables.ts'
import { keyHash, noStore, sellersStore } from './access.ts'
import { jsonReply, showStock } from './messages.ts'
import { notePlacesChanged } from './changed-places.ts'
import { giveBack, shelfAt, shelvesOf, updateShelf, updateStore } from './shelves.ts'
import { NO_TILL, type ShelfRow, shelves, type StoreRow, stores } from './tables.ts'

const seconds = ({ min, max }: { readonly min: number; readonly max: number }) => integer(min, max)

const settings = z.object({
  name: field.text(NAME_LENGTH_MAX),
  keyHash,
  answerWithinSeconds: seconds(storeLimits.answerWithinSeconds),
  waitSeconds: seconds(storeLimits.waitSeconds),
})

const units = integer(0, QUANTITY_MAX).optional()
const stock = sellersStore.extend({ itemId: field.itemReference, own: units, online: units })
const newStore = settings.extend({ sellerId: field.accountId })

type Stock = z.output<typeof stock>

export const storeCalls = {
  openStore: command('openStore', {
    callers: ['sellers'],
    route: 'seller',
    refusals: ['QUANTITY_LIMIT'],
    shape: newStore,
    apply: openStore,
    reply: jsonReply,
  }),

  changeStore: command('changeStore', {
    callers: ['sellers'],
    route: 'seller',
    refusals: ['STORE_NOT_FOUND'],
    shape: settings.partial().extend(sellersStore.shape),
    async apply(command, tables) {
      const store = await findStore(command, tables)
      if (!store.ok) return store
      const change = (before: StoreRow) => ({
        name: command.name ?? before.name,
        key_hash: command.keyHash ?? before.key_hash,
        till_id: command.keyHash === undefined ? before.till_id : null,
        answer_within_s: command.answerWithinSeconds ?? before.answer_within_s,
        wait_s: command.waitSeconds ?? before.wait_s,
      })
      const { id, name } = await updateStore(command.storeId, change, tables)
      if (name !== store.value.name) await notePlacesChanged(command.sellerId, tables)
      return succeed({ id })
    },
    reply: jsonReply,
  }),

  setStock: command('setStock', {
    callers: ['sellers'],
    route: 'seller',
    refusals: ['STORE_NOT_FOUND', 'ITEM_NOT_FOUND', 'TOO_FEW_UNITS', 'QUANTITY_LIMIT'],
    shape: stock,
    apply: setStock,
    reply: jsonReply,
  }),
}

/** QUANTITY_LIMIT when the seller has too many stores. */
async function openStore(
  command: z.output<typeof newStore>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<{ id: number }>> {
  if ((await nextNumber(`stores of ${command.sellerId}`, tables)) > storeLimits.stores) {
    const message = `A seller can have at most ${storeLimits.stores} stores`
    return refuse('QUANTITY_LIMIT', { message })
  }
  return succeed({ id: await addStore(command, tables, groupTimeMs) })
}

/** Returns its id. The caller has counted it among its seller's stores. */
export async function addStore(
  command: z.output<typeof newStore>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<number> {
  const id = await nextNumber('store', tables)
  tables.put(stores, {
    id,
    seller_id: command.sellerId,
    name: command.name,
    key_hash: command.keyHash,
    answer_within_s: command.answerWithinSeconds,
    wait_s: command.waitSeconds,
    opened_at_ms: groupTimeMs,
    heard_at_ms: null,
    last_offer: 0,
    last_report: 0,
    count_round: 0,
    position: 1,
    shelves: 0,
    orders: [],
    till_id: null,
  })
  return id
}

async function findStore(
  { sellerId, storeId: id }: z.output<typeof sellersStore>,
  tables: TableSession,
): Promise<Outcome<StoreRow>> {
  const store = await tables.get(stores, { id })
  if (store?.seller_id === sellerId && store.key_hash !== NO_TILL) return succeed(store)
  return refuse('STORE_NOT_FOUND', noStore(id))
}

/**
 * Units come from the warehouse and go back to it. `own` cannot simply be lowered, because the till
 * may have sold these units a minute ago. So they are recalled, and move when the till gives them.
 */
async function setStock(command: Stock, tables: TableSession): Promise<Outcome<StockBody>> {
  const store = await findStore(command, tables)
  if (!store.ok) return store
  const item = await findItem(command.itemId, tables)
  if (!belongsTo(item, command.sellerId)) return itemNotFound(command.itemId)
  const found = await shelfFor(item, store.value, tables)
  if (!found.ok) return found

  const before = found.value
  const after = unitsFor(command, before)
  const [moreOwn, moreOnline] = [after.own - before.own, after.online - before.online]
  const refusal = refuseTooFew(item, { moreOwn, moreOnline })
  if (refusal !== undefined) return refusal

  // An empty shelf had nothing to count.
  const count_round = unitsOn(before) === 0 ? store.value.count_round : before.count_round
  await updateShelf(before, () => ({ ...after, count_round }), tables)
  if (moreOwn + moreOnline !== 0) {
    const shelf = await shelfAt(before, tables)
    tables.put(shelves, { ...shelf, stocked_position: shelf.position })
  }
  await addToItem(item.serial, { forSale: -moreOwn }, tables)
  await deductOwed([{ serial: item.serial, quantity: -moreOnline }], tables)
  // No till was ever there, so none knows of these units. The recall needs no answer.
  if (store.value.heard_at_ms === null) await giveBack(before, after.recall, tables)

  const changed = await itemAt(item.serial, tables)
  return succeed(showStock(changed, await shelvesOf(changed, tables)))
}

/**
 * What the shelf has until its recall is answered. Recalled units stay `own` until then. If more
 * online units are wanted, too, they are taken from the recalled ones before the warehouse.
 */
function unitsFor(command: Stock, { own, online, ...pending }: ShelfRow) {
  const wantedOwn = command.own ?? own - pending.recall
  const wantedOnline = command.online ?? online + pending.recall_online
  const recall = Math.max(0, own - wantedOwn)
  const recall_online = Math.min(recall, Math.max(0, wantedOnline - online))
  return { own: wantedOwn + recall, online: wantedOnline - recall_online, recall, recall_online }
}

function refuseTooFew(
  item: ItemRow,
  { moreOwn, moreOnline }: { readonly moreOwn: number; readonly moreOnline: number },
): Outcome<never> | undefined {
  const [needed, there] = [moreOwn + moreOnline, warehouseOf(item)]
  if (needed > there) {
    const message =
      `The store would need ${needed} more, and the warehouse has ${there}. ` +
      'Add units to the item first'
    return refuse('TOO_FEW_UNITS', { message, details: { available: there } })
  }
  if (moreOwn <= item.quantity) return undefined
  const message = `The till can get only ${item.quantity} more. Buyers have been promised the others`
  return refuse('TOO_FEW_UNITS', { message, details: { available: item.quantity } })
}

/** Adds an empty shelf if the store has none for this item. QUANTITY_LIMIT. */
async function shelfFor(
  item: ItemRow,
  store: StoreRow,
  tables: TableSession,
): Promise<Outcome<ShelfRow>> {
  const key = { store_id: store.id, serial: item.serial }
  const known = await tables.get(shelves, key)
  if (known !== undefined) return succeed(known)
  if (store.shelves >= storeLimits.shelves) {
    const message = `A store can have at most ${storeLimits.shelves} different items`
    return refuse('QUANTITY_LIMIT', { message })
  }
  const { position, count_round } = await updateStore(
    store.id,
    () => ({ shelves: store.shelves + 1 }),
    tables,
  )
  const empty = { own: 0, online: 0, promised: 0, recall: 0, recall_online: 0 }
  const shelf = { ...key, ...empty, seller_id: store.seller_id, sold: 0, corrected: 0 }
  tables.put(shelves, { ...shelf, count_round, position, stocked_position: 0 })
  const spread = item.stores ?? { ids: [], online: 0, waiting: 0, short: 0 }
  tables.put(items, { ...item, stores: { ...spread, ids: [...spread.ids, store.id] } })
  return succeed(await shelfAt(key, tables))
}
