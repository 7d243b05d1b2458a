import { once } from 'node:events'
import { chmodSync, chownSync, existsSync, mkdirSync, writeFileSync } from 'node:fs'
import { Server } from 'node:http'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { listenHttp } from '../../../platform/http/listen.ts'
import { isAlive } from '../../../platform/postgres/processes.ts'
import { needs, root } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForEach, temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { until } from '../../../platform/until.ts'
import { newCluster } from '../cluster.ts'
import { ClusterDirectory } from '../directory.ts'
import { type PlannedProcess, siteAddresses } from '../plan.ts'
import { Supervisor } from '../processes/supervisor.ts'
import { allReady } from './all-ready.ts'
import { runUntilStopped } from './run.ts'
import { startAfterReplicas, up } from './up.ts'

const folder = folderForEach()
afterEach(() => void vi.restoreAllMocks())

// These clusters are stopped at once. How far they get depends on the machine, so no start counts.
beforeEach(() => {
  vi.stubEnv('TEST_COSTS', '')
  return () => void vi.unstubAllEnvs()
})

describe('up', () => {
  it('starts nothing if the ready file cannot be written', async () => {
    const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    const cluster = newCluster(folder, { basePort: 24_000 })
    const readyFile = join(folder, 'missing', 'ready.json')
    expect(await up(cluster, { json: false, readyFile, readyTimeoutMs: 1 })).toBe(1)
    expect(printed.mock.calls.join('')).toMatch(
      /ready file cannot be written.*\nNothing was started/,
    )
    expect(cluster.directory.readRecord()).toBeUndefined()
  })

  it('starts nothing with a bucket that has no keys', async () => {
    const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    vi.stubEnv('PICTURES_S3_URL', 'http://127.0.0.1:1/pictures')
    const cluster = newCluster(folder, { basePort: 24_000 })
    expect(await up(cluster, { json: false, readyFile: undefined, readyTimeoutMs: 1 })).toBe(1)
    expect(printed.mock.calls.join('')).toMatch(/PICTURES_S3_ACCESS_KEY.*\nNothing was started/)
    expect(cluster.directory.readRecord()).toBeUndefined()
  })

  it('starts nothing if it is to listen at the address of another machine', async () => {
    const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    vi.stubEnv('LISTEN_ADDRESS', '192.0.2.1')
    const cluster = newCluster(folder, { basePort: 24_000 })
    expect(await up(cluster, { json: false, readyFile: undefined, readyTimeoutMs: 1 })).toBe(1)
    expect(printed.mock.calls.join('')).toMatch(
      /192\.0\.2\.1, which is not an address of this machine.*127\.0\.0\.1.*\nNothing was started/,
    )
  })

  it('starts nothing with LISTEN_ADDRESS if the port of the office is taken', async () => {
    const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    vi.stubEnv('LISTEN_ADDRESS', '127.0.0.1')
    const cluster = newCluster(folder, { basePort: firstPort })
    const other = await listenHttp(() => {}, siteAddresses(cluster.config).office)
    const code = await up(cluster, { json: false, readyFile: undefined, readyTimeoutMs: 1 })
    await other.close(0)
    expect(code).toBe(1)
    expect(printed.mock.calls.join('')).toContain(
      `TCP port ${firstPort + 92} on 127.0.0.1, for the office, is used by another program.`,
    )
  })

  // Only root can create the files of another user.
  it('starts nothing if the ready file is of somebody else', needs(root), async () => {
    const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    const shared = join(folder, 'shared')
    mkdirSync(shared)
    chmodSync(shared, 0o1777)
    const readyFile = join(shared, 'ready.json')
    writeFileSync(readyFile, '{"buyers":["http://127.0.0.1:1"]}')
    chownSync(readyFile, 61_001, 61_001)
    const cluster = newCluster(folder, { basePort: 24_000 })
    expect(await up(cluster, { json: false, readyFile, readyTimeoutMs: 1 })).toBe(1)
    expect(printed.mock.calls.join('')).toContain(`${readyFile} belongs to user 61001`)
  })

  it('does not report a cluster as ready that is stopped during its start', async () => {
    const shape = { customers: 1, products: 1, sellers: 1, buyers: 1, basePort: firstPort }
    const readyFile = join(folder, 'ready.json')
    vi.spyOn(process.stderr, 'write').mockImplementation((text) => {
      if (String(text).startsWith('Starting')) setImmediate(() => process.emit('SIGINT'))
      return true
    })
    const listen = vi.spyOn(Server.prototype, 'listen')
    const options = { json: false, readyFile, readyTimeoutMs: 600_000 }
    expect(await up(newCluster(folder, shape), options)).toBe(0)
    expect(existsSync(readyFile)).toBe(false)
    // Nobody would close a cluster page that opens now.
    await vi.dynamicImportSettled()
    expect(listen.mock.contexts.filter((server) => server instanceof Server)).toEqual([])
  })

  it('ends on a crash loop, tells its cause, and leaves nothing running', async () => {
    const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    // The replicas fail as they load, and the servers never get ready.
    const preload = join(folder, 'broken.mjs')
    writeFileSync(
      preload,
      `if (process.argv.includes('--id')) throw new Error('a file is missing')
      await new Promise(() => setInterval(() => {}, 1000))`,
    )
    vi.stubEnv('NODE_OPTIONS', `--import ${preload}`)
    const shape = { customers: 1, products: 1, sellers: 1, buyers: 1, basePort: firstPort }
    const cluster = newCluster(folder, shape)
    const saved = vi.spyOn(cluster.directory, 'writeRecord')
    const options = { json: false, readyFile: undefined, readyTimeoutMs: 86_400_000 }
    expect(await up(cluster, options)).toBe(1)
    const said = printed.mock.calls.join('')
    expect(said).toMatch(/products-0 keeps crashing \(exit code 1\).*Error: a file is missing/s)
    expect(said).not.toContain('is not ready')
    const running = saved.mock.calls.map(([{ processes }]) => processes.filter(({ pid }) => pid))
    expect(running[0]?.map(({ name }) => name)).toEqual(['customers-0', 'products-0', 'payment'])
    expect(running.flat().map(({ name }) => name)).toContain('buyer-0')
    expect(running.flat().filter(({ pid = 0 }) => isAlive(pid))).toEqual([])
  })

  it('tells the cause of a crash loop also when the time is up', async () => {
    const printed = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
    const shape = { customers: 1, products: 1, sellers: 1, buyers: 1, basePort: firstPort }
    const crash = { how: 'exit code 1', cause: 'Error: a file is missing' }
    const supervisor = { crashLoops: () => new Map([['products-0', crash]]) }
    const waiting = { timeoutMs: 0, signal: new AbortController().signal }
    expect(await allReady(newCluster(folder, shape), supervisor, waiting)).toBe(false)
    const said = printed.mock.calls.join('')
    expect(said).toMatch(/products-0 keeps crashing .*\n {2}Error: a file is missing/)
    expect(said).toContain('customers-0 is not ready')
  })

  it('stops the processes if something fails after the start', async () => {
    const directory = new ClusterDirectory(folder)
    directory.create()
    const argv = ['-e', 'setInterval(() => {}, 1000)']
    const address = { host: '127.0.0.1', port: 1 }
    let pid: number | undefined
    const run = runUntilStopped({
      directory,
      plans: [{ name: 'payment', group: 'payment', ...address, argv, tls: undefined, secret: '' }],
      environment: () => ({}),
      say: () => undefined,
      getReady: async (supervisor) => {
        pid = supervisor.processes()[0]?.pid
        throw new Error('the disk is full')
      },
    })
    await expect(run).rejects.toThrow('the disk is full')
    expect(pid).toBeDefined()
    expect(isAlive(pid ?? 0)).toBe(false)
  })

  it('does early work before the processes are ready, and ends it before they stop', async () => {
    const directory = new ClusterDirectory(folder)
    directory.create()
    const steps: string[] = []
    await runUntilStopped({
      directory,
      plans: [],
      environment: () => ({}),
      say: (text) => void (text.startsWith('Stopping') && steps.push('stop')),
      async fromStart(signal) {
        steps.push('begin')
        await once(signal, 'abort')
        steps.push('end')
      },
      getReady: async () => steps.push('not ready') === 0,
    })
    expect(steps).toEqual(['begin', 'not ready', 'end', 'stop'])
  })
})

describe('the head start of the replicas', () => {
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
})
