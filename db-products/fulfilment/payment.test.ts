/** Orders that their buyers pay to the seller (J30 to J35). */
import { beforeEach, describe, expect, it } from 'vitest'
import { usualPickupRules } from '../../common/orders/shipping.ts'
import { mails } from '../../replication/mail/rows.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import { stateVersion } from '../../replication/state-machine/versions.ts'
import { buyer, line, putUp, resetWith, rowOf, run, seller, tables } from '../calls.fixture.ts'
import type { ItemReference } from '../fields.ts'
import { balances, creditNotes, entries, orderBooks } from '../ledger/tables.ts'
import { orderMessage, withOwed } from '../orders/messages.ts'
import { dueMessage } from '../orders/money/due.ts'
import { orderAt } from '../orders/access.ts'
import { sellerOrders } from '../orders/tables.ts'
import { salesOfPurchaseSql } from '../sales/restock.ts'
import { sales } from '../sales/tables.ts'
import { bought } from '../votes/tables.ts'

let item: ItemReference

beforeEach(async () => {
  resetWith((sql) => (sql === salesOfPurchaseSql ? tables.all(sales) : []))
  tables.put(groupVersionTable, { one: true, version: stateVersion })
  item = await putUp({ quantity: 100 })
  await offer({ address: 'Mill Lane', takesPayment: true })
})

const offer = (place: object) =>
  run({ type: 'setShipping', sellerId: seller, zones: [], pickup: [{ where: '', ...place }] })

function reserve(purchaseId: string, units: number, rules = {}, buyerId = buyer) {
  const atPickup = { ...usualPickupRules, ...rules }
  const delivery = { addressId: '', country: '', pickup: [1], postage: [], atPickup }
  const lines = [line(item, units)]
  return run({ type: 'reserve', purchaseId, buyerId, currency: 'USD', delivery, lines })
}

/** Each unit costs 100, and the commission is 10 %. */
async function order(purchaseId = 'p', units = 3) {
  expect(await reserve(purchaseId, units)).toMatchObject({ ok: true })
  const terms = { commissionPpm: 100_000, holdMs: 1_000_000 }
  await run({ type: 'confirm', purchaseId, makesOrders: true, terms })
}

const bySeller = { orderId: 1, sellerId: seller }
const some = (quantity?: number) => (quantity ? [{ itemId: item, quantity }] : [])
const handOver = (units?: number) =>
  run({ type: 'shipOrder', ...bySeller, lines: some(units), carrier: '', trackingNumber: '' })
const cancel = (units?: number) =>
  run({ type: 'cancelOrder', orderId: 1, buyerId: buyer, lines: some(units), reason: '' })
const refund = (by: object, amount: number) =>
  run({
    type: 'refundOrder',
    ...{ orderId: 1, shipped: [], open: [], postage: 0, amount, restock: false, remark: '' },
    ...by,
  })

/** As a buyer server does. Returns what the customers group is told of each. */
async function countRefunds() {
  const before = await orderAt(1, tables)
  const decisions = []
  for (const due of before.refunds) {
    const { id: refundId, decision } = dueMessage(before, due)
    const lines = due.lines.map(({ quantity }) => ({ itemId: item, quantity }))
    await run({ type: 'countRefund', refundId, purchaseId: 'p', lines, restock: false })
    decisions.push({ kind: decision?.kind, isPaidElsewhere: decision?.isPaidElsewhere })
  }
  return decisions
}

const totals = async () => (await tables.get(balances, { seller_id: seller }))?.totals ?? {}
const shown = async () => orderMessage({ ...withOwed(await orderAt(1, tables)), parts: [] }, 'USD')
const kinds = () => tables.all(entries).map(({ kind }) => kind)

describe('the offer', () => {
  it('needs a place that takes the payment, unless there are no cards [J30]', async () => {
    await offer({ storeId: 1, takesPayment: false })
    expect(await reserve('p', 1)).toMatchObject({ code: 'UNDELIVERABLE' })
    expect(await reserve('p', 1, { isOnlyWay: true })).toMatchObject({ ok: true })
  })

  it('needs a pickup at every seller [J30]', async () => {
    const other = await putUp({ sellerId: seller + 1 })
    const atPickup = { ...usualPickupRules, isOnlyWay: true }
    const delivery = { addressId: 'a', country: 'US', pickup: [1], postage: [], atPickup }
    const purchase = { purchaseId: 'p', buyerId: buyer, currency: 'USD', delivery }
    const outcome = await run({ type: 'reserve', ...purchase, lines: [line(item), line(other)] })
    expect(outcome).toMatchObject({ code: 'UNDELIVERABLE' })
  })
})

describe('the payment', () => {
  beforeEach(() => order())

  it('is recorded by the hand-over, and leaves only a debt [J31] [J32]', async () => {
    expect([kinds(), tables.all(orderBooks), tables.all(bought)]).toEqual([[], [], []])
    expect((await shown()).atPickup).toEqual({ amount: 300, paidAtMs: 0, handedBack: 0 })
    await handOver()
    expect(await totals()).toEqual({ goods: 300, commission: 30, atPickup: 300, available: -30 })
    expect([kinds(), tables.all(bought).length]).toEqual([['sale'], 1])
    expect((await shown()).atPickup?.paidAtMs).toBeGreaterThan(0)
  })

  it('keeps the commission of the day of the order [J32]', async () => {
    await run({ type: 'setCommission', sellerId: seller, commissionPpm: 500_000 })
    await handOver()
    expect(await totals()).toMatchObject({ commission: 30 })
  })

  it.each(['before', 'after'])(
    'lacks what was cancelled, if that is counted %s the hand-over [J31]',
    async (when) => {
      await cancel(1)
      const counted = when === 'before' ? await countRefunds() : []
      await handOver()
      counted.push(...(await countRefunds()))
      expect(counted).toEqual([{ kind: 'unpaid', isPaidElsewhere: true }])
      expect(await totals()).toEqual({ goods: 200, commission: 20, atPickup: 200, available: -20 })
      expect([kinds(), tables.all(creditNotes)]).toEqual([['sale'], []])
      expect(await shown()).toMatchObject({ owed: 0, atPickup: { amount: 200, handedBack: 0 } })
    },
  )

  it('never happens if all is cancelled [J31]', async () => {
    await cancel()
    expect(await shown()).toMatchObject({ owed: 0, refunding: 0, atPickup: { amount: 0 } })
    await countRefunds()
    expect([kinds(), (await rowOf(item)).quantity]).toEqual([[], 100])
  })

  it('leaves no debt if the order was a test, and is set aside [J32]', async () => {
    tables.put(sellerOrders, { ...(await orderAt(1, tables)), mode: 'set_aside' })
    await handOver()
    expect([(await orderAt(1, tables)).state, kinds()]).toEqual(['shipped', []])
  })

  it('cannot be refunded before it is made [J33]', async () => {
    expect(await refund(bySeller, 50)).toMatchObject({ code: 'NOT_REFUNDABLE' })
  })
})

describe('a refund', () => {
  beforeEach(() => order())
  const record = (by: object, isPaidElsewhere = false) =>
    run({ type: 'repeatRefunds', orderId: 1, ...by, isPaidElsewhere })

  it("counts as handed back if it is the seller's, and lowers the commission [J33]", async () => {
    await handOver()
    await refund(bySeller, 50)
    expect(await countRefunds()).toEqual([{ kind: 'amount', isPaidElsewhere: true }])
    expect(await totals()).toEqual({ goods: 250, commission: 25, atPickup: 250, available: -25 })
    expect(await shown()).toMatchObject({ owed: 0, atPickup: { handedBack: 50 } })
  })

  it.each([
    ['the operator has decided it', () => refund({}, 100)],
    ['the buyer has cancelled what was left', () => cancel()],
  ])('is owed until it is handed back, if %s [J33]', async (_, decide) => {
    await handOver(2)
    await decide()
    expect([await countRefunds(), (await shown()).owed, kinds()]).toEqual([[], 100, ['sale']])
    expect(await record({})).toMatchObject({ code: 'NOT_REFUNDABLE' })
    await record(bySeller)
    const { refunds } = await orderAt(1, tables)
    expect(refunds).toMatchObject([{ reason: 'The seller has handed this back.' }])
    expect(await record(bySeller)).toMatchObject({ code: 'NOT_REFUNDABLE' })
    expect(await countRefunds()).toMatchObject([{ isPaidElsewhere: true }])
    expect(await totals()).toEqual({ goods: 200, commission: 20, atPickup: 200, available: -20 })
    expect(await shown()).toMatchObject({ owed: 0, atPickup: { amount: 300, handedBack: 100 } })
  })
})

it('the mail of a cancellation knows whether its units were paid [J31]', async () => {
  await order()
  await cancel(1)
  await handOver(1)
  await cancel()
  const told = tables
    .all(mails)
    .filter((one) => one.role === 'buyer' && one.cause.kind === 'cancellation')
  expect(told.map(({ cause }) => cause.number)).toEqual([undefined, 1])
})

describe("a seller's payment", () => {
  const pay = (amount: number) =>
    run({ type: 'recordSellerPayment', sellerId: seller, amount, reference: '' })

  it('settles the debt, and never leaves anything to pay out [J34]', async () => {
    await order()
    await handOver()
    expect(await pay(31)).toMatchObject({ code: 'PAYOUT_REFUSED' })
    await pay(30)
    expect(await totals()).toEqual({ goods: 300, commission: 30, atPickup: 300, paidIn: 30 })
    expect(await pay(30)).toMatchObject({ code: 'PAYOUT_REFUSED' })
    expect(await pay(-31)).toMatchObject({ code: 'PAYOUT_REFUSED' })
    await pay(-10)
    expect(await totals()).toMatchObject({ available: -10, paidIn: 20 })
  })
})

describe('unpaid units', () => {
  const counts = () => tables.all(counters).filter(({ name }) => name.startsWith('unpaid'))

  it('are bounded for a buyer, whose limit grows with each payment [J35]', async () => {
    await order('p', 3)
    expect(await reserve('q', 3, { unitsPerBuyer: 5 })).toMatchObject({
      code: 'QUANTITY_LIMIT',
      message: expect.stringContaining('You can reserve 2 units'),
    })
    await handOver()
    expect(await reserve('q', 9, { unitsPerBuyer: 5 })).toMatchObject({ code: 'QUANTITY_LIMIT' })
    expect(await reserve('q', 8, { unitsPerBuyer: 5 })).toMatchObject({ ok: true })
  })

  it('are bounded for an item, among all buyers [J35]', async () => {
    await order('p', 3)
    const another = (units: number) => reserve('q', units, { unitsPerItem: 5 }, buyer + 1)
    expect(await another(3)).toMatchObject({ code: 'QUANTITY_LIMIT' })
    await cancel(1)
    expect(await another(3)).toMatchObject({ ok: true })
  })

  it('count once, and leave nothing behind when they are freed [J35]', async () => {
    await order('p', 3)
    for (const _ of [1, 2]) await reserve('q', 2)
    expect(counts().map(({ value }) => value)).toEqual([5, 5])
    for (const _ of [1, 2]) await run({ type: 'release', purchaseId: 'q' })
    await cancel()
    expect(counts()).toEqual([])
  })
})
