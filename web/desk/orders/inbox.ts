/**
 * The open orders and the requested returns, kept up to date on every page. Orders are not in the
 * feed. A sale there announces a new one at once, and a timer finds all other changes.
 */
import { batch, signal } from '@preact/signals'
import { waitingReturns } from '../../../roles/api/order-progress.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { sleep } from '../../kit/client-runtime.ts'
import { hasCode } from '../../kit/words.ts'
import { updates, seller, session } from '../seller.ts'
import { allThatMatch, ordersWith } from './find.ts'
import { needsSeller } from './units.ts'
import { cancelledText } from './words.ts'

const REFRESH_MS = 5_000
/** Between two loads, however fast the sales come. */
const PAUSE_MS = 500
/** Of each list, it loads about so many of the newest. Older ones it follows once they were shown. */
const ORDERS_MAX = 250
const WARNINGS_MAX = 20

const loaded = signal<readonly OrderBody[]>([])
/** Of the latest load. */
export const failure = signal<unknown>(undefined)
/** Counts the calls of noteOrder(). A load that has begun before one may be out of date. */
let notes = 0
/** Open orders that a list has shown before a load had them. Their cancellation must be told, too. */
const shownEarly = new Map<number, OrderBody>()

const known = (): OrderBody[] => [...loaded.value, ...shownEarly.values()]

/** Of cancellations. They stay until the seller has read them: the parcel may be packed. */
export const warnings = signal<readonly { readonly id: number; readonly text: string }[]>([])

export const returnsCount = (): number =>
  loaded.value.filter((order) => waitingReturns(order).length > 0).length

export const waitingCount = (): number => loaded.value.filter(needsSeller).length

export function noteShown(orders: readonly OrderBody[]): void {
  const ids = new Set(known().map(({ id }) => id))
  for (const order of orders) {
    if (order.state === 'open' && !ids.has(order.id)) shownEarly.set(order.id, order)
  }
}

/** After a call that has changed orders without returning them. */
export function noteChanges(): void {
  notes += 1
  updates.orders.value += 1
  void refresh()
}

/** For an order that a call has just returned. */
export function noteOrder(order: OrderBody): void {
  notes += 1
  show([...loaded.value, order])
  void refresh()
}

/** Of an order that is there twice, the later one counts. */
function show(all: readonly OrderBody[]): void {
  const byId = new Map(all.map((order) => [order.id, order]))
  const added = known().flatMap((before) => {
    const now = byId.get(before.id) ?? before
    const text = now.cancellation?.by !== 'seller' && cancelledText(before, now)
    return text ? [{ id: now.id, text }] : []
  })
  for (const id of byId.keys()) shownEarly.delete(id)
  const orders = [...byId.values()].filter((order) => order.state === 'open' || needsSeller(order))
  // The warning of a whole order replaces those of its parts.
  const kept = warnings.value.filter(
    ({ id }) => byId.get(id)?.state !== 'cancelled' || !added.some((one) => one.id === id),
  )
  batch(() => {
    if (added.length > 0) warnings.value = [...kept, ...added].slice(-WARNINGS_MAX)
    loaded.value = orders
    failure.value = undefined
    updates.orders.value += 1
  })
}

export function findOrder(id: number): Promise<OrderBody | null> {
  return seller
    .getOrder(id)
    .catch((error) => (hasCode(error, 'ORDER_NOT_FOUND') ? null : Promise.reject(error)))
}

/** It includes all known orders, to tell whether those that have ended were cancelled. */
async function load(): Promise<OrderBody[]> {
  const queries = [{ state: 'open' }, { returns: 'requested' }] as const
  const orders = (await Promise.all(queries.map((one) => allThatMatch(one, ORDERS_MAX)))).flat()
  const ids = new Set(orders.map(({ id }) => id))
  return [...orders, ...(await ordersWith(known().flatMap(({ id }) => (ids.has(id) ? [] : id))))]
}

let isWanted = false
let isLoading = false

async function refresh(): Promise<void> {
  isWanted = true
  if (isLoading) return
  isLoading = true
  while (isWanted && seller.token !== undefined) {
    isWanted = false
    const [token, notesBefore] = [seller.token, notes]
    try {
      const orders = await session.call(load)
      if (token === seller.token && notes === notesBefore) show(orders)
    } catch (error) {
      if (token === seller.token) failure.value = error
    }
    await sleep(PAUSE_MS)
  }
  isLoading = false
}

session.holder.subscribe(() => {
  loaded.value = []
  failure.value = undefined
  warnings.value = []
  shownEarly.clear()
  void refresh()
})
updates.sales.subscribe(() => void refresh())

const refreshIfSeen = (): void => void (document.hidden || refresh())
setInterval(refreshIfSeen, REFRESH_MS)
document.addEventListener('visibilitychange', refreshIfSeen)
