/** Orders that are paid at a till, which may report that long after they have ended. */
import * as fc from 'fast-check'
import { beforeEach, expect, it } from 'vitest'
import type { Mode } from '../../../../common/ledger/modes.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { balances } from '../../../../db-products/ledger/tables.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import { showReceipt } from '../../../../db-products/stores/messages.ts'
import { reports, shelves } from '../../../../db-products/stores/tables.ts'
import { dayOf, takingsOf } from '../../../../seller/till/takings.ts'
import type { Till } from '../../../../seller/till/till.ts'
import { paymentText } from '../../../../seller/till/view.ts'
import { groupVersionTable } from '../../../../replication/state-machine/state-tables.ts'
import { expectRulesKept, fixedUnlessAsked } from '../property.ts'
import { Refusal, Street } from './street.ts'

let street: Street
let lamp: Awaited<ReturnType<Street['putUp']>>
let till: Till

/** A lamp costs 200. Of ten, four are in the warehouse. */
async function openShop(options?: { isPublic: boolean }): Promise<void> {
  street = new Street(options)
  await street.upgrade()
  lamp = await street.putUp('Lamp')
  till = await street.openStore(lamp, { own: 3, online: 3 })
  await street.offerPickup(till, { takesPayment: true })
}

beforeEach(() => openShop())

const atPickup = { isOnlyWay: false, unitsPerBuyer: 99, unitsPerItem: 99 }

/** Its commission is 10 %. The marketplace's rate has since become 12.5 %. */
async function accepted(units: number, mode: Mode = 'live'): Promise<number> {
  const terms = { commissionPpm: 100_000, holdMs: 0 }
  const orderId = await street.order(till, lamp, units, { atPickup }, { terms, mode })
  await street.hear(till)
  for (const part of till.books.floor.orders.values()) till.answer('accept', part)
  await street.hear(till)
  return orderId
}

function asSeller(type: string, orderId: number, units: number, more: object = {}) {
  const lines = units === 0 ? [] : [{ itemId: lamp, quantity: units }]
  const words = { reason: '', carrier: '', trackingNumber: '' }
  return street.must({ type, sellerId: 1, orderId, lines, ...words, ...more } as ProductsCommand)
}

const force = (orderId: number, units = 0) =>
  asSeller('cancelOrder', orderId, units, { force: true })

function booked(): { readonly atPickup: number; readonly atCounter: number } {
  const { atPickup = 0, atCounter = 0 } = street.tables.all(balances)[0]?.totals ?? {}
  return { atPickup, atCounter }
}

/** The seller owes all of it. */
function commission(): number {
  const { commission = 0, available = 0 } = street.tables.all(balances)[0]?.totals ?? {}
  expect(commission + available).toBe(0)
  return commission
}

const receiptLines = (): string[] =>
  street.tables
    .all(reports)
    .flatMap((row) => showReceipt(row, 'USD').lines)
    .map(({ quantity, name, price }) => `${quantity} × ${name} at ${price.amount}`)

it('the till takes the price of the whole order, and its hand-over books that [J31, T26]', async () => {
  const id = await accepted(5)
  await asSeller('cancelOrder', id, 1)
  await street.hear(till)
  expect(till.answer('hand-over', { id }).toPay).toEqual({ amount: 800, currency: 'USD' })
  await street.hear(till)
  expect(booked()).toEqual({ atPickup: 800, atCounter: 0 })
  expect(receiptLines()).toEqual([])
})

it('takes nothing once it has heard that the seller has [T26]', async () => {
  const id = await accepted(4)
  await asSeller('shipOrder', id, 1)
  await street.hear(till)
  expect(till.answer('hand-over', { id }).toPay).toBeUndefined()
  await street.hear(till)
  expect(booked()).toEqual({ atPickup: 800, atCounter: 0 })
})

it('cash for an order that has ended is a sale at the price of the order, once [T4, T26]', async () => {
  const id = await accepted(2)
  till.answer('hand-over', { id })
  await force(id)
  await street.must({ type: 'changePrice', sellerId: 1, item: lamp, price: 150, ifVersion: 0 })
  await street.answer(1, till.ask().request)
  await street.hear(till)
  expect(booked()).toEqual({ atPickup: 0, atCounter: 400 })
  expect(commission()).toBe(40)
  expect(receiptLines()).toEqual(['2 × Lamp at 200'])
  expect(street.summary()).toEqual(['2 cancelled'])
  expect(street.tables.all(shelves)).toMatchObject([{ own: 3, online: 1, sold: 2, corrected: 0 }])
})

it('the order books what is left of it, and the counter the rest [T26]', async () => {
  const id = await accepted(3)
  till.answer('hand-over', { id })
  await force(id, 1)
  await street.hear(till)
  expect(booked()).toEqual({ atPickup: 400, atCounter: 200 })
  expect(commission()).toBe(60)
})

it('cash for cancelled units from the warehouse bears the commission, too [T26]', async () => {
  const id = await accepted(5)
  till.answer('hand-over', { id })
  await force(id)
  await street.hear(till)
  expect(receiptLines()).toEqual(['3 × Lamp at 200', `1 × Also paid for order ${id} at 400`])
  expect(commission()).toBe(100)
})

it('a log entry of 0.5.0 books neither cash nor a commission at the counter', async () => {
  const id = await accepted(2)
  till.answer('hand-over', { id })
  await force(id)
  street.tables.put(groupVersionTable, { one: true, version: 24 })
  await street.hear(till)
  expect([booked().atCounter, commission()]).toEqual([0, 0])
})

it("a demo's test order bears no commission once the marketplace is live [M21]", async () => {
  const id = await accepted(2, 'test')
  till.answer('hand-over', { id })
  await force(id)
  await street.order(till, lamp, 1, { atPickup }, { mode: 'live' })
  await street.hear(till)
  expect([booked().atCounter, commission()]).toEqual([400, 0])
})

it('the till of a public marketplace takes no money for a test order [T25, T26]', async () => {
  await openShop({ isPublic: true })
  const order = till.answer('hand-over', { id: await accepted(2, 'test') })
  expect(paymentText(order, String)).toMatch(/test order\. Take no money/)
  await street.hear(till)
  const today = dayOf(till.books.keptReports().at(-1)?.atMs ?? 0)
  expect(takingsOf(till.books, today).pickups.count).toBe(0)
  expect(street.summary()).toEqual(['2 delivered by 1'])
})

it('money that the buyer has paid twice shows on a receipt [T26]', async () => {
  const id = await accepted(4)
  till.answer('hand-over', { id })
  await asSeller('shipOrder', id, 1)
  await street.hear(till)
  expect(booked()).toEqual({ atPickup: 800, atCounter: 800 })
  expect(commission(), 'only once').toBe(80)
  expect(receiptLines()).toEqual([`1 × Also paid for order ${id} at 800`])
  expect(street.summary()).toEqual(['3 delivered by 1', '1 delivered'])
})

it.each([
  ['has the order', { atPickup: 400, atCounter: 0 }],
  ['has the order, which its seller marks as delivered', { atPickup: 400, atCounter: 0 }],
  ['lacks the order', { atPickup: 0, atCounter: 400 }],
])('cash is booked once after a restore from a backup that %s [T14, T26]', async (how, wanted) => {
  const empty = street.backUp()
  const id = await accepted(2)
  const backup = how.startsWith('lacks') ? empty : street.backUp()
  till.answer('hand-over', { id })
  await street.hear(till)
  await street.restore(backup)
  if (how.endsWith('delivered')) await street.endOrder(id, 'delivered')
  await street.hear(till)
  await street.hear(till)
  expect(booked()).toEqual(wanted)
  expect(commission()).toBe(how.startsWith('lacks') ? 50 : 40)
  expect(street.tables.all(shelves)).toMatchObject([{ own: 3, online: 1, promised: 0 }])
})

const acts = ['order', 'order', 'hand over', 'hand over', 'hear', 'ask', 'force', 'desk'] as const
const stories = fc.array(fc.tuple(fc.constantFrom(...acts), fc.nat(4)), {
  minLength: 6,
  maxLength: 16,
})

/** What the seller has taken at the desk, by a count of its own. */
async function play(what: (typeof acts)[number], units: number): Promise<number> {
  const open = street.tables.all(sellerOrders).filter(({ state }) => state === 'open')
  const order = open[units % open.length]
  const [part] = till.books.floor.orders.values().filter(({ state }) => state === 'accepted')
  if (what === 'order') await accepted(units + 1)
  if (what === 'hear') await street.hear(till)
  if (what === 'hand over' && part) till.answer('hand-over', part)
  if (order === undefined) return 0
  if (what === 'ask') await asSeller('cancelOrder', order.id, units % 3)
  if (what === 'force') await force(order.id, units % 3)
  if (what !== 'desk') return 0
  await asSeller('shipOrder', order.id, 0)
  const [{ quantity = 0, cancelled = 0 } = {}] = order.lines
  return order.shipments.length === 0 ? 200 * (quantity - cancelled) : 0
}

function unlessRefused(error: unknown): number {
  if (error instanceof Refusal) return 0
  throw error
}

it('whatever happens while a till is offline, the books have all the cash [T1, T26]', async () => {
  const reached = await expectRulesKept(
    stories,
    async (story) => {
      await openShop()
      let taken = 0
      for (const [what, units] of story) taken += await play(what, units).catch(unlessRefused)
      await street.hear(till)
      street.summary()
      const days = new Set(till.books.keptReports().map(({ atMs }) => dayOf(atMs)))
      for (const day of days) taken += takingsOf(till.books, day).total.amount
      const { atPickup, atCounter } = booked()
      const problems = atPickup + atCounter === taken ? [] : [`T26: ${taken} were taken`]
      return { problems, reached: receiptLines().map((line) => line.split(' ')[2] ?? '') }
    },
    fixedUnlessAsked(60),
  )
  expect(reached).toEqual(['Also', 'Lamp'])
})
