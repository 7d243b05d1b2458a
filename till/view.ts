/** The books of a till as people see them, at the prompt and on the page. */
import type { Money } from '../common/money.ts'
import {
  mustCount,
  type OrderLine,
  type Report,
  type TillShelf,
  unitsOn,
} from '../common/stores.ts'
import type { Books } from './books.ts'
import type { FloorOrder } from './floor.ts'

export type Receipt = Pick<Report, 'number' | 'id' | 'atMs'> & {
  readonly lines: readonly (OrderLine & { readonly price: Money })[]
  readonly total: Money
}

export type Shelf = Omit<TillShelf, 'countRound'> & { readonly mustCount: boolean }

export type Status = {
  readonly storeId: number
  readonly name: string
  /** `offline for 42 min, 17 sales to report` */
  readonly text: string
  readonly isOnline: boolean
  readonly isNetworkOff: boolean
  readonly isKeyRefused: boolean
  readonly salesToReport: number
  readonly offers: number
  readonly itemsToCount: number
  /** Undefined: the marketplace has not told them. */
  readonly currencyDecimals: number | undefined
}

export type TillView = {
  /** Differs whenever something else here does. */
  readonly version: string
  readonly status: Status
  readonly shelves: readonly Shelf[]
  readonly orders: readonly FloorOrder[]
  readonly receipts: readonly Receipt[]
}

export const restoredWarning =
  'The marketplace was restored from a backup. Ask the seller whether this order was delivered ' +
  'already.'

export const counted = (count: number, thing: string): string =>
  `${count.toLocaleString('en')} ${thing}${count === 1 ? '' : 's'}`

export function statusOf({ facts, pending, floor }: Books, nowMs: number): Status {
  const { connection, name, outage, isNetworkOff, countRound } = facts
  const salesToReport = pending.filter(({ kind }) => kind === 'sale').length
  const state = outage === null ? 'online' : `offline for ${durationText(nowMs - outage.sinceMs)}`
  const isNew = ({ state, isAccepting }: FloorOrder): boolean => state === 'offered' && !isAccepting
  return {
    storeId: connection?.storeId ?? 0,
    name,
    text: salesToReport === 0 ? state : `${state}, ${counted(salesToReport, 'sale')} to report`,
    isOnline: outage === null,
    isNetworkOff,
    isKeyRefused: outage?.isKeyRefused === true,
    salesToReport,
    offers: [...floor.orders.values()].filter(isNew).length,
    itemsToCount: [...floor.shelves.values()].filter((one) => mustCount(one, countRound)).length,
    currencyDecimals: facts.currencyDecimals,
  }
}

function durationText(ms: number): string {
  const minutes = Math.floor(ms / 60_000)
  if (minutes < 1) return `${Math.max(0, Math.floor(ms / 1_000))} s`
  if (minutes < 120) return `${minutes} min`
  return minutes < 48 * 60 ? `${Math.floor(minutes / 60)} h` : `${Math.floor(minutes / 1_440)} days`
}

const byName = new Intl.Collator()

export function shelvesOf({ floor, facts }: Books): Shelf[] {
  return [...floor.shelves.values()]
    .filter((shelf) => !shelf.isRemoved || unitsOn(shelf) > 0)
    .map(({ countRound, ...shelf }) => {
      return { ...shelf, mustCount: mustCount({ ...shelf, countRound }, facts.countRound) }
    })
    .sort((a, b) => byName.compare(a.name, b.name))
}

export function receiptOf(
  { number, id, atMs, lines: sold }: Report,
  { floor, facts }: Books,
): Receipt {
  const currency = floor.shelves.values().next().value?.price.currency ?? 'XXX'
  const lines = sold.map(({ itemId, quantity, price = 0 }) => {
    const name = floor.shelves.get(itemId)?.name ?? facts.lostNames[itemId] ?? itemId
    return { itemId, name, quantity, price: { amount: price, currency } }
  })
  const amount = lines.reduce((sum, { price, quantity }) => sum + price.amount * quantity, 0)
  return { number, id, atMs, lines, total: { amount, currency } }
}

/** Newest first. Of those that are reported, the till keeps only the latest. */
export function receiptsOf(books: Books, limit: number): Receipt[] {
  const sales = [...books.facts.receipts, ...books.pending.filter(({ kind }) => kind === 'sale')]
  return sales
    .slice(-limit)
    .reverse()
    .map((sale) => receiptOf(sale, books))
}

/** What the latest receipts have of the items that the store has lost in a restore. */
export function lostSales({ facts, floor, pending }: Books): OrderLine[] {
  const lost = Object.entries(facts.lostNames).filter(([itemId]) => !floor.shelves.has(itemId))
  if (lost.length === 0) return []
  const sold = new Map<string, number>()
  for (const { kind, lines } of [...facts.receipts, ...pending]) {
    for (const { itemId, quantity } of kind === 'sale' ? lines : []) {
      sold.set(itemId, (sold.get(itemId) ?? 0) + quantity)
    }
  }
  return lost
    .map(([itemId, name]) => ({ itemId, name, quantity: sold.get(itemId) ?? 0 }))
    .filter(({ quantity }) => quantity > 0)
}
