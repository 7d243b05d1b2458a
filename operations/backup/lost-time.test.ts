import { expect, it } from 'vitest'
import {
  groupNumbers,
  groupOfNumber,
  SLOTS,
  skipInSlot,
  slotStart,
} from '../../common/product-groups.ts'
import type { Header, RowsLine } from './file.ts'
import { countOpenOrders, gapSince, momentOf } from './lost-time.ts'

const takenAt = '2030-01-10T03:15:00.000Z'
const takenAtMs = Date.parse(takenAt)
const dayMs = 86_400_000

it('the gap is a million, and a hundred for each second since the backup', () => {
  expect(gapSince(takenAtMs, takenAtMs + dayMs)).toBe(9_640_000)
  // Two restores of one file, one right after the other.
  expect(gapSince(takenAtMs, takenAtMs + dayMs + 3_500)).toBe(9_640_350)
})

it('a clock that is a little behind still gives a growing gap, and one far behind is refused', () => {
  const gaps = [-600_000, -590_000].map((ms) => gapSince(takenAtMs, takenAtMs + ms))
  expect(gaps).toEqual([940_000, 941_000])
  expect(() => gapSince(takenAtMs, takenAtMs - dayMs)).toThrow(/Set the clock, or say with --gap/)
})

it('a salvaged backup is as old as its oldest part', () => {
  const salvaged = { customers: takenAt, products: new Date(takenAtMs - dayMs).toISOString() }
  expect(momentOf({ takenAt, salvaged } as Header)).toBe(takenAtMs - dayMs)
})

it('counts the open orders of our own sellers, in any products group', () => {
  const columns = ['id', 'seller_id', 'state'].map((name) => ({ name }))
  const header = {
    tables: { products2: [{ name: 'seller_orders', columns }] },
  } as unknown as Header
  const rows = [
    ['1', '7', 'open'],
    ['2', '7', 'shipped'],
    ['3', null, 'open'],
  ]
  const line: RowsLine = { group: 'products2', table: 'seller_orders', rows }
  expect(countOpenOrders(header, line)).toBe(1)
  expect(countOpenOrders(header, { ...line, table: 'store_orders' })).toBe(0)
})

it.each(groupNumbers(SLOTS))(
  'the ids of group %i stay its own, however old the backup is',
  (group) => {
    const last = slotStart(group) + 123
    const gaps = [0, 57, 58, 59, 365, 36_500].map((days) => gapSince(0, days * dayMs))
    const skipped = gaps.map((gap) => skipInSlot(last, gap))
    expect(skipped[0]).toBe(last + 1_000_000)
    for (const [place, number] of skipped.entries()) {
      const more = (gaps[place] ?? 0) - (gaps[place - 1] ?? 0)
      expect(number).toBeGreaterThanOrEqual((skipped[place - 1] ?? last) + more)
      // A backup of the restored marketplace, after very many more ids.
      const later = [number, number + 400_000_000, skipInSlot(number + 400_000_000, 9e8)]
      expect(later.map(groupOfNumber)).toEqual([group, group, group])
      expect(later[2]).toBeGreaterThanOrEqual(number + 1.3e9)
      expect(number).toBeLessThan(1e14)
    }
  },
)
