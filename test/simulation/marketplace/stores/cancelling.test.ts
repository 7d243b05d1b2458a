/** The seller and the marketplace cancel units that a store has accepted. */
import { beforeEach, describe, expect, it } from 'vitest'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { cancellationMessage } from '../../../../db-products/orders/messages.ts'
import { withoutWords } from '../../../../db-products/orders/erased.ts'
import { orderAt } from '../../../../db-products/orders/access.ts'
import { shelves } from '../../../../db-products/stores/tables.ts'
import { groupVersionTable } from '../../../../replication/state-machine/state-tables.ts'
import { noticeText } from '../../../../seller/till/notices.ts'
import type { Till } from '../../../../seller/till/till.ts'
import { Street } from './street.ts'

let street: Street
let lamp: Awaited<ReturnType<Street['putUp']>>
let till: Till
let orderId: number

/** The store has three units, and has accepted as many of the order as it can. */
async function accepted(units: number, place: object = {}): Promise<void> {
  await street.offerPickup(till, place)
  orderId = await street.order(till, lamp, units)
  await street.hear(till)
  till.answer('accept', { id: orderId })
  await street.hear(till)
}

beforeEach(async () => {
  street = new Street()
  await street.upgrade()
  lamp = await street.putUp('Lamp')
  till = await street.openStore(lamp, { online: 3 })
})

const lamps = (quantity: number) => [{ itemId: lamp, quantity }]
const run = (command: object) => street.must({ orderId, ...command } as ProductsCommand)
const cancel = (units: number, more: object = {}) =>
  run({ type: 'cancelOrder', sellerId: 1, lines: lamps(units), reason: 'It is broken.', ...more })
const buyerCancels = (units: number) => cancel(units, { sellerId: undefined, buyerId: 1 })
const nothing = { shipped: [], postage: 0, amount: 0, restock: true, remark: '' }
const refund = (units: number, more: object = {}) =>
  run({ type: 'refundOrder', ...nothing, open: lamps(units), ...more })
const loseDispute = () => run({ type: 'noteDispute', disputeId: 'd', state: 'lost', amount: 400 })

async function now() {
  const order = await orderAt(orderId, street.tables)
  const { shipped, cancelled } = order.lines[0] ?? {}
  const { state, by, lines = [] } = cancellationMessage({ ...order, parts: [] }) ?? {}
  return { shipped, cancelled, refunds: order.refunds.length, state, by, asked: lines[0]?.quantity }
}

const ways = [
  ['the seller', 'seller', () => cancel(2)],
  ['the seller, for a part', 'seller', () => street.endOrder(orderId, 'cancelled')],
  ['a refund by the seller', 'seller', () => refund(2, { sellerId: 1 })],
  ['the operator', 'marketplace', () => refund(2)],
  ['a lost dispute', 'marketplace', loseDispute],
] as const

describe.each(ways)('a cancellation by %s', (_, by, ask) => {
  beforeEach(() => accepted(2))

  it('waits for the till, however long, and is refunded when that agrees [T21]', async () => {
    await ask()
    await street.pass(30 * 86_400)
    expect(await now()).toMatchObject({
      cancelled: 0,
      refunds: 0,
      state: 'requested',
      by,
      asked: 2,
    })
    await street.hear(till)
    expect(await now()).toMatchObject({ cancelled: 2, refunds: 1, state: 'done', by })
    expect(street.summary()).toEqual(['2 cancelled'])
    expect(till.books.facts.notices.map((notice) => noticeText(notice, String))).toEqual([
      `The ${by} has cancelled order 1. Do not hand over, but put back: 2 × Lamp.`,
    ])
  })

  it('refunds nothing if the till has handed over meanwhile [T21]', async () => {
    till.answer('hand-over', { id: orderId })
    await ask()
    await street.hear(till)
    expect(await now()).toMatchObject({ shipped: 2, cancelled: 0, refunds: 0, state: 'declined' })
    expect(street.summary()).toEqual(['2 delivered by 1'])
  })

  it('takes effect at once until the group is upgraded', async () => {
    street.tables.put(groupVersionTable, { one: true, version: 24 })
    await ask()
    expect(await now()).toMatchObject({ cancelled: 2, state: 'done', by })
  })
})

it('what no store has accepted is cancelled at once, and a repeat asks for no more [T21]', async () => {
  await accepted(4)
  await cancel(2)
  expect(await now()).toMatchObject({ cancelled: 1, refunds: 1, asked: 1 })
  await cancel(1)
  await street.hear(till)
  expect(await now()).toMatchObject({ cancelled: 2, refunds: 2, state: 'done' })
  expect(street.summary()).toEqual(['2 offered by 1', '1 cancelled', '1 cancelled'])
})

it.each([
  ['a cancellation', () => cancel(1, { force: true })],
  ['a refund', () => refund(1, { force: true })],
])('%s that is forced ends the request, and takes no more [T21]', async (_, force) => {
  await accepted(2)
  await cancel(1)
  await force()
  await street.hear(till)
  expect(await now()).toMatchObject({ cancelled: 1, refunds: 1, state: 'done' })
  expect(street.summary()).toEqual(['1 accepted by 1', '1 cancelled'])
})

it('a refund that cannot wait is refused [T21]', async () => {
  await accepted(2)
  const ofSales = { type: 'refundSales', refundId: 'r', lines: [], withPostage: false }
  await expect(run({ ...ofSales, restock: true })).rejects.toThrow('A store has accepted')
  await expect(refund(1, { amount: 50 })).rejects.toThrow('refund the rest separately')
  expect(await now()).toMatchObject({ cancelled: 0, refunds: 0, state: undefined })
})

it('units that are written off leave the shelf that had them [T1, T21]', async () => {
  await accepted(2)
  await cancel(2, { writesOff: true })
  await street.hear(till)
  expect(street.summary()).toEqual(['2 cancelled'])
  expect(street.tables.all(shelves)).toMatchObject([{ online: 1, promised: 0 }])
})

it('units that are written off stay so when more are cancelled [T1, T21]', async () => {
  await accepted(2)
  await cancel(1, { writesOff: true })
  await expect(cancel(2)).rejects.toThrow('Give the same answer')
  await cancel(2, { writesOff: true })
  await street.hear(till)
  expect(street.tables.all(shelves)).toMatchObject([{ online: 1, promised: 0 }])
})

it('a part is cancelled, and not the same item at the warehouse [T11]', async () => {
  await accepted(4)
  await street.endOrder(orderId, 'cancelled')
  await street.hear(till)
  expect(street.summary()).toEqual(['3 cancelled', '1 warehouse'])
})

it('the request for a part ends with its hand-over [T11]', async () => {
  await accepted(4)
  till.answer('hand-over', { id: orderId })
  await street.endOrder(orderId, 'cancelled')
  await street.hear(till)
  expect(await now()).toMatchObject({ shipped: 3, cancelled: 0, asked: undefined })
})

it('the seller grants a part of a request, and declines the rest [J21, T21]', async () => {
  await accepted(3, { cancelsByRequest: true })
  await buyerCancels(2)
  await cancel(1)
  expect(await now()).toMatchObject({ by: 'buyer', asked: 2 })
  await run({ type: 'declineCancellation', sellerId: 1, reason: '' })
  expect(await now()).toMatchObject({ by: 'seller', asked: 1 })
  await street.hear(till)
  expect(await now()).toMatchObject({ cancelled: 1, asked: undefined })
})

it('buyer and seller each get the units that they have asked for [T21]', async () => {
  await accepted(3)
  await cancel(1)
  await buyerCancels(1)
  await street.hear(till)
  expect(await now()).toMatchObject({ cancelled: 2, refunds: 2, asked: undefined })
})

it('a lost dispute leaves nothing to decide once the till has agreed [J16]', async () => {
  await accepted(2)
  await loseDispute()
  await street.hear(till)
  expect(await orderAt(orderId, street.tables)).toMatchObject({
    disputes: [{ state: 'settled', setOff: 400 }],
    refunds: [{ isPaidElsewhere: true }],
  })
})

it('the till is asked after a restore, too [T15, T21]', async () => {
  await accepted(2)
  await street.restore(street.backUp())
  await cancel(2)
  expect(await now()).toMatchObject({ cancelled: 0, asked: 2 })
  await street.hear(till)
  expect(await now()).toMatchObject({ cancelled: 2, state: 'done' })
})

it('a sale without an order is cancelled only by its cashier, or by force [T11]', async () => {
  await street.buy(lamp, 1)
  await street.hear(till)
  till.answer('accept', { id: 1 })
  await street.hear(till)
  await expect(street.endOrder(1, 'cancelled')).rejects.toThrow('may have handed it over')
  await street.must({ type: 'endOrder', sellerId: 1, id: 1, state: 'cancelled', force: true })
  expect(street.orders[0]?.state).not.toBe('accepted')
})

it('the reason of a seller is erased with an account [A15]', async () => {
  await accepted(1)
  await cancel(1)
  const order = await orderAt(orderId, street.tables)
  expect(JSON.stringify(order)).toContain('broken')
  expect(JSON.stringify(withoutWords(order, 'buyer'))).not.toContain('broken')
})
