/** Shipping terms, addresses and orders. */
import type { Output, Run } from '../shell.ts'
import { firstOf, reason, type Scene } from './scene.ts'

const address = [
  ...['--name', 'Ada', '--line1', '12 Main Street', '--line2', 'Flat 2', '--city', 'Boulder'],
  ...['--region', 'CO', '--postal-code', '80302', '--country', 'US', '--contact', '555 0100'],
]
const legal = ['--name', 'Miller Ltd', '--address', '1 Quay', '--tax-id', 'T1', '--tax-percent', 20]

export async function orders(scene: Scene, lamp: string): Promise<void> {
  const { agora, seller, buyer } = scene
  for (const issuer of [seller, agora]) {
    await issuer('legal-details set', ...legal)
    await issuer('legal-details show')
  }
  await seller('legal-details')
  await seller('shipping set', 'US', 'CA', '--first', 2, '--further', 1, '--free-from', 900)
  await seller('shipping remove', 'CA')
  await seller('shipping')
  await lifeOfOrder(scene, seller, lamp)
  await buyer('addresses')
  await buyer('addresses list')
  await buyer('add', lamp)
  const { delivery } = await buyer('deliver', ...address, '--name', 'Bo')
  await buyer('deliver', '--clear')
  await buyer('addresses erase', delivery?.addressId)
  await buyer('clear')
  await seller('shipping reset')
}

/** The operator sends the products of the portals. */
export async function ownOrders(scene: Scene, partner: Run): Promise<void> {
  await partner('create-product', 'ink', 'Ink', '--price', '3', '--quantity', 9)
  const { items } = await scene.buyer('search', 'ink')
  await lifeOfOrder(scene, scene.agora, items?.[0].id)
}

/** Of four units, two are shipped, each side cancels one, and one return of two is refunded. */
async function lifeOfOrder(scene: Scene, sender: Run, itemId: string): Promise<void> {
  const { shell, agora, buyer, buy } = scene
  await buyer('add', itemId, 3)
  await buyer('deliver', ...address)
  const purchase = await buy(itemId)
  const id = firstOf(await buyer('orders list', '--purchase', purchase.id)).id
  const one = `${itemId}=1`
  await sender('orders slip', id)
  await sender('orders ship', id, `${itemId}=2`, '--carrier', 'USPS', '--tracking', '9400')
  await buyer('orders return', id, one, ...reason)
  await sender('orders decline-return', id, '--answer', 'It is used.')
  await buyer('orders cancel', id, one, ...reason)
  await buyer('orders return', id, one, ...reason)
  await sender('orders refund-return', id, '--restock', '--answer', 'Sorry.')
  for (const role of [scene.seller, buyer]) await role('orders')
  await sender('orders cancel', id, ...reason)
  await shell.until(
    () => buyer('purchase', purchase.id),
    ({ lines, refunds }) =>
      lines[0].refunded === 3 && refunds.every(({ state }: Output) => state === 'completed'),
  )
  for (const role of [sender, buyer]) {
    await role('orders list', '--all')
    await role('orders show', id)
    await role('orders receipt', id)
  }
  await agora('receipt', id)
  for (const text of [id, purchase.id, itemId, 'ada']) await agora('find', text)
}
