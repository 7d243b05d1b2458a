import { describe, expect, it } from 'vitest'
import { AppError, MAY_TAKE_EFFECT, PAUSED } from '../../common/errors.ts'
import type { CartReply__Output } from '../../db-customers/api.ts'
import type { Customers, WriteContext } from '../../roles/server/groups.ts'
import { fakeGroups, item } from '../../roles/testing/fake-groups.ts'
import { badFields } from '../../roles/testing/serve.ts'
import { buyerServer, session } from '../testing/serve.ts'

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
    otherPurchases: [],
    delivery: null,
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

  it('shows the postage of a silent group in its sum and its total [J4]', async () => {
    const postage = [{ sender: '7', lines: [{ itemId: '3-1', quantity: 1 }], amount: 178 }]
    const delivery = { addressId: '', country: 'US', pickup: [], postage }
    const getCart = async () => ({ ...cart([line('3-1', 1, 5)]), delivery })
    const getItems = async () => ({ items: [], nextCursor: '', counts: [] })
    const { http } = await buyerServer(fakeGroups({ ...session, getCart }, { getItems }))
    expect((await http.get('/v1/cart')).data).toMatchObject({
      sellers: [{ sellerId: null, postage: null }],
      postage: { amount: 178 },
      total: { amount: 183 },
      problems: [{ code: 'UNREACHABLE' }],
    })
  })

  it('does not deny a change if only its items cannot be read afterwards', async () => {
    const removeFromCart = async () => cart([line('3-1', 1, 5)])
    const getItems = () =>
      Promise.reject(new AppError('UNAVAILABLE', { details: { outage: true } }))
    const { http } = await buyerServer(fakeGroups({ ...session, removeFromCart }, { getItems }))
    const { data } = await http.delete('/v1/cart/items/3-2')
    expect(data).toMatchObject({ outage: true, detail: `${PAUSED} ${MAY_TAKE_EFFECT}` })
  })

  it('says of an item that was taken off sale only that', async () => {
    const items = [item({ quantity: 0, isRemoved: true, renames: 1 })]
    const getItems = async () => ({ items, nextCursor: '', counts: [] })
    const getCart = async () => cart([line('3-1', 1, 5)])
    const { http } = await buyerServer(fakeGroups({ ...session, getCart }, { getItems }))
    const message = 'Red shoe is no longer for sale.'
    expect((await http.get('/v1/cart')).data.problems).toEqual([
      { itemId: '3-1', code: 'SOLD_OUT', withdrawn: true, message },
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
      sellers: [],
      delivery: null,
      postage: { amount: 0, currency: 'USD' },
      total: { amount: 0, currency: 'USD' },
      saved: false,
      problems: [],
      purchaseId: null,
    })
  })

  it('never gives two addresses one id, even under a key that the group has forgotten [J6]', async () => {
    const ids = new Set<string | undefined>()
    const setDelivery: Customers['setDelivery'] = async ({ addressId }) => {
      ids.add(addressId)
      return cart([])
    }
    const groups = fakeGroups(
      { ...session, getCart: async () => cart([]), setDelivery },
      { quoteDelivery: async () => ({ quotes: [], unquoted: [] }) },
    )
    const { http } = await buyerServer(groups)
    for (const city of ['Boulder', 'Salem']) {
      const address = { name: 'Ada', line1: '12 Main Street', city, country: 'US' }
      await http.put('/v1/cart/delivery', { address }, { headers: { 'Idempotency-Key': 'k' } })
    }
    expect(ids.size).toBe(2)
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

  it.each([
    [{ available: 0, inCart: 0 }, {}, 'Red shoe has sold out.'],
    [{ available: 2, inCart: 0 }, {}, 'Red shoe: only 2 left.'],
    [{ available: 2, inCart: 2 }, {}, 'Red shoe: only 2 left. Your cart has 2 already.'],
    [{ available: 0, inCart: 0 }, { isRemoved: true }, 'This item is no longer for sale.'],
  ])('names the item when it refuses to add it: %j %j', async (details, state, detail) => {
    const addToCart = () =>
      Promise.reject(new AppError('OUT_OF_STOCK', { message: 'Item 3-1: only 0 left', details }))
    const getItems = async () => ({ items: [item(state)], nextCursor: '', counts: [] })
    const { http } = await buyerServer(fakeGroups({ ...session, addToCart }, { getItems }))
    const { data } = await http.post('/v1/cart/items', { itemId: '3-1', quantity: 3 })
    expect(data).toMatchObject({ code: 'OUT_OF_STOCK', detail, ...details })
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
