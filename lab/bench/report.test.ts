import { expect, it } from 'vitest'
import { summariseRecordings } from './measure.ts'
import { formatRuns, type Run } from './report.ts'

function run(side: string, calls: number): Run {
  const latenciesMs = { search: Array.from({ length: calls }, () => 1) }
  const summary = summariseRecordings([
    { elapsedMs: 1_000, latenciesMs, errors: {}, longestGapMs: 0 },
  ])
  const processorUse = new Map([['buyers', 500]])
  return { load: 'all, 10+10', side, summary, elections: 0, processorUse, contextSwitches: 2_000 }
}

it('compares two marketplaces round by round', () => {
  const speeds = [100, 400, 300, 600, 200, 100]
  const text = formatRuns(speeds.map((calls, place) => run(place % 2 ? 'old' : 'this', calls)))
  expect(text.split('\n')[2]).toBe('| all, 10+10 | old | 200 | 400 | 0.50 (0.25 to 2.00) |')
})

it('divides processor time and context switches by the calls', () => {
  expect(formatRuns([run('this', 100)]).split('\n')[2]).toMatch(/\| 5\.0 \| 20\.0 \|$/)
})
