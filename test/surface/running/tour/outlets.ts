/** The other places where goods are sold: stores, portals and a partner. */
import { identityOf } from '../../../../integrations/consortium/signatures.ts'
import { firstPort } from '../../../../platform/testing/ports.ts'
import type { Output, Run } from '../shell.ts'
import { firstOf, reference, type Scene } from './scene.ts'

export async function stores(
  { shell, seller, buyer, file, buy }: Scene,
  id: string,
): Promise<void> {
  const { id: store } = await seller('stores open', 'Corner')
  await seller('stores change', store, '--name', 'Market', '--answer-within', 3_600)
  await seller('stores set', store, id, '--own', 5, '--online', 10)
  const { key = '' } = await seller('stores key', store)
  await shell.run('till connect', [
    'till',
    store,
    'connect',
    '--key-file',
    file('key', key),
    '--json',
  ])
  const till = shell.prompt('till', store)
  await till('void', (await till('sell', id)).number)
  await till('return', (await till('sell', id)).number, id)
  await till('receipts')
  await till('takings')
  await till('count', id, 13)
  await till('stock')
  await till('offline')
  await till('online')
  await till('status')
  for (let count = 0; count < 3; count += 1) await buy(id)
  const orders = await shell.until(
    () => till('orders'),
    ({ length }) => length === 3,
  )
  const [first, second, third] = Array.from(orders, (order: Output) => order.id)
  for (const order of [first, second]) await till('accept', order)
  await till('hand-over', first)
  await seller('stores cancel', second)
  // It goes to the warehouse, once the till has reported.
  await till('refuse', third)
  await till('status')
  await till('dismiss')
  await seller('stores delivered', third)
  for (const list of ['', ' list', ' stock', ' orders']) await seller(`stores${list}`)
  await seller('stores receipts', store)
  await seller('shipping pickup', store, '--where', '1 Quay')
  await seller('shipping show')
  await buyer('add', id)
  await buyer('shipping')
  await buyer('deliver', '--pickup', store)
  // It stays open, so that a restore holds it up.
  await buy(id)
  for (const role of [seller, buyer]) await role('orders list', '--all')
  const offer = ['--category', 1, '--condition', 'new', '--price', 5, '--quantity', 2]
  const inWarehouse = (await seller('put', 'Bulb', ...offer)).id
  await seller('shipping pickup', store, '--cancel-by-request')
  await seller('shipping pickup', '--address', '3 Mill Lane', '--hours', '7 to 12')
  await seller('shipping pickup-only')
  await buyer('add', inWarehouse)
  await buyer('deliver', '--pickup', store)
  const purchase = await buy(inWarehouse, 1, '--collector', 'Ada', '--email', 'ada@example.com')
  const brought = firstOf(await buyer('orders list', '--purchase', purchase.id)).id
  await seller('orders ready', brought)
  await buyer('orders cancel', brought)
  await seller('orders decline-cancel', brought, '--reason', 'It is packed.')
  await seller('orders ship', brought)
  await seller('shipping reset')
}

export async function portals({ agora }: Scene, portal: Run): Promise<void> {
  await portal('create-client', 'c', 'Corner')
  await portal('update-client', 'c', '--name', 'Market')
  await portal('client', 'c')
  await portal('create-product', 'pen', 'Pen', '--price', '2.50', '--quantity', 9)
  await portal('update-product', 'pen', '--price', '2.80')
  await portal('product', 'pen')
  for (const order of ['o1', 'o2']) await portal('create-order', order, 'c', 'pen=1')
  await portal('update-order', 'o1', 'pen=2')
  await portal('deliver', 'o1')
  await portal('order', 'o1')
  await portal('orders', 'c')
  await portal('delete-order', 'o2')
  await portal('delete-product', 'pen')
  await portal('delete-client', 'c')
  await portal('create-client', 'k', 'Kiosk')
  await agora('businesses clients')
  await agora('businesses assign', 'acme', 'k')
}

export async function consortium(
  { shell, agora, buyer, buy }: Scene,
  { seller, password }: Scene,
): Promise<void> {
  await seller('create-account', 'bo', ...password)
  await seller('put', 'Sledge', '--category', 1, '--price', '9', '--quantity', 5)
  const found = await shell.until(
    () => buyer('search', 'sledge'),
    ({ items }) => items.length > 0 && !items[0].unreachable,
  )
  const { id, transitions } = await buy(found.items?.[0].id)
  await agora('consortium')
  await agora('consortium key')
  const month = ['--month', transitions?.[0].at.slice(0, 7)]
  await agora('consortium payment', 'nord', ...month, '--paid', 9, ...reference)
  await shell.until(
    () => agora('consortium statement', 'nord', ...month),
    ({ theirs, differences }) => theirs && differences.length === 0,
  )
  await agora('consortium evidence', 'nord', id)
  await agora('consortium revoke', 'nord', '--force')
  const { publicKey } = identityOf('west', 'the secret of a partner that never answers')
  await agora('consortium add', 'west', `http://127.0.0.1:${firstPort + 1_399}`, publicKey, 5)
  await agora('consortium change', 'west', '--units', 6)
  await agora('consortium resume')
  await agora('consortium remove', 'west', '--force')
}
