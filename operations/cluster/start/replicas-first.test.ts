import { createServer } from 'node:net'
import { beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { firstPort } from '../../../platform/testing/ports.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { until } from '../../../platform/until.ts'
import { ClusterDirectory } from '../directory.ts'
import type { PlannedProcess } from '../plan.ts'
import { Supervisor } from '../processes/supervisor.ts'
import { startAfterReplicas } from './replicas-first.ts'

const argv = ['-e', 'setInterval(() => {}, 1000)']
const idle = { host: '127.0.0.1', port: firstPort, argv, tls: undefined, secret: '' }
const replica: PlannedProcess = { ...idle, name: 'products-0', group: 'products' }
const server: PlannedProcess = { ...idle, name: 'buyer-0', group: 'buyers' }
const waiting = { timeoutMs: 120_000, signal: new AbortController().signal }

let directory: ClusterDirectory
let supervisor: Supervisor
const serverState = (): string | undefined => supervisor.processes()[1]?.state

beforeEach(() => {
  // The head start runs out only when a test moves the clock.
  vi.useFakeTimers({ toFake: ['performance'] })
  directory = new ClusterDirectory(temporaryFolder())
  directory.create()
  supervisor = new Supervisor({ directory, environment: () => ({}), say: () => undefined })
  supervisor.start([replica, server], [server])
  return async () => {
    vi.useRealTimers()
    await supervisor.stop()
  }
})

function listen(): void {
  const listening = createServer((socket) => socket.destroy()).listen(replica.port, replica.host)
  onTestFinished(() => void listening.close())
}

function crash(): void {
  process.kill(supervisor.processes()[0]?.pid ?? Number.NaN, 'SIGKILL')
}

function holdDown(): void {
  directory.holdDown(replica.name)
  crash()
}

it.each([
  ['listens, ready or not', listen],
  ['has crashed', crash],
  ['is held down', holdDown],
  ['has hung for 20 s', () => void vi.advanceTimersByTime(20_000)],
])('starts the servers once the replica %s', async (_, happen) => {
  const looks = vi.spyOn(supervisor, 'processes')
  const started = startAfterReplicas(supervisor, waiting)
  await until(() => looks.mock.calls.length > 2)
  expect(serverState()).toBe('starting')
  happen()
  await started
  expect(serverState()).toBe('running')
})

it('starts no server after Ctrl-C', async () => {
  const stopping = new AbortController()
  const started = startAfterReplicas(supervisor, { ...waiting, signal: stopping.signal })
  stopping.abort()
  await started
  expect(serverState()).toBe('starting')
})
