/**
 * The edges of the commands for orders. test/simulation/marketplace/orders/ has their races, and
 * the stores.
 */
import { beforeEach, expect, it } from 'vitest'
import type { Outcome } from '../../common/errors.ts'
import { orderLimits } from '../../common/orders/orders.ts'
import {
  buyer,
  invalid,
  line,
  parse,
  putUp,
  refusalOf,
  resetWith,
  rowOf,
  run,
  seller,
  tables,
} from '../calls.fixture.ts'
import type { ItemReference } from '../fields.ts'
import { salesOfPurchaseSql } from '../sales/restock.ts'
import { sales } from '../sales/tables.ts'
import { cancelCalls } from './cancel.ts'
import { orderAt, ordersOfPurchaseSql } from '../orders/access.ts'
import { sellerOrders } from '../orders/tables.ts'

const UNITS = 200
let item: ItemReference

/** Order 1 has all units of the item, and a postage of 50. */
beforeEach(async () => {
  resetWith((sql) => {
    if (sql === salesOfPurchaseSql) return tables.all(sales)
    return sql === ordersOfPurchaseSql ? tables.all(sellerOrders) : []
  })
  item = await putUp({ quantity: UNITS })
  const zones = [{ countries: ['US'], first: 50, further: 0 }]
  await run({ type: 'setShipping', sellerId: seller, zones, pickup: [] })
  const postage = [{ sender: String(seller), amount: 50 }]
  const delivery = { addressId: 'a', country: 'US', pickup: [], postage }
  const purchase = { purchaseId: 'p', buyerId: buyer, currency: 'USD', delivery }
  await run({ type: 'reserve', ...purchase, lines: [line(item, UNITS)] })
  await run({ type: 'confirm', purchaseId: 'p', makesOrders: true })
})

const of = (quantity?: number) => (quantity ? [{ itemId: item, quantity }] : [])
const bySeller = { orderId: 1, sellerId: seller }
const byBuyer = { orderId: 1, buyerId: buyer, reason: 'Too small.' }

const ship = (units?: number, more = {}) =>
  run({
    type: 'shipOrder',
    ...bySeller,
    lines: of(units),
    carrier: '',
    trackingNumber: '',
    ...more,
  })
const cancel = (units?: number, more = {}) =>
  run({ type: 'cancelOrder', ...byBuyer, lines: of(units), ...more })
const askReturn = (units?: number, more = {}) =>
  run({ type: 'requestReturn', ...byBuyer, lines: of(units), ...more })
const decide = (number: number, more = {}) =>
  run({
    type: 'decideReturn',
    ...bySeller,
    number,
    refund: true,
    restock: false,
    answer: '',
    ...more,
  })
const countRefund = (refundId: string, units: number) =>
  run({ type: 'countRefund', refundId, purchaseId: 'p', lines: of(units), restock: true })

const said = (outcome: Outcome<unknown>): string =>
  outcome.ok ? 'ok' : `${outcome.code}: ${outcome.message}`
const linesNow = async () => (await orderAt(1, tables)).lines

it('other sellers and buyers cannot tell an order from one that does not exist [J1]', async () => {
  await ship(2)
  await askReturn(1)
  // The seller and the buyer with each other's ids.
  const [otherSeller, otherBuyer] = [{ sellerId: buyer }, { buyerId: seller }]
  const answers = [
    await ship(1, otherSeller),
    await cancel(1, otherBuyer),
    await cancel(1, { ...otherSeller, buyerId: undefined }),
    await askReturn(1, otherBuyer),
    await decide(1, otherSeller),
  ]
  expect(new Set(answers.map(said))).toEqual(new Set(['ORDER_NOT_FOUND: You have no order 1.']))
  expect(said(await ship(1, { orderId: 2 }))).toBe('ORDER_NOT_FOUND: You have no order 2.')
})

it.each([{}, { sellerId: seller, buyerId: buyer }])('a cancellation by %j is refused', (who) => {
  const request = { orderId: 1, lines: [], reason: '', ...who }
  expect(refusalOf(() => parse(cancelCalls.cancelOrder, request))).toEqual(invalid(''))
})

it('a refusal says how many units are left [J9, J11]', async () => {
  await cancel(UNITS - 2)
  expect(said(await ship(3))).toBe('ORDER_NOT_OPEN: Of Red shoe, only 2 can be shipped by you.')
  const inOtherCategory = [{ itemId: { ...item, category: 4 }, quantity: 1 }]
  expect(said(await ship(1, { lines: inOtherCategory }))).toBe(
    'ORDER_NOT_OPEN: Order 1 has no item 4-1.',
  )
  await ship()
  expect(said(await cancel())).toBe('ORDER_NOT_OPEN: Order 1 is already shipped.')
})

it("only the cancellation of the last unit refunds the postage, and none has the buyer's words [J10]", async () => {
  await cancel(1)
  await cancel()
  const due = { isRestocked: true, reason: 'The buyer has cancelled this order.' }
  expect((await orderAt(1, tables)).refunds).toEqual([
    { ...due, id: 'order-1-1', lines: [{ serial: 1, quantity: 1 }], withPostage: false },
    { ...due, id: 'order-1-2', lines: [{ serial: 1, quantity: UNITS - 1 }], withPostage: true },
  ])
  expect((await rowOf(item)).quantity).toBe(UNITS)
})

it('after the last shipment of a part, the rest can still be shipped at once', async () => {
  for (let n = 0; n < orderLimits.shipments; n += 1) await ship(1)
  expect(await ship(1)).toMatchObject({ code: 'QUANTITY_LIMIT' })
  expect(await ship()).toMatchObject({ value: { state: 'shipped' } })
})

it('cancellations wait while too many refunds are due', async () => {
  for (let n = 0; n < orderLimits.dueRefunds; n += 1) await cancel(1)
  expect(await cancel(1)).toMatchObject({ code: 'QUANTITY_LIMIT' })
  await run({ type: 'closeOrderRefund', refundId: 'order-1-7' })
  expect(said(await cancel(1))).toBe('ok')
})

it('a return takes shipped units that no other return has, and is decided once [J12]', async () => {
  expect(said(await askReturn())).toBe('NOT_RETURNABLE: Nothing of order 1 has been shipped.')
  await ship(3)
  await askReturn(2)
  expect(said(await askReturn(2))).toBe('NOT_RETURNABLE: Of Red shoe, only 1 can be returned.')
  expect(said(await decide(2))).toBe('ORDER_NOT_FOUND: Order 1 has no return 2.')
  await decide(1, { refund: false })
  expect(said(await decide(1))).toBe('NOT_RETURNABLE: This return is already declined.')
  await askReturn()
  await decide(2, { restock: true })
  const { refunds } = await orderAt(1, tables)
  expect(refunds).toMatchObject([{ lines: [{ quantity: 3 }], withPostage: false }])
  expect((await rowOf(item)).quantity).toBe(3)
})

it('the returns of an order are bounded', async () => {
  await ship()
  for (let n = 0; n < orderLimits.returns; n += 1) await askReturn(1)
  expect(said(await askReturn(1))).toBe('NOT_RETURNABLE: An order can have at most 20 returns.')
})

it('the refund of a sale covers shipped units, also those of a return, and then open ones [J13]', async () => {
  await ship(2)
  await askReturn()
  await countRefund('r', 1)
  expect((await orderAt(1, tables)).has_open_return).toBe(true)
  await countRefund('s', 2)
  expect((await orderAt(1, tables)).has_open_return).toBe(false)
  const again = await decide(1, { restock: true })
  expect(said(again)).toBe('NOT_RETURNABLE: This return is already refunded.')
  expect(await linesNow()).toMatchObject([{ shipped: 2, returned: 2, cancelled: 1, refunded: 3 }])
  expect((await orderAt(1, tables)).refunds).toEqual([])
  expect((await rowOf(item)).quantity).toBe(3)
})

it.each([
  ['is under way, it is for a further unit', false, { returned: 1, forSale: 2 }],
  ['has failed, it makes up for that', true, { returned: 0, forSale: 1 }],
])(
  'if a sale is refunded while the refund of a cancellation %s [J13]',
  async (_, hasEnded, now) => {
    await ship(1)
    await cancel(1)
    if (hasEnded) await run({ type: 'closeOrderRefund', refundId: 'order-1-1' })
    await countRefund('r', 1)
    expect(await linesNow()).toMatchObject([{ cancelled: 1, returned: now.returned, refunded: 1 }])
    expect((await rowOf(item)).quantity).toBe(now.forSale)
  },
)

it('makes a numbered shipment once, and only in its turn', async () => {
  const parcel = { ...bySeller, lines: of(1), carrier: '', trackingNumber: '' }
  const areMade: boolean[] = []
  for (const number of [2, 1, 1, 2, 1, 2]) {
    areMade.push((await run({ type: 'shipOnce', ...parcel, number })).ok)
  }
  expect(areMade).toEqual([false, true, false, true, false, false])
})
