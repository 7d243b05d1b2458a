/** What the buyer's commands for deliveries and orders send and say. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { type Answers, commandLine, order, usd } from '../../roles/testing/command-line.ts'
import { runCli } from '../cli.ts'

const buyer = (answers: Answers) =>
  commandLine('buyer', runCli, { 'GET /v1/marketplace': {}, ...answers })
const oneMug = [{ itemId: '2-1', quantity: 1 }]
const goodCard = { name: 'B', number: '4', expiration: '12/39', securityCode: '123' }

const cart = {
  version: 'v',
  pricesVersion: 'v',
  saved: false,
  purchaseId: null,
  problems: [],
  lines: [{ itemId: '2-1', name: 'Mug', quantity: 1, price: usd(1_200) }],
  sellers: [{ sellerId: 7, name: 'Ann\u001b[2J', itemIds: ['2-1'], postage: usd(500) }],
  delivery: { addressId: 'a1', address: order.address, pickup: [] },
  postage: usd(500),
  total: usd(1_700),
}

describe('deliver', () => {
  const answers = { 'GET /v1/cart': cart, 'PUT /v1/cart/delivery': cart }

  it.each([
    [
      "--name Ada --line1 '1 Main St' --city Boston --postal-code 02108 --country USA",
      { address: order.address },
    ],
    ['--address a2', { addressId: 'a2' }],
    ['--pickup 3 4', { addressId: 'a1', pickup: [3, 4] }],
  ])('%s', async (flags, body) => {
    const { run, sent } = await buyer(answers)
    const { said } = await run(`deliver ${flags}`)
    expect(sent.at(-1)).toEqual({ request: 'PUT /v1/cart/delivery', body })
    expect(said).toMatch(/From Ann\\u001b\[2J:\n2-1 +Mug .*\n +Shipping +5\.00 USD\n/)
    expect(said).toContain('Total 17.00 USD with 5.00 USD of shipping\nTo Ada, 1 Main St, Boston')
  })

  it.each([
    ['', 'Give --name'],
    ['--name Ada --city Boston', 'also needs --line1, --country'],
    ['--name A --line1 B --city C --country Narnia', 'Narnia is not a country'],
    ['--address a1 --city Boston', 'cannot be used with'],
  ])('refuses "%s"', async (flags, message) => {
    const { run } = await buyer(answers)
    expect(await run(`deliver ${flags}`)).toEqual({
      code: 2,
      said: expect.stringContaining(message),
    })
  })
})

describe('buy', () => {
  it('names a seller who does not ship there before it needs a card', async () => {
    const problems = [{ code: 'UNDELIVERABLE', message: 'Ann does not ship to Peru.' }]
    const { code, said } = await (await buyer({ 'GET /v1/cart': { ...cart, problems } })).run('buy')
    expect(code).toBe(5)
    expect(said).toMatch(/! Ann does not ship to Peru\..*Nothing was bought.*buyer deliver/s)
  })

  it.each([
    ['a cart without a delivery', { delivery: null }],
    [
      'a risen shipping cost',
      { pricesVersion: 'w', problems: [{ code: 'PRICE_ROSE', message: 'More' }] },
    ],
  ])('with a card file, neither asks about nor accepts %s', async (_what, fields) => {
    const refusal = { status: 409, code: 'PRICE_CHANGED' }
    const { run, sent, folder } = await buyer({
      'GET /v1/cart': { ...cart, ...fields },
      'POST /v1/purchases': refusal,
    })
    writeFileSync(join(folder, 'card'), JSON.stringify(goodCard))
    await run(`buy --card-file ${join(folder, 'card')}`)
    expect(sent.filter(({ request }) => !request.startsWith('GET'))).toEqual([
      { request: 'POST /v1/purchases', body: { card: goodCard, cartVersion: 'v' } },
    ])
  })
})

describe('orders', () => {
  it('say where each parcel is, or which store has it', async () => {
    const parts = [{ id: 13, state: 'accepted', storeId: 3, storeName: 'Quay', lines: oneMug }]
    const { run } = await buyer({ 'GET /v1/orders/12': { ...order, parts } })
    expect((await run('orders show 12')).said).toMatch(
      /1 × Mug: shipped with USPS 9400 .*\n +1 × Mug: accepted by Quay .*\n +1 × Mug: not shipped yet/,
    )
  })

  it('say what the seller has yet to bring to a pickup, and its code', async () => {
    const byHand = { ...order.shipments[0], carrier: null, trackingNumber: null }
    const collected = {
      ...order,
      delivery: 'pickup',
      pickupCode: 'K7QF',
      pickup: { storeId: 3, name: 'Quay', where: '' },
      shipments: [byHand, { ...byHand, storeName: 'Quay' }, { ...byHand, trackingNumber: '1' }],
    }
    const { run } = await buyer({
      'GET /v1/orders/12': collected,
      'GET /v1/orders': { items: [collected], next: null },
    })
    expect((await run('orders show 12')).said).toMatch(
      /code K7QF.*(collected at Quay.*){2}shipped, tracking number 1 .*not ready yet at Quay/s,
    )
    expect((await run('orders')).said).toContain('K7QF')
  })

  it('do not call a request a cancellation', async () => {
    const cancellation = { state: 'requested', by: 'buyer', reason: null, lines: oneMug }
    const { run } = await buyer({ 'POST /v1/orders/12/cancellation': { ...order, cancellation } })
    expect((await run('orders cancel 12')).said).toContain('You have asked to cancel 1 × Mug.')
  })

  it('are returned with a reason', async () => {
    const { run, sent } = await buyer({ 'POST /v1/orders/12/returns': order })
    expect((await run('orders return 12')).code).toBe(2)
    await run('orders return 12 2-1=1 --reason Small')
    expect(sent.map(({ body }) => body)).toEqual([{ lines: oneMug, reason: 'Small' }])
  })
})

it('purchases show the postage, and count it among what is refunded', async () => {
  const refund = {
    state: 'completed',
    lines: [],
    postage: usd(500),
    total: usd(500),
    createdAt: order.placedAt,
  }
  const purchase = {
    id: 'p1',
    state: 'completed',
    failure: null,
    card: { last4: '4242' },
    postage: usd(500),
    total: usd(1_700),
    refunds: [refund],
    lines: [{ ...cart.lines[0], refunded: 1 }],
    transitions: [{ state: 'pending', at: order.placedAt }],
  }
  const { run } = await buyer({
    'GET /v1/purchases': { items: [purchase], next: null },
    'GET /v1/purchases/p1': purchase,
  })
  const listed = await run('purchases')
  expect(listed.said).toMatch(/5\.00 USD +17\.00 USD +17\.00 USD/)
  expect((await run('purchase p1')).said).toMatch(
    /shipping +5\.00 USD\n.*for 5\.00 USD of shipping/s,
  )
})

it('purchases tell those that were cancelled or not paid from those that have failed', async () => {
  const items = ['PURCHASE_CANCELLED', 'PURCHASE_EXPIRED', 'OUT_OF_STOCK'].map((code, at) => ({
    id: `p${at}`,
    state: 'failed',
    failure: { code, message: 'No.' },
    card: { last4: '' },
    postage: usd(0),
    total: usd(1_200),
    lines: [],
    transitions: [{ state: 'pending', at: order.placedAt }],
  }))
  const { run } = await buyer({ 'GET /v1/purchases': { items, next: null } })
  expect((await run('purchases')).said).toMatch(
    /p0 .* cancelled .*\np1 .* expired .*\np2 .* failed /,
  )
})

it.each([
  ['live', true],
  [undefined, false],
])('in the mode %s, a test order is marked: %s', async (paymentMode, isMarked) => {
  const { run } = await buyer({
    'GET /v1/marketplace': { paymentMode },
    [`GET /v1/orders/${order.id}`]: { ...order, isTest: true },
  })
  const { code, said } = await run(`orders show ${order.id}`)
  expect([code, said.includes('TEST ORDER')]).toEqual([0, isMarked])
})
