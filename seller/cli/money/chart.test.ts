import { expect, it } from 'vitest'
import { drawChart } from './chart.ts'

const daysOf = (amounts: readonly number[]) =>
  amounts.map((amount, day) => ({ date: new Date(day * 864e5).toISOString().slice(0, 10), amount }))

it('draws debts below the axis, and the smallest amount visibly', () => {
  const days = daysOf([0, 1, 150, 600, 600, -150, -200, 0, 0, 0, 250])
  expect(`\n${drawChart(days, { decimals: 2, width: 80 })}`).toBe(`
 6.00 ┤      ████
      │      ████
      │      ████
      │      ████          ▄▄
      │    ▄▄████          ██
      │  ▁▁██████          ██
 0.00 ┼──────────────────────
      │          ████
-2.00 ┤          ▀▀██
       1970-01-01  1970-01-11`)
})

it('fits a year into a narrow terminal, and ends with today', () => {
  const days = daysOf([...Array.from({ length: 365 }, () => 0), 7])
  const lines = drawChart(days, { decimals: 0, width: 40 }).split('\n')
  expect(Math.max(...lines.map(({ length }) => length))).toBeLessThanOrEqual(40)
  expect(lines[0]).toMatch(/^7 ┤ +█$/)
  expect(lines.at(-1)).toMatch(/1971-01-01$/)
})
