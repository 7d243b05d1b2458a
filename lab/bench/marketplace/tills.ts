/** Many sales at a till, and many orders for several stores. Each function opens stores of its own. */
import { setImmediate as nextTurn, setTimeout as sleep } from 'node:timers/promises'
import type { BuyerClient } from '../../../buyer/api.ts'
import { allPages } from '../../../common/pages.ts'
import type { StoreOrderBody } from '../../../common/stores.ts'
import { goodCard } from '../../../operations/demo/people.ts'
import { type RunningStore, type Street, serveOrders } from './street.ts'

const ITEMS = 50

async function putUp({ seller, currency }: Street, quantity: number): Promise<string> {
  const price = { amount: 1_999, currency }
  const item = { name: 'Kettle', category: 4, keywords: [], condition: 'new', price } as const
  return (await seller.createItem({ ...item, quantity })).item.id
}

/** Sells one unit after the other, as a busy counter would. Returns how long each has taken. */
async function sellMany({ till, link }: RunningStore, itemIds: readonly string[], sales: number) {
  const tookMs: number[] = []
  for (let n = 0; n < sales; n += 1) {
    const startedAtMs = performance.now()
    till.sell([{ itemId: itemIds[n % itemIds.length] ?? '', quantity: 1 }])
    tookMs.push(performance.now() - startedAtMs)
    link.hurry()
    await nextTurn()
  }
  return tookMs
}

/** Makes `sales` sales online, and as many offline. Then the till returns. */
export async function measureTill(street: Street, sales: number) {
  const store = await street.open()
  const itemIds: string[] = []
  for (let n = 0; n < ITEMS; n += 1) {
    const itemId = await putUp(street, 2 * sales)
    await street.seller.setStock(store.id, { itemId, own: 2 * sales })
    itemIds.push(itemId)
  }
  await store.link.catchUp()
  const onlineMs = await sellMany(store, itemIds, sales)
  await store.link.catchUp()
  store.till.switchNetwork({ isOn: false })
  const offlineMs = await sellMany(store, itemIds, sales)

  const startedAtMs = performance.now()
  store.till.switchNetwork({ isOn: true })
  while (!(await store.link.catchUp())) await sleep(100)
  const returnMs = performance.now() - startedAtMs
  const { items } = await street.seller.listStock({ limit: ITEMS })
  const counted = items.flatMap(({ shelves }) => shelves).reduce((sum, { sold }) => sum + sold, 0)
  return { onlineMs, offlineMs, returnMs, counted }
}

/** Each store could deliver each order. Returns how many each has handed over. */
export async function measureSpread(
  street: Street,
  buyers: readonly BuyerClient[],
  { orders, stores: count }: { readonly orders: number; readonly stores: number },
): Promise<number[]> {
  const { seller } = street
  const itemId = await putUp(street, orders * count)
  const stores: RunningStore[] = []
  for (let n = 0; n < count; n += 1) stores.push(await street.open())
  for (const { id } of stores) await seller.setStock(id, { itemId, online: orders })
  const serving = setInterval(() => stores.forEach(serveOrders), 200)
  try {
    let left = orders
    const buy = async (buyer: BuyerClient): Promise<void> => {
      while (left > 0) {
        left -= 1
        await buyer.buy(await buyer.addToCart(itemId, 1), goodCard)
      }
    }
    await Promise.all(buyers.map(buy))
    while ((await seller.listStoreOrders({ show: 'open' })).items.length > 0) await sleep(200)
  } finally {
    clearInterval(serving)
  }
  const first = await seller.listStoreOrders({ limit: 100 })
  const all = await allPages(first, (next) => seller.nextPage<StoreOrderBody>(next))
  return stores.map(({ id }) => all.filter(({ storeId }) => storeId === id).length)
}
