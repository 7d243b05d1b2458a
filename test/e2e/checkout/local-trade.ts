/** The rules of docs/reference/rules.md about zones by postcode, and requests to cancel a pickup. */
import { expect, it } from 'vitest'
import { goodCard, usd } from '../../../operations/demo/people.ts'
import { type Market, paymentOf } from './market.ts'
import { inUs, newShop, newShopper, termsOf } from './shopping.ts'

export function localTradeRules(market: () => Market): void {
  it('the town pays its own postage, and the rest of the country the usual one [J22]', async () => {
    const localZones = [{ country: 'US', postcodes: ['021*'], first: usd(100), further: usd(0) }]
    const [shop, shopper] = await Promise.all([
      newShop(market(), { ...termsOf(500, 0), localZones }),
      newShopper(market()),
    ])
    await shop.send('PUT /v1/shipping', termsOf(600, 0))
    for (const [postalCode, postage] of [
      ['02108', 100],
      ['80302', 600],
    ] as const) {
      await shopper.add(shop, 1)
      const { body: cart } = await shopper.deliverTo({ ...inUs, postalCode })
      const { body: purchase } = await shopper.buy(cart.version)
      expect(await paymentOf(market(), purchase.id)).toMatchObject({ amount: 1_000 + postage })
    }
  })

  it('a ready order is cancelled by request, if its purchase had these terms [J21]', async () => {
    const [shop, shopper] = await Promise.all([newShop(market()), newShopper(market())])
    async function readyOrder(cancelsByRequest: boolean): Promise<number> {
      const pickup = [{ address: '3 Mill Lane', cancelsByRequest }]
      const terms = await shop.client.setShipping({ zones: [], pickup })
      await shopper.add(shop, 1)
      const places = terms.pickup.map(({ storeId }) => storeId)
      await shopper.client.buy(await shopper.client.setDelivery({ pickup: places }), goodCard)
      const id = (await shop.orders())[0]?.id ?? 0
      await shop.client.markReady(id)
      return id
    }
    const [earlier, granted, declined] = [
      await readyOrder(false),
      await readyOrder(true),
      await readyOrder(true),
    ]
    const cancel = async (id: number) =>
      (await shopper.send(`POST /v1/orders/${id}/cancellation`)).status
    expect([await cancel(earlier), await cancel(granted), await cancel(declined)]).toEqual([
      200, 202, 202,
    ])

    expect(await shop.client.cancelOrder(granted)).toMatchObject({ state: 'cancelled' })
    await shop.send(`POST /v1/orders/${declined}/cancellation/decline`, { reason: 'It is baked.' })
    expect(await cancel(declined)).toBe(409)
    expect(await shopper.client.getOrder(declined)).toMatchObject({
      state: 'open',
      cancellation: { state: 'declined', by: 'seller', reason: 'It is baked.' },
    })
    expect(await shop.forSale()).toBe(9)
  })
}
