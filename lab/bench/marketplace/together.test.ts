import { expect, it } from 'vitest'
import { summariseRecordings } from '../measure.ts'
import { mixes } from './mixes.ts'
import { costOf, formatCosts } from './together.ts'

/** A run of two seconds, with 10 purchases and 30 other calls. */
function runWith(customersMs: number) {
  const latenciesMs = { 'buyer buy': Array(10).fill(5), 'buyer add to cart': Array(30).fill(1) }
  const summary = summariseRecordings([
    { elapsedMs: 2_000, latenciesMs, errors: {}, longestGapMs: 0 },
  ])
  const processorUse = new Map([
    ['customers', customersMs],
    ['buyers', 100],
    ['sellers', 0],
    ['clients', 999],
  ])
  return { summary, toTheEnd: summary, processorUse, elections: 0, contextSwitches: 0 }
}

it('divides what the marketplace has used by the calls that the mix counts', () => {
  expect(costOf(runWith(200), mixes.buy, 0)).toMatchObject({ callsPerSecond: 5 })
  expect([...costOf(runWith(200), mixes.buy, 0).perCall.values()]).toEqual([20, 10, 0])
  expect([...costOf(runWith(200), mixes.shop, 0).perCall.values()]).toEqual([5, 2.5, 0])
})

it('compares only figures of the same run', () => {
  const series = (name: string, usedMs: number[], memoryMiB: number) => ({
    name,
    runs: usedMs.map((ms) => costOf(runWith(ms), mixes.buy, memoryMiB)),
  })
  const both = [series('this', [100, 300, 200], 1_100), series('old', [300, 400, 300], 1_000)]
  expect(formatCosts(both, 'buy').split('\n').slice(2)).toEqual([
    '| **processor ms** | 30.00 | 40.00 | 0.75 (0.50 to 0.80) |',
    '| customers | 20.00 | 30.00 | 0.67 (0.33 to 0.75) |',
    '| buyers | 10.00 | 10.00 | 1.00 (1.00 to 1.00) |',
    '| **calls/s** | 5 | 5 | 1.00 (1.00 to 1.00) |',
    '| **memory (PSS), MiB** | 1100 | 1000 | 1.10 (1.10 to 1.10) |',
  ])
})
