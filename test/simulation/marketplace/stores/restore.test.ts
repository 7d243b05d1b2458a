/** Stores and their tills after the marketplace was restored from a backup. */
import { beforeEach, describe, expect, it } from 'vitest'
import { warehouseOf } from '../../../../db-products/items/stock.ts'
import { items } from '../../../../db-products/items/tables.ts'
import { showReceipt } from '../../../../db-products/stores/messages.ts'
import { reports, shelves, stores } from '../../../../db-products/stores/tables.ts'
import { Till } from '../../../../seller/till/till.ts'
import { lostSales, statusOf } from '../../../../seller/till/view.ts'
import { idOf, Street } from './street.ts'
import { MemoryDisk } from './tills.ts'

let street: Street
let lamp: Awaited<ReturnType<Street['putUp']>>
beforeEach(async () => {
  street = new Street()
  lamp = await street.putUp('Lamp')
  await street.pass(1)
})

const lamps = (quantity: number) => [{ itemId: idOf(lamp), quantity }]
const toCount = (till: Till): number => statusOf(till.books, 0).itemsToCount
const online = () => street.tables.all(shelves).map((shelf) => shelf.online)
/** Long enough for every store to be offline. */
const night = () => street.pass(40)

describe('a sale at the counter', () => {
  it('of a pen that the backup lacks is not booked as laptops, but named', async () => {
    const till = await street.openStore(lamp, { own: 1 })
    const backup = street.backUp()
    const pen = await street.putUp('Pen')
    await street.handOut(till, pen, { own: 5 })
    till.sell([{ itemId: idOf(pen), quantity: 3 }])
    await street.restore(backup)
    const laptop = await street.putUp('Laptop')
    expect([idOf(pen), idOf(laptop)]).toEqual(['7-2', '7-1002'])
    await street.handOut(till, laptop, { own: 5 })

    expect(street.tables.all(shelves).map(({ sold }) => sold)).toEqual([0, 0])
    const receipts = street.tables.all(reports).flatMap((one) => showReceipt(one, 'USD').lines)
    const sold = { itemId: '7-2', quantity: 3 }
    expect(receipts).toMatchObject([{ ...sold, price: { amount: 200 }, isUnbooked: true }])
    expect(lostSales(till.books)).toEqual([{ ...sold, name: 'Pen' }])
    expect(street.summary()).toEqual([])
  })

  it('that was answered counts again, once and in its order, also after a second restore', async () => {
    const till = await street.openStore(lamp, { own: 8 })
    till.sell(lamps(1))
    await street.hear(till)
    const backup = street.backUp()
    till.sell(lamps(2))
    till.count(lamps(4))
    await street.hear(till)
    till.sell(lamps(3))
    for (const gap of [1_000, 2_000]) {
      await street.restore(backup, gap)
      await street.hear(till)
      expect(street.tables.all(shelves)).toMatchObject([{ own: 1, sold: 6, corrected: -1 }])
      expect([street.summary(), toCount(till)]).toEqual([[], 0])
    }
  })

  it('is not undone by a count from before the seller has brought more', async () => {
    const till = await street.openStore(lamp, { own: 4 })
    const backup = street.backUp()
    for (let round = 0; round < 5; round += 1) {
      till.count(lamps(4))
      await street.hear(till)
    }
    await street.restore(backup)
    await street.handOut(till, lamp, { own: 9 })
    expect([street.tables.all(shelves)[0]?.own, toCount(till)]).toEqual([9, 1])
  })
})

describe('an order that was handed over after the backup', () => {
  it.each(['waiting', 'offered', 'accepted'])('and %s in it is delivered', async (state) => {
    const till = await street.openStore(lamp, { online: 10 })
    if (state === 'waiting') await night()
    await street.buy(lamp, 2)
    if (state === 'accepted') {
      await street.hear(till)
      till.answer('accept', { id: 1 })
      await street.hear(till)
    }
    const backup = street.backUp()
    expect(street.orders[0]?.state).toBe(state)
    await street.deliver(till)
    await street.restore(backup)
    const reason = expect.stringContaining('restored from a backup')
    expect(street.orders).toMatchObject([{ storeId: 1, isRestored: true, reason }])

    await street.hear(till)
    expect([street.summary(), online(), toCount(till)]).toEqual([['2 delivered by 1'], [8], 0])
    expect(street.orders[0]).toMatchObject({ reason: null })
  })

  /** The backup has it at the first store, and the second one delivers it. */
  async function passedOn() {
    const first = await street.openStore(lamp, { online: 5 })
    const second = await street.openStore(lamp, { online: 5 })
    await street.buy(lamp, 2)
    const backup = street.backUp()
    await street.hear(first)
    first.answer('refuse', { id: 1 })
    await street.hear(first)
    await street.deliver(second)
    await street.restore(backup)
    return { first, second }
  }

  it.each([0, 1])('by another store is delivered, whichever till is first (%i)', async (way) => {
    const { first, second } = await passedOn()
    for (const till of way === 0 ? [first, second] : [second, first]) {
      await street.hear(till)
      await street.pass(7 * 86_400)
    }
    expect([street.summary(), online()]).toEqual([['2 delivered by 2'], [5, 3]])
  })

  it('is delivered even if its seller has let it be offered anew', async () => {
    const { first, second } = await passedOn()
    const third = await street.openStore(lamp, {})
    await street.hear(first)
    await street.must({ type: 'setStock', sellerId: 1, storeId: 1, itemId: lamp, online: 3 })
    await street.handOut(third, lamp, { online: 2 })
    await street.endOrder(1, 'waiting')
    expect(street.summary()).toEqual(['2 offered by 1003'])
    await street.hear(second)
    await street.hear(third)
    expect([street.summary(), third.books.floor.orders.size]).toEqual([['2 delivered by 2'], 0])
  })

  it('is not offered to a second store while the first is offline', async () => {
    const first = await street.openStore(lamp, { online: 5 })
    const second = await street.openStore(lamp, { online: 5 })
    await night()
    await street.buy(lamp, 2)
    const backup = street.backUp()
    await street.deliver(first)
    await street.restore(backup)
    await street.hear(second)
    await street.pass(7 * 86_400)
    expect(street.summary()).toEqual(['2 waiting'])
    await street.hear(first)
    expect([street.summary(), online()]).toEqual([['2 delivered by 1'], [3, 5]])
  })

  it('in two parts leaves the forgotten part to its seller', async () => {
    const first = await street.openStore(lamp, { online: 6 })
    const second = await street.openStore(lamp, { online: 4 })
    await night()
    await street.buy(lamp, 8)
    const backup = street.backUp()
    for (const till of [first, second]) await street.deliver(till)
    await street.restore(backup)
    for (const till of [first, second]) await street.hear(till)
    expect(street.summary()).toEqual(['6 delivered by 1', '2 waiting'])
    await street.endOrder(1002, 'delivered')
    await street.hear(second)
    second.count(lamps(2))
    await street.hear(second)
    expect(street.summary()).toEqual(['6 delivered by 1', '2 delivered'])
    expect(street.tables.all(shelves)[1]).toMatchObject({ own: 2, online: 0, corrected: 0 })
  })

  it('with units that the store has got since takes them from where the books have them', async () => {
    const first = await street.openStore(lamp, { online: 10 })
    const second = await street.openStore(await street.putUp('Desk'), {})
    await night()
    await street.buy(lamp, 2)
    const backup = street.backUp()
    await street.must({ type: 'setStock', sellerId: 1, storeId: 1, itemId: lamp, online: 0 })
    await street.handOut(second, lamp, { online: 10 })
    await street.deliver(second)
    await street.restore(backup)
    for (const till of [second, first]) await street.hear(till)
    expect([street.summary(), online()[0], toCount(first)]).toEqual([['2 delivered by 2'], 8, 1])
    expect(street.tables.all(items).map(warehouseOf)).toEqual([0, 10])
  })

  it('by a till that has kept nothing waits for a person', async () => {
    const till = await street.openStore(lamp, { online: 10 })
    for (const units of [1, 2]) await street.buy(lamp, units)
    const backup = street.backUp()
    for (const _ of [1, 2]) await street.deliver(till)
    await street.restore(backup)
    const { facts } = till.books
    const older = new Till(new MemoryDisk([{ type: 'summary', facts, shelves: [] }]))
    await street.hear(older)
    expect(toCount(older)).toBe(1)
    expect([...older.books.floor.orders.values()]).toMatchObject([
      { state: 'offered', answerBy: expect.stringMatching(/^9999/), isRestored: true },
      { state: 'offered' },
    ])
    older.answer('refuse', { id: 1 })
    await street.hear(older)
    await street.pass(7 * 86_400)
    expect(street.summary()).toEqual(['1 waiting', '2 offered by 1'])
    for (const id of [1, 2]) await street.endOrder(id, 'delivered')
    expect([street.summary(), online()]).toEqual([['1 delivered', '2 delivered by 1'], [7]])
  })
})

describe('an order that nobody has delivered', () => {
  beforeEach(async () => {
    await street.openStore(lamp, { online: 10 })
  })

  it('has its time limits again when its seller says so, and only then', async () => {
    await street.buy(lamp, 1)
    await expect(street.endOrder(1, 'waiting')).rejects.toThrow('is not held up by a restore')
    await street.restore(street.backUp())
    expect(street.summary()).toEqual(['1 offered by 1'])
    await street.endOrder(1, 'waiting')
    await street.pass(500)
    expect(street.summary()).toEqual(['1 waiting'])
    await street.pass(200)
    expect(street.summary()).toEqual(['1 refunding'])
  })

  it('is not refunded either if the backup has only its reservation, as of a partner', async () => {
    await street.reserve('old', lamp, 1)
    await street.restore(street.backUp())
    await street.must({ type: 'confirm', purchaseId: 'old' })
    await street.buy(lamp, 2)
    await street.pass(7 * 86_400)
    expect(street.summary()).toEqual(['1 offered by 1', '2 refunding'])
    expect(street.tables.all(stores)[0]?.last_offer).toBeGreaterThan(1_000)
  })
})
