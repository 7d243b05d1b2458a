import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterEach, describe, expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import type { CartReply__Output } from '../../db-customers/api.ts'
import type { Customers, WriteContext } from '../../roles/server/groups.ts'
import { createSessions } from '../../roles/server/sessions.ts'
import {
  account,
  type FakeGroups,
  fakeGroups,
  goneGroups,
  goodSession,
  item,
} from '../../roles/testing/fake-groups.ts'
import { badFields, type Served, sendExamples, serve, TOKEN } from '../../roles/testing/serve.ts'
import { addBuyerOperations } from './operations.ts'
import { createBuy } from '../purchase/buy.ts'
import type { Checkout } from '../purchase/checkout.ts'

const config = {
  clusterSecret: 'a secret of the tests',
  currency: 'USD',
  categoryNames: {},
  rateLimits: {
    accountsPerWindow: 0,
    failedLoginsPerWindow: 0,
    failedPurchasesPerWindow: 3,
    keysPerDay: 0,
    windowSeconds: 60,
    perAddressPerSecond: 0,
  },
  requestsMax: 2_000,
}
const card = {
  name: 'Ada',
  number: '4242424242424242',
  expiration: '12/99',
  securityCode: '123',
}
const buyer = account({ role: 'BUYER' })
const session = goodSession(buyer)
const served: Served[] = []

/** Answers with the purchase as it was opened. */
const checkout: Checkout = {
  run: async ({ open }) => ({ ...(await open()), isRepeat: false }),
  drain: async () => undefined,
}

async function buyerServer(groups: FakeGroups, runs = checkout): Promise<Served> {
  const sessions = createSessions(groups.customers, 'BUYER')
  const buy = createBuy({ ...groups, config, checkout: runs, serverName: 'buyer-0' })
  const one = await serve('buyer', config, (api) =>
    addBuyerOperations(api, { groups, sessions, config, buy, awaitOutcome: async () => {} }),
  )
  served.push(one)
  return one
}

afterEach(async () => {
  await Promise.all(served.splice(0).map((one) => one.close()))
})

const unmerged = { ranks: [], knownTerms: 0, lacksGroups: false }

describe('searching', () => {
  const search = {
    search: async () => ({ items: [item()], nextCursor: 'c1', ...unmerged, partial: false }),
  }

  it('says so if the search has not looked at all items [Q9]', async () => {
    const found = { items: [], nextCursor: '', ...unmerged, partial: true }
    const { http } = await buyerServer(fakeGroups(session, { search: async () => found }))
    expect((await http.get('/v1/items')).data).toEqual({ items: [], next: null, partial: true })
  })

  it('passes on all filters, and keeps them in the link to the next page', async () => {
    const groups = fakeGroups(session, search)
    const { http } = await buyerServer(groups)
    const query = 'category=3&keyword=red&keyword=shoe&condition=used&minPrice=1&maxPrice=9&limit=1'
    const { data } = await http.get(`/v1/items?${query}`)
    expect(data.next).toBe(`/v1/items?${query}&cursor=c1`)
    expect(groups.requestsOf('search')[0]).toMatchObject({
      category: 3,
      keywords: ['red', 'shoe'],
      condition: 'USED',
      minPrice: 1,
      maxPrice: 9,
      limit: 1,
    })
  })

  it('links to the next page even if the request names an impossible server', async () => {
    const { url } = await buyerServer(fakeGroups(session, search))
    const { hostname, port } = new URL(url)
    const path = 'http://shop:99999/v1/items?limit=1'
    const headers = { authorization: `Bearer ${TOKEN}` }
    const call = request({ hostname, port, path, headers }).end()
    const [answer] = (await once(call, 'response')) as [IncomingMessage]
    expect(await json(answer)).toMatchObject({ next: '/v1/items?limit=1&cursor=c1' })
  })

  it('accepts category 0, and a single keyword', async () => {
    const groups = fakeGroups(session, search)
    const { http } = await buyerServer(groups)
    await http.get('/v1/items?category=0&keyword=red')
    expect(groups.requestsOf('search')[0]).toMatchObject({ category: 0, keywords: ['red'] })
  })

  it('passes on what people type, and ignores the empty fields of a form', async () => {
    const groups = fakeGroups(session, search)
    const { http } = await buyerServer(groups)
    const { status } = await http.get('/v1/items?keyword=wireless+headphones&category=&minPrice=')
    expect(status).toBe(200)
    expect(groups.requestsOf('search')[0]).toMatchObject({ keywords: ['wireless headphones'] })
  })

  it.each([
    ['category=100', 'category'],
    ['category=-1', 'category'],
    ['condition=Weird', 'condition'],
    ['minPrice=1.5', 'minPrice'],
    ['minPrice=5&maxPrice=4', 'maxPrice'],
    ['keywords=red', 'keywords'],
  ])('refuses ?%s', async (query, path) => {
    const { http } = await buyerServer(fakeGroups(session, search))
    const answer = await http.get(`/v1/items?${query}`)
    expect([answer.status, badFields(answer.data)]).toEqual([400, [path]])
  })

  it('shows no results without a session', async () => {
    const checkSession = async () => {
      await sleep(20)
      throw new AppError('UNAUTHENTICATED')
    }
    const { http } = await buyerServer(fakeGroups({ checkSession }, search))
    const answer = await http.get('/v1/items')
    expect([answer.status, answer.data.items]).toEqual([401, undefined])
  })
})

describe('sellers and items', () => {
  const zeros = { sellerId: 9, up: 0, down: 0, itemsSold: 0 }

  it('returns 404 for the rating of an unknown seller', async () => {
    const getAccount = () => Promise.reject(new AppError('ACCOUNT_NOT_FOUND'))
    const rated = { getSellerRating: async () => zeros }
    const { http } = await buyerServer(fakeGroups({ ...session, getAccount }, rated))
    expect((await http.get('/v1/sellers/9/rating')).status).toBe(404)
  })

  it('shows zeros for a seller without votes and sales', async () => {
    const getAccount = async () => ({ account: account(), replayed: false })
    const rated = { getSellerRating: async () => zeros }
    const { http } = await buyerServer(fakeGroups({ ...session, getAccount }, rated))
    expect((await http.get('/v1/sellers/9/rating')).data).toEqual({ ...zeros, name: 'Ada' })
  })

  it.each([
    ['NOT_PURCHASED', 403],
    ['ALREADY_VOTED', 409],
    ['ITEM_NOT_FOUND', 404],
  ] as const)('returns a vote that is refused with %s as %i', async (code, status) => {
    const vote = () => Promise.reject(new AppError(code))
    const { http } = await buyerServer(fakeGroups(session, { vote }))
    const answer = await http.post('/v1/items/3-1/feedback', { vote: 'up' })
    expect([answer.status, answer.data.code]).toEqual([status, code])
  })

  it('returns 404 for an unknown item', async () => {
    const getItems = async () => ({ items: [], nextCursor: '', counts: [] })
    const { http } = await buyerServer(fakeGroups(session, { getItems }))
    expect((await http.get('/v1/items/3-99')).data.code).toBe('ITEM_NOT_FOUND')
    expect((await http.get('/v1/items/no-id')).status).toBe(400)
  })
})

describe('the cart', () => {
  const line = (itemId: string, quantity: number, amount: number) => ({
    itemId,
    quantity,
    renames: 0,
    price: { amount, currency: 'USD' },
  })
  const cart = (lines: CartReply__Output['lines']): CartReply__Output => ({
    lines,
    saved: false,
    lockedByPurchase: '',
    replayed: false,
    needsTouch: false,
  })

  it('shows names, the total, and what has changed', async () => {
    const lines = [
      line('3-1', 2, 1999),
      line('3-2', 2, 1999),
      line('3-3', 2, 2500),
      line('3-4', 1, 5),
    ]
    const items = [
      item({ id: '3-1', quantity: 0 }),
      item({ id: '3-2', quantity: 1, name: 'Blue shoe' }),
      item({ id: '3-3' }),
      item({ id: '3-4' }),
    ]
    const getItems = async () => ({ items, nextCursor: '', counts: [] })
    const groups = fakeGroups({ ...session, getCart: async () => cart(lines) }, { getItems })
    const { http } = await buyerServer(groups)
    const { data } = await http.get('/v1/cart')
    expect(data.total).toEqual({ amount: 2 * 1999 + 2 * 1999 + 2 * 2500 + 5, currency: 'USD' })
    expect(data.lines[1]).toMatchObject({ name: 'Blue shoe', quantity: 2, available: 1 })
    expect(data.problems).toMatchObject([
      { itemId: '3-1', code: 'SOLD_OUT' },
      { itemId: '3-2', code: 'TOO_FEW' },
      { itemId: '3-3', code: 'PRICE_FELL' },
      { itemId: '3-4', code: 'PRICE_ROSE' },
    ])
  })

  it.each([
    ['get', '/v1/cart'],
    ['post', '/v1/cart/prices'],
  ])('returns 401 for %s %s without a token, and keeps running', async (method, url) => {
    const groups = fakeGroups()
    const { http } = await buyerServer(groups)
    const authorization = ''
    // An unhandled rejection of the first request would end the process before the second.
    for (const _ of [1, 2]) {
      const answer = await http.request({ method, url, headers: { authorization } })
      expect([answer.status, answer.data.code]).toEqual([401, 'UNAUTHENTICATED'])
    }
    expect(groups.calls).toEqual([])
  })

  it('needs no items for an empty cart', async () => {
    const groups = fakeGroups({ ...session, getCart: async () => cart([]) })
    const { http } = await buyerServer(groups)
    const { data } = await http.get('/v1/cart')
    expect(data).toEqual({
      version: expect.any(String),
      pricesVersion: expect.any(String),
      lines: [],
      total: { amount: 0, currency: 'USD' },
      saved: false,
      problems: [],
      purchaseId: null,
    })
  })

  it('adds an item at its current price', async () => {
    const addToCart = async () => cart([line('3-1', 2, 1999)])
    const getItems = async () => ({ items: [item()], nextCursor: '', counts: [] })
    const groups = fakeGroups({ ...session, addToCart }, { getItems })
    const { http } = await buyerServer(groups)
    const answer = await http.post('/v1/cart/items', { itemId: '3-1', quantity: 2 })
    expect(answer.status).toBe(200)
    expect(groups.requestsOf('addToCart')).toMatchObject([
      { itemId: '3-1', quantity: 2, available: 5, price: { amount: 1999, currency: 'USD' } },
    ])
    expect(groups.requestsOf('getItems')).toHaveLength(1)
  })

  it.each([[{ itemId: '3-1', quantity: 0 }], [{ itemId: '3-1', quantity: 1.5 }]])(
    'refuses %j',
    async (body) => {
      const { http } = await buyerServer(fakeGroups(session))
      const answer = await http.post('/v1/cart/items', body)
      expect([answer.status, badFields(answer.data)]).toEqual([400, ['quantity']])
    },
  )

  it('its changes have the same key in another session, but are other requests [K4]', async () => {
    const saveCart = async () => ({ ...cart([]), saved: true })
    const groups = fakeGroups({ ...session, saveCart })
    const { http } = await buyerServer(groups)
    const save = (token: string) =>
      http.post('/v1/cart/save', undefined, {
        headers: { authorization: `Bearer ${token.repeat(43)}`, 'idempotency-key': 'k' },
      })
    for (const token of ['A', 'A', 'B']) expect((await save(token)).status).toBe(200)
    const sent = groups.requestsOf('saveCart').map(({ context }) => context as WriteContext)
    expect(new Set(sent.map(({ requestId }) => requestId)).size).toBe(2)
  })

  it('finds a session that one replica does not know yet', async () => {
    const checkSession: Customers['checkSession'] = async (request, options) => {
      if (request.context?.local === true) throw new AppError('UNAUTHENTICATED')
      return session.checkSession(request, options)
    }
    const clearCart = async () => cart([])
    const { http } = await buyerServer(fakeGroups({ checkSession, clearCart }))
    expect((await http.delete('/v1/cart')).status).toBe(200)
  })
})

// Purchases that run through all services are in test/purchases/buying.test.ts.
describe('buying', () => {
  it.each(['CART_EMPTY', 'PURCHASE_IN_PROGRESS'] as const)('returns %s as 409', async (code) => {
    const openPurchase = () => Promise.reject(new AppError(code))
    const { http } = await buyerServer(fakeGroups({ ...session, openPurchase }))
    const answer = await http.post('/v1/purchases', { card })
    expect([answer.status, answer.data.code]).toEqual([409, code])
  })

  it.each<[string, object, string]>([
    ['a wrong digit', { number: '4242424242424241' }, 'card.number'],
    ['letters', { number: '4242x' }, 'card.number'],
    ['month 13', { expiration: '13/30' }, 'card.expiration'],
    ['January or the 13th month', { expiration: '139' }, 'card.expiration'],
    ['a card that has expired', { expiration: '01/20' }, 'card.expiration'],
    ['a code of 2 digits', { securityCode: '12' }, 'card.securityCode'],
    ['no name', { name: ' ' }, 'card.name'],
    ['an unknown field', { pin: '1' }, 'card.pin'],
  ])('refuses a card with %s, without repeating the number', async (_, change, path) => {
    const groups = fakeGroups(session)
    const { http } = await buyerServer(groups)
    const answer = await http.post('/v1/purchases', { card: { ...card, ...change } })
    expect([answer.status, badFields(answer.data)]).toEqual([400, [path]])
    expect(JSON.stringify(answer.data)).not.toContain('4242')
    expect(groups.requestsOf('openPurchase')).toEqual([])
  })

  it('reads a card as people and browsers write it', async () => {
    const cards: unknown[] = []
    const noting: Checkout = {
      ...checkout,
      run: async (request) => {
        cards.push(request.card)
        throw new AppError('OVERLOADED')
      },
    }
    const { http } = await buyerServer(fakeGroups(session), noting)
    const written = [
      { name: ' Ada\u00a0 Lovelace ', number: '4242 4242\u00a04242\u202f4242' },
      { expiration: '12 / 2099', securityCode: '\uff11\uff12\uff13' },
      { expiration: '2099-12', securityCode: ' 1 23 ' },
    ]
    for (const change of written) {
      await http.post('/v1/purchases', { card: { ...card, name: 'Ada Lovelace', ...change } })
    }
    expect(cards).toEqual(written.map(() => ({ ...card, name: 'Ada Lovelace' })))
  })
})

it('the examples in the documentation are valid requests', async () => {
  const outcomes = await sendExamples(await buyerServer(goneGroups()))
  const expected = ['acceptPrices', 'addToCart', 'buyCart', 'giveFeedback'].map((id) => `${id} 503`)
  expect(outcomes).toEqual(expected)
})
