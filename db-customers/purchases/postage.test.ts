/** The postage on its way through cart, purchase and refunds. */
import { beforeEach, expect, it } from 'vitest'
import type { ItemId, PurchaseId } from '../../common/ids.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import type { CustomersCommand } from '../calls.ts'
import type { CartOutcome } from '../carts/outcomes.ts'
import type { RefundView } from '../refunds/outcomes.ts'
import { advance, reservedLines, World } from '../world.fixture.ts'

let world: World

/** Two sellers with one unit at 500 each. */
beforeEach(async () => {
  world = new World()
  await world.shopper('ada')
  for (const item of ['3-7', '3-8']) await world.put('ada', item)
  await world.must({ type: 'setDelivery', tokenHash: 'ada', pickup: [1] })
  await world.must(see(70, 80))
})

/** Of the sellers 7, 8, … */
const postage = (...amounts: number[]) =>
  amounts.map((amount, place) => ({ sender: String(7 + place), amount }))

function see(...amounts: number[]): CustomersCommand {
  const seen = postage(...amounts).map((one) => {
    return { ...one, lines: [{ itemId: `3-${one.sender}` as ItemId, quantity: 1 }] }
  })
  return { type: 'acceptCartPrices', tokenHash: 'ada', prices: [], postage: seen }
}

it('a cart drops the postage of a seller whose items have left it [J3]', async () => {
  const itemId = '3-7' as ItemId
  const cart = await world.must<CartOutcome>({
    type: 'removeFromCart',
    tokenHash: 'ada',
    itemId,
    quantity: 0,
  })
  expect(cart.delivery?.postage).toMatchObject([{ sender: '8', amount: 80 }])
})

it('a cart with its postage stays within the largest total', async () => {
  expect(await world.codeOf(see(AMOUNT_MAX - 1_000, 1))).toBe('QUANTITY_LIMIT')
  expect(await world.codeOf(see(AMOUNT_MAX - 1_000, 0))).toBe('ok')
})

it("a purchase pays each seller's postage up to what was seen for that seller [J4]", async () => {
  const purchase = await world.open('ada', 'p')
  expect(purchase.total.amount).toBe(1_150)
  const lines = reservedLines(purchase)
  const codeWith = (more: object) => world.codeOf(advance('p', 'reserved', { lines, ...more }))
  expect(await codeWith({ postage: postage(71, 0) })).toBe('PRICE_CHANGED')
  expect(await codeWith({ postage: postage(70, 70, 1) })).toBe('PRICE_CHANGED')
  // An older server sends none, and gives the purchase up after this code.
  expect(await codeWith({})).toBe('QUANTITY_LIMIT')
  const reserved = await world.step('p', 'reserved', { lines, postage: postage(69, 0) })
  expect(reserved.total.amount).toBe(1_069)
})

it('refunds give each postage back once, unless they fail [J10]', async () => {
  const lines = reservedLines(await world.open('ada', 'p'))
  await world.step('p', 'reserved', { lines, postage: postage(70, 80) })
  for (const to of ['paid', 'completed'] as const) await world.step('p', to)
  const refund = async (id: string, postageOf?: string[]) => {
    const ids = { refundId: id as PurchaseId, purchaseId: 'p' as PurchaseId, sellerId: 0 }
    const what = {
      lines: [],
      restock: false,
      ...(postageOf && { postageOf, reason: 'Cancelled.' }),
    }
    const outcome = await world.apply<RefundView>({ type: 'openRefund', ...ids, ...what })
    return outcome.ok ? outcome.value.total.amount : outcome.code
  }
  expect([await refund('a', ['7']), await refund('b', ['7'])]).toEqual([70, 'NOT_REFUNDABLE'])
  expect(await refund('all')).toBe(1_080)
  await world.must({ type: 'advanceRefund', refundId: 'a' as PurchaseId, to: 'failed' })
  expect(await refund('rest')).toBe(70)
})
