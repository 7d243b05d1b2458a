import { appendFileSync, copyFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'
import { itemsWithCode } from './codes.ts'
import type { FilePlan } from './file-runs.ts'
import { planSales, sellPlanned } from './file-sales.ts'
import type { Refusal } from './file-units.ts'
import { Journal } from './journal.ts'
import { readOrders } from './order-file.ts'
import { answerWith, lamp, stockedTill } from './testing.ts'
import { Till } from './till.ts'
import { unitsInWords } from './typed-units.ts'
import { clockWarnings, diskWarnings, fileSystemWarnings } from './warnings.ts'

const folder = folderForEach()
const reopened = () => new Till(new Journal(folder))
const shelves = [
  { ...lamp, own: 100 },
  { ...lamp, itemId: '2-2', sku: '101', barcode: '978-3-16-148410-0' },
  { ...lamp, itemId: '2-3', sku: '2-1', barcode: '9783161484100' },
  { ...lamp, itemId: '2-4', sku: 'a=1', barcode: null },
  { ...lamp, itemId: '2-5', sku: 'A=1', barcode: null },
  { ...lamp, itemId: '2-6', sku: null, isRemoved: true },
]

function compact(): void {
  appendFileSync(join(folder, 'journal'), `${' '.repeat(1_000_000)} (torn)\n`)
  answerWith(reopened(), { shelves })
}

describe('a code [T16]', () => {
  it.each([
    ['036000291452', '2-1'],
    ['0036000291452', '2-1'],
    ['36000291452', '2-1'],
    [' lamp-1', '2-1'],
    ['9783161484100', '2-2,2-3'],
    ['2-1', '2-1,2-3'],
    ['A=1', '2-5'],
    ['0101', ''],
    ['', ''],
  ])('"%s" is that of %s', (code, ids) => {
    expect(
      itemsWithCode(code, shelves)
        .map(({ itemId }) => itemId)
        .sort()
        .join(),
    ).toBe(ids)
  })

  const read = (words: string) =>
    unitsInWords(words.split(' '), shelves, 1).map((one) => `${one.quantity} × ${one.itemId}`)

  it('is told from a number of units, or else refused', () => {
    expect(read('2-1 101 101=2 a=1 036000291452 3')).toEqual([
      '101 × 2-1',
      '2 × 2-2',
      '1 × 2-4',
      '3 × 2-1',
    ])
    expect(() => read('LAMP-1 101')).toThrow('Write LAMP-1=101 or LAMP-1=1 101')
    expect(() => read('9783161484100')).toThrow('is the code of 2 items')
    expect(() => read('2-1 1.5')).toThrow('Units are a whole number')
  })
})

it('a void is remembered after a compaction and 100 later receipts [T17]', () => {
  const till = stockedTill(folder, { shelves })
  const sell = () => till.sell([{ itemId: '2-1', quantity: 1 }], { anyway: true }).number
  const [first, second] = [sell(), sell()]
  expect(till.takeBack(first, undefined, 'abcdefgh')).toEqual(
    till.takeBack(first, undefined, 'abcdefgh'),
  )
  for (let sales = 0; sales < 100; sales += 1) sell()
  compact()
  expect(() => reopened().takeBack(first)).toThrow('is void already')
  expect(() => reopened().takeBack(4)).toThrow('has no sale with receipt 4')
  expect(reopened().takeBack(second).total.amount).toBe(1_200)
})

describe('a file of orders [T18]', () => {
  const path = () => join(folder, 'orders')
  const plan = (file = path(), again = false) =>
    planSales(reopened(), { path: file, orders: readOrders(file).orders, again })
  /** The units of each receipt. */
  const run = (planned = plan()) =>
    [...sellPlanned(reopened(), planned, false)].map(({ lines }) =>
      lines.map((one) => one.quantity).join(),
    )
  const given = (text: string) => {
    stockedTill(folder, { shelves })
    writeFileSync(path(), text)
  }

  it.each([
    '# Monday\r\nLAMP-1 3 2-2\r\n\r\n2-1,4',
    'Orders\n\nOrder no.;SKU;Note;Qty\nA;LAMP-1;"x;\ny";3,0\nA;101;;1\n;;;\nB;2-1;;4\n',
    'order,"Town, street",item,qty\nA,,2-1,3\nA,,101,1\nB,,2-1,4',
    'order,address1,item,qty\nA,,2-1,3\nA,,101,1\nB,,2-1,4',
  ])('is read from %j', (text) => {
    given(text)
    expect(run()).toEqual(['3,1', '4'])
  })

  it('loses no row that looks like its header, and no units in a column of another name', () => {
    stockedTill(folder, { shelves: [{ ...lamp, sku: 'SKU-1' }] })
    writeFileSync(path(), 'sku,数量\nSKU-1,2\n')
    expect(plan).toThrow('no column is named quantity')
    writeFileSync(path(), 'Order,SKU\nORDER-1,SKU-1\nOrder,SKU\nORDER-2,SKU-1\n')
    expect(run()).toEqual(['1', '1'])
  })

  describe('that names its items', () => {
    const names = [
      'Tea',
      'Mug',
      'Red scarf',
      'Shoe, red',
      'Scale 1:24',
      'Cup',
      'CUP',
      'LAMP-1 2',
      "Ann's hat",
    ]
    const named = names.map((name, at) => {
      return { ...lamp, itemId: `3-${at + 1}`, name, sku: null, barcode: null, own: 100 }
    })
    function sold(text: string): string[] {
      stockedTill(folder, { shelves: [lamp, ...named] })
      writeFileSync(path(), text)
      return [...sellPlanned(reopened(), plan(), false)].map(({ lines }) =>
        lines.map(({ quantity, name }) => `${quantity} ${name}`).join(' + '),
      )
    }

    it.each([
      ['Tea:3;Mug:5', ['3 Tea + 5 Mug']],
      ['tea : 3, LAMP-1: 1, 3-2:5,', ['3 Tea + 1 Lamp + 5 Mug']],
      ['red scarf,50\r\nRed  Scarf\t2.0\n"Tea";"1"', ['50 Red scarf', '2 Red scarf', '1 Tea']],
      ['Shoe, red,2\n"Shoe, red",3\nShoe, red;4', ['2 Shoe, red', '3 Shoe, red', '4 Shoe, red']],
      ['Scale 1:24\nScale 1:24:2', ['1 Scale 1:24', '2 Scale 1:24']],
      ['sep=;\nTea;2\nann’s hat;1', ['2 Tea', "1 Ann's hat"]],
      ['id,amount\n3-1,3\nLAMP-1,2', ['3 Tea', '2 Lamp']],
      ['Product;Count\nred scarf;50', ['50 Red scarf']],
      ['id,item,amount,qty\n3-2,Tea,12.00,3', ['3 Tea']],
    ])('is read from %j', (text, receipts) => {
      expect(sold(text)).toEqual(receipts)
    })

    it.each([
      ['Tea Mug,5', 'has no item Tea Mug.'],
      ['blue scarf: 5', 'has no item blue scarf.'],
      ['cup,1', 'cup is the name of 2 items: 3-6 (Cup), 3-7 (CUP)'],
      ['red scarf,', 'not ""'],
      ['Tea;1,5', 'not "1,5"'],
      ['Tea:0;Mug:5', 'not "0"'],
      ['LAMP-1 2', 'Is this 2-1=2, or 3-8=1?'],
      ['id,amount\n3-1,12.00', 'line 2: the amount 12.00 may be money'],
    ])('is not guessed from %j', (text, message) => {
      expect(() => sold(text)).toThrow(message)
    })
  })

  it('has the hashes that the journals of older releases have', () => {
    given('LAMP-1 3,2-2\n')
    expect(plan().before.hash).toBe('09540a28ca9a6845e2d2065b')
    writeFileSync(path(), 'sku,qty\nLAMP-1,3\n')
    expect(plan().before.hash).toBe('939b4e5c946f1e809d1ec798')
  })

  it('can go on after refused orders, but not after another process', () => {
    given('order,item,qty\nA,2-1,1\nA,PEN,1\nB,2-2,3\nC,2-1,5\nD,2-2,4\n')
    const keepGoing = () =>
      planSales(reopened(), {
        path: path(),
        orders: readOrders(path()).orders,
        again: false,
        keepGoing: true,
      })
    const outcomesOf = (planned: FilePlan): string[] => {
      const outcomes: string[] = []
      const skip = ({ line, code }: Refusal) => outcomes.push(`${line} ${code}`)
      for (const { line } of sellPlanned(reopened(), planned, false, skip))
        outcomes.push(`${line} sold`)
      return outcomes
    }
    const late = keepGoing()
    expect(outcomesOf(keepGoing())).toEqual([
      '3 ITEM_NOT_FOUND',
      '4 TOO_FEW_UNITS',
      '5 sold',
      '6 TOO_FEW_UNITS',
    ])
    expect(outcomesOf(keepGoing())).toEqual(['6 TOO_FEW_UNITS'])
    expect(() => outcomesOf(late)).toThrow('Another process')
  })

  it('goes on after a crash, a compaction, more lines and a new name', () => {
    given('2-1 1\n2-1 2\n2-1 3\n')
    sellPlanned(reopened(), plan(), false).next()
    compact()
    copyFileSync(path(), `${path()}.copy`)
    expect(run(plan(`${path()}.copy`, true))).toEqual(['2', '3'])
    expect(run()).toEqual([])
    appendFileSync(path(), '2-1 4\n')
    expect(run()).toEqual(['4'])
    expect(run(plan(path(), true))).toEqual(['1', '2', '3', '4'])
  })

  it('is refused if a sold line has changed, or another process is selling it', () => {
    given('2-1 1\n2-1 2\n')
    const late = plan()
    run()
    expect(() => run(late)).toThrow('Another process')
    writeFileSync(path(), '2-1 2\n2-1 5\n')
    expect(plan).toThrow('has changed within the 2 orders')
  })

  it('names bad lines before it sells any, and stops where units are lacking', () => {
    given('2-1 1\nPEN\n2-1 0\n')
    expect(plan).toThrow(/Line 2: This store has no item PEN.*\nLine 3: Give at least 1/)
    writeFileSync(path(), '2-1 1\n2-2 3\n2-1 5\n')
    expect(run).toThrow('Line 2: 3 × Lamp: the till has 2 of its own.')
    writeFileSync(path(), '2-1 1\n2-2 2\n2-1 5\n')
    expect(run()).toEqual(['2', '5'])
  })
})

describe('a till warns [T19]', () => {
  const codesOf = (warnings: readonly { code: string }[]) => warnings.map(({ code }) => code)

  it('of a disk that is full, in memory or gone', () => {
    const ext4 = { type: 0xef53, bavail: 1e6, bsize: 4_096 }
    const on = (change: object) => codesOf(fileSystemWarnings(folder, { ...ext4, ...change }))
    expect([on({}), on({ bavail: 900 }), on({ type: 0x01021994 })]).toEqual([
      [],
      ['disk-full'],
      ['disk-in-memory'],
    ])
    expect(codesOf(diskWarnings(join(folder, 'gone')))).toEqual(['disk-not-writable'])
  })

  it('of a wrong clock, until the marketplace agrees with it again', () => {
    const rightMs = Date.now() + 60_000
    let nowMs = rightMs + 3 * 3_600_000
    stockedTill(folder, { shelves })
    const till = new Till(new Journal(folder), { nowMs: () => nowMs })
    const said = () =>
      clockWarnings(reopened().books, nowMs)
        .map(({ text }) => text)
        .join()
    const sell = () => till.sell([{ itemId: '2-1', quantity: 1 }])
    till.noteClock(rightMs)
    expect(said()).toContain("is 3 h ahead of the marketplace's")
    sell()
    nowMs = rightMs
    expect(said()).toContain('is 3 h before its last receipt')
    sell()
    expect(said()).toContain('was set back by at least 3 h')
    till.noteClock(rightMs - 2_000)
    expect(said()).toBe('')
  })
})
