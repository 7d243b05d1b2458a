import { expect, it } from 'vitest'
import { type DoneDrill, drillAsJson, formatDrills, isPassed } from './report.ts'

const gap = 'write gap, ms'
const done: DoneDrill = {
  name: 'leader-kill',
  about: 'kill -9 of the leader',
  bars: { [gap]: { median: 1_000, most: 2_000 } },
  rounds: [
    { [gap]: 441.4, calm: 3 },
    { [gap]: 1_900, calm: 1 },
    { [gap]: 500, calm: 2 },
  ],
  writes: 9_000,
  missing: 0,
  repeated: 0,
  load: 1.25,
  loadBefore: 0.5,
  seconds: 30,
}

it('a drill is passed when every bar is held and no write is missing or repeated', () => {
  expect(isPassed(done)).toBe(true)
  expect(isPassed({ ...done, missing: 1 })).toBe(false)
  expect(isPassed({ ...done, repeated: 1 })).toBe(false)
  for (const bar of [{ median: 499 }, { most: 1_899 }, { least: 442 }]) {
    expect(isPassed({ ...done, bars: { [gap]: bar } })).toBe(false)
  }
  expect(isPassed({ ...done, rounds: [{ [gap]: Number.NaN }] })).toBe(false)
})

it('the report shows each figure beside its bar', () => {
  const report = formatDrills([done, { ...done, name: 'kill-all', bars: { calm: { most: 2 } } }])
  expect(report).toContain('### leader-kill: held')
  expect(report).toContain('3 times. 9000 writes acknowledged, 0 missing, 0 applied twice')
  expect(report).toContain(`| ${gap} | 500 | 441 | 1900 | median 1000, most 2000 | held |`)
  expect(report).toContain('### kill-all: MISSED')
  expect(report).toContain('| calm | 2 | 1 | 3 | most 2 | MISSED |')
})

it('the JSON has the judged bars and the figures as a result', () => {
  const { result, loadAfter } = drillAsJson({ ...done, missing: 2 })
  expect(loadAfter).toBe(1.25)
  expect(result.bars).toEqual([
    { what: gap, seen: '500', limit: 'median 1000, most 2000', held: true },
    { what: 'missing writes', seen: '2', limit: 'none', held: false },
    { what: 'writes applied twice', seen: '0', limit: 'none', held: true },
  ])
  expect(result.figures).toEqual([
    { what: gap, seen: '500' },
    { what: 'calm', seen: '2' },
  ])
})
