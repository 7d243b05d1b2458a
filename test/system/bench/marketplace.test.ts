/** `./agora bench` of a marketplace: it reports, and leaves nothing. */
import { describe, expect, it } from 'vitest'
import { packageRoot } from '../../../platform/assets.ts'
import { linux, needs } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { nodeOptionsWith } from '../../../lab/torture/cluster/settings.ts'
import { bench } from './command.ts'

describe('./agora bench', needs(linux), () => {
  it('measures only its own marketplace, and stops it when interrupted', async () => {
    const words = '--clients 1 --items 50 --seconds 1 --warm-up 1 --repeat 100'.split(' ')
    const run = bench(words, {
      NODE_OPTIONS: nodeOptionsWith('test/system/bench/small-marketplace.mjs'),
      // Nothing answers there.
      SELLER_SERVERS: `127.0.0.1:${firstPort + 1_900}`,
    })
    const clusters = () => run.files().filter((name) => name.startsWith('agora-bench'))
    await run.says(/run \d+: [1-9]\d* calls\/s/)
    expect(clusters()).toHaveLength(1)
    expect(run.processes().length).toBeGreaterThan(5)
    run.signal('SIGINT')
    expect(await run.ended, run.said.err).toBe(130)
    expect(clusters()).toEqual([])
    expect(run.processes()).toEqual([])
  })

  it('loads two marketplaces together, and compares what a call costs them', async () => {
    const load = '--mix item --clients 1 --items 50 --seconds 2 --warm-up 1 --repeat 1'
    const { said, ended, processes } = bench(
      ['--together', '--beside', packageRoot, ...load.split(' ')],
      { NODE_OPTIONS: nodeOptionsWith('test/system/bench/small-marketplace.mjs') },
    )
    expect(await ended, said.err).toBe(0)
    expect(said.out).toMatch(/processor ms\*\* \| [\d.]+ \| [\d.]+ \| [\d.]+ \(/)
    expect(processes()).toEqual([])
  })
})
