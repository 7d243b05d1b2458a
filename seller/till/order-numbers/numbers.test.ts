import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { answerWith, stockedTill } from '../testing.ts'
import { SOLD_ORDERS_MAX_BYTES } from './memory.ts'
import { said, shelves, tillForEach } from './testing.ts'

const { folder, reopened, plan, carryOut, sell, unclearIn, compact } = tillForEach()

describe('an order number is sold once [T18]', () => {
  it.each([
    ['a longer download', 'K7,Pen,1 K8,Ink,2 K9,Pad,3'],
    ['one with the newest first', 'K9,Pad,3 K8,Ink,2 K7,Pen,1'],
    ['one that overlaps', 'K8,Ink,2 K9,Pad,3'],
    ['one that names its items in another way', 'K7,5-1,1.0 K8,ink,1 K9,Pad,3 K8,Ink,1'],
  ])('in %s, under any name', (_, rows) => {
    sell('a', 'K7,Pen,1 K8,Ink,2')
    compact()
    expect(said(plan('b', rows))).toMatch(/^Skipping \d orders?, sold before: .*K8/)
    expect(plan('a', rows).left).toHaveLength(1)
    expect(sell('b', rows)).toEqual(['3 Pad'])
    expect(sell('c', rows)).toEqual([])
  })

  it.each(['a', 'b'])('and new numbers with the same goods are sold from %s', (name) => {
    sell('a', 'K7,Pen,1 K8,Ink,2')
    expect(sell(name, 'K9,Pen,1 K10,Ink,2')).toEqual(['1 Pen', '2 Ink'])
  })

  it('with all its rows, also after a crash and in another download', () => {
    const rows = 'K7,Pen,1 K8,Ink,2 K9,Pad,5 K7,Pad,3 K8,Pen,4'
    expect(sell('a', rows, { crashAfter: 1 })).toEqual(['1 Pen + 3 Pad'])
    expect(sell('a', rows, { crashAfter: 1 })).toEqual(['2 Ink + 4 Pen'])
    expect(sell('b', rows.split(' ').reverse().join(' '))).toEqual(['5 Pad'])
    expect(sell('a', rows)).toEqual([])
  })

  it('in any series of downloads and crashes', async () => {
    const download = fc.record({
      name: fc.constantFrom('a', 'b'),
      numbers: fc.subarray([2, 3, 4, 5], { minLength: 1 }),
      layout: fc.constantFrom('oldest first', 'newest first', 'by item'),
      crashAfter: fc.integer({ min: 1, max: 4 }),
    })
    const property = fc.property(fc.array(download, { maxLength: 6 }), (downloads) => {
      rmSync(join(folder, 'journal'))
      stockedTill(folder, { shelves })
      const sold = downloads.flatMap(({ name, numbers, layout, crashAfter }) => {
        const rows = numbers.flatMap((number) => [`K${number},Pen,${number}`, `K${number},Ink,1`])
        if (layout === 'newest first') rows.reverse()
        if (layout === 'by item') rows.sort((a, b) => a.slice(3, 6).localeCompare(b.slice(3, 6)))
        return sell(name, rows.join(' '), { crashAfter })
      })
      sold.push(...sell('a', [2, 3, 4, 5].map((n) => `K${n},Pen,${n} K${n},Ink,1`).join(' ')))
      const receipts = sold.map((one) => one.split(' + ').sort().join(' + ')).sort()
      expect(receipts).toEqual([2, 3, 4, 5].map((units) => `1 Ink + ${units} Pen`))
    })
    await fc.assert(property, { seed: 18, numRuns: 40 })
  })

  it('although two processes have planned to sell it from two files', () => {
    const late = plan('b', 'K6,Pad,1 K7,Pen,1')
    sell('a', 'K7,Pen,1')
    expect(() => carryOut(late)).toThrow('Another process has just sold order K7')
    expect(sell('b', 'K6,Pad,1 K7,Pen,1')).toEqual([])
    expect(reopened().books.soldOrders.all.map(({ number }) => number)).toEqual(['K7', 'K6'])
  })

  it('although its item has got another SKU', () => {
    sell('a', 'K7,Pen,1')
    answerWith(reopened(), { shelves: shelves.map((one) => ({ ...one, name: 'x', sku: null })) })
    expect(sell('b', 'K8,5-2,2 K7,Pen,1')).toEqual(['2 x'])
  })

  it.each([
    ['skip', ['3 Pad']],
    ['sell', ['5 Ink', '3 Pad']],
  ] as const)('and with other goods it needs an answer: %s', (ifUnclear, receipts) => {
    sell('a', 'K7,Pen,1 K8,Ink,2')
    const rows = 'K7,Pen,1 K8,Ink,5 K9,Pad,3'
    expect(() => sell('a', rows)).toThrow(/Order K8 was sold with other goods on 2031-05-20/)
    expect(sell('a', rows, { ifUnclear })).toEqual(receipts)
    expect(sell('a', rows)).toEqual([])
  })

  it('and an order that --keep-going has skipped can be sold from a new file', () => {
    const rows = 'K7,Pen,1 K8,Cap,1 K9,Ink,1 K8,Pad,2'
    expect(sell('a', rows, { keepGoing: true })).toEqual(['1 Pen', '1 Ink'])
    expect(sell('a', rows)).toEqual([])
    expect(sell('b', 'K8,Pen,1 K8,Pad,2')).toEqual(['1 Pen + 2 Pad'])
  })

  it('and a row without a number is asked about where downloads overlap', () => {
    const rows = 'K7,Pen,1 ,Ink,2 ,Ink,2'
    expect(sell('a', rows, { crashAfter: 2 })).toEqual(['1 Pen', '2 Ink'])
    expect(sell('a', rows)).toEqual(['2 Ink'])
    expect(unclearIn('b', `K8,Pad,1 ${rows}`)).toEqual(['', ''])
  })

  it('also beyond what the till remembers in full', () => {
    sell('a', 'K7,Pen,1')
    const [first] = reopened().books.soldOrders.all
    if (first === undefined) throw new Error('Nothing was sold.')
    const orders = Array.from({ length: 22 }, (_, at) => {
      return { ...first, place: '', number: `${at}`.padEnd(1_000_000, 'x') }
    })
    const file = { path: 'other', sold: 0, soldHash: '', orders: 0, hash: '' }
    reopened().learnOrders({ file: { ...file, counts: 'rows' }, orders }, undefined)
    compact()
    const { kept } = reopened().books.soldOrders.summary()
    expect(JSON.stringify(kept).length).toBeLessThan(SOLD_ORDERS_MAX_BYTES)
    expect(plan('b', 'K8,Ink,1 K7,Pen,1').unclear).toMatchObject([
      { order: 'K7', reason: expect.stringContaining('so long ago') },
    ])
  })
})

describe('a number that has been through a spreadsheet [T18]', () => {
  it.each([
    ['00731', '731'],
    ['731', '00731'],
    ['7310', '7310.0'],
    ['3-14', '14-Mar'],
    ['14-Mar', '3-14'],
  ])('%s is %s', (first, second) => {
    sell('a', `${first},Pen,1`)
    expect(sell('b', `K9,Ink,2 ${second},Pen,1`)).toEqual(['2 Ink'])
  })

  it('is not seen in numbers that only look like dates', () => {
    sell('a', '2031-03-04,Pen,1')
    expect(sell('b', '2031-04-03,Pen,1')).toEqual(['1 Pen'])
  })

  it.each(['7.31235E+15', '7312345678901230'])('%s is not merged, and not sold twice', (spoilt) => {
    const whole = '7312345678901231,Pen,1 7312345678901232,Pen,1'
    const rows = `${spoilt},Pen,1 ${spoilt},Pen,1`
    expect(sell('a', rows, { crashAfter: 1 })).toEqual(['1 Pen'])
    expect(sell('a', rows)).toEqual(['1 Pen'])
    expect(unclearIn('b', whole)).toHaveLength(2)
    expect(unclearIn('b', `${rows} ${spoilt},Ink,1`)).toHaveLength(3)
  })

  it('is asked about if the whole one is sold, but not if it only ends in a zero', () => {
    sell('a', '7312345678901231,Pen,1')
    expect(unclearIn('b', '7312345678901230,Pen,1')).toHaveLength(1)
    const rows = '7312345678901230,Pen,1 7312345678901230,Ink,1 7312345678901229,Pad,1'
    expect(sell('b', rows)).toEqual(['1 Pen + 1 Ink', '1 Pad'])
    expect(sell('c', '7312345678901232,Pen,1')).toEqual(['1 Pen'])
  })
})

describe('a file that a journal of version 4 knows only by its hashes [T18]', () => {
  const rows = 'K7,Pen,1 K8,Ink,2'
  /** As 0.4.0 has made them of `rows`. */
  const hashes = ['', '9e5a744e1a3ace13501a6f2c', 'ff995eaa4b967e0d54b9bcb1']

  /** `isOnlyReceipt`: the till has kept an earlier report, so it has sold no other order. */
  function soldByOlderTill(sold: number, isOnlyReceipt = false): void {
    const file = {
      path: join(folder, 'a'),
      sold,
      soldHash: hashes[sold],
      orders: 2,
      hash: hashes[2],
    }
    const lines = [{ itemId: '5-1', quantity: 1, price: 1_200 }]
    const report = { number: 2, id: 'ab', atMs: 0, kind: 'sale', lines, notes: { file } }
    const entries = [
      { type: 'version', version: 4 },
      { type: 'summary', facts: reopened().books.facts, shelves },
      ...(isOnlyReceipt ? [{ type: 'report', report: { ...report, number: 1, notes: {} } }] : []),
      { type: 'report', report },
    ].map((entry) => JSON.stringify(entry))
    const text = entries.map((json) => `${crc32(json).toString(16).padStart(8, '0')} ${json}\n`)
    writeFileSync(join(folder, 'journal'), text.join(''))
  }

  it.each(['a', 'b'])('goes on where it has stopped, as %s', (name) => {
    soldByOlderTill(1)
    expect(sell(name, rows)).toEqual(['2 Ink'])
    expect(sell('c', 'K9,Pad,3 K8,Ink,2 K7,Pen,1', { ifUnclear: 'skip' })).toEqual(['3 Pad'])
  })

  it('grows at its path, and its numbers are known from then on', () => {
    soldByOlderTill(2)
    expect(sell('a', `${rows} K9,Pad,3`)).toEqual(['3 Pad'])
    compact()
    expect(sell('b', 'K10,Pad,4 K9,Pad,3 K8,Ink,2 K7,Pen,1')).toEqual(['4 Pad'])
  })

  it.each([
    ['b', `${rows} K9,Pad,3`],
    ['b', `K9,Pad,3 ${rows}`],
    ['a', `K9,Pad,3 ${rows}`],
  ])('is asked about in the download %s: %s', (name, longer) => {
    soldByOlderTill(2)
    expect(unclearIn(name, longer)).toEqual(['K7', 'K8'])
    expect(sell(name, longer, { ifUnclear: 'skip' })).toEqual(['3 Pad'])
    expect(sell('c', 'K11,Pen,1 K12,Ink,2')).toEqual(['1 Pen', '2 Ink'])
    expect(sell('a', rows, { ifUnclear: 'skip' })).toEqual([])
  })

  it.each([2, 1])('gives its numbers to a download that overlaps it, if %i are sold', (sold) => {
    soldByOlderTill(sold)
    writeFileSync(join(folder, 'a'), `order,sku,qty\n${rows.replaceAll(' ', '\n')}`)
    expect(sell('b', 'K8,Ink,2 K9,Pad,3')).toEqual(['2 Ink', '3 Pad'].slice(sold - 1))
    expect(sell('a', rows)).toEqual([])
  })

  it('does not give the number of an order that --keep-going has skipped', () => {
    soldByOlderTill(2, true)
    writeFileSync(join(folder, 'a'), `order,sku,qty\n${rows.replaceAll(' ', '\n')}`)
    expect(sell('b', 'K7,Pen,1')).toEqual(['1 Pen'])
  })

  it('gets a caution with the next download if it is gone', () => {
    soldByOlderTill(2)
    expect(said(plan('b', 'K8,Ink,2 K9,Pad,3'))).toContain('kept no order numbers')
  })

  it('is refused if it has changed, and sold anew with --again', () => {
    soldByOlderTill(2)
    expect(() => sell('a', 'K8,Ink,2 K9,Pad,3')).toThrow('has changed within the 2 orders')
    expect(sell('a', rows, { again: true })).toEqual(['1 Pen', '2 Ink'])
  })
})
