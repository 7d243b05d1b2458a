/**
 * Orders, returns, a ledger, payouts, mails and the office's decisions. In the end the buyer server
 * is killed, so that two refunds and some mails are still under way in the stored data.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { seldom, until } from '../../../../platform/until.ts'
import type { ItemBody } from '../../../../roles/api/bodies.ts'
import type { OrderBody } from '../../../../roles/api/orders.ts'
import type { SaleBody } from '../../../../seller/api/bodies.ts'
import type { BalanceBody } from '../../../../seller/api.ts'
import { inUs, termsOf } from '../../../e2e/checkout/shopping.ts'
import { tokenIn, waitInOutbox } from '../../../e2e/mail/mailbox.ts'
import { png } from '../../../e2e/people.ts'
import { type OldAnswer, oldPeople } from '../old-data.ts'
import { buy, item, type Person, type Scene, signUp } from './people.ts'
import { writeFrontPage } from './shops.ts'

export const moneySettings = { COMMISSION_PERCENT: '10', PAYOUT_HOLD_DAYS: '0' } as const

const { password, shipper, recipient, operator } = oldPeople

/** The item costs 20.00. Postage is 5.00, and 1.00 for each further unit. */
type Shop = Scene & { readonly seller: Person; readonly buyer: Person; readonly itemId: string }

export async function deliverAndPayOut(scene: Scene): Promise<OldAnswer[]> {
  const shop = await openShop(scene)
  const { seller, buyer, own, agora } = shop
  await moderate(shop)
  await writeFrontPage(shop)
  await shipAndTakeBack(shop)
  await payOut(shop)

  const [returned, cancelled, refunded] = [
    await order(shop, 1),
    await order(shop, 2),
    await order(shop, 1),
  ]
  await seller.send('post', `${returned}/shipments`, {})
  await buyer.send('post', `${returned}/returns`, { reason: 'The wrong colour' })
  await seller.send('post', `${refunded}/shipments`, {})
  await buyer.keep('get', '/v1/addresses')
  agora(own, ['kill', 'buyer-0'])
  // This refund is due in its order, and the next one is open in the customers group.
  await seller.send('post', `${cancelled}/cancellation`, { ...units(shop, 1), reason: 'Broken' })
  const [sale] = await seller.list<SaleBody>('/v1/sales')
  await seller.send('post', `/v1/sales/${sale?.id}/refunds`, { quantity: 1 })
  return [...seller.answers, ...buyer.answers]
}

async function openShop(scene: Scene): Promise<Shop> {
  const seller = await signUp(scene.own, 'seller', shipper)
  const buyer = await signUp(scene.own, 'buyer', recipient)
  for (const [name, person] of Object.entries({ [shipper]: seller, [recipient]: buyer })) {
    const email = `${name}@example.com`
    await person.send('put', '/v1/me/email', { email, password })
    const token = tokenIn(await waitInOutbox(scene.own, email, 'Confirm'))
    await person.send('post', '/v1/email-confirmations', { token })
    await person.keep('get', '/v1/me/email')
  }
  const { id: itemId } = await seller.keep<ItemBody>('post', '/v1/items', {
    ...item('Teapot', 5, 2_000),
    description: 'Holds a litre.',
    barcode: '4006381333931',
    handle: 'teapot',
    options: [{ name: 'Colour', value: 'blue' }],
  })
  for (const side of ['front', 'back']) {
    await seller.keep('post', `/v1/items/${itemId}/pictures`, { base64: png(side, 40) })
  }
  const settings = {
    shipping: termsOf(500, 100),
    'me/legal-details': { name: 'Pots Ltd', addressLines: ['Leeds'], taxPercent: 20 },
    'me/bank-account': { holder: 'Pots Ltd', number: 'DE89370400440532013000', password },
  }
  for (const [path, body] of Object.entries(settings)) {
    await seller.send('put', `/v1/${path}`, body)
    await seller.keep('get', `/v1/${path}`)
  }
  return { ...scene, seller, buyer, itemId }
}

async function moderate({ own, agora, seller, buyer, itemId }: Shop): Promise<void> {
  const file = (content: string | Buffer): string => {
    const path = join(own.report.dataDir, 'typed')
    writeFileSync(path, content)
    return path
  }
  agora(own, ['operators', 'add', operator, '--password-file', '-'], password)
  agora(own, ['settings', 'set', '--name', 'Hillside', '--colour', '#336699'])
  agora(own, ['settings', 'logo', file(Buffer.from(png('logo', 40), 'base64'))])
  agora(own, ['settings', 'pages', 'set', 'terms', file('As is.')])
  const { id } = await seller.send<ItemBody>('post', '/v1/items', item('Gold watch', 3, 900))
  agora(own, ['items', 'hide', id, '--reason', 'It is brass.'])
  await seller.keep('get', `/v1/items/${id}`)
  await buyer.send('post', `/v1/items/${itemId}/reports`, { reason: 'It drips.' })
}

const units = ({ itemId }: Shop, quantity: number): object => ({ lines: [{ itemId, quantity }] })

/** Resolves with the path of the order. */
async function order({ buyer, itemId }: Shop, quantity: number): Promise<string> {
  await buyer.send('post', '/v1/cart/items', { itemId, quantity })
  await buyer.send('put', '/v1/cart/delivery', { address: inUs })
  await buy(buyer, {})
  return `/v1/orders/${(await buyer.list<OrderBody>('/v1/orders'))[0]?.id}`
}

/** Of four units, one is cancelled. Of two returns, one is refunded. */
async function shipAndTakeBack(shop: Shop): Promise<void> {
  const { seller, buyer } = shop
  const path = await order(shop, 4)
  const parcel = { ...units(shop, 3), carrier: 'USPS', trackingNumber: '9400' }
  await seller.send('post', `${path}/shipments`, parcel)
  await buyer.send('post', `${path}/cancellation`, { reason: 'Three are enough' })
  for (const [place, state] of ['declined', 'refunded'].entries()) {
    await buyer.send('post', `${path}/returns`, { ...units(shop, 1), reason: 'It is chipped' })
    await seller.send('patch', `${path}/returns/${place + 1}`, { state })
  }
  const balance = () => seller.send<BalanceBody>('get', '/v1/balance')
  await until(async () => (await balance()).pending.amount === 0, 'it is settled', seldom)
  for (const person of [seller, buyer]) {
    for (const one of [path, `${path}/receipt`]) await person.keep('get', one)
  }
}

/** One payout is paid, and one of 12.00 stays open. */
async function payOut({ own, agora, seller }: Shop): Promise<void> {
  const { id } = JSON.parse(agora(own, ['payouts', 'run', '--json'])).run
  agora(own, ['payouts', 'file', id, '-'])
  agora(own, ['payouts', 'paid', id, '--reference', 'Transfer 1'])
  agora(own, ['balances', 'adjust', shipper, '--add', '12.00', '--reason', 'A prize'])
  agora(own, ['payouts', 'run'])
  await seller.keep('get', '/v1/payouts')
}
