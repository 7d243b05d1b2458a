/** POST /v1/purchases, through the buyer server and the real services of both groups. */
import { describe, expect, it } from 'vitest'
import { createCheckout } from '../../../purchases/request/checkout.ts'
import { createOutcomes } from '../../../purchases/request/outcomes.ts'
import { buyerServer as serveBuyers } from '../../../buyer/testing/serve.ts'
import { AppError } from '../../../common/errors.ts'
import { purchases } from '../../../db-customers/purchases/tables.ts'
import { items } from '../../../db-products/items/tables.ts'
import type { PaymentResult } from '../../../payment-soap/client.ts'
import type { Customers } from '../../../roles/server/groups.ts'
import type { Served } from '../../../roles/testing/serve.ts'
import { card, openMarket, turnsOf } from './market.ts'

type Market = Awaited<ReturnType<typeof openMarket>>

function buyerServer(
  { groups, ports }: Pick<Market, 'groups' | 'ports'>,
  failedPurchasesPerWindow = 0,
): Promise<Served> {
  const checkout = createCheckout({
    ports,
    turns: turnsOf(ports),
    report: () => undefined,
    answerWithinMs: 10_000,
  })
  const variables = { RATE_LIMIT_FAILED_PURCHASES: String(failedPurchasesPerWindow) }
  return serveBuyers(groups, { checkout, awaitOutcome: createOutcomes(ports), variables })
}

describe('buying a cart', () => {
  it('returns 201 with the purchase; the card number may have spaces and hyphens', async () => {
    const market = await openMarket()
    const { http } = await buyerServer(market)
    const printed = { ...card, number: '4242 4242-4242 4242' }
    const answer = await http.post('/v1/purchases', { card: printed })
    expect(answer.status).toBe(201)
    expect(answer.headers.location).toBe(`/v1/purchases/${answer.data.id}`)
    expect(answer.data).toMatchObject({
      state: 'completed',
      total: { amount: 200, currency: 'USD' },
      lines: [{ itemId: '3-1', sellerId: 1, quantity: 2, price: { amount: 100 } }],
      card: { last4: '4242' },
    })
    expect(JSON.stringify(market.customers.contents())).not.toContain(card.number)
  })

  it.each([
    ['OUT_OF_STOCK', 409, { stock: 1 }],
    ['PRICE_CHANGED', 409, { price: 101 }],
    ['PAYMENT_DECLINED', 402, { isCardGood: false }],
  ] as const)('returns %s as %i, with the id of the purchase', async (code, status, options) => {
    const market = await openMarket(options)
    const { http } = await buyerServer(market)
    const answer = await http.post('/v1/purchases', { card })
    expect([answer.status, answer.data.code]).toEqual([status, code])
    const [purchase] = market.customers.all(purchases)
    expect(purchase).toMatchObject({ id: answer.data.purchaseId, state: 'failed' })
  })

  it.each([
    [{ stock: 0 }, 'thing has sold out.'],
    [{ stock: 1 }, 'thing: only 1 left.'],
    [{ price: 101 }, 'thing now costs 1.01 USD.'],
  ])('names the item in the refusal and in the purchase: %j', async (options, message) => {
    const market = await openMarket(options)
    const { http } = await buyerServer(market)
    expect((await http.post('/v1/purchases', { card })).data.detail).toBe(message)
    expect(market.customers.all(purchases)).toMatchObject([{ failure_message: message }])
  })

  it('is refused after too many failures, before it leaves anything behind', async () => {
    const market = await openMarket({ isCardGood: false })
    const { http } = await buyerServer(market, 2)
    const buy = async (key: string) => {
      const headers = { 'Idempotency-Key': key }
      return (await http.post('/v1/purchases', { card }, { headers })).data.code
    }
    const codes: string[] = []
    // A repeat gets the first answer, and is no further failure.
    for (const key of ['a', 'a', 'a', 'b', 'c', 'b']) codes.push(await buy(key))
    const declined = 'PAYMENT_DECLINED'
    expect(codes).toEqual([declined, declined, declined, declined, 'RATE_LIMITED', declined])
    expect(market.customers.all(purchases)).toHaveLength(2)
  })

  it('does not count the first time that a buyer is too late for an item [L9]', async () => {
    const { http } = await buyerServer(await openMarket({ stock: 1 }), 1)
    const codes: string[] = []
    for (const _ of [1, 2, 3]) codes.push((await http.post('/v1/purchases', { card })).data.code)
    expect(codes).toEqual(['OUT_OF_STOCK', 'OUT_OF_STOCK', 'RATE_LIMITED'])
  })

  it('does not count towards that limit if it succeeds', async () => {
    const { http } = await buyerServer(await openMarket(), 1)
    expect((await http.post('/v1/purchases', { card })).status).toBe(201)
    expect((await http.post('/v1/purchases', { card })).data.code).toBe('CART_EMPTY')
    expect((await http.post('/v1/purchases', { card })).data.code).toBe('CART_EMPTY')
  })

  it('voids the payment when the payment service answers with a fault [P8]', async () => {
    const market = await openMarket()
    const { payments } = market.ports
    let charge = (): Promise<PaymentResult> => Promise.reject(new Error('nothing was charged'))
    const processPayment: typeof payments.processPayment = async (request) => {
      charge = () => payments.processPayment(request)
      const fields = [{ path: 'expiration', message: 'is in the past' }]
      throw new AppError('INVALID_ARGUMENT', { fields })
    }
    const ports = { ...market.ports, payments: { ...payments, processPayment } }
    const { http } = await buyerServer({ ...market, ports })
    const answer = await http.post('/v1/purchases', { card })
    expect([answer.status, answer.data.code]).toEqual([409, 'PURCHASE_ABANDONED'])
    expect(answer.data.detail).toContain('expiration is in the past')
    // A copy of the charge that arrives late.
    expect(await charge()).toEqual({ status: 'VOIDED' })
  })

  it('releases the units when reserving them fails without a decision', async () => {
    const market = await openMarket()
    const { reservations } = market.ports
    let reserveLate = (): Promise<unknown> => Promise.resolve()
    const reserve: typeof reservations.reserve = async (...call) => {
      reserveLate = () => reservations.reserve(...call)
      throw new AppError('INVALID_ARGUMENT', { message: 'lines must not be empty' })
    }
    const ports = { ...market.ports, reservations: { ...reservations, reserve } }
    const { http } = await buyerServer({ ...market, ports })
    const answer = await http.post('/v1/purchases', { card })
    expect([answer.status, answer.data.code]).toEqual([409, 'PURCHASE_ABANDONED'])
    await expect(reserveLate()).rejects.toMatchObject({ code: 'PURCHASE_ABANDONED' })
    expect(market.products.all(items)).toMatchObject([{ quantity: 5, held: 0 }])
  })

  it('continues a purchase that the server opened, even if the first answer of the group was lost', async () => {
    const market = await openMarket()
    const { customers } = market.groups
    let isQuorumLost = false
    const checkSession: Customers['checkSession'] = (...call) =>
      isQuorumLost ? Promise.reject(new AppError('UNAVAILABLE')) : customers.checkSession(...call)
    const openPurchase: Customers['openPurchase'] = async (...call) => {
      isQuorumLost = true
      return { ...(await customers.openPurchase(...call)), replayed: true }
    }
    const groups = { ...market.groups, customers: { ...customers, checkSession, openPurchase } }
    const { http } = await buyerServer({ ...market, groups })
    // After this, the server knows whose token it is.
    await http.get('/v1/cart')
    const { status, data } = await http.post('/v1/purchases', { card })
    expect([status, data.state]).toEqual([201, 'completed'])
  })

  it('has one effect when the request is repeated at the same time at two servers', async () => {
    const market = await openMarket({ delayMs: 20 })
    const servers = [await buyerServer(market), await buyerServer(market)]
    const headers = { 'idempotency-key': 'buy-once' }
    const answers = await Promise.all(
      [...servers, ...servers].map(({ http }) => http.post('/v1/purchases', { card }, { headers })),
    )
    expect(answers.map(({ status }) => status)).toEqual([201, 201, 201, 201])
    expect(new Set(answers.map(({ data }) => JSON.stringify(data))).size).toBe(1)
    expect(answers.filter((one) => one.headers['idempotent-replayed'] === 'true')).toHaveLength(3)
    expect(market.payments.approvals()).toBe(1)
    expect(market.products.all(items)).toMatchObject([{ quantity: 3, held: 0 }])
  })
})

describe('the cart that is bought', () => {
  const itemsIn = (http: Served['http'], change: 'put in' | 'take out') =>
    change === 'put in'
      ? http.post('/v1/cart/items', { itemId: '3-1', quantity: 1 })
      : http.delete('/v1/cart/items/3-1?quantity=1')
  const withKey = (key: string) => ({ headers: { 'idempotency-key': key } })

  it('must be the one that the buyer saw, if the request has its version', async () => {
    const market = await openMarket()
    const { http } = await buyerServer(market)
    const { version: cartVersion } = (await http.get('/v1/cart')).data
    await itemsIn(http, 'put in')
    const refused = await http.post('/v1/purchases', { card, cartVersion })
    expect([refused.status, refused.data.code]).toEqual([409, 'CART_CHANGED'])
    expect(market.payments.approvals()).toBe(0)
    await itemsIn(http, 'take out')
    const bought = await http.post('/v1/purchases', { card, cartVersion })
    expect([bought.status, bought.data.total.amount]).toEqual([201, 200])
  })

  it('may have become cheaper, and a higher price has its own code', async () => {
    for (const [price, outcome] of [
      [90, 201],
      [110, 409],
    ] as const) {
      const { http } = await buyerServer(await openMarket({ price }))
      const { version: cartVersion } = (await http.get('/v1/cart')).data
      const { status, data } = await http.post('/v1/purchases', { card, cartVersion })
      expect([status, data.code]).toEqual([outcome, price === 90 ? undefined : 'PRICE_CHANGED'])
    }
  })

  it('is another one if a key is used again after a purchase', async () => {
    const market = await openMarket()
    const { http } = await buyerServer(market)
    const buy = () => http.post('/v1/purchases', { card }, withKey('k'))
    const first = await buy()
    // A repeat that is late.
    expect(await buy()).toMatchObject({ status: 201, data: first.data })
    await itemsIn(http, 'put in')
    const { status, data } = await buy()
    expect([status, data.code, data.purchaseId]).toEqual([
      422,
      'IDEMPOTENCY_MISMATCH',
      first.data.id,
    ])
    expect(data.detail).toContain('use a new key')
    expect(market.payments.approvals()).toBe(1)
  })

  it('is the same for a repeat that names it, whatever is in the cart by then', async () => {
    const { http } = await buyerServer(await openMarket())
    const { version: cartVersion } = (await http.get('/v1/cart')).data
    const buy = () => http.post('/v1/purchases', { card, cartVersion }, withKey('k'))
    const first = await buy()
    await itemsIn(http, 'put in')
    expect(await buy()).toMatchObject({ status: 201, data: first.data })
  })

  it('is bought again only under a new key, even if it is filled with the same', async () => {
    const { http } = await buyerServer(await openMarket({ stock: 10 }))
    const { version: cartVersion, lines } = (await http.get('/v1/cart')).data
    for (const named of [{}, { cartVersion }]) {
      const key = withKey(JSON.stringify(Object.keys(named)))
      const buy = () => http.post('/v1/purchases', { card, ...named }, key)
      expect((await buy()).status).toBe(201)
      for (const { itemId, quantity } of lines) {
        await http.post('/v1/cart/items', { itemId, quantity })
      }
      expect((await buy()).status).toBe(422)
    }
  })

  it('is the same after a decline, until it is changed', async () => {
    const { http } = await buyerServer(await openMarket({ isCardGood: false }))
    const buy = () => http.post('/v1/purchases', { card }, withKey('k'))
    for (const _ of [1, 2]) expect((await buy()).data.code).toBe('PAYMENT_DECLINED')
    await itemsIn(http, 'take out')
    expect((await buy()).data.code).toBe('IDEMPOTENCY_MISMATCH')
  })

  it('is another one if it was empty when the key was used', async () => {
    const { http } = await buyerServer(await openMarket())
    const buy = () => http.post('/v1/purchases', { card }, withKey('k'))
    await http.delete('/v1/cart')
    for (const _ of [1, 2]) expect((await buy()).data.code).toBe('CART_EMPTY')
    await itemsIn(http, 'put in')
    expect((await buy()).data.code).toBe('IDEMPOTENCY_MISMATCH')
  })
})

describe('accepting prices', () => {
  it('accepts only those that the buyer saw, if the request has their version', async () => {
    const market = await openMarket({ price: 110 })
    const { http } = await buyerServer(market)
    const { pricesVersion } = (await http.get('/v1/cart')).data
    await market.changePrice(999_900)
    const refused = await http.post('/v1/cart/prices', { pricesVersion })
    expect([refused.status, refused.data.code]).toEqual([409, 'CART_CHANGED'])
    expect(refused.data.detail).toContain('Look at them again')
    expect((await http.post('/v1/purchases', { card })).data.code).toBe('PRICE_CHANGED')
    expect(market.payments.approvals()).toBe(0)
    await market.changePrice(110)
    const accepted = await http.post('/v1/cart/prices', { pricesVersion })
    expect([accepted.status, accepted.data.version]).toEqual([200, pricesVersion])
    expect((await http.post('/v1/purchases', { card })).data.total.amount).toBe(220)
  })

  it('gives a repeat its first answer, whatever the prices are by then', async () => {
    const market = await openMarket({ price: 110 })
    const { http } = await buyerServer(market)
    const { pricesVersion } = (await http.get('/v1/cart')).data
    const headers = { 'idempotency-key': 'k' }
    const accept = () => http.post('/v1/cart/prices', { pricesVersion }, { headers })
    await accept()
    await market.changePrice(999_900)
    const { status, data } = await accept()
    expect([status, data.version]).toEqual([200, pricesVersion])
  })
})

it('a key for a change of the whole cart does not count for another cart', async () => {
  const market = await openMarket({ price: 110 })
  const { http } = await buyerServer(market)
  const headers = { 'idempotency-key': 'k' }
  const add = () => http.post('/v1/cart/items', { itemId: '3-1', quantity: 1 })
  const accept = () => http.post('/v1/cart/prices', undefined, { headers })
  const save = () => http.post('/v1/cart/save', undefined, { headers })
  const clear = () => http.delete('/v1/cart', { headers })
  const changes = [
    [accept, () => market.changePrice(120)],
    [save, add],
    [clear, add],
  ] as const
  for (const [change, use] of changes) {
    const first = await change()
    expect(await change()).toMatchObject({ status: 200, data: first.data })
    await use()
    const { status, data } = await change()
    expect([status, data.code]).toEqual([422, 'IDEMPOTENCY_MISMATCH'])
  }
})
