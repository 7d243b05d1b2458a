/** Whoever cancels units says whether they exist, and the books and the till both follow that. */
import { beforeEach, describe, expect, it } from 'vitest'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { itemAt } from '../../../../db-products/items/tables.ts'
import { shelves } from '../../../../db-products/stores/tables.ts'
import { groupVersionTable } from '../../../../replication/state-machine/state-tables.ts'
import { noticeText } from '../../../../seller/till/notices.ts'
import type { Till } from '../../../../seller/till/till.ts'
import { Street } from './street.ts'

let street: Street
let lamp: Awaited<ReturnType<Street['putUp']>>
let till: Till

/** The store has all ten lamps. */
beforeEach(async () => {
  street = new Street()
  await street.upgrade()
  lamp = await street.putUp('Lamp')
  till = await street.openStore(lamp, { online: 10 })
  await street.offerPickup(till)
})

async function order(units: number, state: 'waiting' | 'offered' | 'accepted'): Promise<void> {
  // A store whose till is silent is offered nothing.
  if (state === 'waiting') await street.pass(60)
  await street.order(till, lamp, units)
  if (state !== 'waiting') await street.hear(till)
  if (state === 'accepted') {
    till.answer('accept', { id: 1 })
    await street.hear(till)
  }
  expect(street.orders.map((one) => one.state)).toEqual([state])
}

const lamps = (quantity: number) => [{ itemId: lamp, quantity }]
const run = (command: object) => street.must({ orderId: 1, ...command } as ProductsCommand)
const told = (): string[] => till.books.facts.notices.map((notice) => noticeText(notice, String))

async function stock(): Promise<{ forSale: number; inStore: number | undefined }> {
  // It checks that the counts add up.
  street.summary()
  const { quantity } = await itemAt(lamp.serial, street.tables)
  const [inStore] = street.tables.all(shelves).map(({ online, promised }) => online + promised)
  return { forSale: quantity, inStore }
}

const cancel = (units: number, restock: boolean, more: object = {}) =>
  run({
    type: 'cancelOrder',
    sellerId: 1,
    lines: lamps(units),
    reason: '',
    ...(!restock && { writesOff: true }),
    ...more,
  })
const nothing = { shipped: [], postage: 0, amount: 0, remark: '' }
const refundSales = (restock: boolean) =>
  run({ type: 'refundSales', refundId: 'r', lines: [], withPostage: false, restock })

const ways = {
  'the seller': (restock: boolean) => cancel(2, restock),
  'the seller, for a part,': (restock: boolean) =>
    street.must({ type: 'endOrder', sellerId: 1, id: 1, state: 'cancelled', restock }),
  'the operator': (restock: boolean) =>
    run({ type: 'refundOrder', ...nothing, open: lamps(2), restock }),
  'the refund of a purchase': refundSales,
}

describe.each(['waiting', 'offered', 'accepted'] as const)('units that are %s', (state) => {
  beforeEach(() => order(2, state))
  // That refund cannot wait for a till.
  const possible = Object.entries(ways).filter(
    ([, way]) => state !== 'accepted' || way !== refundSales,
  )

  it.each(possible)('leave the stock if %s says so [J10]', async (_, way) => {
    await way(false)
    await street.hear(till)
    expect(await stock()).toEqual({ forSale: 8, inStore: 8 })
    const notice = expect.stringMatching(/(hand over|it)\. No longer in stock, .*: 2 × Lamp\.$/)
    expect(told()).toEqual(state === 'waiting' ? [] : [notice])
  })

  it.each(possible)('go back on sale if %s says so [J10]', async (_, way) => {
    await way(true)
    await street.hear(till)
    expect(await stock()).toEqual({ forSale: 10, inStore: 10 })
    expect(told().join()).not.toContain('No longer in stock')
  })
})

describe('while a till is asked for units', () => {
  const asking = Object.entries(ways).filter(([, way]) => way !== refundSales)

  it.each(asking)('%s cannot put them back on sale after all [J10]', async (_, way) => {
    await order(2, 'accepted')
    await way(false)
    await expect(way(true)).rejects.toThrow('units that leave the stock. Give the same answer')
    await way(false)
    await street.hear(till)
    expect(await stock()).toEqual({ forSale: 8, inStore: 8 })
  })

  it('one that is missing does not take the others out of the stock [J10]', async () => {
    await order(6, 'accepted')
    await cancel(5, true)
    await expect(cancel(1, false)).rejects.toThrow('units that go back on sale. Give the same')
    await street.hear(till)
    await cancel(1, false)
    expect(await stock()).toEqual({ forSale: 9, inStore: 9 })
  })

  it('they can all turn out to be missing', async () => {
    await order(2, 'accepted')
    for (const restock of [true, false]) await cancel(2, restock)
    await street.hear(till)
    expect(await stock()).toEqual({ forSale: 8, inStore: 8 })
  })
})

it('the till puts back only the rest of a part that has lost a unit', async () => {
  await order(3, 'accepted')
  await cancel(1, false)
  await street.hear(till)
  expect(await stock()).toEqual({ forSale: 7, inStore: 9 })
  expect(told()).toEqual([
    expect.stringMatching(/but put back: 2 × Lamp\. No longer in stock, .*: 1 × Lamp\.$/),
  ])
})

it.each([
  [false, /Do not hand over\. No longer in stock, .*: 2 × Lamp\.$/],
  [true, /but put back: 2 × Lamp\.$/],
])(
  'a till that was not asked, and has sold meanwhile, hears of restock %s',
  async (restock, text) => {
    await order(2, 'accepted')
    await cancel(2, restock, { force: true })
    till.sell([{ itemId: '7-1', quantity: 3 }], { anyway: true })
    await street.hear(till)
    expect(told()).toEqual([expect.stringMatching(text)])
    expect((await stock()).forSale).toBe(restock ? 7 : 5)
  },
)

it('units that a till has sold a second time are not written off twice', async () => {
  await order(2, 'waiting')
  await street.reserve('held', lamp, 8)
  till.sell([{ itemId: '7-1', quantity: 1 }], { anyway: true })
  await street.hear(till)
  await street.pass(61)
  expect(street.summary()).toEqual(['2 waiting'])
  await cancel(2, false)
  expect(await stock()).toEqual({ forSale: 0, inStore: 8 })
})

it('a part goes back on sale unless its seller says otherwise [J10]', async () => {
  await order(2, 'offered')
  await street.must({ type: 'endOrder', sellerId: 1, id: 1, state: 'cancelled' })
  expect(await stock()).toEqual({ forSale: 10, inStore: 10 })
})

it.each([
  () => refundSales(false),
  () => street.must({ type: 'endOrder', sellerId: 1, id: 1, state: 'cancelled', restock: false }),
])('until the group is upgraded, an entry restocks as it did', async (way) => {
  await order(2, 'offered')
  street.tables.put(groupVersionTable, { one: true, version: 24 })
  await way()
  expect(await stock()).toEqual({ forSale: 10, inStore: 10 })
})

it.each([
  ['waiting', 31, false, 8],
  ['offered', 31, false, 8],
  ['accepted', 31, false, 8],
  ['offered', 31, true, 10],
  ['offered', 24, false, 10],
] as const)(
  'a refund that a restore has lost: %s units at version %i, restock %s [Y24]',
  async (state, version, restock, left) => {
    await order(2, state)
    await street.restore(street.backUp())
    street.tables.put(groupVersionTable, { one: true, version })
    const purchaseId = street.orders[0]?.purchaseId ?? ''
    await street.must({ type: 'countRefund', refundId: 'r', purchaseId, lines: lamps(2), restock })
    expect(await stock()).toEqual({ forSale: left, inStore: left })
  },
)
