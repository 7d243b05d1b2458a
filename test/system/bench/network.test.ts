/** `./agora bench network`: it measures the network that it was asked for, and leaves nothing. */
import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import { linux, needs } from '../../../platform/testing/needs.ts'
import { missingForHosts } from '../../../lab/torture/cluster/namespaces.ts'
import { bench } from './command.ts'

const namespaces = (): string => execFileSync('ip', ['netns', 'list'], { encoding: 'utf8' })

describe('./agora bench network', () => {
  it('reports on each network, and stops when interrupted', needs(missingForHosts()), async () => {
    const words = 'network --round-trips 20 --loss 1 --clients 1 --warm-up 1 --seconds'.split(' ')
    const run = bench([...words, '10'])
    const code = await run.ended
    const [calls = [], groups = []] = run.said.out
      .split('\n')
      .filter((line) => line.startsWith('| 20 ms, 1 % loss |'))
      .map((line) => line.split('|').slice(2, -1).map(Number))
    const [roundTripMs, , , , answered, failed] = calls
    const [elections, views, datagrams, , asked] = groups
    expect(roundTripMs, run.said.err).toBeGreaterThanOrEqual(20)
    for (const figure of [answered, datagrams, asked]) {
      expect(figure).toBeGreaterThan(0)
      expect(figure).toBeLessThan(Infinity)
    }
    // On a busy machine, a process may stand still for longer than its group waits for it.
    expect(code).toBe([failed, elections, views].every((count) => count === 0) ? 0 : 1)
    expect([run.files(), run.processes()]).toEqual([[], []])

    const interrupted = bench([...words, '600'])
    await interrupted.says(/Starting a marketplace/)
    const [folder = ''] = interrupted.files()
    await interrupted.says(/20 ms, 1 % loss \.\.\./)
    expect(namespaces()).toContain(folder)
    interrupted.signal('SIGINT')
    expect(await interrupted.ended, interrupted.said.err).toBe(130)
    expect([interrupted.files(), interrupted.processes()]).toEqual([[], []])
    expect(namespaces()).not.toContain(folder)
  })

  it('says what it needs', needs(linux), async () => {
    const run = bench(['network'], { PATH: '/nowhere' })
    expect(await run.ended).toBe(2)
    expect(run.said.err).toMatch(/^\.\/agora bench network needs (root|loop devices|ip, nft)/)
  })
})
