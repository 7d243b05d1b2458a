import { appendFileSync, cpSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import type { TillOrder } from '../../common/stores.ts'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'
import { answeredLimits } from './answered.ts'
import { Books } from './books.ts'
import { Journal, journalVersion } from './journal.ts'
import { answerWith, lamp, stockedTill } from './testing.ts'
import { Till } from './till.ts'
import { statusOf } from './view.ts'

const folder = folderForEach()

const lamps = (quantity: number) => [{ itemId: '2-1', quantity }]
const reopened = () => new Till(new Journal(folder))
const kindsIn = (till: Till) => till.books.pending.map(({ kind, number }) => `${kind} ${number}`)
const ownOf = (till: Till) => till.books.floor.shelves.get('2-1')?.own
const plenty = { shelves: [{ ...lamp, own: 1_000_000 }] }

const offer: TillOrder = {
  id: 7,
  offer: 12,
  state: 'offered',
  purchaseId: 'p1',
  answerBy: '',
  lines: [{ itemId: '2-1', name: 'Lamp', quantity: 1 }],
}

describe('a till', () => {
  it('sells its own units, and others only if the cashier insists', () => {
    const till = stockedTill(folder, { shelves: [{ ...lamp, promised: 1 }], orders: [offer] })
    expect(till.sell(lamps(2)).total).toEqual({ amount: 2_400, currency: 'USD' })
    expect(() => till.sell(lamps(1))).toThrow('The others are for sale online.')
    expect(() => till.sell(lamps(2))).toThrow('Selling more takes units from order 7.')
    till.sell(lamps(5), { anyway: true })
    expect(till.books.floor.orders.size).toBe(0)
    expect(kindsIn(reopened())).toEqual(['sale 2', 'give-up 3', 'sale 4'])
  })

  it('gives the first receipt again for the same id, also once it is reported', () => {
    const till = stockedTill(folder)
    const first = till.sell(lamps(2), { id: 'abcdefgh' })
    expect(till.sell(lamps(2), { id: 'abcdefgh' })).toEqual(first)
    answerWith(till)
    expect(reopened().sell(lamps(2), { id: 'abcdefgh' })).toEqual(first)
    expect(till.books.pending).toEqual([])
  })

  it('says for how long it has been offline, and how many sales it has to report', () => {
    const till = stockedTill(folder, plenty)
    till.noteFailure(1_000, { isKeyRefused: false })
    till.noteFailure(9_000, { isKeyRefused: false })
    for (let n = 0; n < 17; n += 1) till.sell(lamps(1))
    const textAt = (nowMs: number) => statusOf(reopened().books, nowMs).text
    expect(textAt(1_000 + 42 * 60_000)).toBe('offline for 42 min, 17 sales to report')
    answerWith(till)
    expect(textAt(0)).toBe('online')
  })

  it('keeps the decimals of the prices, also when an answer lacks them', () => {
    const till = stockedTill(folder)
    for (const told of [0, undefined]) till.noteDecimals(told)
    expect(statusOf(reopened().books, 0).currencyDecimals).toBe(0)
  })

  it('hands an order over only when the marketplace has confirmed that it has it', () => {
    const till = stockedTill(folder, { orders: [offer] })
    expect(() => till.answer('hand-over', offer)).toThrow('Accept order 7 first.')
    expect(() => till.answer('accept', { id: 7, offer: 11 })).toThrow('has no order 7')
    till.answer('accept', offer)
    expect(() => till.answer('hand-over', offer)).toThrow('has not confirmed')
    answerWith(till, { orders: [{ ...offer, state: 'accepted' }] })
    till.answer('hand-over', offer)
    expect(kindsIn(till)).toEqual(['hand-over 3'])
  })

  it('gives back only the recalled units that it has not sold meanwhile', () => {
    const till = stockedTill(folder)
    const asked = till.ask()
    till.sell(lamps(1))
    const { facts } = till.books
    const update = { ...facts, openedAt: '', isWhole: false, shelves: [{ ...lamp, recall: 2 }] }
    till.takeAnswer(asked, { taken: [], news: update })
    expect(till.books.pending.at(-1)).toMatchObject({ kind: 'give-back', lines: lamps(1) })
    expect(ownOf(till)).toBe(0)
  })

  it('ignores an answer that another process has overtaken', () => {
    const till = stockedTill(folder)
    const slow = till.ask()
    const old = { ...till.books.facts, openedAt: '', isWhole: true, shelves: [lamp] }
    till.sell(lamps(2))
    answerWith(reopened(), { shelves: [{ ...lamp, own: 0 }] })
    till.takeAnswer(slow, { taken: [], news: old })
    expect(ownOf(till)).toBe(0)
  })

  it('uses a known number when it learns that it was restored, and goes on after the last', () => {
    const till = stockedTill(folder)
    answerWith(till, { lastReport: 9 })
    till.sell(lamps(1))
    expect(kindsIn(till)).toEqual(['start 2', 'sale 10'])
  })
})

describe('a till whose marketplace is restored', () => {
  const dayMs = 86_400_000
  const restoredTo = (till: Till, lastReport: number): string[] => {
    const update = { ...till.books.facts, openedAt: '', isWhole: true, ...plenty }
    till.takeAnswer(till.ask(), {
      taken: [],
      news: { ...update, epoch: update.epoch + 1, lastReport },
    })
    return kindsIn(till)
  }

  it('sends again what is forgotten, before all else, also after its journal was compacted', () => {
    const till = stockedTill(folder, plenty)
    for (const units of [1, 2]) till.sell(lamps(units))
    till.count(lamps(50))
    appendFileSync(join(folder, 'journal'), `${' '.repeat(1_000_000)} (torn)\n`)
    answerWith(reopened(), plenty)
    expect(statSync(join(folder, 'journal')).size).toBeLessThan(10_000)
    till.sell(lamps(4))
    expect(restoredTo(reopened(), 2)).toEqual(['sale 3', 'count 4', 'sale 5', 'start 6'])
    expect(ownOf(reopened())).toBe(45)
    answerWith(till, plenty)
    expect(till.books.facts.receipts.map(({ number }) => number)).toEqual([2, 3, 5])
    expect(restoredTo(till, 4)).toEqual(['sale 5', 'start 6', 'start 7'])
  })

  it.each([
    ['30 days', 30, dayMs, ['sale 2', 'start 3']],
    ['31 days', 31, dayMs, ['start 3']],
    ['a jump of its clock', 1, 3_650 * dayMs, ['sale 2', 'start 3']],
  ])('after %s, it sends what it has kept', (_, steps, stepMs, sent) => {
    let nowMs = Date.now()
    stockedTill(folder, plenty).sell(lamps(1))
    const till = new Till(new Journal(folder), { nowMs: () => nowMs })
    for (let step = 0; step <= steps; step += 1, nowMs += stepMs) answerWith(till, plenty)
    expect(restoredTo(till, 1)).toEqual(sent)
  })

  it('keeps only so many lines', () => {
    const books = new Books()
    const lines = Array.from({ length: 100 }, () => lamps(1)).flat()
    const taken = Array.from({ length: answeredLimits.lines / 100 + 2 }, (_, place) => place + 1)
    for (const number of taken) {
      books.apply({ type: 'report', report: { number, id: '', atMs: 0, kind: 'count', lines } })
    }
    books.apply({ type: 'answer', answer: { taken, news: null }, atMs: 0 })
    books.apply({ type: 'forgotten', after: 0 })
    expect(books.pending.map(({ number }) => number)).toEqual(taken.slice(2))
  })

  it('has the latest receipts from a journal of version 2', () => {
    const till = stockedTill(folder, plenty)
    till.sell(lamps(1))
    answerWith(till, plenty)
    const { lostNames: _, ...facts } = till.books.facts
    const books = new Books()
    books.apply({ type: 'summary', facts: facts as Books['facts'], shelves: [] })
    books.apply({ type: 'forgotten', after: 1 })
    expect(books.pending).toEqual(facts.receipts)
  })
})

describe('its journal', () => {
  const path = () => join(folder, 'journal')

  const versionLine = `{"type":"version","version":${journalVersion}}`
  const lines = () => readFileSync(path(), 'utf8').split('\n')
  const versionsAt = () => lines().flatMap((line, at) => (line.endsWith(versionLine) ? [at] : []))

  it('names its version once, also if an older version has begun it without', () => {
    stockedTill(folder, plenty).sell(lamps(1))
    expect(versionsAt()).toEqual([0])
    const older = lines().slice(1)
    writeFileSync(path(), older.join('\n'))
    for (const units of [2, 3]) reopened().sell(lamps(units))
    expect(versionsAt()).toEqual([older.length - 1])
    expect(kindsIn(reopened())).toEqual(['sale 2', 'sale 3', 'sale 4'])
  })

  it('has all earlier sales and takes new ones, wherever the last line was cut off', () => {
    const till = stockedTill(folder, plenty)
    till.sell(lamps(1))
    const before = readFileSync(path())
    till.sell(lamps(10))
    const line = readFileSync(path()).subarray(before.length)
    for (let kept = 0; kept < line.length - 1; kept += 7) {
      writeFileSync(path(), Buffer.concat([before, line.subarray(0, kept), Buffer.alloc(kept % 2)]))
      expect(reopened().sell(lamps(100)).number).toBe(3)
      expect(reopened().books.facts.position).toBe(1)
      expect(ownOf(reopened())).toBe(1_000_000 - 101)
    }
  })

  it('keeps the sales after a damaged line, whose number is then missing', () => {
    const till = stockedTill(folder, plenty)
    for (const units of [1, 777, 3]) till.sell(lamps(units))
    writeFileSync(path(), readFileSync(path(), 'utf8').replace('"quantity":777', '"quantity":778'))
    expect(kindsIn(reopened())).toEqual(['sale 2', 'sale 4'])
  })

  it('leaves out the number of a last sale that was damaged after it was written', () => {
    stockedTill(folder, plenty).sell(lamps(777))
    writeFileSync(path(), readFileSync(path(), 'utf8').replace('"quantity":777', '"quantity":778'))
    expect(reopened().sell(lamps(1)).number).toBe(3)
  })

  it('becomes short again when all is reported, also for a process that has it open', () => {
    const [till, other] = [stockedTill(folder, plenty), reopened()]
    other.sell(lamps(1))
    appendFileSync(path(), '\n'.repeat(1_000_000))
    till.sell(lamps(1))
    expect(statSync(path()).size).toBeGreaterThan(1_000_000)
    answerWith(till, plenty)
    expect(statSync(path()).size).toBeLessThan(2_000)
    expect(versionsAt()).toEqual([0])
    expect(other.sell(lamps(1)).number).toBe(4)
    expect(reopened().books.facts.receipts).toHaveLength(2)
  })

  it('is read again when a backup is copied over it', () => {
    const till = stockedTill(folder)
    cpSync(path(), `${path()}.backup`)
    till.sell(lamps(1))
    writeFileSync(path(), readFileSync(`${path()}.backup`))
    expect(ownOf(till)).toBe(2)
  })

  it('is not locked by a process that has died', () => {
    const till = stockedTill(folder)
    symlinkSync(`${process.pid} 1 of an earlier boot`, `${path()}.lock`)
    expect(till.sell(lamps(1)).number).toBe(2)
  })
})
