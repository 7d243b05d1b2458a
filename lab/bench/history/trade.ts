/** Adds orders and photos to a marketplace with generated items, through REST. */
import { randomBytes } from 'node:crypto'
import { createBuyerClient } from '../../../buyer/api.ts'
import { itemId } from '../../../common/ids.ts'
import { drawWord } from '../../../operations/demo/generated.ts'
import { demoPassword } from '../../../operations/demo/items.ts'
import { goodCard, signUp } from '../../../operations/demo/people.ts'
import { seededRandom } from '../../../common/random.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import { close } from '../benchmark.ts'
import type { Target } from '../marketplace/cluster.ts'
import { inDatabaseOf } from '../marketplace/database.ts'
import { newPhoto } from './photo.ts'
import { ordersPerBuyer } from './rows.ts'

const atOnce = 8

type Item = { readonly id: string; readonly warehouse: number }

/** Each has one line, and is shipped. Each buyer has an address, and places five of them. */
export async function placeOrders(
  target: Target,
  orders: number,
  signal: AbortSignal,
): Promise<void> {
  const items = await findItems(target, 'quantity > 0 ORDER BY md5(sku) LIMIT $1', orders)
  const baskets = Map.groupBy(items.entries(), ([place]) => Math.floor(place / ordersPerBuyer))
  await withSellers(target, items, signal, (sellerOf) =>
    inParallel([...baskets], async ([number, basket]) => {
      const { buyers: servers, ca } = target
      const buyer = createBuyerClient({ servers, ca, signal: () => signal })
      await signUp(buyer, `buyer-${randomBytes(4).toString('hex')}`)
      for (const [, item] of basket) {
        await buyer.addToCart(item.id, 1)
        const cart = await buyer.setDelivery({ address: addressOf(number) })
        const { id: purchaseId } = await buyer.buy(cart, goodCard)
        const seller = sellerOf(item)
        await seller.shipOrder((await seller.listOrders({ purchaseId })).items[0]?.id ?? 0)
      }
      buyer.close()
    }),
  )
}

function addressOf(buyer: number) {
  const random = seededRandom(buyer)
  const word = (): string => drawWord.brand(random)
  const line1 = `${random.integer(1, 999)} ${word()} Street`
  return { name: `${word()} ${word()}`, line1, city: word(), country: 'US' }
}

/** One for each of these items. */
export async function uploadPhotos(
  target: Target,
  serials: readonly number[],
  signal: AbortSignal,
): Promise<void> {
  const items = await findItems(target, 'serial = ANY ($1)', serials)
  await withSellers(target, items, signal, (sellerOf) =>
    inParallel(items, (item) => sellerOf(item).addPicture(item.id, newPhoto().toString('base64'))),
  )
}

/** An import sends several batches at once, so a serial does not tell which item it is. */
async function findItems(target: Target, condition: string, value: unknown): Promise<Item[]> {
  const sql = `SELECT category, serial, seller_id FROM state.items WHERE ${condition}`
  const { rows } = await inDatabaseOf(target, 'products-0', (client) => client.query(sql, [value]))
  return rows.map((row) => ({ id: itemId(row.category, row.serial), warehouse: row.seller_id }))
}

async function withSellers(
  { sellers: servers, ca }: Target,
  items: readonly Item[],
  signal: AbortSignal,
  work: (sellerOf: (item: Item) => SellerClient) => Promise<void>,
): Promise<void> {
  const clients = new Map<number, SellerClient>()
  using stops = new DisposableStack()
  for (const warehouse of new Set(items.map((item) => item.warehouse))) {
    const client = createSellerClient({ servers, ca, signal: () => signal })
    clients.set(warehouse, stops.adopt(client, close))
    await client.login({ username: `warehouse-${warehouse}`, password: demoPassword })
  }
  await work(({ warehouse }) => clients.get(warehouse) as SellerClient)
}

async function inParallel<T>(all: readonly T[], work: (one: T) => Promise<unknown>): Promise<void> {
  const queue = all.values()
  const takeTurns = async (): Promise<void> => {
    for (const one of queue) await work(one)
  }
  await Promise.all(Array.from({ length: atOnce }, takeTurns))
}
