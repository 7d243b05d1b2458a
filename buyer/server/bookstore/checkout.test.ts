/** What POST /checkout takes and answers, with groups whose answers are prepared. */
import { describe, expect, it } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { account, fakeGroups, goneGroups, item } from '../../../roles/testing/fake-groups.ts'
import type { Checkout } from '../../../purchases/request/checkout.ts'
import type { Purchase } from '../../../purchases/ports.ts'
import { buyerServer } from '../../testing/serve.ts'

const order = {
  user: { name: 'Ada', contact: 'ada@example.com', age: 36 },
  creditCard: { number: '4242424242424242', expirationDate: '12/39', cvv: '123', brand: 'Visa' },
  items: [{ name: 'Red shoe', quantity: 1, category: 'Shoes' }],
  billingAddress: { street: '1 Main St', city: 'Tartu', state: null, zip: [], country: 'Eesti' },
  shippingAddress: { street: '', city: '', country: null },
  shippingMethod: { days: 3 },
  clientCard: 'Premium',
  termsAccepted: true,
  loyalty: { points: 3 },
}

type Groups = ReturnType<typeof fakeGroups>
type Parts = { readonly variables?: Record<string, string>; readonly checkout?: Checkout }

async function door(groups: Groups, { variables, ...parts }: Parts = {}) {
  const settings = { BOOKSTORE_CHECKOUT: 'yes', ...variables }
  const { url } = await buyerServer(groups, { ...parts, variables: settings })
  /** As a page that names no Content-Type. */
  const post = async (body: object | string, headers = {}, path = '/checkout') => {
    const text = typeof body === 'string' ? body : JSON.stringify(body)
    const answer = await fetch(url + path, { method: 'POST', body: text, headers })
    const allowed = answer.headers.get('Access-Control-Allow-Origin')
    return { status: answer.status, allowed, body: JSON.parse(await answer.text()) }
  }
  return { post, url }
}

describe('errors', () => {
  it.each([
    [400, 'MALFORMED_BODY', '{"user":'],
    [400, 'INVALID_ARGUMENT', { ...order, termsAccepted: undefined }],
    [400, 'INVALID_ARGUMENT', { ...order, shippingAddress: { street: '2 Side St' } }],
    [413, 'BODY_TOO_LARGE', { ...order, userComment: 'x'.repeat(9_000) }],
    [400, 'INVALID_ARGUMENT', { ...order, items: [{ name: 'Red shoe', quantity: '1.5' }] }],
    [503, 'UNAVAILABLE', order],
    [503, 'UNAVAILABLE', { ...order, items: [{ name: 'Red shoe', quantity: '1' }] }],
    [503, 'UNAVAILABLE', { ...order, shippingAddress: null }],
  ])('%i %s is also where a page reads it', async (status, code, sent) => {
    const { body } = await (await door(goneGroups())).post(sent)
    expect(body).toMatchObject({ status, code, error: { code, message: body.detail } })
  })

  it('so is a limit, which comes before the route', async () => {
    const { post } = await door(goneGroups(), { variables: { RATE_LIMIT_PER_SECOND: '1' } })
    let answer = await post('{}')
    while (answer.status !== 429) answer = await post('{}')
    expect(answer.body.error.code).toBe('RATE_LIMITED')
  })

  it('other routes stay strict', async () => {
    const { status, body } = await (await door(goneGroups())).post({}, {}, '/v1/purchases')
    expect([status, body.error]).toEqual([415, undefined])
  })

  it('a page that could not read the answer orders nothing, and can read why', async () => {
    const groups = goneGroups()
    const { post, url } = await door(groups, { variables: { CORS_ORIGINS: 'http://a.example' } })
    const refused = await post(order, { Origin: 'http://b.example' })
    expect([refused.status, refused.allowed, groups.calls]).toEqual([415, '*', []])
    expect(refused.body.error.message).toContain('CORS_ORIGINS')
    for (const Origin of ['http://a.example', url]) {
      expect((await post(order, { Origin })).status).toBe(503)
    }
  })
})

const usd = (amount: number) => ({ amount, currency: 'USD' })
const refusing = (error: AppError) => () => Promise.reject(error)
const answering = (reply: object) => async () => reply as never

/** The purchase is never opened, so each order ends as rejected. */
function groupsWith(refusal = new AppError('UNAUTHENTICATED')): Groups {
  return fakeGroups(
    {
      getPurchase: refusing(new AppError('PURCHASE_NOT_FOUND')),
      getCredentials: answering({ account: null }),
      createAccount: answering({ account: account() }),
      createSession: answering({}),
      getAccount: answering({ account: account() }),
      getAddresses: answering({ addresses: [] }),
      setDelivery: answering({ delivery: null }),
      addToCart: answering({ delivery: null }),
      openPurchase: refusing(refusal),
    },
    { search: answering({ items: [item()] }), quoteDelivery: answering({ quotes: [] }) },
  )
}

it.each([
  ['no', 'guest'],
  ['yes', 'premium'],
])('with BOOKSTORE_CLIENT_CARD=%s, Premium waits and buys as %s', async (allowed, tier) => {
  const groups = groupsWith()
  const inLine: string[] = []
  const checkout: Checkout = {
    async run({ open, beforeWaiting }) {
      inLine.push((await beforeWaiting()).tier)
      return { ...(await open()), isRepeat: false }
    },
    drain: async () => undefined,
  }
  await (await door(groups, { checkout, variables: { BOOKSTORE_CLIENT_CARD: allowed } })).post(
    order,
  )
  expect([inLine, groups.requestsOf('createAccount')]).toMatchObject([[tier], [{ tier }]])
})

it('the order of a suspended guest is rejected', async () => {
  const { post } = await door(groupsWith(new AppError('ACCOUNT_RESTRICTED')))
  expect(await post(order)).toMatchObject({
    status: 200,
    body: { status: 'Order Rejected', reason: 'We cannot take orders from you.' },
  })
})

describe('suggestions', () => {
  async function answerWith(groups: Groups, ...names: string[]) {
    const boughtTogether = names.map((name, at) => ({ itemId: `3-${at + 1}`, name }))
    const purchase = { id: 'p1', state: 'completed', lines: [], total: usd(0), boughtTogether }
    const checkout: Checkout = {
      run: async () => ({ purchase: purchase as unknown as Purchase, isRepeat: false }),
      drain: async () => undefined,
    }
    return (await (await door(groups, { checkout })).post(order)).body
  }

  const soldBy = (name: string): Groups =>
    fakeGroups(
      { getAccount: answering({ account: account({ name }) }) },
      { getItems: answering({ items: [item(), item({ id: '3-2', soldBy: 'nord' })] }) },
    )

  it('name the seller or the partner as the author', async () => {
    expect((await answerWith(soldBy('Ann Books'), 'Fourth Wing', 'Emma')).suggestedBooks).toEqual([
      { bookId: '3-1', title: 'Fourth Wing', author: 'Ann Books' },
      { bookId: '3-2', title: 'Emma', author: 'nord' },
    ])
  })

  it('have no text that a page would take for HTML', async () => {
    expect((await answerWith(soldBy('<b>'), 'Emma', '<img src=x>')).suggestedBooks).toEqual([
      { bookId: '3-1', title: 'Emma', author: 'Seller 7' },
    ])
  })

  it('are left out if their sellers cannot be read', async () => {
    const answer = await answerWith(goneGroups(), 'Emma')
    expect(answer).toMatchObject({ status: 'Order Approved', suggestedBooks: [] })
  })
})

it('without a payment provider, an order is refused, and no guest is made', async () => {
  const groups = fakeGroups({
    getPurchase: () => Promise.reject(new AppError('PURCHASE_NOT_FOUND')),
  })
  const { post } = await door(groups, { variables: { PAYMENT_PROVIDER: 'none' } })
  expect(await post(order)).toMatchObject({ status: 409, body: { code: 'CHECKOUT_CLOSED' } })
  expect(groups.calls.map(({ method }) => method)).toEqual(['getPurchase'])
})
