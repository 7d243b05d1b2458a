/** The rules of docs/reference/rules.md about shipping terms, deliveries and addresses. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { CartBody } from '../../../buyer/api.ts'
import { usd } from '../../../operations/demo/people.ts'
import { eventually } from '../../../platform/until.ts'
import { dumpThroughSql } from '../dump.ts'
import { uniqueName } from '../people.ts'
import { buyerDetailRules } from './buyer-details.ts'
import { type Market, paymentOf } from './market.ts'
import { inUs, newShop, newShopper, ordered, placed, termsOf } from './shopping.ts'

export function deliveryRules(market: () => Market): void {
  it('a purchase pays the postage of each seller, and each gets an order [J1, J2, J3]', async () => {
    const [paid, free, shopper, stranger] = await Promise.all([
      newShop(market(), termsOf(500, 100)),
      newShop(market()),
      newShopper(market()),
      newShopper(market()),
    ])
    await shopper.add(paid, 2)
    await shopper.add(free, 1)
    const { body: cart } = await shopper.deliverTo(inUs)
    expect(cart).toMatchObject({ total: usd(3_600), problems: [], delivery: { address: inUs } })
    expect(cart.sellers).toMatchObject([
      { name: paid.name, itemIds: [paid.itemId], subtotal: usd(2_000), postage: usd(600) },
      { name: free.name, itemIds: [free.itemId], subtotal: usd(1_000), postage: usd(0) },
    ])
    const { body: purchase } = await shopper.buy(cart.version)
    expect(purchase).toMatchObject({ state: 'completed', postage: usd(600), total: usd(3_600) })
    expect(await paymentOf(market(), purchase.id)).toMatchObject({ amount: 3_600 })

    const common = { purchaseId: purchase.id, state: 'open', address: inUs }
    const lines = [{ itemId: paid.itemId, quantity: 2, price: usd(1_000) }]
    const orders = [...(await paid.orders('?state=open')), ...(await free.orders())]
    expect(orders).toMatchObject([
      { ...common, lines, postage: usd(600) },
      { ...common, lines: [{ itemId: free.itemId }], postage: usd(0) },
    ])
    expect(await shopper.orders()).toMatchObject(orders.toSorted((a, b) => b.id - a.id))
    expect(await stranger.orders(`?purchaseId=${purchase.id}`)).toEqual([])
    const path = `/v1/orders/${orders[0]?.id}`
    const refused = await Promise.all([
      ...[free, stranger].map(({ send }) => send(`GET ${path}`)),
      ...[free, stranger].map(({ send }) => send(`POST ${path}/cancellation`)),
      free.send(`POST ${path}/shipments`),
      stranger.send(`POST ${path}/returns`, { reason: 'It is not mine.' }),
    ])
    expect(new Set(refused.map(({ code }) => code))).toEqual(new Set(['ORDER_NOT_FOUND']))
  })

  it('postage follows country and total, and a seller who does not ship is named [J2, J3]', async () => {
    const zones = [
      { countries: ['US', 'CA'], first: usd(500), further: usd(100), freeFrom: usd(3_000) },
      { countries: ['DE'], first: usd(900), further: usd(0) },
    ]
    const [shop, shopper] = [await newShop(market(), { zones }), await newShopper(market())]
    const to = async (country: string) => (await shopper.deliverTo({ ...inUs, country })).body
    await shopper.add(shop, 2)
    expect((await to('CA')).total).toEqual(usd(2_600))
    expect((await shopper.add(shop, 1)).total).toEqual(usd(3_000))
    expect((await to('DE')).total).toEqual(usd(3_900))
    expect((await to('FR')).problems).toMatchObject([
      { code: 'UNDELIVERABLE', message: `${shop.name} does not ship to France.` },
    ])
    expect(await shopper.buy()).toMatchObject({ status: 409, code: 'UNDELIVERABLE' })
    const [failed] = (await shopper.client.listPurchases()).items
    expect(await paymentOf(market(), failed?.id ?? '')).toBeUndefined()
    expect([await shop.forSale(), await shop.orders()]).toEqual([10, []])
  })

  it('nobody pays more postage than the cart has shown, also without its version [J4]', async () => {
    const [shop, shopper] = [await newShop(market(), termsOf(500, 100)), await newShopper(market())]
    await shopper.deliverTo(inUs)
    await shopper.add(shop, 1)
    const seen = await shopper.add(shop, 1)
    expect(seen.total).toEqual(usd(2_600))
    await shop.send('PUT /v1/shipping', termsOf(501, 100))
    expect((await shopper.buy(seen.version)).code).toBe('PRICE_CHANGED')
    expect((await shopper.buy()).code).toBe('PRICE_CHANGED')
    // Neither looking at the cart nor saving it accepts anything.
    const risen = { total: usd(2_600), problems: [{ code: 'PRICE_ROSE' }] }
    expect(await shopper.client.saveCart()).toMatchObject(risen)
    const shown = await shopper.client.cart()
    expect(shown).toMatchObject(risen)
    expect((await shopper.client.acceptPrices(shown)).total).toEqual(usd(2_601))
    expect((await shopper.buy(seen.version)).code).toBe('CART_CHANGED')

    const { version } = await shopper.client.cart()
    await shopper.deliverTo({ ...inUs, line1: '13 Main Street' })
    expect((await shopper.buy(version)).code).toBe('CART_CHANGED')
    await shop.send('PUT /v1/shipping', termsOf(300, 0))
    const { body: purchase } = await shopper.buy()
    expect(purchase).toMatchObject({ postage: usd(300), total: usd(2_300) })
    expect(await paymentOf(market(), purchase.id)).toMatchObject({ amount: 2_300 })
  })

  it('a program that sends no delivery pays no postage, and may be cancelled [J5]', async () => {
    const { shop, shopper } = await placed(market())
    // The delivery of the first purchase is not used again.
    expect(await shopper.add(shop, 2)).toMatchObject({ total: usd(2_000), delivery: null })
    expect((await shopper.buy()).body.total).toEqual(usd(2_000))
    const [order] = await shop.orders()
    expect(order).toMatchObject({ delivery: 'none', address: null, postage: usd(0), state: 'open' })
    const { body } = await shop.send(`POST /v1/orders/${order?.id}/cancellation`)
    expect(body).toMatchObject({ state: 'cancelled', cancellation: { by: 'seller' } })
  })
}

const ofTheWorld = [
  inUs,
  { name: '陳大文', line1: '彌敦道100號', line2: '5樓A室', city: '九龍', country: 'HK' },
  { name: 'محمد الأحمد', line1: 'ص.ب. ١٢٣٤', city: 'دبي', country: 'AE' },
  { name: 'Seán Ó Briain', line1: "O'Neill's Farm", city: 'Baile Átha Luain', country: 'IE' },
  {
    name: '山田 花子',
    line1: '北1条西2丁目',
    city: '札幌市',
    postalCode: '060-0001',
    country: 'JP',
  },
  { name: 'علی‌رضا', line1: 'خیابان آزادی', city: 'تهران', postalCode: '۱۳۱۴۵', country: 'IR' },
  { name: 'Sukarno', line1: 'c/o Müller & Söhne <Hof>', city: 'Å', country: 'NO' },
]

export function addressRules(market: () => Market): void {
  it('addresses are taken as the world writes them, and remembered [J6]', async () => {
    const shopper = await newShopper(market())
    for (const address of [...ofTheWorld, inUs]) {
      expect((await shopper.deliverTo(address)).body.delivery?.address).toEqual(address)
    }
    const remembered = await shopper.client.addresses()
    expect(remembered.map(({ address }) => address)).toEqual([
      inUs,
      ...ofTheWorld.slice(1).reverse(),
    ])
    const { id: addressId, address } = remembered[1] ?? {}
    const choose = ({ send }: typeof shopper) =>
      send<CartBody>('PUT /v1/cart/delivery', { addressId })
    expect((await choose(shopper)).body.delivery).toMatchObject({ address })
    expect((await choose(await newShopper(market()))).code).toBe('ADDRESS_NOT_FOUND')
    // As a number, a postal code has lost its zeros already.
    for (const wrong of [{ postalCode: 2108 }, { country: 'XX' }, { city: ' ' }]) {
      expect(await shopper.deliverTo({ ...inUs, ...wrong })).toMatchObject({
        status: 400,
        body: { detail: expect.stringContaining(`address.${Object.keys(wrong)}`) },
      })
    }
  })

  it('an address and a note are in one row each, and in none once erased [J7, J8, J18, J24]', async () => {
    const mark = uniqueName('private')
    const address = { name: mark, line1: mark, line2: mark, city: mark, country: 'US' }
    const note = `Ring at ${mark}.`
    const email = `${mark}@example.com`
    const wanted = { units: 3, price: 1_000, terms: termsOf(500, 100), address, note, email }
    const { shop, shopper, path, repaid } = await ordered(market(), wanted)
    expect(await shop.orders()).toMatchObject([{ note, buyerEmail: email }])
    const [{ id } = { id: '' }] = await shopper.client.addresses()
    const erase = () => shopper.send(`DELETE /v1/addresses/${id}`)
    await shop.send(`POST ${path}/shipments`, shop.units(2))
    expect(await erase()).toMatchObject({ status: 409, code: 'ADDRESS_IN_USE' })
    expect((await shopper.send(`POST ${path}/cancellation`)).body.address).toEqual(address)
    await eventually(async () => expect(await repaid()).toEqual([1_100, 1_100]))
    await eventually(async () => {
      expect((await placesOf(mark)).sort()).toEqual(['state.addresses', 'state.notes'])
    })

    expect((await erase()).status).toBe(204)
    for (const { send } of [shop, shopper]) {
      const { body } = await send(`GET ${path}`)
      expect([body.delivery, body.address, body.note]).toEqual(['shipping', null, undefined])
    }
    await eventually(async () => expect(await placesOf(mark)).toEqual([]))
  })

  buyerDetailRules(market, placesOf)

  /** The tables and the logs of processes that have this text. The feed and the results are tables. */
  async function placesOf(text: string): Promise<string[]> {
    const { report, directory } = market()
    const has = (stored: string): boolean =>
      [text, Buffer.from(text).toString('hex')].some((form) => stored.includes(form))
    const tablesOf = async (replica: string): Promise<string[]> =>
      (await dumpThroughSql(report.dataDir, replica))
        .split(/^COPY /m)
        .flatMap((table) => (has(table) ? table.split('\n', 1) : []))
    const names = market()
      .processes()
      .map(({ name }) => name)
    return [
      // Its commands stay in the replicated log until that is compacted.
      ...(await tablesOf('customers-0')).filter((table) => table !== 'replica.log'),
      ...(await tablesOf('products-0')).map((table) => `${table} of products`),
      ...names.filter((name) => has(readFileSync(directory.logPath(name), 'utf8'))),
    ]
  }
}
