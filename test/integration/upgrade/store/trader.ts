/**
 * A trader who imports her stock and is paid at pickup, and a customer without a password. One
 * pickup and one withdrawal stay open.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { goodCard } from '../../../../operations/demo/people.ts'
import type { ItemBody } from '../../../../roles/api/bodies.ts'
import { inUs, termsOf } from '../../../e2e/checkout/shopping.ts'
import { type OldAnswer, oldPeople, oldStockList } from '../old-data.ts'
import { enterWithCode, orderOf, type Scene, signUp } from './people.ts'

const { password, trader, customer } = oldPeople

/** A bottle costs 9.00, its shipping 3.00, and the commission is 10 %. */
export async function sellAsTrader({ own, agora }: Scene): Promise<OldAnswer[]> {
  const seller = await signUp(own, 'seller', trader)
  const buyer = await enterWithCode(own, customer)
  const file = join(own.report.dataDir, 'stock.csv')
  writeFileSync(file, oldStockList)
  agora(own, ['seller', 'login', trader, '--password-file', '-'], password)
  agora(own, ['seller', 'import', file])
  const itemId = (await seller.list<ItemBody>('/v1/items'))[0]?.id ?? ''
  const details = { content: '500 ml', manufacturer: 'Oil Mill Ltd', warnings: 'Keep it dark.' }
  await seller.keep('patch', `/v1/items/${itemId}`, details)
  const legal = { name: 'Kira Ltd', addressLines: ['York'], taxPercent: 7, isTrader: true }
  await seller.keep('put', '/v1/me/legal-details', legal)
  const { pickup } = await seller.keep<{ pickup: { storeId: number }[] }>('put', '/v1/shipping', {
    ...termsOf(300, 0),
    pickup: [{ address: '5 Market Row', takesPayment: true }],
  })
  const place = { pickup: pickup.map(({ storeId }) => storeId) }

  const collected = await orderOf(buyer, { itemId, quantity: 2 }, place, { payAtPickup: true })
  await seller.send('post', `${collected}/ready`, {})
  await seller.keep('post', `${collected}/shipments`, {})
  agora(own, ['balances', 'pay-to', 'DE89370400440532013000', '--holder', 'Hillside'])
  agora(own, ['balances', 'received', trader, '0.50', '--reference', 'Transfer 9'])

  const one = { itemId, quantity: 1 }
  const withdrawn = await orderOf(buyer, one, { address: inUs }, { card: goodCard })
  await seller.send('post', `${withdrawn}/shipments`, {})
  await buyer.send('post', `${withdrawn}/withdrawals`, {})

  // It is not ready, so time does not change it.
  const unpaid = await orderOf(buyer, one, place, { payAtPickup: true })
  for (const path of [collected, `${collected}/receipt`, withdrawn, unpaid]) {
    await seller.keep('get', path)
  }
  for (const path of ['me/legal-details', 'catalogue']) await seller.keep('get', `/v1/${path}`)
  return [...seller.answers]
}
