import { beforeEach, describe, expect, it } from 'vitest'
import { keptOf, type Report } from '../../../../common/stores.ts'
import { parse } from '../../../../db-products/calls.fixture.ts'
import { productsCalls } from '../../../../db-products/calls.ts'
import { showReceipt } from '../../../../db-products/stores/messages.ts'
import { reports, shelves } from '../../../../db-products/stores/tables.ts'
import { Till } from '../../../../seller/till/till.ts'
import { countReason, statusOf } from '../../../../seller/till/view.ts'
import { idOf, Street } from './street.ts'
import { MemoryDisk } from './tills.ts'

let street: Street
let lamp: Awaited<ReturnType<Street['putUp']>>
let till: Till
beforeEach(async () => {
  street = new Street()
  lamp = await street.putUp('Lamp')
  await street.pass(1)
  till = await street.openStore(lamp, { own: 4, online: 2 })
})

const lamps = (quantity: number) => [{ itemId: idOf(lamp), quantity }]
const sell = (units: number): number => till.sell(lamps(units), { anyway: true }).number
const shown = (one = till) => one.books.floor.shelves.get(idOf(lamp))
const receipts = () =>
  street.tables.all(reports).flatMap((row) => (row.kind === 'sale' ? showReceipt(row, 'USD') : []))
const copyOf = (one: Till): Till =>
  new Till(new MemoryDisk([one.books.summary()].map((entry) => structuredClone(entry))))

/** Own, online, sold and corrected. The till must have shown the first two while it was offline. */
async function booked(): Promise<number[]> {
  const offline = [shown()?.own, shown()?.online]
  await street.hear(till)
  street.summary()
  const [shelf] = street.tables.all(shelves)
  expect([shelf?.own, shelf?.online]).toEqual(offline)
  return shelf ? [shelf.own, shelf.online, shelf.sold, shelf.corrected] : []
}

function edit(change: object): Promise<unknown> {
  const editor = { sellerId: 1, nameMax: 200, picturesMaxBytes: 0, ifVersion: 0 }
  return street.must(
    parse(productsCalls.editItem, { ...editor, edit: { itemId: idOf(lamp), ...change } }),
  )
}

describe('a void [T17]', () => {
  it('puts 22 units back where they were, and forgets those that never existed', async () => {
    till.takeBack(sell(22))
    expect(await booked()).toEqual([4, 2, 0, 0])
    expect(receipts().map((one) => [one.isVoid, keptOf(one)])).toEqual([[true, 0]])
    expect(statusOf(till.books, 0).itemsToCount).toBe(0)
  })

  it('leaves the stock as it was counted since', async () => {
    const receipt = sell(3)
    till.count(lamps(6))
    till.takeBack(receipt)
    expect(await booked()).toEqual([4, 2, 0, 0])
  })

  it('asks for a count if a later sale may have sold its units', async () => {
    const receipt = sell(6)
    sell(1)
    till.takeBack(receipt)
    await street.hear(till)
    expect(statusOf(till.books, 0).itemsToCount).toBe(1)
    expect(countReason(till.books)).toContain(`The void of receipt ${receipt} may have`)
    till.count(lamps(5))
    await street.hear(till)
    expect(till.books.facts.voidsInDoubt).toEqual({})
  })

  it('counts once after a restore of the marketplace, with or without its sale', async () => {
    const early = street.backUp()
    const receipt = sell(5)
    await street.hear(till)
    const late = street.backUp()
    till.takeBack(receipt)
    await street.hear(till)
    for (const [at, backup] of [late, early].entries()) {
      await street.restore(backup, 1_000 * (at + 1))
      expect(await booked()).toEqual([4, 2, 0, 0])
      expect(() => till.takeBack(receipt)).toThrow('is void already')
    }
  })
})

describe('a return [T17]', () => {
  it('has the price of its receipt, refills online units first, and stops at what was sold', async () => {
    const receipt = sell(7)
    await edit({ price: { amount: 900, currency: 'USD' } })
    await street.hear(till)
    expect(till.takeBack(receipt, lamps(1)).total.amount).toBe(200)
    expect(await booked()).toEqual([0, 1, 6, 1])
    till.takeBack(receipt, lamps(2))
    expect(await booked()).toEqual([1, 2, 4, 1])
    expect(() => copyOf(till).takeBack(receipt, lamps(5))).toThrow('has 4 left to return')
    expect(receipts().map(keptOf)).toEqual([800])
    expect(till.takeBack(receipt).total.amount).toBe(800)
    expect(await booked()).toEqual([5, 2, 0, 1])
  })

  it('that a till with an older disk repeats counts once, or is refused once it knows', async () => {
    const receipt = sell(2)
    await street.hear(till)
    const [offline, online] = [copyOf(till), copyOf(till)]
    till.takeBack(receipt, lamps(2))
    await street.hear(till)
    await street.hear(online)
    expect(() => online.takeBack(receipt)).toThrow('may be taken back already')
    offline.takeBack(receipt, lamps(1))
    await street.hear(offline)
    expect(street.tables.all(shelves)).toMatchObject([{ own: 4, sold: 0, corrected: 0 }])
    expect(statusOf(offline.books, 0).itemsToCount).toBe(1)
  })
})

it('a till hears of a new SKU or barcode [T16]', async () => {
  for (const change of [{ sku: 'L-1' }, { details: { barcode: '12345670' } }]) {
    await edit(change)
    await street.hear(till)
    expect(shown()).toMatchObject(change.details ?? change)
  }
})

it('a return that an old till has sent as a count counts once, and corrects its receipt', async () => {
  const disk = new MemoryDisk([till.books.summary()])
  till = new Till(disk)
  till.takeBack(sell(4), lamps(3))
  sell(2)
  const { request } = till.ask()
  const asCount = ({ receipt: _, ...report }: Report): Report =>
    report.kind === 'return' ? { ...report, kind: 'count', lines: lamps(5) } : report
  const answer = await street.answer(1, { ...request, reports: request.reports.map(asCount) })
  disk.write(() => [{ type: 'answer', answer, isBeforeUpgrade: true }])
  expect(street.tables.all(shelves)).toMatchObject([{ own: 1, online: 2, sold: 6 }])
  expect(statusOf(till.books, 0).text).toBe('online, 1 return to report')

  const owed = till.ask('owed reports')
  till.takeAnswer(owed, await street.answer(1, owed.request))
  expect(await booked()).toEqual([1, 2, 3, 0])
  expect(receipts().map(keptOf)).toEqual([200, 400])
  expect(statusOf(till.books, 0)).toMatchObject({ text: 'online', itemsToCount: 0 })
})
