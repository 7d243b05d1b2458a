/**
 * The open orders and the requested returns, kept up to date on every page. Orders are not in the
 * feed. A sale there announces a new one at once, and a timer finds all other changes.
 */
import { batch, signal } from '@preact/signals'
import type { OrderQuery } from '../../../roles/api/order-client.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { sleep } from '../../kit/client-runtime.ts'
import type { Loading } from '../../kit/loading.tsx'
import { hasCode } from '../../kit/words.ts'
import { updates, seller, session } from '../seller.ts'
import { needsSeller } from './units.ts'
import { cancelledText } from './words.ts'

const REFRESH_MS = 5_000
/** Between two loads, however fast the sales come. */
const PAUSE_MS = 500
const PAGE_LIMIT = 100
const FIRST_PAGES = 3
const WARNINGS_MAX = 20

/** `orders`: oldest first, so that a new one moves no button. */
export type Inbox = { readonly orders: readonly OrderBody[]; readonly hasOlder: boolean }

const loaded = signal<Inbox | undefined>(undefined)
const failure = signal<unknown>(undefined)
let pagesMax = FIRST_PAGES
/** Counts the calls of noteOrder(). A load that has begun before one may be out of date. */
let notes = 0

/** Of cancellations. They stay until the seller has read them: the parcel may be packed. */
export const warnings = signal<readonly { readonly id: number; readonly text: string }[]>([])

/** After a failure, it keeps what it had. */
export function inbox(): Loading<Inbox> {
  return { value: loaded.value, error: failure.value, isBusy: false, reload: refresh }
}

export const waitingCount = (): number => loaded.value?.orders.filter(needsSeller).length ?? 0

export function loadOlder(): void {
  pagesMax += FIRST_PAGES
  void refresh()
}

/** For an order that a call has just returned. */
export function noteOrder(order: OrderBody): void {
  notes += 1
  if (loaded.value) show([...loaded.value.orders, order], loaded.value.hasOlder)
  void refresh()
}

/** Of an order that is there twice, the later one counts. */
function show(all: readonly OrderBody[], hasOlder: boolean): void {
  const byId = new Map(all.map((order) => [order.id, order]))
  const added = (loaded.value?.orders ?? []).flatMap((before) => {
    const now = byId.get(before.id) ?? before
    const text = now.cancellation?.by !== 'seller' && cancelledText(before, now)
    return text ? [{ id: now.id, text }] : []
  })
  const orders = [...byId.values()]
    .filter((order) => order.state === 'open' || needsSeller(order))
    .sort((a, b) => Date.parse(a.placedAt) - Date.parse(b.placedAt) || a.id - b.id)
  // The warning of a whole order replaces those of its parts.
  const kept = warnings.value.filter(
    ({ id }) => byId.get(id)?.state !== 'cancelled' || !added.some((one) => one.id === id),
  )
  batch(() => {
    if (added.length > 0) warnings.value = [...kept, ...added].slice(-WARNINGS_MAX)
    loaded.value = { orders, hasOlder }
    failure.value = undefined
    updates.orders.value += 1
  })
}

async function listAll(query: OrderQuery): Promise<Inbox> {
  let { items: orders, next } = await seller.listOrders({ ...query, limit: PAGE_LIMIT })
  for (let pages = 1; pages < pagesMax && next !== null; pages += 1) {
    const page = await seller.nextPage<OrderBody>(next)
    orders = [...orders, ...page.items]
    next = page.next
  }
  return { orders, hasOlder: next !== null }
}

export function findOrder(id: number): Promise<OrderBody | null> {
  return seller
    .getOrder(id)
    .catch((error) => (hasCode(error, 'ORDER_NOT_FOUND') ? null : Promise.reject(error)))
}

/** It includes the orders that have just ended, to tell whether they were cancelled. */
async function load(): Promise<Inbox> {
  const lists = await Promise.all([listAll({ state: 'open' }), listAll({ returns: 'requested' })])
  const orders = lists.flatMap((list) => list.orders)
  const ids = new Set(orders.map(({ id }) => id))
  const gone = (loaded.value?.orders ?? []).filter(({ id }) => !ids.has(id))
  for (const { id } of gone.slice(0, WARNINGS_MAX)) {
    // A restore may have lost it. After other failures it must stay, or its warning would be lost.
    const now = await findOrder(id)
    if (now && now.state !== 'open') orders.push(now)
  }
  return { orders, hasOlder: lists.some(({ hasOlder }) => hasOlder) }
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
      const { orders, hasOlder } = await session.call(load)
      if (token === seller.token && notes === notesBefore) show(orders, hasOlder)
    } catch (error) {
      if (token === seller.token) failure.value = error
    }
    await sleep(PAUSE_MS)
  }
  isLoading = false
}

session.holder.subscribe(() => {
  pagesMax = FIRST_PAGES
  loaded.value = undefined
  failure.value = undefined
  warnings.value = []
  void refresh()
})
updates.sales.subscribe(() => void refresh())

const refreshIfSeen = (): void => void (document.hidden || refresh())
setInterval(refreshIfSeen, REFRESH_MS)
document.addEventListener('visibilitychange', refreshIfSeen)
