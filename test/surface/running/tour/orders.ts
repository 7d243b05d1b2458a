/** Shipping terms, addresses and orders. */
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { voidByHand } from '../../../e2e/checkout/market.ts'
import type { Output, Run } from '../shell.ts'
import { firstOf, reason, type Scene } from './scene.ts'

const address = [
  ...['--name', 'Ada', '--line1', '12 Main Street', '--line2', 'Flat 2', '--city', 'Boulder'],
  ...['--region', 'CO', '--postal-code', '80302', '--country', 'US', '--contact', '555 0100'],
]
const legal = ['--name', 'Miller Ltd', '--address', '1 Quay', '--tax-id', 'T1', '--tax-percent', 20]

/** Otherwise it would depend on the timing whether later results have `refunding`. */
async function untilRefunded({ shell, buyer }: Scene, id: number): Promise<void> {
  await shell.until(
    () => buyer('orders show', id),
    ({ refunding }) => !refunding,
  )
}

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
  await returns(scene, seller, lamp)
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
export async function ownOrders(scene: Scene, portal: Run): Promise<void> {
  await portal('create-product', 'ink', 'Ink', '--price', '3', '--quantity', 9)
  const { items } = await scene.buyer('search', 'ink')
  await lifeOfOrder(scene, scene.agora, items?.[0].id)
  await returns(scene, scene.agora, items?.[0].id)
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
  if (sender === scene.seller) {
    await sender('orders download', scene.file('orders.csv'), '--plain')
    const tracked = scene.file('tracked.csv', `Order,Tracking number\n${id},00340434161094\n`)
    await sender('orders upload', tracked, '--dry-run')
  }
  await sender('orders ship', id, `${itemId}=2`, '--carrier', 'USPS', '--tracking', '9400')
  await buyer('orders return', id, one, ...reason)
  await sender('orders decline-return', id, '--answer', 'It is used.')
  await buyer('orders cancel', id, one, ...reason)
  await untilRefunded(scene, id)
  await buyer('orders return', id, one, ...reason)
  await sender('orders refund-return', id, '--restock', '--answer', 'Sorry.')
  await untilRefunded(scene, id)
  for (const role of [scene.seller, buyer]) await role('orders')
  await sender('orders cancel', id, '--restock', ...reason)
  await shell.until(
    () => buyer('purchase', purchase.id),
    ({ lines, refunds }) =>
      lines[0].refunded === 3 && refunds.every(({ state }: Output) => state === 'completed'),
  )
  await untilRefunded(scene, id)
  for (const role of [sender, buyer]) {
    await role('orders list', '--all')
    await role('orders show', id)
    await role('orders receipt', id)
  }
  await agora('receipt', id)
  for (const text of [id, purchase.id, itemId, 'ada']) await agora('find', text)
}

/** A parcel is corrected. One return is withdrawn, one is appealed, and amounts go back. */
async function returns(scene: Scene, sender: Run, itemId: string): Promise<void> {
  const { shell, agora, buyer, buy } = scene
  await buyer('add', itemId)
  await buyer('deliver', ...address)
  const purchase = await buy(itemId, 1, '--note', 'Please ring twice.')
  const id = firstOf(await buyer('orders list', '--purchase', purchase.id)).id
  await sender('orders ship', id, '--carrier', 'USPS', '--tracking', '9401')
  await sender('orders track', id, '--tracking', '9410')
  await buyer('orders return', id, ...reason)
  await sender('orders accept-return', id, '--instructions', 'Send it to 1 Quay.')
  await buyer('orders withdraw-return', id)
  await buyer('orders return', id, ...reason)
  await sender('orders decline-return', id)
  await buyer('orders appeal', id, ...reason)
  await sender(
    sender === agora ? 'refund' : 'orders refund',
    id,
    '--shipped',
    `${itemId}=1`,
    '--amount',
    1,
    ...reason,
  )
  await untilRefunded(scene, id)
  await agora('decide list')
  await agora('decide show', id)
  await agora('decide decline-return', id, 2, '--verdict', 'It is used.')
  await agora('decide refund-return', id, 2, '--amount', '0.50', '--postage')
  await agora('refund', id, '--amount', `${itemId}=0.10`, ...reason)
  await shell.until(
    () => buyer('orders show', id),
    ({ total, refunded, refundable }) => refunded.amount + refundable.total.amount === total.amount,
  )
  await buyer('purchase', purchase.id)
  for (const role of [sender, buyer]) await role('orders receipt', id)
}

/** It comes after the audit, which would find the payments that are voided by hand. */
export async function failedRefunds(scene: Scene, cluster: TestCluster): Promise<void> {
  const { shell, agora, seller, buyer, buy } = scene
  const offer = ['--category', 1, '--condition', 'new', '--price', 5, '--quantity', 1]
  await buyer('clear')
  const items = [
    [seller, await seller('put', 'Mug', ...offer)],
    [agora, firstOf(await buyer('search', 'ink'))],
  ] as const
  for (const [sender, item] of items) {
    const purchase = await buy(item.id)
    if (purchase.id === undefined) continue
    const id = firstOf(await buyer('orders list', '--purchase', purchase.id)).id
    const untilOwed = () =>
      shell.until(
        () => sender('orders show', id),
        ({ owed }) => owed,
      )
    await voidByHand(cluster, purchase.id)
    // An order has `refunding` only until the payment service has answered.
    cluster.signal('payment', 'SIGSTOP')
    try {
      await sender('orders cancel', id)
      for (const role of [sender, buyer]) await role('orders list', '--all')
    } finally {
      cluster.signal('payment', 'SIGCONT')
    }
    // On a busy machine, the command may stop waiting before the refund has failed again.
    await shell.until(
      () => untilOwed().then(() => sender('orders retry-refund', id)),
      ({ owed }) => owed,
    )
    await agora('decide list')
    await agora('decide retry-refund', id, '--paid-elsewhere', '--reference', 'Transfer 42')
  }
}
