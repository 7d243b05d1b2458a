/** What `./agora bench failures --into` writes. */
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { summariseRecordings } from '../measure.ts'
import { conditions } from './conditions.ts'
import { openPage } from './report.ts'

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
    conditions.map(({ name }) => ({ load: '1+1', condition: name, summary })),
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
