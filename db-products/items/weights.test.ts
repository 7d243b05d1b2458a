import { expect, it } from 'vitest'
import type { ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { largeWeight } from '../../replication/replica/costly-writes.ts'
import { orderCalls } from '../fulfilment/calls.ts'
import { cancelCalls } from '../fulfilment/cancel.ts'
import { refundingCalls } from '../refunds/decide.ts'
import { failureCalls } from '../refunds/failed.ts'
import { saleRefundCalls } from '../refunds/of-sales.ts'
import { pictureCalls } from '../pictures/calls.ts'
import { creationCalls } from '../editing/create.ts'
import { editCalls } from '../editing/edit.ts'

const details = { description: '語'.repeat(10_000) }
const hundredFrom = (first: number) =>
  Array.from({ length: 100 }, (_, n) => ({ serial: first + n }))
const listed = { short: hundredFrom(100), long: hundredFrom(200) }
const [single, short, long] = [{ serial: 1 }, { serial: 150 }, { serial: 250 }]

/** Order 1 has the single item, and order 2 has all of the long listing. */
function rowAt({
  serial,
  handle,
  id,
}: {
  serial?: number
  handle?: 'short' | 'long'
  id?: number
}) {
  if (id) return { lines: id === 1 ? [single] : listed.long }
  if (handle) return listed[handle] && { handle, serials: listed[handle].map((one) => one.serial) }
  if (serial === 1) return { serial, listing: null }
  if (Number(serial) < 200) return { serial, listing: { handle: 'short' } }
  return { serial, listing: { handle: 'long' }, details }
}

const calls = {
  ...editCalls,
  ...creationCalls,
  ...pictureCalls,
  ...orderCalls,
  ...cancelCalls,
  ...refundingCalls,
  ...saleRefundCalls,
  repeatRefunds: failureCalls.repeatRefunds,
}

async function weigh(name: string, command: object) {
  let reads = 0
  const find = (_: unknown, key: object) => {
    reads += 1
    return { row: rowAt(key) }
  }
  const source = { rows: { find } } as unknown as ReadSource
  const estimate = await calls[name as 'editItem'].weigh?.(
    { sellerId: 1, ...command } as never,
    source,
  )
  return { ...estimate, reads }
}

it.each([
  ['editItem', 150, { edit: { item: single, name: 'Lamp' } }],
  ['editItem', 2, { edit: { item: short, name: 'Lamp' } }],
  ['editItems', 40, { edits: [{ item: long, price: 1 }] }],
  ['removeItems', 150, { items: [single] }],
  ['createItems', 150, { items: [{ handle: 'new' }] }],
  ['createItem', 150, { handle: 'new' }],
  ['addPicture', 150, { item: single }],
  ['setPicture', 150, { item: single }],
  ['removePicture', 150, { item: single }],
  ['refundOrder', 50, { orderId: 1 }],
  ['correctShipment', 50, { orderId: 1 }],
])('a small %s fits %i times into one turn', async (name, times, command) => {
  expect((await weigh(name, command)).weight).toBeLessThan(largeWeight / times)
})

it.each([
  ['editItem', 'renames long variants', { edit: { item: long, name: 'Lamp' } }],
  ['editItem', 'gives many variants a long text', { edit: { item: short, details } }],
  ['editItem', 'joins long variants', { edit: { item: single, handle: 'long' } }],
  ['removeItems', 'removes long items', { items: listed.long }],
  ['createItems', 'adds to a long listing', { items: Array(60).fill({ handle: 'long' }) }],
  [
    'createItems',
    'hands a long text on',
    { items: [{ handle: 'new', details }, ...Array(60).fill({ handle: 'new' })] },
  ],
  ['addPicture', 'is for long variants', { item: long }],
  ['cancelOrder', 'restocks long items', { orderId: 2 }],
])('%s is large if it %s', async (name, _, command) => {
  expect((await weigh(name, command)).weight).toBeGreaterThanOrEqual(largeWeight)
})

it('stops reading once a command is known to be large', async () => {
  expect((await weigh('removeItems', { items: listed.long })).reads).toBe(64)
  expect(await weigh('removeItems', { items: Array(1_000).fill(long) })).toEqual({
    weight: largeWeight,
    reads: 0,
  })
})

const rename = (item: object) => ({ edit: { item, name: 'Lamp' } })
const variants = (count: number, handle: string) => ({ items: Array(count).fill({ handle }) })

it.each([
  ['createItems', variants(99, 'short'), short, 99 * 58_192],
  ['createItems', variants(999, 'short'), short, 999 * 58_192],
  ['createItem', { handle: 'short' }, short, 58_192],
  ['editItem', { edit: { item: single, handle: 'short' } }, short, 58_192],
  ['editItems', { edits: [{ item: single, handle: 'long' }] }, single, largeWeight],
  ['createItems', variants(99, 'new'), short, 0],
  ['editItem', rename(short), short, 0],
])('%s tells what it adds to the weight of a rename (%#)', async (name, command, item, added) => {
  expect(calls[name as 'editItem'].costlyFor?.({ sellerId: 1, ...command } as never)).toBe(1)
  const { enlarges } = await weigh(name, command)
  const { rewrites = [] } = await weigh('editItem', rename(item))
  expect(rewrites.reduce((sum, one) => sum + (enlarges?.get(one) ?? 0), 0)).toBe(added)
})
