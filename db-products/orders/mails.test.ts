import { beforeEach, expect, it } from 'vitest'
import { mails } from '../../replication/mail/rows.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import { buyer, line, putUp, reserve, resetWith, run, seller, tables } from '../calls.fixture.ts'
import type { ItemReference } from '../fields.ts'
import { restoredOrdersSql, restoreOrders } from '../fulfilment/restored.ts'
import { ordersOfPurchaseSql } from './access.ts'
import { sellerOrders } from './tables.ts'
import { salesOfPurchaseSql } from '../sales/restock.ts'
import { sales } from '../sales/tables.ts'

let item: ItemReference

async function orderInVersion(version: number): Promise<void> {
  resetWith((sql) => {
    if (sql === salesOfPurchaseSql) return tables.all(sales)
    return [ordersOfPurchaseSql, restoredOrdersSql].includes(sql) ? tables.all(sellerOrders) : []
  })
  tables.put(groupVersionTable, { one: true, version })
  item = await putUp()
  await reserve('p', [line(item, 5)])
  await run({ type: 'confirm', purchaseId: 'p', makesOrders: true })
}

beforeEach(() => orderInVersion(14))

/** Takes the mails that are due out of the table. */
function due(): object[] {
  const all = tables.all(mails)
  for (const { id } of all) tables.remove(mails, { id })
  return all.map(({ role, account_id, cause }) => ({ to: `${role} ${account_id}`, ...cause }))
}

const of = (quantity: number) => [{ itemId: item, quantity }]
const [toSeller, toBuyer] = [`seller ${seller}`, `buyer ${buyer}`].map((to) => ({ to, about: '1' }))
const bySeller = { orderId: 1, sellerId: seller }
const byBuyer = { orderId: 1, buyerId: buyer, reason: 'My own words' }
const ship = () =>
  run({ type: 'shipOrder', ...bySeller, lines: of(1), carrier: '', trackingNumber: '' })
const refund = () =>
  run({ type: 'countRefund', refundId: 'r1', purchaseId: 'p', lines: of(2), restock: false })
const cancelled = (quantity: number) => ({
  kind: 'cancellation',
  lines: [{ itemId: '3-1', quantity }],
})

it('tells the seller of an order once, and the buyer of each shipment', async () => {
  await run({ type: 'confirm', purchaseId: 'p', makesOrders: true })
  expect(due()).toEqual([{ ...toSeller, kind: 'order' }])
  await ship()
  await ship()
  expect(due()).toEqual([1, 2].map((number) => ({ ...toBuyer, kind: 'shipment', number })))
})

it("names the units of each cancellation, and none of the buyer's words", async () => {
  due()
  await run({ type: 'cancelOrder', ...bySeller, lines: of(2), reason: 'Broken' })
  expect(due()).toEqual([{ ...toBuyer, ...cancelled(2), by: 'seller', text: 'Broken' }])
  await run({ type: 'cancelOrder', ...byBuyer, lines: of(1) })
  const told = { ...cancelled(1), by: 'buyer', text: '' }
  expect(due()).toEqual([
    { ...toSeller, ...told },
    { ...toBuyer, ...told },
  ])
})

it('tells the seller of a return, and not to ship what is refunded', async () => {
  await ship()
  due()
  await run({ type: 'requestReturn', ...byBuyer, lines: of(1) })
  expect(due()).toEqual([{ ...toSeller, kind: 'return', number: 1 }])
  await refund()
  expect(due()).toMatchObject([{ ...toSeller, ...cancelled(1), by: 'marketplace' }, toBuyer])
})

it('says nothing of a refund that a restored order only catches up with', async () => {
  due()
  await restoreOrders(tables)
  await refund()
  expect(tables.all(sellerOrders)[0]?.lines[0]?.cancelled).toBe(2)
  expect(due()).toEqual([])
})

it('writes nothing until the group is upgraded', async () => {
  await orderInVersion(9)
  expect((await ship()).ok).toBe(true)
  expect(due()).toEqual([])
})
