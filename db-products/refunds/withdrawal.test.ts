/** What a buyer can withdraw from, until when, and what the seller can then answer. */
import { beforeEach, expect, it } from 'vitest'
import { orderLimits } from '../../common/orders/orders.ts'
import { DAY_MS } from '../../common/time.ts'
import { mails } from '../../replication/mail/rows.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import { stateVersion } from '../../replication/state-machine/versions.ts'
import {
  apply,
  buyer,
  clockMs,
  line,
  putUp,
  resetWith,
  run,
  seller,
  tables,
} from '../calls.fixture.ts'
import type { ItemReference } from '../fields.ts'
import { orderBooks } from '../ledger/tables.ts'
import { orderAt } from '../orders/access.ts'
import { sellerOrders } from '../orders/tables.ts'
import { salesOfPurchaseSql } from '../sales/restock.ts'
import { sales } from '../sales/tables.ts'

beforeEach(() => {
  resetWith((sql) => (sql === salesOfPurchaseSql ? tables.all(sales) : []))
  tables.put(groupVersionTable, { one: true, version: stateVersion })
})

const legal = { name: 'Mugs Ltd', addressLines: ['1 Kiln Lane'], taxId: '', taxPpm: 190_000 }
const declare = (isTrader: boolean | undefined) =>
  run({ type: 'setLegalDetails', sellerId: seller, legal: { ...legal, isTrader } })

/** Order 1 has two units of an item for each exemption, at 1.00 each, and 5.00 of postage. */
async function sell(exemptions = [''], isCollected = false, more = {}): Promise<ItemReference[]> {
  const items: ItemReference[] = []
  for (const exemption of exemptions) items.push(await putUp({ details: { exemption } }))
  const zones = [{ countries: ['US'], first: 500, further: 0 }]
  const pickup = [{ where: '', address: 'Mill Lane', cancelsByRequest: true as const }]
  await run({ type: 'setShipping', sellerId: seller, zones, pickup })
  const postage = [{ sender: String(seller), amount: 500 }]
  const delivery = { addressId: 'a', country: 'US', pickup: isCollected ? [1] : [], postage }
  const purchase = {
    purchaseId: 'p',
    buyerId: buyer,
    currency: 'USD',
    delivery: { ...delivery, ...more },
  }
  await run({ type: 'reserve', ...purchase, lines: items.map((item) => line(item, 2)) })
  const terms = { commissionPpm: 0, holdMs: 0 }
  await run({ type: 'confirm', purchaseId: 'p', makesOrders: true, terms })
  return items
}

const bySeller = { orderId: 1, sellerId: seller }
const some = (items: readonly ItemReference[], quantity = 1) =>
  items.map((itemId) => ({ itemId, quantity }))
type Lines = ReturnType<typeof some>
const ship = (lines: Lines = []) =>
  run({ type: 'shipOrder', ...bySeller, lines, carrier: '', trackingNumber: '' })
const withdrawal = (lines: Lines = []) =>
  ({ type: 'withdrawFromOrder', orderId: 1, buyerId: buyer, lines }) as const
const withdraw = (lines?: Lines) => run(withdrawal(lines))
const plain = { number: 1, words: '', restock: false, withPostage: false, amount: 0 }
const answer = (stage: 'refunded' | 'declined', more: object = {}) =>
  run({ type: 'answerReturn', ...bySeller, ...plain, stage, ...more })
const order = () => orderAt(1, tables)
const [done, refused] = [{ ok: true }, { code: 'NOT_RETURNABLE' }]

it('cancels open units, returns shipped ones, and confirms that with its time [J41]', async () => {
  await declare(true)
  await ship(some(await sell()))
  await withdraw()
  expect(await order()).toMatchObject({
    withdrawals: [{ lines: [{ quantity: 2 }], atMs: clockMs }],
    lines: [{ cancelled: 1, shipped: 1, returned: 0 }],
    returns: [{ state: 'requested', lines: [{ quantity: 1 }], reason: '', isWithdrawal: true }],
  })
  expect(tables.all(mails)).toContainEqual(
    expect.objectContaining({
      role: 'buyer',
      cause: { kind: 'withdrawal', about: '1', number: 1 },
    }),
  )
  expect(await withdraw()).toMatchObject(refused)
})

it.each([false, undefined])('is refused if the answer at the sale was %s [J41]', async (said) => {
  await declare(said)
  await sell()
  await declare(true)
  expect(await withdraw()).toMatchObject(refused)
})

it("survives the seller's later changes, and is only for its buyer [J41]", async () => {
  await declare(true)
  const [item = expect.unreachable()] = await sell()
  await declare(false)
  const edit = { item, details: { exemption: 'perishable' } }
  expect(
    await run({ type: 'editItem', sellerId: seller, edit, ifVersion: 0 } as never),
  ).toMatchObject(done)
  expect(await run({ ...withdrawal(), buyerId: 5 })).toMatchObject({ code: 'ORDER_NOT_FOUND' })
  expect(await withdraw()).toMatchObject({ value: { state: 'cancelled' } })
})

it.each([
  { how: 'collected', days: 15 },
  { how: 'sent', days: 22 },
])('is possible for $days days after the last units were $how [J41]', async ({ how, days }) => {
  await declare(true)
  const one = some(await sell([''], how === 'collected'))
  await ship(one)
  const lastAtMs = clockMs + 90 * DAY_MS
  const last = {
    type: 'shipOrder',
    ...bySeller,
    lines: [],
    carrier: '',
    trackingNumber: '',
  } as const
  await apply({ ...last, lines: [] }, tables, lastAtMs)
  const endMs = lastAtMs + days * DAY_MS
  expect(await apply(withdrawal(one), tables, endMs + 1)).toMatchObject(refused)
  expect(await apply(withdrawal(one), tables, endMs)).toMatchObject(done)
})

it('leaves out exempt items, and the seller can decline only sealed ones [J41, J42]', async () => {
  await declare(true)
  const items = await sell(['', 'sealed', 'perishable', 'personalised', 'periodical'])
  await ship()
  for (const exempt of items.slice(2)) expect(await withdraw(some([exempt]))).toMatchObject(refused)
  await withdraw()
  expect((await order()).returns.map(({ lines }) => lines)).toEqual(
    items.slice(0, 2).map(({ serial }) => [{ serial, quantity: 2 }]),
  )
  expect(await answer('declined')).toMatchObject(refused)
  expect(await answer('refunded', { amount: 199 })).toMatchObject(refused)
  expect(await answer('declined', { number: 2 })).toMatchObject(done)
  expect(await answer('refunded', { sellerId: undefined, amount: 150 })).toMatchObject(done)
})

it('gets the postage back with the last units of the order, and not before [J42]', async () => {
  await declare(true)
  const one = some(await sell())
  await ship()
  await withdraw(one)
  await withdraw(one)
  await answer('refunded')
  await answer('refunded', { number: 2 })
  expect((await order()).refunds.map(({ withPostage }) => withPostage)).toEqual([false, true])
})

it('gets the postage back if the seller refunds the units at the order, too [J42]', async () => {
  await declare(true)
  const shipped = some(await sell(), 2)
  await ship()
  await withdraw()
  const nothing = { open: [], postage: 0, amount: 0, restock: false, remark: '' }
  await run({ type: 'refundOrder', ...bySeller, ...nothing, shipped })
  expect((await order()).refunds.map(({ withPostage }) => withPostage)).toEqual([false, true])
})

it('a place that cancels only by request holds only the exempt items [J21, J42]', async () => {
  await declare(true)
  await sell(['', 'perishable'], true)
  await run({ type: 'markReady', ...bySeller })
  await withdraw()
  await run({ type: 'cancelOrder', orderId: 1, buyerId: buyer, lines: [], reason: '' })
  expect(await order()).toMatchObject({
    lines: [{ cancelled: 2 }, { cancelled: 0 }],
    cancel_request: { lines: [{ quantity: 2 }], askedAtMs: clockMs },
  })
})

it('waits for the seller of a restored order, who cannot decline it [J42]', async () => {
  await declare(true)
  const [mug = expect.unreachable()] = await sell(['', 'perishable'], true)
  tables.put(sellerOrders, { ...(await order()), is_restored: true })
  await withdraw()
  await run({ type: 'cancelOrder', orderId: 1, buyerId: buyer, lines: [], reason: '' })
  expect(await run({ type: 'declineCancellation', ...bySeller, reason: '' })).toMatchObject(done)
  expect((await order()).cancel_request?.lines).toEqual([{ serial: mug.serial, quantity: 2 }])
})

it('takes no money from an order that is yet to be paid at the pickup [J41]', async () => {
  await declare(true)
  await sell([''], true, { atPickup: { isOnlyWay: true, unitsPerBuyer: 9, unitsPerItem: 9 } })
  expect(await withdraw()).toMatchObject({ value: { state: 'cancelled' } })
  expect((await order()).refunds).toMatchObject([{ kind: 'unpaid' }])
})

it('an order has only so many [J41]', async () => {
  await declare(true)
  await sell()
  await ship()
  for (let number = 1; number <= orderLimits.returns; number += 1) {
    expect(await withdraw()).toMatchObject(done)
    const back = { orderId: 1, buyerId: buyer, number, stage: 'withdrawn', words: '' } as const
    await run({ type: 'changeReturn', ...back })
  }
  expect(await withdraw()).toMatchObject(refused)
})

it("a private seller's receipt has no issuer, even after a program without the question [J40]", async () => {
  await declare(false)
  await declare(undefined)
  await sell()
  expect(tables.all(orderBooks)).toMatchObject([{ issuer: null }])
})
