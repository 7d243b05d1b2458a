/** What the tests of stores share: a cluster, and for each test a seller with one item. */
import { Street } from '../../../lab/bench/marketplace/street.ts'
import type { DeliveryRequest } from '../../../buyer/api.ts'
import type { StoreOrderBody } from '../../../common/stores.ts'
import { seldom, until } from '../../../platform/until.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, lamp } from '../../../operations/demo/people.ts'
import { patientWith } from '../patience.ts'
import { newBuyer, newSeller, uniqueName } from '../people.ts'

export const toAda = {
  address: { name: 'Ada Lovelace', line1: '12 Pearl Street', city: 'Boulder', country: 'US' },
  contact: '+1 303 555 0100',
} as const

export type Town = ReturnType<typeof townAt>

export async function openTown(settings: Readonly<Record<string, string>> = {}): Promise<Town> {
  const flags = ['--customers', '1', '--products', '1', '--sellers', '2', '--buyers', '1']
  const environment = { ARGON2_MEMORY_KIB: '1024', ...patientWith('recovery'), ...settings }
  return townAt(await startCluster({ flags, environment }))
}

/** Closing it removes the cluster. */
export function townAt(cluster: TestCluster) {
  const { report } = cluster
  const streets: Street[] = []

  async function newTrade(quantity: number) {
    const [sellerName, buyerName] = [uniqueName('s'), uniqueName('b')]
    const [seller, buyer] = [await newSeller(report, sellerName), await newBuyer(report, buyerName)]
    const street = new Street(seller, report.sellers)
    streets.push(street)
    const itemId = (await seller.createItem({ ...lamp, quantity })).item.id
    const ordersOf = async (id: string) =>
      (await seller.listStoreOrders()).items.filter(({ purchaseId }) => purchaseId === id).reverse()
    const placeOf = ({ state, storeId }: StoreOrderBody) => [state, storeId ?? []].flat().join(' ')
    return {
      street,
      seller,
      buyer,
      sellerName,
      buyerName,
      itemId,
      async open(units: { own?: number; online?: number }, settings = {}) {
        const store = await street.open(settings)
        await seller.setStock(store.id, { itemId, ...units })
        await store.link.catchUp()
        return store
      },
      buy: async (units: number) =>
        (await buyer.buy(await buyer.addToCart(itemId, units), goodCard)).id,
      /** Resolves with the order. */
      async order(units: number, delivery: DeliveryRequest) {
        await buyer.addToCart(itemId, units)
        const { id: purchaseId } = await buyer.buy(await buyer.setDelivery(delivery), goodCard)
        return (await buyer.listOrders({ purchaseId })).items[0] as OrderBody
      },
      /** Such as `offered 3`, for each order of a purchase. */
      placesOf: async (purchaseId: string) => (await ordersOf(purchaseId)).map(placeOf),
      stock: async () => (await seller.listStock({ item: itemId })).items[0],
      async refundOf(purchaseId: string) {
        const first = async () => (await buyer.getPurchase(purchaseId)).refunds[0]
        await until(async () => (await first())?.state === 'completed', 'it is refunded', seldom)
        return await first()
      },
    }
  }

  return {
    cluster,
    newTrade,
    async close(): Promise<void> {
      for (const street of streets) street.close()
      await cluster.remove()
    },
  }
}
