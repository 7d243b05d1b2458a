/** Orders that are paid at pickup, and the commission that their seller then owes. */
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { usualPickupRules } from '../../../common/orders/shipping.ts'
import { eventually } from '../../../platform/until.ts'
import { offer } from '../checkout/market.ts'
import { newShop, newShopper } from '../checkout/shopping.ts'
import { codeOf } from '../rules/asking.ts'
import { commandsOf, refused } from './commands.ts'
import type { OfficeMarket } from './fixture.ts'

export function atPickupRules(market: () => OfficeMarket): void {
  const { run, said } = commandsOf(market)

  /** A loaf costs 4.00, and the commission is 10 %. */
  async function bakery(takesPayment: boolean) {
    const [shop, { client: buyer }] = await Promise.all([newShop(market()), newShopper(market())])
    const { client: seller, name } = shop
    await market().first.call('PUT /v1/balances/{id}/commission', (await seller.me()).id, {
      percent: 10,
    })
    const place = { address: 'Mill Lane', takesPayment }
    const { pickup } = await seller.setShipping({ zones: [], pickup: [place] })
    const loaf = await offer(seller, { price: usd(400), quantity: 100 })
    async function cartOf(units: number) {
      await buyer.addToCart(loaf.id, units)
      return await buyer.setDelivery({ pickup: pickup.map(({ storeId }) => storeId) })
    }
    return { seller, buyer, name, cartOf }
  }

  it('needs a place that takes the payment [J30]', async () => {
    const { buyer, cartOf } = await bakery(false)
    const cart = await cartOf(1)
    expect(cart).not.toHaveProperty('canPayAtPickup')
    expect(await codeOf(buyer.buy(cart, 'at pickup'))).toBe('UNDELIVERABLE')
  })

  it('cannot hold more than so many units for a new buyer [J35]', async () => {
    const { buyer, cartOf } = await bakery(true)
    const cart = await cartOf(usualPickupRules.unitsPerBuyer + 1)
    expect(await codeOf(buyer.buy(cart, 'at pickup'))).toBe('QUANTITY_LIMIT')
  })

  it('is paid at the hand-over, and the seller settles the commission [J31, J32, J34]', async () => {
    const { seller, buyer, name, cartOf } = await bakery(true)
    const overview = async () => (await market().first.call('GET /v1/overview')).total
    const before = await overview()
    expect(await buyer.buy(await cartOf(3), 'at pickup')).toMatchObject({ paysAtPickup: true })
    const [{ id = 0, lines = [] } = {}] = (await seller.listOrders()).items
    expect(await codeOf(seller.receipt(id))).toBe('RECEIPT_NOT_FOUND')
    await buyer.cancelOrder(id, { lines: lines.map(({ itemId }) => ({ itemId, quantity: 1 })) })
    await seller.shipOrder(id)
    expect(await seller.receipt(id)).toMatchObject({ total: usd(800), isAtPickup: true })
    const owing = { atPickup: usd(800), available: usd(-80), pending: usd(0) }
    expect(await seller.balance()).toMatchObject(owing)
    await eventually(async () => {
      const { amount, refunded } = await overview()
      expect([amount.amount - before.amount.amount, refunded]).toEqual([800, before.refunded])
    })

    await said('balances', 'pay-to', 'DE89 3704 0044 0532 0130 00', '--holder', 'Riverside')
    expect((await seller.balance()).payTo).toMatchObject({ number: 'DE89370400440532013000' })
    const received = (amount: string, reference: string) =>
      run('balances', 'received', name, amount, '--reference', reference)
    expect((await received('0.30', 'Transfer 1')).stdout).toContain('still owes 0.50 USD')
    expect(await received('0.30', 'Transfer 1')).toMatchObject(refused(5, 'recorded already'))
    expect(await received('5', 'Transfer 2')).toMatchObject(refused(5, 'more than the seller owes'))
    expect((await received('0.50', 'Transfer 2')).stdout).toContain('owes nothing')
    expect(await seller.balance()).toMatchObject({ available: usd(0), paidIn: usd(80) })
  })
}
