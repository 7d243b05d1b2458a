/** Each check of the audit must find a planted violation, and accept correct records. */
import { describe, expect, it } from 'vitest'
import type { CartBody, PurchaseBody } from '../../../buyer/api/bodies.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { usd } from '../../../operations/demo/people.ts'
import { answersAgree, fairPrices, freshSearches, finishedInTime } from './agreement.ts'
import type { Outcome } from '../clients/history.ts'

const line = { itemId: '4-1', quantity: 2, price: usd(100), sellerId: 1, name: 'Lamp', refunded: 0 }
const purchase: PurchaseBody = {
  id: 'p1',
  state: 'completed',
  lines: [line],
  postage: usd(0),
  total: usd(200),
  card: { last4: '4242' },
  authorizationId: 'a',
  failure: null,
  transitions: [],
  place: null,
  refunds: [],
  boughtTogether: [],
}
const failed: PurchaseBody = { ...purchase, id: 'p2', state: 'failed' }
const cart: CartBody = {
  version: 'PUsOCbxvl88ZwiDG',
  pricesVersion: 'PUsOCbxvl88ZwiDG',
  lines: [{ ...line, available: 5, currentPrice: usd(100) }],
  sellers: [],
  delivery: null,
  postage: usd(0),
  total: usd(200),
  saved: false,
  problems: [],
  purchaseId: null,
}
const attempt = (outcome: Outcome<PurchaseBody>, seen = cart) => ({
  buyer: 'b',
  cart: seen,
  called: { invokedAtMs: 100, returnedAtMs: 200, outcome },
})
const bought = attempt({ ok: true, value: purchase })

it('finds a purchase that was settled more than 30 s after the last fault', () => {
  const step = (state: PurchaseBody['state'], atMs: number) => ({
    state,
    at: new Date(atMs).toISOString(),
  })
  const taken = (openedAtMs: number, finishedAtMs: number) =>
    finishedInTime(
      [
        {
          ...purchase,
          transitions: [step('pending', openedAtMs), step('completed', finishedAtMs)],
        },
      ],
      100_000,
      30_000,
    )
  expect(taken(20_000, 130_000)).toEqual([])
  expect(taken(20_000, 130_001)).toHaveLength(1)
  expect(taken(110_000, 140_001)).toHaveLength(1)
})

describe('answers to clients', () => {
  it('find a refused purchase that completed', () => {
    const refused = attempt({ ok: false, code: 'OUT_OF_STOCK', purchaseId: 'p1' })
    expect(answersAgree([refused], [purchase])).toEqual([
      'b was told OUT_OF_STOCK, p1 is completed',
      'purchase p1 is completed, but no buyer was told so',
    ])
  })

  it('that match the records are accepted', () => {
    const declined = attempt({ ok: false, code: 'PAYMENT_DECLINED', purchaseId: 'p2' })
    const second = attempt({ ok: false, code: 'PURCHASE_IN_PROGRESS', purchaseId: 'p1' })
    const empty = attempt({ ok: false, code: 'CART_EMPTY' })
    expect(answersAgree([bought, declined, second, empty], [purchase, failed])).toEqual([])
  })

  it.each([
    ['an acknowledged purchase that is missing', bought, []],
    ['one request that has bought twice', bought, [purchase, { ...purchase, id: 'p3' }]],
    ['a purchase behind a refusal', attempt({ ok: false, code: 'CART_EMPTY' }), [purchase]],
    ['another total than was told', bought, [{ ...purchase, total: usd(201) }]],
    ['an acknowledged purchase that failed', bought, [{ ...purchase, state: 'failed' } as const]],
    [
      'a refused purchase that is still open',
      attempt({ ok: false, code: 'OUT_OF_STOCK', purchaseId: 'p1' }),
      [{ ...purchase, state: 'paid' } as const],
    ],
    [
      'a part of a cart',
      attempt({ ok: true, value: purchase }, { ...cart, lines: [...cart.lines, ...cart.lines] }),
      [purchase],
    ],
  ])('find %s', (_what, tried, purchases) => {
    expect(answersAgree([tried], purchases)).toHaveLength(1)
  })
})

it('finds a search that showed an old price', () => {
  const set = (amount: number, invokedAtMs: number) => ({
    amount,
    invokedAtMs,
    returnedAtMs: invokedAtMs + 10,
  })
  const offers = [{ id: '4-1', prices: [set(100, 0), set(200, 50)] }]
  const search = (invokedAtMs: number) => {
    const items = [{ id: '4-1', price: usd(100) } as ItemBody]
    const outcome = { ok: true, value: { items, next: null } } as const
    return { invokedAtMs, returnedAtMs: invokedAtMs + 5, outcome }
  }
  expect(freshSearches(offers, [search(20), search(55)])).toEqual([])
  expect(freshSearches(offers, [search(61)])).toHaveLength(1)
})

describe('prices', () => {
  const set = (amount: number, invokedAtMs: number) => ({
    amount,
    invokedAtMs,
    returnedAtMs: invokedAtMs + 10,
  })
  const check = (...prices: ReturnType<typeof set>[]) =>
    fairPrices([{ id: '4-1', prices }], [bought])

  it('that the item had, or may have had, are accepted', () => {
    expect(check(set(100, 0))).toEqual([])
    expect(check(set(500, 0), set(100, 95))).toEqual([])
    expect(check(set(500, 0), set(100, 150), set(400, 199))).toEqual([])
  })

  it('from before or after the purchase are found, and those above the price seen', () => {
    expect(check(set(100, 0), set(90, 50))).toHaveLength(1)
    expect(check(set(90, 0), set(100, 201))).toHaveLength(1)
    const cheaper = {
      ...cart,
      lines: [{ ...line, price: usd(99), available: 5, currentPrice: usd(100) }],
    }
    const dear = attempt({ ok: true, value: purchase }, cheaper)
    expect(fairPrices([{ id: '4-1', prices: [set(100, 0)] }], [dear])).toHaveLength(1)
  })
})
