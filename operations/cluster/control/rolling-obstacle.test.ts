/** test/system/upgrade asks replicas that really run the releases. */
import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { loadConfig } from '../../../platform/config.ts'
import { linux, needs, program } from '../../../platform/testing/needs.ts'
import { freePort } from '../../../platform/testing/ports.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { oldestRolling, stateVersion } from '../../../replication/state-machine/versions.ts'
import { clusterConfig } from '../config.ts'
import { nodeObstacle, obstacleOf, rollingObstacle } from './rolling-obstacle.ts'

const about = (version: number | undefined, isShared = false) =>
  obstacleOf({ name: 'products-1', version, isShared }, 'stop, start')

it('replicas from the oldest version that fits on, and silent ones, are restarted', () => {
  for (const version of [oldestRolling, stateVersion, undefined]) {
    expect(about(version)).toBeUndefined()
  }
  expect(about(stateVersion, true)).toBeUndefined()
})

it('older ones must stop first, and so must any older one on a shared PostgreSQL', () => {
  expect(about(oldestRolling - 1)).toMatch(/^products-1 .* too old .*\n.*: stop, start\.$/)
  expect(about(stateVersion - 1, true)).toMatch(/your PostgreSQL.*\n.*: stop, start\.$/)
})

it('a newer one is not replaced by this version', () => {
  expect(about(stateVersion + 1)).toMatch(/^products-1 runs a newer .* Nothing was restarted\.$/)
})

it('a supervisor on an older Node.js must stop first', needs(linux, program('gcc')), async () => {
  const oldNode = join(temporaryFolder(), 'node')
  const input = `#include <stdio.h>
    int main(int count, char **words) { return count > 1 ? puts("v26.12.0") : getchar(); }`
  execFileSync('gcc', ['-x', 'c', '-o', oldNode, '-'], { input })
  const supervisor = spawn(oldNode)
  onTestFinished(() => void supervisor.kill())
  await once(supervisor, 'spawn')
  expect(nodeObstacle(supervisor.pid ?? 0, 'stop, start')).toMatch(/26.12.0.*\n.*: stop, start\.$/)
  expect(nodeObstacle(process.pid, 'stop, start')).toBeUndefined()
})

it('a replica of 0.1.0 that misses the first look is still in the way', async () => {
  const emptySettings = Buffer.from('000000040000000000', 'hex')
  let greetings = 0
  const replica = createServer((socket) => {
    socket.on('error', () => {})
    socket.once('data', (data) => {
      const isGreeting = String(data).startsWith('PRI * HTTP/2.0')
      if (isGreeting) greetings += 1
      if (isGreeting && greetings > 1) socket.write(emptySettings)
      else socket.destroy()
    })
  })
  const port = await freePort()
  await once(replica.listen(port, '127.0.0.1'), 'listening')
  onTestFinished(() => void replica.close())
  const config = loadConfig(clusterConfig, {
    CLUSTER_SECRET: 'a secret for tests, and for nothing else',
    CUSTOMER_DBS: `0-127.0.0.1:${port}`,
    PRODUCT_DBS: `0-127.0.0.1:${await freePort()}`,
  })
  expect(await rollingObstacle(config, 'stop, start')).toMatch(/^customers-0 .* too old/)
})
