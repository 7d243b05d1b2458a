import { expect, it } from 'vitest'
import { summariseRecordings } from '../bench/measure.ts'
import type { Counts } from './counts.ts'
import { reportOn } from './report.ts'

function report(changed: Partial<Counts>, errors: Record<string, number> = {}) {
  const latenciesMs = { 'buyer buy': [1_200, 1_300, 1_700], 'buyer search': [250] }
  const summary = summariseRecordings([{ elapsedMs: 1_000, latenciesMs, errors, longestGapMs: 0 }])
  const sent = { commands: 10, datagrams: 200, probes: 1, asked: 2, unneeded: 0 }
  const run = {
    link: { roundTripMs: 60, lossPercent: 1 },
    measuredRoundTripMs: 60.4,
    measured: { summary, toTheEnd: summary },
    counts: { elections: 0, views: 0, ...sent, ...changed },
  }
  const { paragraphs, isFailed } = reportOn([run], { clients: 1, seconds: 1 })
  return { text: paragraphs.join('\n'), isFailed }
}

it('has the calls of each network, and what a command costs there', () => {
  const { text, isFailed } = report({})
  expect(text).toContain('| 60 ms, 1 % loss | 60.4 | 1300 / 1700 | none | 250 / 250 | 4 | 0 |')
  expect(text).toContain('| 60 ms, 1 % loss | 0 | 0 | 20.00 | 0.10 | 0.20 | 0.00 |')
  expect(isFailed).toBe(false)
})

it('fails on an election, a new view or a failed call', () => {
  const failedCall = report({}, { 'buyer buy UNAVAILABLE': 2 })
  expect(failedCall.text).toContain('Failed at 60 ms, 1 % loss: buyer buy UNAVAILABLE (2).')
  const reports = [report({ elections: 1 }), report({ views: 1 }), failedCall]
  expect(reports.map(({ isFailed }) => isFailed)).toEqual([true, true, true])
})
