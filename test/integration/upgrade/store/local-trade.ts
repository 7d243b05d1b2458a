/** A grocer with a local zone and a pickup, and a neighbour whose username is an email address. */
import type { PurchaseBody } from '../../../../buyer/api.ts'
import { goodCard, usd } from '../../../../operations/demo/people.ts'
import { seldom, until } from '../../../../platform/until.ts'
import type { ItemBody } from '../../../../roles/api/bodies.ts'
import { inUs, termsOf } from '../../../e2e/checkout/shopping.ts'
import { type OldAnswer, oldPeople } from '../old-data.ts'
import { item, orderOf, type Scene, signUp } from './people.ts'

export async function tradeLocally({ own }: Scene): Promise<OldAnswer[]> {
  const seller = await signUp(own, 'seller', oldPeople.grocer)
  const buyer = await signUp(own, 'buyer', oldPeople.neighbour)
  const { id: itemId } = await seller.send<ItemBody>('post', '/v1/items', item('Honey', 8, 800))
  const { pickup } = await seller.keep<{ pickup: { storeId: number }[] }>('put', '/v1/shipping', {
    ...termsOf(500, 0),
    localZones: [{ country: 'US', postcodes: ['021*'], first: usd(100), further: usd(0) }],
    pickup: [{ address: '3 Mill Lane', hours: '9 to 12', cancelsByRequest: true }],
  })

  /** Buys two jars, and resolves with the path of their order. */
  const order = (delivery: object, details: object): Promise<string> =>
    orderOf(buyer, { itemId, quantity: 2 }, delivery, { card: goodCard, ...details })

  const shipped = await order({ address: { ...inUs, postalCode: '02108' } }, {})
  await seller.send('post', `${shipped}/shipments`, {})
  await seller.keep('post', `${shipped}/refunds`, { amounts: [{ itemId, amount: usd(250) }] })
  const isRepaid = async (): Promise<boolean> => {
    const [purchase] = await buyer.list<PurchaseBody>('/v1/purchases')
    return purchase?.refunds[0]?.state === 'completed'
  }
  await until(isRepaid, 'the amount is refunded', seldom)

  const { sellerId } = await buyer.send<ItemBody>('get', `/v1/items/${itemId}`)
  const details = { collector: 'Bo Lind', notes: [{ sellerId, text: 'In a bag, please.' }] }
  const collected = await order({ pickup: pickup.map(({ storeId }) => storeId) }, details)
  await seller.send('post', `${collected}/ready`, {})
  await buyer.send('post', `${collected}/cancellation`, { reason: 'I cannot come.' })

  // Six jars are left, so the item owes one.
  const edits = [{ id: itemId, count: { id: 'week 1', change: -7, mayOwe: true } }]
  await seller.keep('post', '/v1/items/edits', { edits })
  for (const path of [shipped, `${shipped}/receipt`, collected]) {
    for (const person of [seller, buyer]) await person.keep('get', path)
  }
  for (const path of ['shipping', 'catalogue']) await seller.keep('get', `/v1/${path}`)
  await buyer.keep('get', '/v1/me/email')
  return [...seller.answers, ...buyer.answers]
}
