import { describe, expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { account, fakeGroups } from '../../roles/testing/fake-groups.ts'
import { badFields } from '../../roles/testing/serve.ts'
import type { Checkout } from '../../purchases/request/checkout.ts'
import { buyerServer, onlyOpening, session } from '../testing/serve.ts'

const card = {
  name: 'Ada',
  number: '4242424242424242',
  expiration: '12/99',
  securityCode: '123',
}

// Purchases that run through all services are in test/simulation/marketplace/buying.test.ts.
describe('buying', () => {
  it.each(['CART_EMPTY', 'PURCHASE_IN_PROGRESS'] as const)('returns %s as 409', async (code) => {
    const openPurchase = () => Promise.reject(new AppError(code))
    const { http } = await buyerServer(fakeGroups({ ...session, openPurchase }))
    const answer = await http.post('/v1/purchases', { card })
    expect([answer.status, answer.data.code]).toEqual([409, code])
  })

  it('the refusal of a restricted account is final', async () => {
    const openPurchase = () => Promise.reject(new AppError('ACCOUNT_RESTRICTED'))
    const groups = fakeGroups({ ...session, openPurchase })
    const { status, data } = await (await buyerServer(groups)).http.post('/v1/purchases', { card })
    expect([status, data.code, data.retryable]).toEqual([403, 'ACCOUNT_RESTRICTED', false])
    expect(groups.requestsOf('openPurchase')).toHaveLength(1)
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
    // A random id may contain 4242.
    const headers = { 'X-Request-Id': 'r-1' }
    const answer = await http.post('/v1/purchases', { card: { ...card, ...change } }, { headers })
    expect([answer.status, badFields(answer.data)]).toEqual([400, [path]])
    expect(JSON.stringify(answer.data)).not.toContain('4242')
    expect(groups.requestsOf('openPurchase')).toEqual([])
  })

  it('counts as activity even if it gets no further than the line [S5]', async () => {
    const checkSession = async () => ({
      account: account({ role: 'BUYER' }),
      replayed: false,
      needsTouch: true,
      idleTimeoutSeconds: 300,
      lastActivityMs: Date.now() - 30_000,
    })
    const groups = fakeGroups({ ...session, checkSession, touchSession: checkSession })
    const run: Checkout['run'] = async ({ beforeWaiting }) => {
      await beforeWaiting()
      expect(groups.requestsOf('touchSession')).toEqual([])
      throw new AppError('OVERLOADED')
    }
    const { http } = await buyerServer(groups, { checkout: { ...onlyOpening, run } })
    expect((await http.post('/v1/purchases', { card })).data.code).toBe('OVERLOADED')
    await expect.poll(() => groups.requestsOf('touchSession')).toHaveLength(1)
  })

  it('reads a card as people and browsers write it', async () => {
    const cards: unknown[] = []
    const noting: Checkout = {
      ...onlyOpening,
      run: async (request) => {
        cards.push(request.card)
        throw new AppError('OVERLOADED')
      },
    }
    const { http } = await buyerServer(fakeGroups(session), { checkout: noting })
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

describe('without a payment provider', () => {
  const variables = { PAYMENT_PROVIDER: 'none' }

  it.each([{ card }, {}])('nothing is opened or reserved for %j [P21]', async (body) => {
    const getPurchase = () => Promise.reject(new AppError('PURCHASE_NOT_FOUND'))
    const groups = fakeGroups({ ...session, getPurchase })
    const { http } = await buyerServer(groups, { variables })
    const { status, data } = await http.post('/v1/purchases', body)
    expect([status, data.code, data.retryable]).toEqual([409, 'CHECKOUT_CLOSED', false])
    expect(groups.calls.filter(({ method }) => /open|reserve/.test(method))).toEqual([])
  })
})

it.each([
  [{}, undefined],
  [{ PAYMENT_PROVIDER: 'none' }, 'closed'],
  [{ PUBLIC: 'yes' }, 'test'],
  [{ PUBLIC: 'yes', PAYMENT_PROVIDER: 'stripe', STRIPE_SECRET_KEY: 'sk_test_12345678' }, 'test'],
  [{ PUBLIC: 'yes', PAYMENT_PROVIDER: 'mock', STRIPE_SECRET_KEY: 'sk_live_12345678' }, 'test'],
  [{ PUBLIC: 'yes', PAYMENT_PROVIDER: 'stripe', STRIPE_SECRET_KEY: 'sk_live_12345678' }, 'live'],
])('with %j, clients are told the mode %s', async (given, mode) => {
  const getSettings = () => Promise.reject(new AppError('UNAVAILABLE'))
  const variables = { STRIPE_MARKETPLACE: 'shop.example', ...given }
  const { http } = await buyerServer(fakeGroups({ getSettings }), { variables })
  const { status, data } = await http.get('/v1/marketplace')
  expect([status, data.paymentMode]).toEqual([200, mode])
})
