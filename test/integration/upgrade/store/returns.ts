/** A shop with a return in each stage, and with refunds of amounts. Each has an order of its own. */
import type { PurchaseBody } from '../../../../buyer/api.ts'
import { usd } from '../../../../operations/demo/people.ts'
import { seldom, until } from '../../../../platform/until.ts'
import type { ItemBody } from '../../../../roles/api/bodies.ts'
import type { OrderBody } from '../../../../roles/api/orders.ts'
import { inUs, termsOf } from '../../../e2e/checkout/shopping.ts'
import { type OldAnswer, oldPeople } from '../old-data.ts'
import { buy, item, type Person, type Scene, signUp } from './people.ts'

/** Each order has one shipped unit at 30.00, and 4.00 of postage. */
type Shop = Scene & { readonly seller: Person; readonly buyer: Person; readonly itemId: string }

export async function requestReturns(scene: Scene): Promise<OldAnswer[]> {
  const seller = await signUp(scene.own, 'seller', oldPeople.respondent)
  const buyer = await signUp(scene.own, 'buyer', oldPeople.returner)
  const { id: itemId } = await seller.send<ItemBody>('post', '/v1/items', item('Clock', 3, 3_000))
  await seller.send('put', '/v1/shipping', termsOf(400, 100))
  const shop = { ...scene, seller, buyer, itemId }

  await requested(shop)
  const instructions = { state: 'accepted', answer: 'Send it to 1 Quay.' }
  await seller.keep('patch', returnOf(await requested(shop)), instructions)
  await buyer.keep('patch', returnOf(await requested(shop)), { stage: 'withdrawn' })
  await appealed(shop)
  const decide = (verb: string, id: number, ...flags: readonly string[]): string =>
    scene.agora(scene.own, ['decide', verb, String(id), '1', ...flags])
  decide('decline-return', await appealed(shop), '--verdict', 'It only needs winding.')
  const settled = await appealed(shop)
  decide('refund-return', settled, '--amount', '10.00')
  await keepReceipt(shop, settled, 1_000)

  const scratched = await shipped(shop)
  const refund = { amount: usd(300), postage: usd(100), remark: 'For the scratch.' }
  await seller.keep('post', `/v1/orders/${scratched}/refunds`, refund)
  await keepReceipt(shop, scratched, 400)
  for (const path of ['orders', 'ledger']) await seller.keep('get', `/v1/${path}`)
  for (const path of ['orders', 'purchases']) await buyer.keep('get', `/v1/${path}`)
  return [...seller.answers, ...buyer.answers]
}

const returnOf = (orderId: number): string => `/v1/orders/${orderId}/returns/1`

/** This function and the next two resolve with the id of a new order. */
async function shipped({ seller, buyer, itemId }: Shop): Promise<number> {
  await buyer.send('post', '/v1/cart/items', { itemId, quantity: 1 })
  await buyer.send('put', '/v1/cart/delivery', { address: inUs })
  await buy(buyer, {})
  const id = (await buyer.list<OrderBody>('/v1/orders'))[0]?.id ?? 0
  await seller.send('post', `/v1/orders/${id}/shipments`, {})
  return id
}

async function requested(shop: Shop): Promise<number> {
  const id = await shipped(shop)
  await shop.buyer.send('post', `/v1/orders/${id}/returns`, { reason: 'It is slow.' })
  return id
}

async function appealed(shop: Shop): Promise<number> {
  const id = await requested(shop)
  await shop.seller.send('patch', returnOf(id), { state: 'declined', answer: 'It was on time.' })
  await shop.buyer.send('patch', returnOf(id), { stage: 'appealed', appeal: 'It came like that.' })
  return id
}

/** Waits until the refund has ended in both groups, so that no kept answer changes afterwards. */
async function keepReceipt({ buyer }: Shop, id: number, refunded: number): Promise<void> {
  const hasEnded = async (): Promise<boolean> => {
    const order = await buyer.send<OrderBody>('get', `/v1/orders/${id}`)
    const { refunds } = await buyer.send<PurchaseBody>('get', `/v1/purchases/${order.purchaseId}`)
    return order.refunded.amount === refunded && refunds.every(({ state }) => state === 'completed')
  }
  await until(hasEnded, 'the amount is refunded', seldom)
  await buyer.keep('get', `/v1/orders/${id}/receipt`)
}
