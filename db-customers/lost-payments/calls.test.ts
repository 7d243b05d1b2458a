import { beforeEach, expect, it } from 'vitest'
import type { PurchaseId } from '../../common/ids.ts'
import type { LostState } from '../../common/lost-payments.ts'
import { openPurchase, World } from '../world.fixture.ts'
import type { LostPaymentRow } from './tables.ts'

let world: World
beforeEach(() => {
  world = new World()
})

const record = (amountLeft: number, checkoutId = '') =>
  world.must<LostPaymentRow>({
    type: 'recordLostPayment',
    ...{ id: 'p1', kind: 'payment', purchaseId: 'p1' as PurchaseId, checkoutId, refundId: '' },
    ...{ amount: 900, amountLeft, chargedAtMs: 0, booked: { lines: [], postage: [] } },
  })

const step = (from: LostState, to: LostState) =>
  ({
    type: 'advanceLostPayment',
    id: 'p1',
    from,
    to,
    amountLeft: 900,
    credits: [] as never[],
  }) as const

it('takes the first of two decisions, and settling again does not undo it', async () => {
  await record(900)
  await world.must(step('open', 'keeping'))
  expect(await world.must(step('open', 'refunding'))).toMatchObject({ state: 'keeping' })
  expect(await record(400)).toMatchObject({ state: 'keeping', amount_left: 900 })
})

it.each([
  ['the same payment', '', 'ILLEGAL_TRANSITION'],
  ['another payment', 'cs_test_1', 'ok'],
])('after its buyer has repeated the purchase with %s', async (_, checkoutId, code) => {
  await record(900, checkoutId)
  await world.shopper('a')
  await world.put('a', '3-1')
  await world.open('a', 'p1')
  expect(await world.codeOf(step('open', 'refunding'))).toBe(code)
})

it.each([
  ['keeping', 'kept', 'CART_CHANGED'],
  ['refunding', 'refunded', 'ok'],
] as const)(
  'while %s it, the same purchase cannot be opened; once %s: %s',
  async (to, end, code) => {
    await record(900)
    await world.must(step('open', to))
    await world.shopper('a')
    await world.put('a', '3-1')
    expect(await world.codeOf(openPurchase('a', 'p1'))).toBe('CART_CHANGED')
    await world.must(step(to, end))
    expect(await world.codeOf(openPurchase('a', 'p1'))).toBe(code)
  },
)
