/** `./agora bench` of one replicated group: what it measures, and that it leaves nothing behind. */
import { describe, expect, it } from 'vitest'
import type { DoneDrill } from '../../../lab/bench/drills/report.ts'
import type { MeasuredLoad } from '../../../lab/bench/group/load.ts'
import { linux, needs } from '../../../platform/testing/needs.ts'
import { until } from '../../../platform/until.ts'
import { type Bench, bench } from './command.ts'

function expectNothingLeft({ files, processes }: Bench): void {
  expect(files()).toEqual([])
  expect(processes()).toEqual([])
}

async function runningGroup(): Promise<Bench> {
  const run = bench(['raft', '--members', '1'])
  await run.says(/warming up/)
  // The bench, the member and its PostgreSQL.
  expect(run.processes().length).toBeGreaterThanOrEqual(3)
  return run
}

describe('./agora bench raft', needs(linux), () => {
  it('measures writes and reads, and leaves nothing behind', async () => {
    const loads = ['--loads', 'write,read,read-follower', '--outstanding', '4', '--apply', 'row']
    const times = ['--members', '3', '--seconds', '1', '--warm-up', '1', '--json']
    const run = bench(['raft', ...loads, ...times])
    expect(await run.ended, run.said.err).toBe(0)
    const report = JSON.parse(run.said.out) as { systems: { runs: MeasuredLoad[][] }[] }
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
      expect(cost.client).toBeGreaterThan(0)
    }
    expectNothingLeft(run)
  })

  it('stops everything when it is interrupted', async () => {
    const run = await runningGroup()
    run.signal('SIGINT')
    expect(await run.ended).toBe(130)
    expectNothingLeft(run)
  })

  it('leaves no process behind when it is killed', async () => {
    const run = await runningGroup()
    run.signal('SIGKILL')
    expect(await run.ended).toBeNull()
    await until(() => run.processes().length === 0, 'the members have ended')
  })

  it('says how to install the system to compare with, before it starts anything', async () => {
    const run = bench(['raft', '--beside', 'etcd'], { PATH: '/nowhere' })
    expect(await run.ended).toBe(1)
    expect(run.said.err).toContain('apt-get install etcd-server')
    expect(run.said.err).not.toContain('warming up')
    expectNothingLeft(run)
  })
})

it('./agora bench broadcast drills no-quorum loses no write', needs(linux), async () => {
  const drill = 'no-quorum'
  const small = ['--members', '3', '--clients', '3', '--rounds', '1', '--json']
  const run = bench(['broadcast', 'drills', drill, ...small])
  // 1: a time limit was missed, which depends on the machine.
  expect([0, 1], run.said.err).toContain(await run.ended)
  const [done] = (JSON.parse(run.said.out) as { drills: DoneDrill[] }).drills
  expect(done).toMatchObject({ name: drill, missing: 0, repeated: 0 })
  expect(done?.writes).toBeGreaterThan(0)
  expectNothingLeft(run)
})
