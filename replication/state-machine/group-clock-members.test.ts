/** Group time and the upgrade gate while members come and go. The clocks and the applier are real. */
import { expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import { ManualClock } from '../driver/manual-clock.fixture.ts'
import type { LogIndex, Ordered } from '../replicated-log.ts'
import type { Command } from './application.ts'
import { type Applied, BatchApplier } from './batch-applier.ts'
import { startGroupClock } from './group-clock.ts'
import type { GroupBody } from './group-commands.ts'
import { noGroupTime } from './group-time.ts'
import { MemoryTables } from './memory-tables.fixture.ts'
import { oldestRolling, stateVersion } from './versions.ts'

function applierAt(version: number): BatchApplier<never> {
  const session = Object.assign(new MemoryTables(() => ({ rows: [] })), { makeRoom() {} })
  const application = { groupTimeMoved() {}, groupTimeCorrected() {} }
  const applied: Applied = {
    position: { index: 0 as LogIndex, context: undefined },
    time: { ...noGroupTime, unixMs: 1_000_000 },
    readings: new Map(),
    forgottenMs: 0,
    versions: { group: version, programs: new Map() },
  }
  return new BatchApplier(session as never, application as never, applied)
}

function groupAt(version: number) {
  const clock = new ManualClock()
  const applier = applierAt(version)
  const roles = new Map<number, string>()
  const entries: Ordered<Command<GroupBody>>[] = []
  let applying = Promise.resolve()
  const log = {
    status: () => ({ members: [...roles].map(([id, role]) => ({ id, details: { role } })) }),
    submit(command: Command<GroupBody>): Promise<void> {
      const entry = { index: (entries.length + 1) as LogIndex, command }
      entries.push(entry)
      applying = applying.then(() => applier.run([entry]))
      return applying
    },
  }
  const start = (id: number, aheadMs = 0) =>
    startGroupClock({
      log: log as never,
      self: memberId(id),
      clock: {
        nowMs: () => clock.nowMs(),
        nowUnixMs: () => clock.nowUnixMs() + aheadMs,
        every: (intervalMs, action) => clock.every(intervalMs, action),
      },
      intervalMs: 5_000,
      versions: () => applier.applied.versions,
      groupTime: () => applier.applied.time,
      readings: () => applier.applied.readings,
    })
  const passSeconds = async (seconds: number): Promise<void> => {
    for (let left = 2 * seconds; left > 0; left -= 1) {
      clock.pass(500)
      await new Promise(setImmediate)
    }
  }
  return { clock, applier, roles, entries, start, passSeconds }
}

it('keeps time with the voters of a group that grows to five and is replaced entirely', async () => {
  const { clock, applier, roles, entries, start, passSeconds } = groupAt(stateVersion)
  const running = new Map<number, { stop(): void }>()
  const expectTimeOfVoters = async (): Promise<void> => {
    await passSeconds(6)
    const voters = [...roles].filter(([, role]) => role === 'voter').map(([id]) => id)
    expect([...applier.applied.readings.keys()].sort()).toEqual(voters)
    expect(Math.abs(clock.nowUnixMs() - applier.applied.time.unixMs)).toBeLessThanOrEqual(5_000)
  }
  roles.set(0, 'voter')
  running.set(0, start(0))
  for (let id = 1; id < 10; id += 1) {
    roles.set(id, 'joining')
    running.set(id, start(id, id === 7 ? 3_600_000 : 0))
    await expectTimeOfVoters()
    roles.set(id, 'voter')
    roles.delete(id - 5)
    running.get(id - 5)?.stop()
    await expectTimeOfVoters()
  }
  const replay = applierAt(stateVersion)
  await replay.run(entries)
  expect(replay.applied).toEqual(applier.applied)
})

it('a group of a release before the latest upgrades as soon as a majority runs this program', async () => {
  const { applier, roles, start, passSeconds } = groupAt(oldestRolling - 1)
  roles.set(0, 'voter').set(1, 'voter').set(2, 'voter').set(3, 'joining')
  start(0)
  await passSeconds(6)
  expect(applier.applied.versions.group).toBe(oldestRolling - 1)
  start(1)
  await passSeconds(1)
  expect(applier.applied.versions.group).toBe(stateVersion)
})
