/** `./agora bench` as a command: what it measures, and that it leaves nothing behind. */
import { type ChildProcess, spawn } from 'node:child_process'
import { chmodSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import type { DoneDrill } from '../../../bench/drills/report.ts'
import type { MeasuredLoad } from '../../../bench/group/load.ts'
import { assetPath } from '../../../platform/assets.ts'
import { firstPort } from '../../ports.ts'
import { until } from '../../until.ts'

const launcher = assetPath('dist/launcher/main.js')

let parentDir: string
let running: { readonly child: ChildProcess; readonly ended: Promise<number | null> } | undefined
beforeEach(() => {
  parentDir = mkdtempSync(join(tmpdir(), 'agora-bench-test-'))
  chmodSync(parentDir, 0o755)
})
afterEach(async () => {
  running?.child.kill('SIGINT')
  await running?.ended
  rmSync(parentDir, { recursive: true, force: true })
})

function bench(words: readonly string[], environment: Record<string, string> = {}) {
  const [command = ''] = words
  const where = [
    ...(command === 'search' ? [] : ['--base-port', String(firstPort)]),
    ...(['raft', 'broadcast'].includes(command) ? ['--parent-dir', parentDir] : []),
  ]
  const argv = [launcher, 'bench', ...words, ...where]
  const child = spawn(process.execPath, argv, { env: { ...process.env, ...environment } })
  const said = { out: '', err: '' }
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    said.out += text
  })
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    said.err += text
  })
  const ended = new Promise<number | null>((resolve) => child.once('close', resolve))
  running = { child, ended }
  return { child, said, ended }
}

/** Processes that were started for this test, because they name its directory. */
function leftBehind(): string[] {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name))
  return pids.filter((pid) =>
    ['environ', 'cmdline'].some((file) => readOrEmpty(`/proc/${pid}/${file}`).includes(parentDir)),
  )
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8')
  } catch {
    return '' // The process is gone.
  }
}

function expectNothingLeft(): void {
  expect(readdirSync(parentDir)).toEqual([])
  if (existsSync('/proc/self/environ')) expect(leftBehind()).toEqual([])
}

it('./agora bench measures only its own marketplace, and stops it when interrupted', async () => {
  const words = ['--clients', '1', '--seconds', '1', '--warm-up', '1', '--repeat', '100']
  // Nothing answers there.
  const realMarketplace = { SELLER_SERVERS: `127.0.0.1:${firstPort + 1_900}` }
  const { child, said, ended } = bench(words, { ...realMarketplace, TMPDIR: parentDir })
  const isOneRunOver = () => said.err.includes('run 2') || child.exitCode !== null
  await expect.poll(isOneRunOver, { timeout: 900_000 }).toBe(true)
  child.kill('SIGINT')
  expect(await ended, said.err).toBe(130)
  expect(readdirSync(parentDir).filter((name) => name.startsWith('agora-bench'))).toEqual([])
  if (existsSync('/proc/self/environ')) expect(leftBehind()).toEqual([])
})

it.each([
  ['search --items 3000 --repeat 5', /\| misspelt \| [\d.]+ \| finds nothing \| [\d.]+ \|/],
  ['datagrams --seconds 1', /[1-9]\d* datagrams a second/],
])('./agora bench %s reports, and leaves no process behind', async (words, report) => {
  const { said, ended } = bench(words.split(' '), { TMPDIR: parentDir })
  expect(await ended, said.err).toBe(0)
  expect(said.out).toMatch(report)
  if (existsSync('/proc/self/environ')) expect(leftBehind()).toEqual([])
})

describe('./agora bench raft', () => {
  it('measures writes and reads, and leaves nothing behind', async () => {
    const loads = ['--loads', 'write,read,read-follower', '--outstanding', '4', '--apply', 'row']
    const times = ['--members', '3', '--seconds', '1', '--warm-up', '3', '--json']
    const { said, ended } = bench(['raft', ...loads, ...times])
    expect(await ended, said.err).toBe(0)
    const report = JSON.parse(said.out) as { systems: { runs: MeasuredLoad[][] }[] }
    const measured = report.systems[0]?.runs[0] ?? []
    expect(measured.map(({ load }) => `${load.kind} ${load.at}`)).toEqual([
      'write leader',
      'read leader',
      'read follower',
    ])
    for (const { summary, cost } of measured) {
      expect(summary.errorCount).toBe(0)
      expect(summary.calls).toBeGreaterThan(0)
      expect(summary.all.p50Ms).toBeGreaterThan(0)
      expect(summary.all.p99Ms).toBeGreaterThanOrEqual(summary.all.p50Ms)
      if (existsSync('/proc/self/stat')) expect(cost.client).toBeGreaterThan(0)
    }
    expectNothingLeft()
  })

  it('stops everything when it is interrupted', async () => {
    const { child, said, ended } = bench(['raft', '--members', '1'])
    const hasStarted = () => said.err.includes('warming up') || child.exitCode !== null
    await until(hasStarted, 'the group runs')
    if (existsSync('/proc/self/environ')) expect(leftBehind().length).toBeGreaterThanOrEqual(2)
    child.kill('SIGINT')
    expect(await ended).toBe(130)
    expectNothingLeft()
  })

  it('leaves no process behind when it is killed', async () => {
    const { child, said, ended } = bench(['raft', '--members', '1'])
    const hasStarted = () => said.err.includes('warming up') || child.exitCode !== null
    await until(hasStarted, 'the group runs')
    child.kill('SIGKILL')
    await ended
    if (!existsSync('/proc/self/environ')) return
    await until(() => leftBehind().length === 0, 'the members have ended')
  })

  it('says how to install the system to compare with, before it starts anything', async () => {
    const { said, ended } = bench(['raft', '--beside', 'etcd'], { PATH: parentDir })
    expect(await ended).toBe(1)
    expect(said.err).toContain('apt-get install etcd-server')
    expect(said.err).not.toContain('warming up')
    expectNothingLeft()
  })
})

it('./agora bench broadcast drills no-quorum loses no write', async () => {
  const drill = 'no-quorum'
  const small = ['--members', '3', '--rounds', '1', '--json']
  const { said, ended } = bench(['broadcast', 'drills', drill, ...small])
  // 1: a time limit was missed, which depends on the machine.
  expect([0, 1], said.err).toContain(await ended)
  const [done] = (JSON.parse(said.out) as { drills: DoneDrill[] }).drills
  expect(done).toMatchObject({ name: drill, missing: 0, repeated: 0 })
  expect(done?.writes).toBeGreaterThan(0)
  expectNothingLeft()
})
