import { type ChildProcess, spawn } from 'node:child_process'
import { chownSync, cpSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { isAlive, processIdentity } from '../../../platform/postgres/processes.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { until } from '../../../platform/until.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { newCluster } from '../cluster.ts'
import { ClusterDirectory, type ProcessRecord } from '../directory.ts'
import { controlProcess } from '../control/control.ts'
import { down } from '../control/down.ts'
import { isPaused, isRunning, runningSupervisor, signalProcess } from './running.ts'
import { refusalOfSupervisor } from '../settings/apply.ts'
import { stemOf, writeSettingsRecord } from '../settings/record.ts'
import { up } from '../start/up.ts'
import { linux, needs, root as asRoot } from '../../../platform/testing/needs.ts'

let directory: ClusterDirectory
let otherFolder: string
const started: ChildProcess[] = []

beforeEach(() => {
  vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  directory = new ClusterDirectory(temporaryFolder())
  directory.create()
  otherFolder = temporaryFolder()
})
afterEach(() => {
  vi.restoreAllMocks()
  for (const child of started.splice(0)) child.kill('SIGKILL')
})

/** A process with the program's name among its arguments, as `ps` shows it. */
async function start(program: string, dataDir: string): Promise<number> {
  const idle = "setInterval(() => {}, 1000); console.log('runs')"
  const child = spawn(process.execPath, ['-e', idle, '--', program, '--data-dir', dataDir], {
    env: { DATA_DIR: dataDir },
  })
  started.push(child)
  await new Promise((resolve) => child.stdout.once('data', resolve))
  return child.pid ?? 0
}

const program = 'dist/payment-soap/server.js'
const launcher = 'dist/launcher/main.js'

function record(
  supervisor: { pid: number; identity: string | undefined },
  payment: Pick<ProcessRecord, 'pid' | 'identity'>,
  dataDir = directory.path,
): void {
  const place = { name: 'payment', group: 'payment', host: '127.0.0.1', port: firstPort } as const
  directory.writeRecord({
    supervisorPid: supervisor.pid,
    supervisorIdentity: supervisor.identity,
    startedAtUnixMs: 1,
    environment: { DATA_DIR: dataDir },
    processes: [{ ...place, ...payment, state: 'running', restarts: 0 }],
  })
}

const payment = (): ProcessRecord => directory.findProcess('payment') as ProcessRecord

/** What the record says about a process whose id now belongs to another one. */
const recorded = [
  { by: 'this version', identityOf: (pid: number) => `${pid} 1 an-earlier-boot` },
  { by: 'a version without identities', identityOf: () => undefined },
]

describe.each(recorded)('a process of another cluster with an id recorded by $by', (before) => {
  it('survives down and up', async () => {
    const supervisor = await start(launcher, otherFolder)
    const stranger = await start(program, otherFolder)
    record(
      { pid: supervisor, identity: before.identityOf(supervisor) },
      { pid: stranger, identity: before.identityOf(stranger) },
    )
    expect(runningSupervisor(directory)).toBeUndefined()
    expect(await down(directory, { purge: false })).toBe(0)
    // A port that is in use lets `up` do all but start the processes.
    const taken = createServer().listen(firstPort, '127.0.0.1')
    const cluster = newCluster(directory.path, { basePort: firstPort })
    expect(await up(cluster, { json: false, readyFile: undefined, readyTimeoutMs: 1 })).toBe(1)
    await new Promise((resolve) => taken.close(resolve))
    expect([supervisor, stranger].map(isAlive)).toEqual([true, true])
  })

  it('survives kill, pause and restart', async () => {
    const pid = await start(launcher, directory.path)
    const supervisor = { pid, identity: processIdentity(pid) }
    const stranger = await start(program, otherFolder)
    record(supervisor, { pid: stranger, identity: before.identityOf(stranger) })
    await controlProcess(directory, 'kill', 'payment')
    expect(await controlProcess(directory, 'pause', 'payment')).toBe(1)
    const settings = { file: join(otherFolder, '.env'), salt: '', shell: {}, flags: {}, latest: {} }
    const supervisorIdentity = supervisor.identity
    writeSettingsRecord(directory, { ...settings, supervisorIdentity, processes: {}, pending: [] })
    const next = createServer().listen(firstPort, '127.0.0.1')
    const restarting = controlProcess(directory, 'restart', 'payment')
    await until(() => !directory.isHeldDown('payment'))
    record(supervisor, { pid, identity: supervisor.identity })
    expect(await restarting).toBe(0)
    await new Promise((resolve) => next.close(resolve))
    expect(isAlive(stranger)).toBe(true)
    expect(isPaused(stranger)).toBe(false)
  })
})

it('nothing is restarted under a supervisor from before 0.6.0', async () => {
  const pid = await start(launcher, directory.path)
  const supervisor = { pid, identity: processIdentity(pid) }
  const child = await start(program, directory.path)
  record(supervisor, { pid: child, identity: processIdentity(child) })
  const settings = { file: join(otherFolder, '.env'), salt: '', shell: {}, flags: {}, latest: {} }
  const own = { ...settings, supervisorIdentity: supervisor.identity, processes: {}, pending: [] }
  writeSettingsRecord(directory, own)
  expect(refusalOfSupervisor(directory)).toBeUndefined()

  writeFileSync(`${stemOf(directory)}.json`, JSON.stringify({ version: 1, ...own }))
  expect(refusalOfSupervisor(directory)).toMatch(/from before 0\.6\.0.*\nStop it, and start it/)
  expect(await controlProcess(directory, 'restart', 'payment')).toBe(1)
  expect(isAlive(child)).toBe(true)
})

describe.each([true, false])('a process of this cluster (with its identity: %s)', (isKnown) => {
  // Without an identity, /proc must tell the data directory.
  it('is found and stopped', needs(isKnown ? undefined : linux), async () => {
    const [supervisor, child] = [
      await start(launcher, directory.path),
      await start(program, directory.path),
    ]
    const identityOf = (pid: number) => (isKnown ? processIdentity(pid) : undefined)
    record(
      { pid: supervisor, identity: identityOf(supervisor) },
      { pid: child, identity: identityOf(child) },
    )
    expect(runningSupervisor(directory)).toBe(supervisor)
    expect(signalProcess(directory, payment(), 'SIGTERM')).toBe(true)
    await until(() => !isRunning(directory, payment()))
    expect(signalProcess(directory, payment(), 'SIGTERM')).toBe(false)
  })
})

// Only root can write a record as another user.
it('nobody can let root stop the processes of others', needs(asRoot), async () => {
  const pid = await start(program, directory.path)
  const known = { pid, identity: processIdentity(pid) }
  record(known, known)
  chownSync(join(directory.path, 'cluster.json'), 61_001, 61_001)
  expect(runningSupervisor(directory)).toBeUndefined()
  expect(signalProcess(directory, payment(), 'SIGKILL')).toBe(false)
})

it('a copy of a data directory does not stop the original cluster', async () => {
  const pid = await start(program, directory.path)
  const known = { pid, identity: processIdentity(pid) }
  record(known, known)
  cpSync(directory.path, otherFolder, { recursive: true })
  const copy = new ClusterDirectory(otherFolder)
  expect(runningSupervisor(copy)).toBeUndefined()
  expect(await down(copy, { purge: false })).toBe(0)
  expect(isRunning(directory, payment())).toBe(true)
})

it('commands also work after Ctrl-Z in the terminal of the cluster', async () => {
  const supervisor = await start(launcher, directory.path)
  record({ pid: supervisor, identity: processIdentity(supervisor) }, { pid: undefined })
  process.kill(supervisor, 'SIGSTOP')
  await controlProcess(directory, 'pause', 'payment')
  await until(() => !isPaused(supervisor))
  process.kill(supervisor, 'SIGSTOP')
  expect(await down(directory, { purge: false })).toBe(0)
  expect(isAlive(supervisor)).toBe(false)
})
