/** `./agora bench features` at its smallest size: each row does its work, and nothing is left. */
import { describe, expect, it } from 'vitest'
import { nodeOptionsWith } from '../../../lab/torture/cluster/settings.ts'
import { type Lack, linux, needs, program } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { bench } from './command.ts'

const tiny = '--items 500 --orders 200 --photos 1 --times 1 --repeat 1 --seconds 2'.split(' ')

/** The features of one run, a part of its report, and what it needs. */
const runs: [names: string, report: RegExp, lack?: Lack][] = [
  ['shop desk ledger reads trade', /(\| reads \| `GET .*\n){10}/],
  ['commands recovery office orders', /`restore backup`.* \| [\d.]+ \| [\d.]+ \|/],
  ['files engines', /\| Agora: 10 × misspelt, ms \| [\d.]+ \|/],
  ['browsing overload checkout stores catalogue', /share of the peak \| [\d.]+ \|/],
  ['spike', /a server dies halfway: longest, s \| [\d.]+ \|/],
  ['changes', /files that are stored \| 0 \|[^#]*rolling forward: purchases \| [1-9]/],
  ['consortium', /the partner's item, ms \| [\d.]+ \|/],
  ['feed', /writers: all of them, s \| [\d.]+ \|/],
  ['history', /calls\/s \| [\d.]+ \| [\d.]+ \|/],
  ['backup space', /\(RSS\), MiB \| \d+ \| \d+ \|[^#]*backup, MB \| [\d.]+ \|/, program('weed')],
]

describe('./agora bench features', needs(linux), () => {
  it('has no feature that these tests leave out', async () => {
    const { said, ended } = bench(['features', '--help'])
    await ended
    const listed = said.out.split('Features:')[1]?.match(/(?<=^ {2})\w+/gm)
    expect(listed).toEqual(runs.flatMap(([names]) => names.split(' ')))
  })

  for (const [names, report, lack] of runs) {
    it(`times ${names}, and leaves no process behind`, needs(lack), async () => {
      const { said, ended, processes } = bench(['features', ...names.split(' '), ...tiny], {
        NODE_OPTIONS: nodeOptionsWith('test/system/bench/small-marketplace.mjs'),
        // The address of another marketplace. Nothing answers there.
        SELLER_SERVERS: `127.0.0.1:${firstPort + 1_900}`,
      })
      const exitCode = await ended
      expect(said.out, said.err).toMatch(report)
      for (const name of names.split(' ')) expect(said.out).toContain(`| ${name} | `)
      expect(said.out).not.toContain('Failed:')
      // So short a load on a shared machine may miss a bound of speed.
      expect(exitCode).toBe(said.out.includes('Missed:') ? 1 : 0)
      expect(processes()).toEqual([])
    })
  }
})
