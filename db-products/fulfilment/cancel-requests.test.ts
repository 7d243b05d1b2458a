/** A pickup that is ready, at a place where it is then cancelled only by request (J21). */
import { beforeEach, expect, it } from 'vitest'
import { patienceMs } from '../../common/orders/orders.ts'
import { mails } from '../../replication/mail/rows.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import { buyer, clockMs, line, putUp, resetWith, run, seller, tables } from '../calls.fixture.ts'
import type { ItemReference } from '../fields.ts'
import { orderAt } from '../orders/access.ts'
import { sellerOrders } from '../orders/tables.ts'
import { salesOfPurchaseSql } from '../sales/restock.ts'
import { sales } from '../sales/tables.ts'
import { standings } from '../sellers/tables.ts'
import type { StoreOrderRow } from '../stores/tables.ts'
import { heldForSeller } from './cancel.ts'
import { remindAnew, remindSellers, waitingOrdersSql } from './reminders.ts'

let item: ItemReference

beforeEach(async () => {
  resetWith((sql) => {
    if (sql === salesOfPurchaseSql) return tables.all(sales)
    if (sql !== waitingOrdersSql) return []
    return tables.all(sellerOrders).map((one) => ({ ...one, may_remind: !one.reminded_at_ms }))
  })
  item = await putUp()
})

const offer = (place: object) =>
  run({ type: 'setShipping', sellerId: seller, zones: [], pickup: [{ where: '', ...place }] })

/** Order 1 has three units. */
async function order(cancelsByRequest?: boolean): Promise<void> {
  await offer({ address: 'Mill Lane', cancelsByRequest })
  const delivery = { addressId: '', country: '', pickup: [1], postage: [] }
  const purchase = { purchaseId: 'p', buyerId: buyer, currency: 'USD', delivery }
  await run({ type: 'reserve', ...purchase, lines: [line(item, 3)] })
  await run({ type: 'confirm', purchaseId: 'p', makesOrders: true })
}

const bySeller = { orderId: 1, sellerId: seller }
const ready = () => run({ type: 'markReady', ...bySeller })
const decline = () => run({ type: 'declineCancellation', ...bySeller, reason: 'It is baked.' })
const cancel = (by: object = { orderId: 1, buyerId: buyer }) =>
  run({
    type: 'cancelOrder',
    orderId: 1,
    ...by,
    lines: [{ itemId: item, quantity: 1 }],
    reason: '',
  })

async function units() {
  const { lines, cancel_request, refunds } = await orderAt(1, tables)
  const asked = cancel_request?.lines[0]?.quantity ?? 0
  return { cancelled: lines[0]?.cancelled, asked, refunds: refunds.length }
}

const atOnce = { cancelled: 1, asked: 0, refunds: 1 }

it('is cancelled at once by default, and a later change of the terms does not count [J21]', async () => {
  await order()
  await offer({ storeId: 1, cancelsByRequest: true })
  await ready()
  await cancel()
  expect(await units()).toEqual(atOnce)
})

it('is cancelled at once until it is ready, and then when the seller agrees [J21]', async () => {
  await order(true)
  await cancel()
  expect(await units()).toEqual(atOnce)
  await ready()
  await cancel()
  expect(await units()).toEqual({ ...atOnce, asked: 1 })
  await cancel(bySeller)
  expect(await units()).toEqual({ cancelled: 2, asked: 0, refunds: 2 })
})

it('stays when the seller declines, and the buyer cannot ask again [J21]', async () => {
  await order(true)
  await ready()
  expect(await decline()).toMatchObject({ code: 'ILLEGAL_TRANSITION' })
  await cancel()
  expect(await decline()).toMatchObject({
    value: { cancellation: { state: 'declined', by: 'seller', reason: 'It is baked.' } },
  })
  expect(await cancel()).toMatchObject({ code: 'ORDER_NOT_OPEN' })
  expect(await units()).toEqual({ cancelled: 0, asked: 0, refunds: 0 })
})

it('is cancelled at once while its seller is suspended, even after a refusal [J21]', async () => {
  await order(true)
  await ready()
  await cancel()
  await decline()
  tables.put(standings, { seller_id: seller, state: 'suspended', revision: 1 })
  await cancel()
  expect(await units()).toEqual(atOnce)
})

it('after a restore, may have been ready, so its seller can decline [J21]', async () => {
  await order(true)
  tables.put(sellerOrders, { ...(await orderAt(1, tables)), is_restored: true })
  await cancel()
  expect(await decline()).toMatchObject({ value: { cancellation: { state: 'declined' } } })
  expect(await units()).toEqual({ cancelled: 0, asked: 0, refunds: 0 })
})

it('at a store, is ready as far as the till has accepted it [J21]', async () => {
  await order(true)
  const lines = [{ serial: item.serial, quantity: 1 }]
  const parts = ['accepted', 'offered'].map(
    (state) => ({ state, lines }) as unknown as StoreOrderRow,
  )
  const held = async () => await heldForSeller({ order: await orderAt(1, tables), parts }, tables)
  expect(await held()).toEqual(lines)
  await ready()
  expect(await held()).toEqual([{ serial: item.serial, quantity: 2 }])
})

it('reminds the seller three days after the first request [J17, J21]', async () => {
  tables.put(groupVersionTable, { one: true, version: 24 })
  await order(true)
  await ready()
  await cancel()
  const dueMs = clockMs + patienceMs.reminder
  await cancel()
  const remindedAt = async (nowMs: number) => {
    await remindAnew(tables)
    await remindSellers(tables, nowMs)
    return (await orderAt(1, tables)).reminded_at_ms
  }
  expect([await remindedAt(dueMs - 1), await remindedAt(dueMs)]).toEqual([null, dueMs])
  await decline()
  const sent = tables.all(mails).filter(({ cause }) => cause.kind === 'cancelRequest')
  expect(sent.map(({ role, cause }) => `${role} ${cause.text}`)).toEqual([
    'seller asked',
    'seller unanswered',
    'buyer declined',
  ])
})
