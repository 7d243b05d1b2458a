/** What a buyer tells the sellers of a purchase, who reads it, and how a seller finds it. */
import { expect, it } from 'vitest'
import { goodCard, password } from '../../../operations/demo/people.ts'
import { eventually } from '../../../platform/until.ts'
import { uniqueName } from '../people.ts'
import type { Market } from './market.ts'
import { inUs, newShop, newShopper, ordered, termsOf } from './shopping.ts'

/** `placesOf` names the tables and logs that have a text. */
export function buyerDetailRules(
  market: () => Market,
  placesOf: (text: string) => Promise<string[]>,
): void {
  async function newBakery() {
    const shop = await newShop(market())
    const { id: storeId } = await shop.client.openStore({ name: 'Quay' })
    await shop.client.setShipping({ ...termsOf(0, 0), pickup: [{ storeId }] })
    return { ...shop, storeId, id: (await shop.client.me()).id }
  }

  async function collect(bakery: Awaited<ReturnType<typeof newBakery>>, forSellers: object) {
    const shopper = await newShopper(market())
    await shopper.add(bakery, 1)
    const cart = await shopper.client.setDelivery({ pickup: [bakery.storeId] })
    await shopper.client.buy(cart, goodCard, forSellers)
    const [order] = await shopper.orders()
    return { shopper, id: order?.id ?? 0, code: order?.pickupCode ?? '' }
  }

  it('each seller reads its own note, and only that of a pickup the name [J23, J24]', async () => {
    const [bakery, potter, shopper] = await Promise.all([
      newBakery(),
      newShop(market()),
      newShopper(market()),
    ])
    await shopper.add(bakery, 1)
    await shopper.add(potter, 1)
    const cart = await shopper.client.setDelivery({ address: inUs, pickup: [bakery.storeId] })
    await shopper.client.buy(cart, goodCard, {
      email: ' ada@Example.com',
      collector: 'Bo Lind',
      note: 'Thank you.',
      notes: [{ sellerId: bakery.id, text: 'Sliced, please.' }],
    })

    const [[baked], [potted]] = [await bakery.orders(), await potter.orders()]
    const buyerEmail = 'ada@example.com'
    const collected = { note: 'Thank you. Sliced, please.', collector: 'Bo Lind', buyerEmail }
    expect(baked).toMatchObject(collected)
    expect(potted).toMatchObject({ note: 'Thank you.', buyerEmail })
    expect(JSON.stringify(potted)).not.toMatch(/Sliced|Lind/)
    expect(await shopper.client.getOrder(baked?.id ?? 0)).toMatchObject(collected)
    const { body: data } = await shopper.send('GET /v1/me/data')
    expect(data).toMatchObject({
      orders: expect.arrayContaining([expect.objectContaining(collected)]),
    })
  })

  it('an email address reaches only the orders of its own purchase [J24]', async () => {
    const { shop, shopper } = await ordered(market(), { units: 1 })
    await shopper.client.setEmail({ email: `${uniqueName('own')}@example.com`, password })
    await shopper.add(shop, 1)
    await shopper.client.clearDelivery()
    await shopper.client.buy(await shopper.client.cart(), goodCard, { email: 'ada@example.com' })
    await shopper.add(shop, 1)
    await shopper.client.buy(await shopper.client.cart(), goodCard)
    const emails = (await shop.orders()).map(({ buyerEmail }) => buyerEmail)
    expect(emails).toEqual([undefined, 'ada@example.com', undefined])
  })

  it('a wrong address or list of notes buys nothing, and its field is named [J24]', async () => {
    const [shop, shopper] = await Promise.all([newShop(market()), newShopper(market())])
    await shopper.add(shop, 1)
    const noteFor = (sellerId: number) => ({ sellerId, text: 'x'.repeat(500) })
    for (const [wrong, detail] of [
      [{ email: 'Ada <ada@example.com>' }, 'email: must be one email address'],
      [{ notes: [1, 1].map(noteFor) }, 'notes: must name each seller once'],
      [{ notes: [1, 2, 3, 4, 5].map(noteFor) }, 'together they may have 2000 characters'],
    ] as const) {
      expect(await shopper.send('POST /v1/purchases', { card: goodCard, ...wrong })).toMatchObject({
        status: 400,
        body: { detail: expect.stringContaining(detail) },
      })
    }
    const uncollected = { card: goodCard, collector: 'Bo' }
    expect((await shopper.send('POST /v1/purchases', uncollected)).code).toBe('UNDELIVERABLE')
    expect(await shop.orders()).toEqual([])
  })

  it('the details are in one row, and go with the account [J7, J24, A15]', async () => {
    const [mark, bakery] = [uniqueName('private'), await newBakery()]
    const notes = [{ sellerId: bakery.id, text: mark }]
    const details = { email: `${mark}@example.com`, collector: mark, notes }
    const { shopper, id } = await collect(bakery, details)
    await bakery.client.shipOrder(id)
    expect(await bakery.orders(`?name=${mark}`)).toMatchObject([{ id }])
    await eventually(async () => expect(await placesOf(mark)).toEqual(['state.notes']))

    await shopper.client.deleteAccount({ password })
    await eventually(async () => expect(await placesOf(mark)).toEqual([]))
    expect(JSON.stringify(await bakery.orders())).not.toContain(mark)
  })

  it('a seller finds an order by a name or its pickup code, and no other seller does [J23]', async () => {
    const [bakery, other] = await Promise.all([newBakery(), newBakery()])
    const zoe = await collect(bakery, { collector: 'Zoë Müller' })
    await collect(bakery, { collector: 'Bo Lind' })
    const found = async (name: string, shop = bakery) =>
      (await shop.client.listOrders({ name })).items.map(({ id }) => id)
    for (const name of ['muller, zoe', 'ZO', zoe.code.toLowerCase()]) {
      expect(await found(name)).toContain(zoe.id)
    }
    expect(await found('müller')).toEqual([zoe.id])
    expect(await found('müller', other)).toEqual([])
  })
}
