/** `./agora bench` of a marketplace, of search and of datagrams: it reports, and leaves nothing. */
import { existsSync } from 'node:fs'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { inScope } from '../../../bench/benchmark.ts'
import { NewCluster } from '../../../bench/marketplace/cluster.ts'
import { linux, needs } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { bench, processesNaming } from './command.ts'

describe('./agora bench', needs(linux), () => {
  // groups.test.ts shows that Ctrl-C ends a scope.
  it('measures a marketplace that it starts beside that of the settings, and removes', async () => {
    // Nothing answers there.
    vi.stubEnv('SELLER_SERVERS', `127.0.0.1:${firstPort + 1_900}`)
    onTestFinished(() => void vi.unstubAllEnvs())
    const dataDir = await inScope(new AbortController().signal, async (scope) => {
      const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
      const { cluster, sellers } = await new NewCluster(scope, { flags }).start(firstPort)
      expect(sellers).toEqual([`http://127.0.0.1:${firstPort}`])
      vi.unstubAllEnvs()
      const { path } = cluster.directory
      expect(processesNaming(path).length).toBeGreaterThan(5)
      const words = '--clients 1 --items 50 --seconds 1 --warm-up 1 --repeat 100'.split(' ')
      const run = bench([...words, '--data-dir', path])
      await run.says(/run \d+: [1-9]\d* calls\/s/)
      run.signal('SIGINT')
      expect(await run.ended, run.said.err).toBe(130)
      return path
    })
    expect(existsSync(dataDir)).toBe(false)
    await expect.poll(() => processesNaming(dataDir)).toEqual([])
  })

  it.each([
    ['search --items 3000 --repeat 5', /\| misspelt \| [\d.]+ \| finds nothing \| [\d.]+ \|/],
    ['datagrams --seconds 1', /[1-9]\d* datagrams a second/],
  ])('%s reports, and leaves no process behind', async (words, report) => {
    const { said, ended, processes } = bench(words.split(' '))
    expect(await ended, said.err).toBe(0)
    expect(said.out).toMatch(report)
    expect(processes()).toEqual([])
  })
})
