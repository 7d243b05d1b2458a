/**
 * Uses every command that prints JSON, so that lists have entries and optional fields have values.
 * test/system/surface.test.ts names a command that is missing here.
 *
 * It says `partner` and `partners`, because releases have these names of `portal` and `consortium`.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { goodCard } from '../../../demo/people.ts'
import type { Output, Run, Shell } from './shell.ts'

/** Purchases of at least 500.00 wait for a review. */
export const screeningRules = `rules:
  - { name: large, when: purchase.total >= 50000, then: review, ifUnknown: skip }`

const picture =
  'iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNk+M9QDwADhgGAWjR9awAAAABJRU5ErkJggg=='

type Scene = {
  readonly shell: Shell
  readonly agora: Run
  readonly seller: Run
  readonly buyer: Run
  /** Writes a file, and returns its path. */
  file(name: string, content?: string | Buffer): string
  buy(itemId: string, units?: number): Promise<Output>
}

/** `neighbour`: the data directory of the marketplace `nord`. */
export async function tour(shell: Shell, folder: string, neighbour: string | undefined) {
  const file: Scene['file'] = (name, content = '') => {
    writeFileSync(join(folder, name), content)
    return join(folder, name)
  }
  const [seller, buyer] = [shell.prompt('seller'), shell.prompt('buyer')]
  const agora: Run = (command, ...words) =>
    shell.run(command, [...command.split(' '), ...words, '--json'])
  const buy: Scene['buy'] = async (itemId, units = 1) => {
    await buyer('add', itemId, units)
    await buyer('cart')
    return await buyer('buy', '--card-file', file('card.json', JSON.stringify(goodCard)))
  }
  const scene = { shell, agora, seller, buyer, file, buy }
  for (const role of [seller, buyer]) await accounts(scene, role)
  const lamp = await items(scene)
  await purchases(scene, lamp)
  await reviews(scene, lamp)
  await stores(scene, lamp)
  await portals(shell.prompt('partner'))
  if (neighbour !== undefined) await consortium(scene, neighbour)
  await shell.run('seller watch', ['seller', 'watch', '--json'], /Watching/)
  await shell.run('feed', ['feed'], /Watching/)
  for (const role of [seller, buyer]) await role('logout')
}

async function accounts({ file }: Scene, role: Run): Promise<void> {
  const password = ['--password-file', file('password', 'a long password')]
  await role('create-account', 'ada', '--name', 'Ada', ...password)
  await role('login', 'ada', ...password)
  await role('login', 'ada', ...password)
  await role('whoami')
  const { items = [] } = await role('sessions')
  await role('end-session', items.find(({ current }: Output) => !current)?.id)
  await role('end-other-sessions')
  await role('change-password', ...password, '--new-password-file', file('new', 'another password'))
  await role('categories')
}

/** Resolves with the id of an item for sale. */
async function items({ seller, buyer, file }: Scene): Promise<string> {
  const offer = ['--category', 1, '--condition', 'new', '--price', '100', '--quantity', 50]
  const { id } = await seller('put', 'Lamp', ...offer, '--keyword', 'lamp')
  const spare = await seller('put', 'Spare', ...offer, '--keyword', 'lamp')
  await seller('edit', id, '--description', 'Bright', '--sku', 'L-1', '--barcode', '4006381333931')
  await seller('edit', id, '--option', 'Colour=red')
  await seller('add-variant', id, '--option', 'Colour=blue', '--sku', 'L-2')
  const png = file('lamp.png', Buffer.from(picture, 'base64'))
  await seller('picture', id, png)
  await seller(
    'add-picture',
    id,
    file('other.png', Buffer.from(`${picture}`, 'base64').fill(1, 50, 52)),
  )
  await seller('move-picture', id, 2, 1)
  await seller('remove-picture', id, 1)
  await seller('price', id, '110')
  await seller('units', id, '+5')
  await seller('item', id)
  await seller('items', '--limit', 1)
  await seller('next')
  await seller('next')
  await seller('items')
  await seller('export', file('export.csv'))
  const table = 'name,category,price,sku\nLamp,1,5,L-1\nVase,1,5,V-1\nBowl,1,free,B-1\n'
  await seller('import', file('import.csv', table))
  await buyer('search', 'lamp', '--limit', 1)
  await buyer('next')
  await buyer('search', 'lamp')
  await buyer('search', 'lamp', '--group-variants')
  await buyer('item', id)
  await seller('remove', spare.id)
  return id
}

async function purchases({ agora, seller, buyer, buy }: Scene, id: string): Promise<void> {
  await buyer('add', id, 2)
  await buyer('remove', id, 1)
  await seller('price', id, '120')
  await buyer('cart')
  await buyer('accept-prices')
  await buyer('save')
  await buyer('clear')
  const purchase = await buy(id, 3)
  const { sellerId } = await buyer('item', id)
  await buyer('feedback', id, 'up')
  await buyer('rating', sellerId)
  await seller('rating')
  await seller('refund', (await seller('sales')).items?.[0].id, 1)
  await agora('refund', purchase.id)
  await buyer('purchase', purchase.id)
  await buyer('purchases')
  await seller('sales')
  await agora('tier', 'ada', 'premium')
}

async function reviews({ shell, agora, buyer, file, buy }: Scene, itemId: string): Promise<void> {
  for (const decision of ['refuse', 'approve']) {
    await buyer('clear')
    await buy(itemId, 5)
    const { id } = (await buyer('purchases')).items[0]
    if (decision === 'refuse') await agora('screening list')
    await agora(`screening ${decision}`, id, '--note', 'looked at')
    await shell.until(
      () => buyer('purchase', id),
      ({ state }) => state === 'completed' || state === 'failed',
    )
    if (decision === 'refuse') await agora('screening show', id)
  }
  await agora('screening test', file('rules.yaml', screeningRules.replace('50000', '1')))
}

async function stores({ shell, seller, file, buy }: Scene, id: string): Promise<void> {
  const { id: store } = await seller('stores open', 'Corner')
  await seller('stores change', store, '--name', 'Market')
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
  await till('sell', id)
  await till('receipts')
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
  await seller('stores delivered', third)
  for (const list of ['', ' list', ' stock', ' orders']) await seller(`stores${list}`)
  await seller('stores receipts', store)
}

async function portals(partner: Run): Promise<void> {
  await partner('create-client', 'c', 'Corner')
  await partner('update-client', 'c', '--name', 'Market')
  await partner('client', 'c')
  await partner('create-product', 'pen', 'Pen', '--price', '2.50', '--quantity', 9)
  await partner('update-product', 'pen', '--price', '2.80')
  await partner('product', 'pen')
  for (const order of ['o1', 'o2']) await partner('create-order', order, 'c', 'pen=1')
  await partner('update-order', 'o1', 'pen=2')
  await partner('deliver', 'o1')
  await partner('order', 'o1')
  await partner('orders', 'c')
  await partner('delete-order', 'o2')
  await partner('delete-product', 'pen')
  await partner('delete-client', 'c')
}

async function consortium({ shell, agora, buyer, file, buy }: Scene, neighbour: string) {
  const seller = shell.prompt('seller', '--data-dir', neighbour)
  await seller('create-account', 'bo', '--password-file', file('password', 'a long password'))
  await seller('put', 'Sledge', '--category', 1, '--price', '9', '--quantity', 5)
  const found = await shell.until(
    () => buyer('search', 'sledge'),
    ({ items }) => items.length > 0 && !items[0].unreachable,
  )
  const { id } = await buy(found.items?.[0].id)
  await agora('partners')
  await agora('partners key')
  await shell.until(
    () => agora('partners statement', 'nord'),
    ({ theirs, differences }) => theirs && differences.length === 0,
  )
  await agora('partners evidence', 'nord', id)
  await agora('partners revoke', 'nord', '--force')
}
