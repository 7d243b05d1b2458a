import { appendFileSync, cpSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { pickupCode } from '../../common/orders/orders.ts'
import type { TillOrder } from '../../common/stores.ts'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'
import { openTill } from './connect.ts'
import { Journal } from './journal.ts'
import { noticeText } from './notices.ts'
import { answerWith, lamp, stockedTill } from './testing.ts'
import { Till } from './till.ts'
import { destinationOf } from './view.ts'

const folder = folderForEach()

const lamps = (quantity: number) => [{ itemId: '2-1', name: 'Lamp', quantity }]
const accepted: TillOrder = {
  id: 15,
  orderId: 12,
  offer: 4,
  state: 'accepted',
  purchaseId: 'p1',
  answerBy: null,
  delivery: 'shipping',
  lines: lamps(3),
}
const offered: TillOrder = { ...accepted, state: 'offered', answerBy: '' }
const tillWith = (order: TillOrder): Till =>
  stockedTill(folder, { shelves: [{ ...lamp, promised: 3 }], orders: [order] })

describe('the address of an order', () => {
  const address = { name: 'Ada Lovelace', line1: '12 Main Street', city: 'Boulder', country: 'US' }
  const file = () => join(folder, 'addresses', '15-4.json')

  function receive(): void {
    const journal = new Journal(folder)
    const items = [{ id: 15, offer: 4, address, contact: '555 0100' }]
    journal.addresses.keep({ items }, journal.read())
  }

  function shown(): readonly string[] {
    const opened = openTill(folder)
    const lines = opened.orders().flatMap(destinationOf)
    opened.close()
    return lines
  }

  const filesWithIt = (): string[] =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((name) => name !== 'addresses')
      .filter((name) => readFileSync(join(folder, name), 'utf8').includes(address.name))

  it.each<[string, (till: Till) => void]>([
    ['a hand-over', (till) => till.answer('hand-over', accepted)],
    ['a refusal', (till) => till.answer('refuse', accepted)],
    ['a sale of its units', (till) => till.sell(lamps(6), { anyway: true })],
    ['a cancellation', (till) => answerWith(till, { orders: [] })],
    ['a request', (till) => answerWith(till, { orders: [{ ...accepted, cancelRequest: 'all' }] })],
  ])('outlasts a restart, but not %s, even if it arrives again', (_, end) => {
    const till = tillWith(accepted)
    receive()
    expect(shown()).toEqual(expect.arrayContaining([address.name, 'Contact: 555 0100']))
    expect(filesWithIt()).toEqual([join('addresses', '15-4.json')])
    end(till)
    expect(filesWithIt()).toEqual([])
    receive()
    expect(filesWithIt()).toEqual([])
  })

  it('is dropped at the next start if the till has died after the hand-over', () => {
    const till = tillWith(accepted)
    receive()
    const kept = readFileSync(file())
    till.answer('hand-over', accepted)
    writeFileSync(file(), kept)
    cpSync(file(), `${file()}.99.new`)
    expect(shown()).toEqual([])
    expect(filesWithIt()).toEqual([])
  })

  it('is fetched again if its file is damaged', () => {
    tillWith(accepted)
    receive()
    appendFileSync(file(), '\0')
    expect(shown().join()).toContain('has not sent the address yet')
    receive()
    expect(shown()).toContain(address.name)
  })

  it.each<[TillOrder, string]>([
    [offered, 'follows once it is accepted'],
    [{ ...accepted, delivery: 'pickup' }, `asks for order 12 with the code ${pickupCode('p1')}.`],
    [{ ...accepted, delivery: undefined }, 'It has no address.'],
  ])('is not kept for other orders (%#)', (order, text) => {
    tillWith(order)
    receive()
    expect(filesWithIt()).toEqual([])
    expect(shown().join()).toContain(text)
  })
})

it('the collector and the note of a pickup are kept like an address [T20]', () => {
  const till = tillWith({ ...accepted, delivery: 'pickup' })
  const journal = new Journal(folder)
  journal.addresses.keep({ items: [] }, journal.read())
  expect(journal.addresses.areComplete(journal.read())).toBe(false)
  const notes = [{ id: 15, offer: 4, collector: 'Ada', note: 'Sliced, please.' }]
  journal.addresses.keep({ items: [], notes }, journal.read())
  expect(journal.addresses.areComplete(journal.read())).toBe(true)
  const opened = openTill(folder)
  expect(opened.orders().flatMap(destinationOf).slice(1)).toEqual([
    'Collected by: Ada',
    "The buyer's note: Sliced, please.",
  ])
  opened.close()
  till.answer('hand-over', accepted)
  expect(readdirSync(join(folder, 'addresses'))).toEqual([])
  expect(readFileSync(join(folder, 'journal'), 'utf8')).not.toContain('Sliced')
})

describe('the cashier', () => {
  const told = (): string[] =>
    new Journal(folder).read().facts.notices.map((notice) => noticeText(notice, String))

  it('is told once to put back what the buyer has cancelled, until it is dismissed', () => {
    const till = tillWith({ ...accepted, cancelRequest: 'all' })
    expect(till.books.pending).toMatchObject([{ kind: 'give-up', order: { id: 15, offer: 4 } }])
    expect(() => till.answer('hand-over', accepted)).toThrow('no longer has order 12 (part 15)')
    answerWith(till)
    expect(told()).toEqual([
      'The buyer has cancelled order 12 (part 15). Do not hand over, but put back: 3 × Lamp.',
    ])
    new Till(new Journal(folder)).dismiss(till.books.facts.notices.map(({ id }) => id))
    expect(told()).toEqual([])
  })

  it('who hands over while the request is on its way is told nothing', () => {
    const till = tillWith(accepted)
    const asked = till.ask()
    till.answer('hand-over', accepted)
    const orders = [{ ...accepted, cancelRequest: 'all' as const }]
    const update = { ...till.books.facts, openedAt: '', isWhole: false, shelves: [], orders }
    till.takeAnswer(asked, { taken: [], news: update })
    expect(till.books.pending).toMatchObject([{ kind: 'hand-over' }])
    answerWith(till)
    expect(told()).toEqual([])
  })

  it('is told of each unit that the seller cancels', () => {
    const till = tillWith(accepted)
    answerWith(till, { orders: [{ ...accepted, lines: lamps(2) }] })
    answerWith(till)
    expect(told()).toEqual([
      expect.stringMatching(/^The seller has cancelled units of order 12 .*: 1 × Lamp/),
      expect.stringMatching(/^The seller has cancelled order 12 .*: 2 × Lamp/),
    ])
  })

  it('is told of a lost offer, but not of one that is made again or accepted', () => {
    const till = tillWith(offered)
    answerWith(till, { orders: [{ ...offered, offer: 5 }] })
    answerWith(till, { orders: [{ ...accepted, offer: 5 }] })
    expect(told()).toEqual([])
    answerWith(till, { orders: [offered] })
    answerWith(till)
    expect(told()).toEqual([
      'The offer of order 12 (part 15) has ended before you accepted it. There is nothing to put back.',
    ])
  })

  it('who has accepted too late is told to put the units back', () => {
    const till = tillWith(offered)
    till.answer('accept', offered)
    answerWith(till, { shelves: [{ ...lamp, online: lamp.online + 3 }] })
    expect(told()).toEqual([expect.stringContaining('passed on. Do not hand over, but put back')])
  })

  it.each([
    ['hand-over', 'handed over'],
    ['refuse', 'refused'],
  ] as const)('is reminded of an earlier %s, by either number', (action, done) => {
    const till = tillWith(accepted)
    till.answer(action, accepted)
    const reminder = `This till has already ${done} order 12 (part 15).`
    expect(() => till.answer('hand-over', { id: 15 })).toThrow(reminder)
    answerWith(till)
    expect(() => till.answer('hand-over', { id: 12 })).toThrow(reminder)
    expect(() => till.answer('hand-over', { id: 13 })).toThrow('has no order 13')
  })
})
