import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { serverMessages } from '../../../platform/next-process.ts'
import { until } from '../../../platform/until.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { ClusterDirectory } from '../directory.ts'
import type { PlannedProcess } from '../plan.ts'
import { Supervisor } from './supervisor.ts'

const idle: PlannedProcess = {
  name: 'payment',
  group: 'payment',
  host: '127.0.0.1',
  port: 1,
  argv: ['-e', 'setInterval(() => {}, 1000)'],
  tls: undefined,
  secret: '',
}

let directory: ClusterDirectory
let supervisor: Supervisor
let messages: string[]

beforeEach(() => {
  directory = new ClusterDirectory(temporaryFolder())
  directory.create()
  messages = []
  supervisor = new Supervisor({
    directory,
    environment: () => ({}),
    say: (line) => messages.push(line),
    tendLogsEveryMs: 20,
    save: (processes) =>
      directory.writeRecord({ supervisorPid: 1, startedAtUnixMs: 1, environment: {}, processes }),
  })
  supervisor.start([idle])
})
afterEach(() => supervisor.stop())

const pid = (): number | undefined => supervisor.processes()[0]?.pid
const kill = (): void => void process.kill(pid() ?? 0, 'SIGKILL')
const failures = (): string[] => messages.filter((line) => line.includes('cannot be'))

describe('a supervisor', () => {
  it('restarts a process that ends', async () => {
    const before = pid()
    kill()
    await until(() => pid() !== undefined && pid() !== before)
    expect(messages).toEqual(['payment has stopped (SIGKILL) and is restarted in 200 ms.'])
    expect(directory.findProcess('payment')).toMatchObject({ pid: pid(), restarts: 1 })
  })

  it('takes three crashes for a loop, but not restarts on purpose', async () => {
    const end = async (signal: NodeJS.Signals): Promise<string[]> => {
      await until(() => pid() !== undefined)
      const before = pid() ?? Number.NaN
      process.kill(before, signal)
      await until(() => pid() !== before)
      return [...supervisor.crashLoops().keys()]
    }
    expect(await end('SIGKILL')).toEqual([])
    expect(await end('SIGKILL')).toEqual([])
    expect(await end('SIGKILL')).toEqual(['payment'])
    expect(await end('SIGTERM')).toEqual([])
  })

  it('starts the next process of a server before the first one closes its port', async () => {
    const file = (name: string): string => join(directory.path, name)
    // Has loaded when the file exists. Ends some time after the supervisor has closed the channel.
    const program = `const { existsSync, writeFileSync } = require('fs')
      const when = (file, act) => {
        const timer = setInterval(() => existsSync(file) && (clearInterval(timer), act()), 10)
      }
      when('${file('loaded')}', () => process.send('${serverMessages.loaded}'))
      process.once('SIGTERM', () => process.send('${serverMessages.leaving}'))
      process.once('disconnect', () => {
        writeFileSync('${file('closed')}', '')
        when('${file('finished')}', process.exit)
      })
      writeFileSync('${file('ready')}', '')`
    await supervisor.update([{ ...idle, port: 2, argv: ['-e', program] }])
    await until(() => existsSync(file('ready')))
    const first = pid() ?? 0
    const states = () => directory.processes().map(({ pid, state }) => ({ pid, state }))
    process.kill(first, 'SIGTERM')
    await until(() => pid() !== first)
    expect(states()).toEqual([
      { pid: pid(), state: 'restarting' },
      { pid: first, state: 'stopping' },
    ])
    expect(existsSync(file('closed'))).toBe(false)
    writeFileSync(file('loaded'), '')
    await until(() => existsSync(file('closed')))
    expect(states()).toMatchObject([{ state: 'running' }, { pid: first, state: 'stopping' }])
    writeFileSync(file('finished'), '')
    await until(() => states().length === 1)
  })

  it('goes on if it cannot write its record, says so once, and writes it later', async () => {
    // A file cannot replace a folder: like a full disk, but for this file only.
    const obstacle = join(directory.path, 'cluster.json')
    rmSync(obstacle)
    mkdirSync(join(obstacle, 'something'), { recursive: true })
    for (const restarts of [1, 2]) {
      kill()
      await until(() => supervisor.processes()[0]?.restarts === restarts)
      await until(() => pid() !== undefined)
    }
    expect(failures()).toHaveLength(1)
    rmSync(obstacle, { recursive: true })
    await until(() => directory.findProcess('payment')?.pid === pid())
  })

  it('goes on if it cannot open a log, says so once, and starts the process later', async () => {
    const logs = join(directory.path, 'logs')
    renameSync(logs, `${logs}-gone`)
    kill()
    await until(() => (supervisor.processes()[0]?.restarts ?? 0) >= 3)
    expect(failures()).toHaveLength(1)
    renameSync(`${logs}-gone`, logs)
    await until(() => pid() !== undefined)
  })

  describe('with a process that logs', () => {
    const log = (): string => directory.logPath('payment')
    const size = (path: string): number => statSync(path, { throwIfNoEntry: false })?.size ?? 0
    const argv = ['-e', "setInterval(() => console.log('a line'), 10)"]
    beforeEach(() => supervisor.update([{ ...idle, port: 2, argv }]))

    it.each(['payment.log', ''])('lets a deleted log begin again (logs/%s)', async (deleted) => {
      await until(() => size(log()) > 0)
      // Whatever it wrote before must not take space.
      writeFileSync(log(), 'x'.repeat(1_000_000), { flag: 'a' })
      rmSync(join(directory.path, 'logs', deleted), { recursive: true })
      await until(() => size(log()) > 0)
      expect(readFileSync(log(), 'utf8')).toMatch(/^(a line\n)+$/)
    })

    it.each([
      ['the process', () => log()],
      ['its PostgreSQL', () => join(directory.path, 'payment', 'postgres.log')],
    ])('keeps four older parts of a long log of %s', async (_, path) => {
      mkdirSync(dirname(path()), { recursive: true })
      for (const text of ['a', 'b', 'c', 'd', 'e', 'f']) {
        writeFileSync(path(), text.repeat(8 * 1024 * 1024))
        await until(() => size(path()) < 1_000_000)
      }
      const parts = readdirSync(dirname(path())).filter((name) => name.includes('.log.'))
      const first = parts.sort().map((name) => readFileSync(join(dirname(path()), name), 'utf8')[0])
      expect(first).toEqual(['f', 'e', 'd', 'c'])
    })

    it('does not touch a log that was moved', async () => {
      await until(() => size(log()) > 0)
      const kept = join(directory.path, 'kept')
      renameSync(log(), kept)
      const before = size(kept)
      // The supervisor looks at it some twenty times meanwhile.
      await until(() => size(kept) > before + 300)
      expect(size(log())).toBe(0)
    })
  })

  it('does not start a process that is held down until it is released', async () => {
    directory.holdDown('payment')
    kill()
    await until(() => supervisor.processes()[0]?.state === 'down')
    directory.release('payment')
    await until(() => supervisor.processes()[0]?.state === 'running')
    expect(supervisor.processes()[0]?.restarts).toBe(0)
  })

  it('stops processes that are no longer planned, and moves others', async () => {
    const before = pid()
    await supervisor.update([{ ...idle, port: 2 }])
    expect(supervisor.processes()).toMatchObject([{ port: 2, state: 'running' }])
    expect(pid()).not.toBe(before)
    await supervisor.update([])
    expect(supervisor.processes()).toEqual([])
    expect(messages).toEqual([])
  })
})
