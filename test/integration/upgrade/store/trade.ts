/**
 * A day in a small marketplace, which leaves rows of every kind. It uses only REST and the command
 * lines of the version that it runs on. When a version stores something new, add it here.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { PurchaseBody } from '../../../../buyer/api.ts'
import type { StoreOrderBody } from '../../../../common/stores.ts'
import type { BatchResult, SaleBody } from '../../../../seller/api/bodies.ts'
import type { ItemBody } from '../../../../roles/api/bodies.ts'
import { decliningCard, usd } from '../../../../operations/demo/people.ts'
import { png } from '../../../e2e/people.ts'
import { until } from '../../../../platform/until.ts'
import { type OldAnswer, oldPeople, oldTillOrders } from '../old-data.ts'
import { requestReturns } from './returns.ts'
import { tradeLocally } from './local-trade.ts'
import { deliverAndPayOut } from './orders.ts'
import { buy, item, type Person, type Scene, signUp } from './people.ts'
import { describeShops } from './shops.ts'
import { sellAsTrader } from './trader.ts'

/** What only the clients have. */
export type Traded = {
  readonly answers: readonly OldAnswer[]
  readonly tillFolder: string
  readonly storeKey: string
}

type People = { readonly ann: Person; readonly bob: Person }
type Items = Awaited<ReturnType<typeof putUpItems>>

export async function trade(scene: Scene): Promise<Traded> {
  const ann = await signUp(scene.own, 'seller', oldPeople.seller)
  const bob = await signUp(scene.own, 'buyer', oldPeople.buyer)
  const items = await putUpItems(ann, scene)
  await editItems(ann, items)
  usePortal(scene)
  await tradeWithPartner(bob, scene, items)
  await buyAndRefund({ ann, bob }, items)
  const store = await runStore({ ann, bob }, scene, items)
  await bob.send('post', '/v1/cart/items', { itemId: items.folder, quantity: 1 })
  await bob.send('post', '/v1/cart/items', { itemId: items.mug, quantity: 2 })
  await bob.send('post', '/v1/cart/save')
  await ann.send('patch', `/v1/items/${items.folder}`, { price: usd(990) })
  await lookAround({ ann, bob }, items)
  const answers = [...ann.answers, ...bob.answers]
  // The last of these kills the buyer server.
  for (const part of [
    describeShops,
    tradeLocally,
    sellAsTrader,
    requestReturns,
    deliverAndPayOut,
  ]) {
    answers.push(...(await part(scene)))
  }
  return { answers, ...store }
}

const csv = `name,category,price,quantity,condition,keywords,sku
Blue kettle,5,31.50,4,new,kettle kitchen,KET-1
Tea towel,5,4.00,12,used,towel,
`

async function putUpItems(ann: Person, { own, agora }: Scene) {
  const put = async (body: object) => (await ann.keep<ItemBody>('post', '/v1/items', body)).id
  const putAll = async (...items: object[]) =>
    (await ann.keep<{ results: BatchResult[] }>('post', '/v1/items/batch', { items })).results.map(
      (result) => ('id' in result ? result.id : ''),
    )
  const shoe = await put(item('Red shoe', 2, 2_500, ['red', 'shoe']))
  const folder = await put({ ...item('Résumé folder', 7, 900, ['paper']), condition: 'used' })
  const [mug = '', phoneCase = '', ...removed] = await putAll(
    { ...item('Mug "Tab\\le"', 5, 800, ['mug']), sku: 'MUG 1' },
    item('华为手机壳', 9, 1_200, ['手机']),
    { ...item('Old lamp', 3, 5_000), sku: 'LAMP' },
    { ...item('Withdrawn vase', 3, 1_500), sku: 'VASE' },
  )
  await ann.keep('post', '/v1/items/removals', { ids: removed })
  const [lamp = ''] = await putAll(
    { ...item('New lamp', 4, 5_500, ['lamp']), sku: 'LAMP' },
    { ...item('Second mug', 5, 800), sku: 'MUG 1' },
  )
  const file = join(own.report.dataDir, 'items.csv')
  writeFileSync(file, csv)
  agora(own, ['seller', 'login', oldPeople.seller, '--password-file', '-'], oldPeople.password)
  agora(own, ['seller', 'import', file])
  return { shoe, folder, mug, phoneCase, lamp }
}

async function editItems(ann: Person, { shoe, folder, mug, phoneCase, lamp }: Items) {
  const picture = (id: string, name: string) =>
    ann.keep('put', `/v1/items/${id}/picture`, { base64: png(name, 40) })
  await picture(shoe, 'shared')
  await picture(mug, 'shared')
  await picture(lamp, 'replaced')
  await picture(lamp, 'lamp')
  await picture(phoneCase, 'removed')
  await ann.keep('delete', `/v1/items/${phoneCase}/picture`)
  await ann.keep('patch', `/v1/items/${folder}`, { price: usd(950) })
  await ann.keep('patch', `/v1/items/${lamp}`, { price: usd(5_200) })
  await ann.keep('post', `/v1/items/${mug}/units`, { change: 5 })
  await ann.keep('post', `/v1/items/${phoneCase}/units`, { change: -8 })
}

function usePortal({ own, agora }: Scene): void {
  const commands = [
    'create-client c1 Kiosk',
    'create-product pen Pen --price 2.50 --quantity 40',
    'create-order o1 c1 pen=3',
    'deliver o1',
    'update-product pen --name Ballpoint',
    'create-order o2 c1 pen=2',
    'create-product gone Crate --price 7 --quantity 1',
    'delete-product gone',
  ]
  for (const command of commands) agora(own, ['portal', ...command.split(' ')])
}

/** Waits until the search finds an item with this name and price. */
async function find(buyer: Person, name: string, amount: number): Promise<string> {
  const look = async () =>
    (await buyer.list<ItemBody>('/v1/items?limit=50')).find(
      (one) => one.name === name && one.price.amount === amount && !one.unreachable,
    )
  await until(async () => (await look()) !== undefined, `${name} is on sale`)
  return (await look())?.id ?? ''
}

/** Of the partner's items, one gets another price, one another name, and one is withdrawn. */
async function tradeWithPartner(
  bob: Person,
  { partner, agora }: Scene,
  { shoe }: Items,
): Promise<void> {
  const seller = await signUp(partner, 'seller', 'nils')
  const put = async (body: object) => (await seller.send<ItemBody>('post', '/v1/items', body)).id
  const novel = await put(item('Novel', 6, 1_290, ['book']))
  const atlas = await put(item('Atlas', 6, 3_000))
  await seller.send('put', `/v1/items/${novel}/picture`, { base64: png('novel', 40) })
  const portal = (words: string) => agora(partner, ['portal', ...words.split(' ')])
  portal('create-product ink Ink --price 3 --quantity 9')
  await find(bob, 'Ink', 300)
  portal('update-product ink --name Toner')
  await seller.send('post', '/v1/items/removals', { ids: [atlas] })
  await seller.send('patch', `/v1/items/${novel}`, { price: usd(1_190) })
  await buy(bob, { [await find(bob, 'Novel', 1_190)]: 1, [shoe]: 1 })
  const buyer = await signUp(partner, 'buyer', 'nora')
  await buy(buyer, { [await find(buyer, 'Red shoe', 2_500)]: 1 })
}

async function buyAndRefund({ ann, bob }: People, items: Items): Promise<void> {
  const id = await buy(bob, { [items.shoe]: 2, [items.folder]: 1 })
  await bob.keep('post', `/v1/items/${items.shoe}/feedback`, { vote: 'up' })
  await bob.keep('post', `/v1/items/${items.folder}/feedback`, { vote: 'down' })
  const sale = (await ann.list<SaleBody>('/v1/sales')).find(({ quantity }) => quantity === 2)
  await ann.send('post', `/v1/sales/${sale?.id}/refunds`, { quantity: 1, restock: true })
  const refunds = async () => (await bob.send<PurchaseBody>('get', `/v1/purchases/${id}`)).refunds
  await until(async () => (await refunds())[0]?.state === 'completed', 'it is refunded')
  await buy(bob, { [items.phoneCase]: 1 }, decliningCard).catch((problem) => {
    if (problem.code !== 'PAYMENT_DECLINED') throw problem
  })
  await bob.send('delete', '/v1/cart')
}

/** The till reports one sale and accepts an order. Then it sells three lamps offline. */
async function runStore({ ann, bob }: People, { own, agora }: Scene, { lamp }: Items) {
  const store = { name: 'Main Street' }
  const { id, key } = await ann.send<{ id: number; key: string }>('post', '/v1/stores', store)
  await ann.keep('post', `/v1/stores/${id}/stock`, { itemId: lamp, own: 6, online: 4 })
  const tillFolder = join(own.report.dataDir, 'till')
  const till = (words: string, input?: string) =>
    agora(own, ['till', String(id), '--dir', tillFolder, ...words.split(' ')], input)
  till('connect --key-file -', key)
  till(`sell ${lamp}`)
  await buy(bob, { [lamp]: 2 })
  const order = async () => (await ann.list<StoreOrderBody>('/v1/store-orders'))[0]
  await until(async () => {
    till('status')
    return (await order())?.state === 'offered'
  }, 'the store is offered the order')
  till(`accept ${(await order())?.id}`)
  const file = join(own.report.dataDir, 'orders.csv')
  writeFileSync(file, oldTillOrders)
  for (const command of ['offline', `sell ${lamp} 2`, `sell --file ${file}`]) till(command)
  return { tillFolder, storeKey: key }
}

async function lookAround({ ann, bob }: People, { shoe, mug }: Items): Promise<void> {
  const ofSeller = ['items', 'sales', 'stock', 'store-orders', 'stores/1/receipts', 'me/rating']
  for (const path of ofSeller) await ann.keep('get', `/v1/${path}`)
  const ofBuyer = ['purchases', `items/${mug}`, `items/${shoe}/feedback`, 'items?keyword=shoe']
  for (const path of ofBuyer) await bob.keep('get', `/v1/${path}`)
}
