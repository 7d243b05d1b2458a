/** The rules of docs/reference/rules.md about POST /checkout. */
import { randomUUID } from 'node:crypto'
import { expect, it } from 'vitest'
import { type CallOptions, createCaller } from '../../rest/caller.ts'
import { readContract } from '../../rest/contract.ts'
import { until } from '../../../platform/until.ts'
import { command } from '../commands.ts'
import { decliningCard, usd } from '../../../operations/demo/people.ts'
import { newSeller, uniqueName } from '../people.ts'
import { type Market, offer, paymentOf, rule } from './market.ts'

export const sessionsMax = 5

const creditCard = { number: '4242424242424242', expirationDate: '12/39', cvv: '123' }

function orderOf(quantities: Readonly<Record<string, number>>, more: object = {}) {
  return {
    user: { name: 'Ada Lovelace', contact: 'ada@example.com' },
    creditCard,
    items: Object.entries(quantities).map(([name, quantity]) => ({ name, quantity })),
    billingAddress: { street: '1 Main St', city: 'Tartu', zip: '50090', country: 'Estonia' },
    shippingMethod: 'Standard',
    termsAndConditionsAccepted: true,
    ...more,
  }
}

async function scene({ report }: Market) {
  const call = createCaller(report.buyers, await readContract(report.buyers[0] ?? ''))
  const checkOut = (body: object, options: CallOptions = {}) =>
    call('bookstoreCheckout', { body, from: '127.4.0.1', ...options })
  return { checkOut, seller: await newSeller(report), name: uniqueName('Book') }
}

const zone = (countries: string[], first: number) => ({
  countries,
  first: usd(first),
  further: usd(100),
})

const billedIn = (country: string) => ({
  billingAddress: { street: '1 Main St', city: 'Springfield', state: 'IL', zip: 62701, country },
})

function deliveryRules(market: () => Market): void {
  it('gives the seller the address, the contact and the method, and charges postage [D5]', async () => {
    const { checkOut, seller, name } = await scene(market())
    const [local, dear] = [await newSeller(market().report), await newSeller(market().report)]
    await seller.setShipping({ zones: [zone(['US', 'EE'], 500)] })
    await local.setShipping({ zones: [zone(['FI'], 0)] })
    await dear.setShipping({ zones: [zone(['*'], 9_000)] })
    await offer(seller, { name, price: usd(1_000) })
    for (const other of [local, dear]) await offer(other, { name, price: usd(100) })
    const { body } = await checkOut(orderOf({ [name]: 2 }, billedIn('USA')))
    expect(body).toMatchObject({ status: 'Order Approved', total: usd(2_600), postage: usd(600) })
    expect((await paymentOf(market(), body.orderId))?.amount).toBe(2_600)
    const shippingAddress = { street: 'Narva mnt 1', city: 'Tartu', zip: null, country: 'Eesti' }
    await checkOut(orderOf({ [name]: 1 }, { ...billedIn('USA'), shippingAddress }))
    const [shipped, billed] = (await seller.listOrders()).items
    const to = { name: 'Ada Lovelace', line1: 'Narva mnt 1', city: 'Tartu', country: 'EE' }
    expect(shipped?.address).toEqual(to)
    expect(billed).toMatchObject({
      address: { line1: '1 Main St', region: 'IL', postalCode: '62701', country: 'US' },
      contact: 'ada@example.com',
      shippingMethod: 'Standard',
    })
  })

  it("passes the comment and the wish for gift wrapping as the order's note [J18]", async () => {
    const { checkOut, seller, name } = await scene(market())
    await offer(seller, { name })
    const noteFor = async (more: object) => {
      const { body } = await checkOut(orderOf({ [name]: 1 }, more), { from: '127.4.0.9' })
      expect(body.status).toBe('Order Approved')
      return (await seller.listOrders({ purchaseId: body.orderId })).items[0]?.note
    }
    expect([
      await noteFor({ userComment: 'Ring twice.', giftWrapping: true }),
      await noteFor({ userComment: 'Ring twice.', giftWrapping: false }),
      await noteFor({ userComment: { text: 'odd' }, giftWrapping: { toString: null } }),
    ]).toEqual(['Please wrap it as a gift. Ring twice.', 'Ring twice.', undefined])
  })

  it('ships to a country that it does not know only if there is no postage [D5]', async () => {
    const { checkOut, seller, name } = await scene(market())
    await offer(seller, { name })
    const orderTo = async (country: string) =>
      (await checkOut(orderOf({ [name]: 1 }, billedIn(country)))).body
    expect((await orderTo('Narnia')).status).toBe('Order Approved')
    expect((await seller.listOrders()).items[0]?.address).toMatchObject({
      region: 'IL, Narnia',
      country: 'ZZ',
    })
    await seller.setShipping({ zones: [zone(['*'], 500)] })
    expect((await orderTo('Narnia')).reason).toContain('We do not know the country "Narnia"')
    await seller.setShipping({ zones: [zone(['US'], 500)] })
    expect((await orderTo('Estonia')).reason).toBe(`No seller of "${name}" ships to Estonia.`)
  })

  it("takes the order of a bookstore's page, and the tier of its card [D4, D6]", async () => {
    const { checkOut, seller, name } = await scene(market())
    await offer(seller, { name })
    const tiers = { Premium: 'premium', Basic: 'standard', None: 'guest' }
    for (const [clientCard, tier] of Object.entries(tiers)) {
      const more = {
        termsAndConditionsAccepted: undefined,
        termsAccepted: true,
        clientCard,
        theme: 1,
      }
      const headers = { 'Content-Type': 'text/plain;charset=UTF-8' }
      const { body } = await checkOut(orderOf({ [name]: 1 }, more), { headers, from: '127.4.0.2' })
      expect(body.status).toBe('Order Approved')
      const { stdout } = await command(market(), 'screening', 'show', body.orderId)
      expect(stdout).toContain(`tier = "${tier}"`)
    }
  })
}

export function bookstoreRules(market: () => Market): void {
  deliveryRules(market)

  it('buys the cheapest items of these names in one call, as a guest [D1]', async () => {
    const { checkOut, seller, name } = await scene(market())
    const other = await offer(seller, { price: usd(700) })
    await offer(seller, { name, price: usd(2_000) })
    await offer(seller, { name, price: usd(1_500) })
    await offer(seller, { name, price: usd(900), quantity: 1 })
    await offer(seller, { name: `${name} II`, price: usd(100) })
    const { status, body } = await checkOut(orderOf({ [name.toUpperCase()]: 2, [other.name]: 1 }))
    expect([status, body.status, body.suggestedBooks]).toEqual([200, 'Order Approved', []])
    expect(await paymentOf(market(), body.orderId)).toMatchObject({
      status: 'APPROVED',
      amount: 3_700,
    })
    expect((await command(market(), 'screening', 'show', body.orderId)).stdout).toContain(
      'tier = "guest"',
    )

    await seller.changeUnits(other.id, 990)
    const suggested = async () => (await checkOut(orderOf({ [other.name]: 1 }))).body.suggestedBooks
    await until(async () => (await suggested())[0]?.title === name, 'it suggests the book')
    expect((await suggested())[0]?.author).toBe((await seller.me()).name)
  })

  it('rejects what cannot be bought, and refuses what is not an order [D2]', async () => {
    const { checkOut, seller, name } = await scene(market())
    const { id } = await offer(seller, { name, quantity: 2 })
    const declined = { creditCard: { ...creditCard, number: decliningCard.number } }
    const orders = [
      orderOf({ [name]: 3 }),
      orderOf({ [name]: 1, 'No such book': 1 }),
      orderOf({ [name]: 1 }, declined),
      orderOf({ [name]: 1 }, { termsAndConditionsAccepted: false }),
    ]
    for (const order of orders) {
      expect((await checkOut(order)).body).toMatchObject({
        status: 'Order Rejected',
        reason: expect.any(String),
      })
    }
    expect((await seller.getItem(id)).item.quantity).toBe(2)
    const { status, body } = await checkOut(orderOf({ [name]: 1 }, { billingAddress: {} }))
    expect([status, body.errors[0].path]).toEqual([400, 'billingAddress.street'])
    expect(body.error).toEqual({ code: 'INVALID_ARGUMENT', message: body.detail })
  })

  it('buys once when it is repeated with its key, even the last unit [D3]', async () => {
    const { checkOut, seller, name } = await scene(market())
    await offer(seller, { name, quantity: 1 })
    const order = orderOf({ [name]: 1 }, { user: { name: 'New', contact: randomUUID() } })
    const repeat = () => checkOut(order, { key: 'once' })
    const answers = [...(await Promise.all([repeat(), repeat(), repeat()])), await repeat()]
    expect(answers.map(({ body }) => body.status)).toEqual(Array(4).fill('Order Approved'))
    expect(new Set(answers.map(({ text }) => text)).size).toBe(1)
    expect((await seller.listSales()).items).toHaveLength(1)
    const another = await checkOut({ ...order, shippingMethod: 'Express' }, { key: 'once' })
    expect(another.status).toBe(422)
    const unwilling = { ...order, termsAndConditionsAccepted: false }
    expect((await checkOut(unwilling, { key: 'once' })).status).toBe(422)
  })

  it('an order that was rejected stays so, and its key is that of one card only [D3]', async () => {
    const { checkOut, seller, name } = await scene(market())
    const statusWith = async (number: string) => {
      const order = orderOf({ [name]: 1 }, { creditCard: { ...creditCard, number } })
      return (await checkOut(order, { key: name })).body.status
    }
    expect(await statusWith(creditCard.number)).toBe('Order Rejected')
    await offer(seller, { name })
    expect(await statusWith(creditCard.number)).toBe('Order Rejected')
    expect(await statusWith('5555555555554444')).toBe('Order Approved')
  })

  it("a repeat tells the outcome after the guest's session has ended [D3]", async () => {
    const { checkOut, seller, name } = await scene(market())
    await offer(seller, { name, quantity: 999 })
    const order = orderOf({ [name]: 1 }, { user: { name: 'New', contact: randomUUID() } })
    const first = await checkOut(order, { key: 'first' })
    // Each order has a session, and the oldest one of an account makes room.
    for (let n = 0; n < sessionsMax; n += 1) await checkOut(order)
    expect((await checkOut(order, { key: 'first' })).text).toBe(first.text)
  })
}

/** From now on, the purchases of guests are reviewed. */
export function pendingOrderRules(market: () => Market): void {
  it('says that an order under review is pending, and later what became of it [D2]', async () => {
    await market().useRules(rule('account.tier == "guest"', 'review'))
    const { checkOut, seller, name } = await scene(market())
    await offer(seller, { name })
    const repeat = () => checkOut(orderOf({ [name]: 1 }), { key: name })
    const { status, body } = await repeat()
    expect([status, body.status]).toEqual([202, 'Order Pending'])
    await command(market(), 'screening', 'approve', body.orderId)
    await until(async () => (await repeat()).body.status === 'Order Approved', 'it is approved')
  })
}
