/** The audit of the stores: no sale and no order has doubled or disappeared. */
import type { PurchaseBody } from '../../../buyer/api.ts'
import { unitsIn } from '../../../common/money.ts'
import type { ReceiptBody, StoreOrderBody } from '../../../common/stores.ts'
import { allPages } from '../../../common/pages.ts'
import { expectEqual, isCompleted } from './agreement.ts'
import type { Stores } from '../clients/tills.ts'

export type StoresAudit = {
  readonly wrong: readonly string[]
  /** How many receipts there are, and how many orders of each ending. */
  readonly figures: Readonly<Record<string, number>>
}

export async function auditStores(
  { street: { seller, errors }, all }: Stores,
  purchases: readonly PurchaseBody[],
): Promise<StoresAudit> {
  const wrong = errors.map((error) => `a till has failed: ${error}`)
  const orders = await allPages(await seller.listStoreOrders({ limit: 100 }), (next) =>
    seller.nextPage<StoreOrderBody>(next),
  )
  const { items: stock } = await seller.listStock({ limit: 100 })
  const sorted = (ids: readonly (string | number)[]): string => ids.toSorted().join()

  for (const { id, receipts, handedOver } of all) {
    const reported = await allPages(await seller.listReceipts(id, { limit: 100 }), (next) =>
      seller.nextPage<ReceiptBody>(next),
    )
    const [found, printed] = [reported, receipts].map((some) => sorted(some.map((one) => one.id)))
    if (found !== printed) {
      wrong.push(`store ${id} printed ${receipts.length} receipts; ${reported.length} are recorded`)
    }
    const delivered = orders.filter((one) => one.state === 'delivered' && one.storeId === id)
    const recorded = sorted(delivered.map((order) => order.id))
    expectEqual(wrong, `the orders that store ${id} handed over`, recorded, sorted(handedOver))
    for (const { itemId, shelves } of stock) {
      const { sold = 0 } = shelves.find(({ storeId }) => storeId === id) ?? {}
      const about = `units of ${itemId} in store ${id}`
      expectEqual(wrong, `${about} that were sold`, sold, unitsOfItem(itemId, receipts))
    }
  }
  for (const { mustCount, id } of await seller.listStores()) {
    if (mustCount) wrong.push(`store ${id} must count, although it has lost nothing`)
  }
  const inStores = new Set(stock.map(({ itemId }) => itemId))
  wrong.push(...ordersAgree(orders, purchases, inStores))

  const figures: Record<string, number> = { receipts: all.flatMap((one) => one.receipts).length }
  for (const { state, storeId, passedBy } of orders) {
    const ending = state === 'delivered' && storeId === null ? 'of the warehouse' : state
    for (const name of [`orders ${ending}`, ...(passedBy.length > 0 ? ['orders passed on'] : [])]) {
      figures[name] = (figures[name] ?? 0) + 1
    }
  }
  return { wrong, figures }
}

type WithLines = {
  readonly lines: readonly { readonly itemId: string; readonly quantity: number }[]
}

const unitsOfItem = (id: string, all: readonly WithLines[]): number =>
  unitsIn(all.flatMap(({ lines }) => lines.filter(({ itemId }) => itemId === id)))

/** Each unit that was bought is in one order, and all orders have ended. */
function ordersAgree(
  orders: readonly StoreOrderBody[],
  purchases: readonly PurchaseBody[],
  inStores: ReadonlySet<string>,
): string[] {
  const wrong: string[] = []
  for (const { id, state } of orders) {
    if (!['delivered', 'cancelled'].includes(state)) wrong.push(`order ${id} is ${state}`)
  }
  for (const { id, lines } of purchases.filter(isCompleted)) {
    const own = orders.filter(({ purchaseId }) => purchaseId === id)
    for (const { itemId, quantity } of lines.filter((line) => inStores.has(line.itemId))) {
      const about = `units of ${itemId} in purchase ${id}`
      expectEqual(wrong, `${about} that have an order`, unitsOfItem(itemId, own), quantity)
    }
  }
  return wrong
}
