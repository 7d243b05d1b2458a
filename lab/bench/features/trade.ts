/** What buyers and sellers do all day: search, look, buy, ship and refund. */
import { randomBytes } from 'node:crypto'
import { itemId } from '../../../common/ids.ts'
import { seededRandom } from '../../../common/random.ts'
import { generatedItem } from '../../../operations/demo/generated.ts'
import { goodCard, password, signUp } from '../../../operations/demo/people.ts'
import { createHttpClient } from '../../../platform/http/client.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { ItemsQuery } from '../../../seller/api/items.ts'
import { close } from '../benchmark.ts'
import { address } from '../history/fill.ts'
import { newPhoto } from '../history/photo.ts'
import { inDatabaseOf } from '../marketplace/database.ts'
import { searches } from '../marketplace/mixes.ts'
import { logins, type Market, newBuyer, newSeller, purchase, putUp } from './market.ts'
import { hasItems, once, type Row, timed, timedAfter } from './row.ts'

/** The oldest item, where a walk from the newest finds it last. All orders are for it. */
export const firstItemId = itemId(generatedItem(0, 'USD').category, 1)

export function shop({ buyer, scope, target }: Market): Row[] {
  const { http } = scope.stops.adopt(createHttpClient({ ca: target.ca }), close)
  const page = (path: string, shows: string): Row =>
    timed(
      `the page \`${path}\``,
      () => http.get<string>(buyer.server + path, { headers: { accept: 'text/html' } }),
      ({ data }) => data.includes(shows),
    )
  const hasAny = ({ items }: { items: readonly unknown[] }): boolean => items.length > 0
  return [
    ...searches.map(([kind, draw]) =>
      timed(`a search, ${kind}`, () => buyer.search(draw(seededRandom(1))), hasAny),
    ),
    timed(
      'an item',
      () => buyer.getItem(firstItemId),
      ({ id }) => id === firstItemId,
    ),
    ...['/', '/search', '/categories/1', '/shops/1'].map((path) => page(path, 'href="/items/')),
    page(`/items/${firstItemId}`, 'application/ld+json'),
    page('/sitemap.xml', 'sitemap-items-'),
  ]
}

export async function desk({ seller }: Market): Promise<Row[]> {
  /** As in the desk. */
  const limit = 50
  const [sku, barcode] = ['SKU-000000', '4006381333931']
  await seller.editItems([{ id: firstItemId, name: 'Zinnia seeds', sku, barcode }])
  const search = (title: string, query: ItemsQuery, found: number): Row =>
    timed(title, () => seller.listItems({ ...query, limit }), hasItems(found))
  return [
    once(search('the first search, which builds an index', { search: 'zinnia' }, 1)),
    search('an SKU', { search: sku }, 1),
    search('a barcode', { search: barcode }, 1),
    search('a rare word', { search: 'zinnia' }, 1),
    search('a rare word, by price', { search: 'zinnia', sort: 'priceAsc' }, 1),
    timedAfter(
      () => seller.changeUnits(firstItemId, 1),
      'a rare word, after an edit',
      () => seller.listItems({ search: 'zinnia', limit }),
      hasItems(1),
    ),
    search('a common word', { search: 'black' }, limit),
    search('a common word, by name', { search: 'black', sort: 'nameAsc' }, limit),
    search('one letter', { search: 'b' }, limit),
    search('no match', { search: 'quokka' }, 0),
    search('two common words, no match', { search: 'black white' }, 0),
    search('a common word, no draft', { search: 'black', availability: 'draft' }, 0),
    search('all, by stock', { sort: 'stockAsc' }, limit),
  ]
}

/** Buys one unit as a parcel. `market.seller` must be its seller. */
async function placeOrder({ buyer, seller }: Market, id: string): Promise<OrderBody> {
  await buyer.addToCart(id, 1)
  const { id: purchaseId } = await buyer.buy(await buyer.setDelivery({ address }), goodCard)
  return (await seller.listOrders({ purchaseId })).items[0] as OrderBody
}

export async function trade(market: Market): Promise<Row[]> {
  const { seller, buyer, target } = market
  const [id, other, guest] = [await putUp(market), newSeller(market), newBuyer(market)]
  await signUp(other, 'with-a-counter')
  const collected = await putUp({ ...market, seller: other })
  const terms = await other.setShipping({ zones: [], pickup: [{ address: 'Quay' }] })
  const checkOut = async () => {
    for (const one of [id, collected]) await buyer.addToCart(one, 1)
    const pickup = terms.pickup.map(({ storeId }) => storeId)
    const cart = await buyer.setDelivery({ address, pickup })
    return await buyer.buy(cart, goodCard, { collector: address.name, email: 'ada@mail.example' })
  }
  const newAccount = () => ({ username: randomBytes(8).toString('hex'), password })
  const price = (amount: number) => ({ amount, currency: target.currency })
  const open = (): Promise<OrderBody> => placeOrder(market, id)
  const shipped = async (): Promise<OrderBody> => seller.shipOrder((await open()).id)
  const photo = async (): Promise<string> => newPhoto().toString('base64')
  let amount = 1_000
  return [
    timed(
      'a new account',
      () => guest.createAccount(newAccount()),
      (account) => account.id > 0,
    ),
    timed(
      'a login',
      () => guest.login(logins.buyer),
      ({ token }) => token !== '',
    ),
    timed(
      'a new item',
      () => putUp(market),
      (created) => created !== id,
    ),
    timed(
      'a new price',
      () => seller.changePrice(id, price(++amount)),
      ({ item }) => item.price.amount === amount,
    ),
    timedAfter(
      photo,
      'a photo',
      (bytes) => seller.setPicture(id, bytes),
      ({ item }) => 'picture' in item,
    ),
    purchase('a purchase', buyer, id),
    timed('a checkout with a parcel and a pickup', checkOut, ({ state }) => state === 'completed'),
    timedAfter(
      open,
      'shipping',
      (order) => seller.shipOrder(order.id),
      ({ state }) => state === 'shipped',
    ),
    timedAfter(
      open,
      'cancelling',
      (order) => seller.cancelOrder(order.id),
      ({ state }) => state === 'cancelled',
    ),
    timedAfter(
      shipped,
      'a receipt',
      (order) => buyer.receipt(order.id),
      ({ lines }) => lines.length > 0,
    ),
  ]
}

/** Each copy is newer than all orders before it, and has a purchase of its own. */
const copySql = `
  INSERT INTO state.seller_orders
  SELECT copy.* FROM state.seller_orders AS model, generate_series(1, $2) AS n,
    (SELECT max(id) AS id, max(placed_at_ms) AS at_ms FROM state.seller_orders) AS last,
    jsonb_populate_record(model, jsonb_build_object(
      'id', last.id + 100 + n, 'placed_at_ms', last.at_ms + n,
      'purchase_id', md5((last.id + n)::text)
    )) AS copy
  WHERE model.id = $1`

/** Two more sellers get copies of real orders. Their ids leave room for 100 more real ones. */
export async function orders(market: Market): Promise<Row[]> {
  const [all, limit] = [market.size.orders, 20]
  const rows: Row[] = []
  const cases = { 'all are open': all, [`only the oldest ${limit} are open`]: limit }
  for (const [title, open] of Object.entries(cases)) {
    const seller = newSeller(market)
    await signUp(seller, `with-${open}-open`)
    const own = { ...market, seller }
    const place = async (): Promise<number> => (await placeOrder(own, await putUp(own))).id
    const [openId, shipped] = [await place(), await seller.shipOrder(await place())]
    await inDatabaseOf(market.target, 'products-0', async (client) => {
      await client.query(copySql, [openId, open - 1])
      await client.query(copySql, [shipped.id, all - open])
    })
    const isFull = ({ items }: { items: readonly OrderBody[] }): boolean =>
      items.filter((order) => order.state === 'open' && order.address).length === limit
    rows.push(timed(title, () => seller.listOrders({ state: 'open', limit }), isFull))
  }
  return rows
}
