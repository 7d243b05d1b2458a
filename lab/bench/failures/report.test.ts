/** What `./agora bench failures --into` writes, and when the command fails. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { summariseRecordings } from '../measure.ts'
import { conditions } from './conditions.ts'
import { formatGaps, missesOf, openPage } from './report.ts'

it('puts the table and two charts between the marks of a page, and nothing else', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'agora-bench-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const page = join(folder, 'page.md')
  const [begin, end] = ['<!-- bench failures: begin -->', '<!-- bench failures: end -->']
  writeFileSync(page, `Before.\n${begin}\nOld.\n${end}\nAfter.`)
  const summary = summariseRecordings([
    { elapsedMs: 1_000, latenciesMs: { buy: [2, 4] }, errors: {}, longestGapMs: 7 },
  ])

  await openPage(page).write(
    Object.values(conditions).map(({ name }) => ({
      load: '1+1',
      side: 'this',
      condition: name,
      summary,
    })),
  )

  expect(readFileSync(page, 'utf8').split('\n\n')).toEqual([
    `Before.\n${begin}`,
    expect.stringContaining(
      '| 1+1, no failure | 1 | 2.0 ± 0.0 | 3.0 ± 0.0 | 4.0 ± 0.0 | 7.0 ± 0.0 | 0 |',
    ),
    '![Calls per second](pictures/failures-throughput.svg)',
    '![Longest time without an answer, ms](pictures/failures-longest-gap.svg)',
    `${end}\nAfter.`,
  ])
  expect(readdirSync(join(folder, 'pictures'))).toHaveLength(2)
})

it('compares the gaps of two marketplaces round by round', () => {
  const runs = Object.entries({ this: [50, 90, 60], old: [500, 300, 400] }).flatMap(
    ([side, gaps]) =>
      gaps.map((longestGapMs) => {
        const summary = summariseRecordings([
          { elapsedMs: 1, latenciesMs: {}, errors: {}, longestGapMs },
        ])
        return { load: '8+8', side, condition: 'the leader fails', summary }
      }),
  )

  expect(formatGaps(runs)).toEqual([
    expect.stringContaining('| 8+8, the leader fails | 60 | 400 | 0.15 (0.10 to 0.30) |'),
  ])
})

it.each([
  ['10+10', 'two servers fail', 2_500, {}, 0],
  ['10+10', 'two servers fail', 2_501, {}, 1],
  ['100+100', 'two servers fail', 9_000, {}, 0],
  ['1+1', 'no failure', 4, { 'buy UNAVAILABLE': 1 }, 1],
])(
  'judges %s, %s, with a call of %i ms and the errors %o',
  (load, condition, ms, errors, misses) => {
    const runs = [4, ms].map((slowestMs) => {
      const recording = { elapsedMs: 1_000, latenciesMs: { buy: [2, slowestMs] }, longestGapMs: 7 }
      return {
        load,
        side: 'this',
        condition,
        summary: summariseRecordings([{ ...recording, errors }]),
      }
    })
    expect(missesOf(runs)).toHaveLength(misses)
  },
)
