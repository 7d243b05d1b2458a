import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type MemberId, memberId } from '../../common/member.ts'
import { ManualClock } from '../driver/manual-clock.fixture.ts'
import type { Clock } from '../ports.ts'
import type { ReplicatedLog } from '../replicated-log.ts'
import type { AppliedResult, Command } from './application.ts'
import type { ClockBody } from './group-commands.ts'
import { startGroupClock } from './group-clock.ts'
import { nextGroupTime, noGroupTime, type Readings, withCorrections } from './group-time.ts'
import { type GroupVersions, stateVersion } from './versions.ts'

/** A clock that the test moves. */
class HandClock implements Clock {
  ms = 1_000
  readonly actions = new Set<() => void>()
  nowMs = () => this.ms
  nowUnixMs = () => 1_800_000_000_000 + this.ms
  every(intervalMs: number, action: () => void) {
    expect(intervalMs).toBe(500)
    this.actions.add(action)
    return { cancel: () => void this.actions.delete(action) }
  }
  async pass(ms: number): Promise<void> {
    const end = this.ms + ms
    await new Promise(setImmediate)
    while (this.ms < end) {
      this.ms += 500
      for (const action of this.actions) action()
      await new Promise(setImmediate)
    }
  }
}

type Submitted = { command: Command<ClockBody>; atUnixMs: number }

function world() {
  const clock = new HandClock()
  const submitted: Submitted[] = []
  const failures: unknown[] = []
  const versions: GroupVersions = { group: stateVersion, programs: new Map() }
  let answer: () => Promise<AppliedResult> = async () => ({
    outcome: { ok: true, value: {} },
    replayed: false,
  })
  const log = {
    submit: (command: Command<ClockBody>, { atUnixMs }: { atUnixMs: number }) => {
      submitted.push({ command, atUnixMs })
      return answer()
    },
    status: () => ({ members: [] }),
  } as unknown as ReplicatedLog<Command<ClockBody>, AppliedResult>
  const begin = () =>
    startGroupClock({
      log,
      self: memberId(3),
      clock,
      intervalMs: 5_000,
      versions: () => versions,
      groupTime: () => noGroupTime,
      readings: () => new Map(),
      onFailure: (error) => failures.push(error),
    })
  return { clock, submitted, failures, begin, answerWith: (a: typeof answer) => (answer = a) }
}

describe('group clock', () => {
  it('submits at once and then at each multiple of five seconds', async () => {
    const { clock, submitted, begin } = world()
    const running = begin()
    expect(submitted[0]?.command.body).toEqual({
      type: 'clock',
      member: 3,
      unixMs: 1_800_000_001_000,
      aheadMs: 0,
      correctedMs: 0,
      members: [],
      version: stateVersion,
    })
    await clock.pass(10_000)
    expect(submitted.map(({ command }) => command.body.unixMs - 1_800_000_000_000)).toEqual([
      1_000, 5_000, 10_000,
    ])
    running.stop()
    await clock.pass(10_000)
    expect(submitted).toHaveLength(3)
  })

  it('tries again soon after a failure, and reports it', async () => {
    const { clock, submitted, failures, begin, answerWith } = world()
    answerWith(() => Promise.reject(new Error('no majority yet')))
    begin()
    await clock.pass(2_000)
    expect(submitted.length).toBe(5)
    expect(failures.length).toBe(5)
  })

  it('submits one clock at a time', async () => {
    const { clock, submitted, begin, answerWith } = world()
    answerWith(() => new Promise(() => {}))
    begin()
    await clock.pass(20_000)
    expect(submitted).toHaveLength(1)
    expect(submitted[0]?.atUnixMs).toBe(1_800_000_006_000)
  })
})

describe('wrong clocks', () => {
  const members = [0, 1, 2, 3, 4].map(memberId)
  const minute = 60_000

  /** Five members over one log, which orders each command twice. Each has a clock that can be set. */
  function group(errorsMs: readonly number[] = []) {
    let time = noGroupTime
    let readings: Readings = new Map()
    let correctedMs = 0
    const clock = new HandClock()
    const errors = new Map(members.map((member) => [member, errorsMs[member] ?? 0]))
    const copies: ClockBody[] = []
    const apply = ({ member, unixMs, aheadMs = 0, correctedMs: included = 0 }: ClockBody) => {
      const reading = withCorrections({ unixMs, aheadMs }, included, time)
      const next = nextGroupTime(time, new Map(readings).set(member, reading), members.length)
      ;({ time, readings } = next)
      correctedMs += next.correctionMs
    }
    const log = {
      submit: async ({ body }: Command<ClockBody>) => {
        if (body.member === members[0]) copies.splice(0).forEach(apply)
        apply(body)
        copies.push(body)
      },
      status: () => ({ members: [] }),
    } as unknown as ReplicatedLog<Command<ClockBody>, AppliedResult>
    const start = (self: MemberId) =>
      startGroupClock({
        log,
        self,
        clock: {
          nowMs: clock.nowMs,
          nowUnixMs: () => clock.nowUnixMs() + (errors.get(self) ?? 0),
          every: clock.every.bind(clock),
        },
        intervalMs: 5_000,
        versions: () => ({ group: stateVersion, programs: new Map() }),
        groupTime: () => time,
        readings: () => readings,
      })
    const running = new Map(members.map((member) => [member, start(member)]))
    return {
      clock,
      unixMs: () => time.unixMs,
      /** Group time as a session feels it, which does not age by corrections. */
      feltMs: () => time.unixMs - correctedMs,
      set: (member: MemberId, errorMs: number) => errors.set(member, errorMs),
      restart: (member: MemberId) => {
        running.get(member)?.stop()
        running.set(member, start(member))
      },
    }
  }

  it('set back by an hour, group time goes on', async () => {
    const { clock, unixMs, set } = group()
    await clock.pass(minute)
    const before = unixMs()
    for (const member of members) set(member, -60 * minute)
    await clock.pass(minute)
    expect(unixMs() - before).toBe(minute)
  })

  it('set forward by an hour, group time follows, and nothing ages by that', async () => {
    const { clock, unixMs, feltMs, set } = group()
    await clock.pass(minute)
    const before = { unixMs: unixMs(), feltMs: feltMs() }
    for (const member of members) set(member, 60 * minute)
    await clock.pass(minute)
    expect(unixMs() - before.unixMs).toBe(61 * minute)
    expect(feltMs() - before.feltMs).toBe(minute)
  })

  it('of one member does not decide where the time of a new group begins', async () => {
    const { clock, unixMs } = group([1e12])
    await clock.pass(minute)
    expect(Math.abs(unixMs() - clock.nowUnixMs())).toBeLessThan(10_000)
  })

  it('that were wrong at the start and are right now do not move group time', async () => {
    const { clock, unixMs, set, restart } = group()
    await clock.pass(minute)
    const before = unixMs()
    for (const member of members) {
      set(member, 120 * minute)
      restart(member)
      set(member, 0)
      await clock.pass(minute)
    }
    expect(unixMs() - before).toBe(members.length * minute)
  })

  it('whatever happens to them, group time goes on at the pace of real time', async () => {
    const member = fc.constantFrom(...members)
    const event = fc.record({
      afterMs: fc.integer({ min: 0, max: 20 }).map((steps) => steps * 500),
      who: fc.oneof(
        member.map((one) => [one]),
        fc.constant(members),
      ),
      errorMs: fc.constantFrom(0, 700, 9_000, -9_000, 60 * minute, -60 * minute, 1e12, -1e12),
      // A minority. A member that starts cannot tell a clock that was set from time that it was
      // down.
      restarted: fc.option(fc.constantFrom(...members.slice(0, 2))),
    })
    await fc.assert(
      fc.property(fc.array(event, { maxLength: 25 }), async (events) => {
        const { clock, unixMs, feltMs, set, restart } = group()
        await clock.pass(10_000)
        const began = { ms: clock.ms, feltMs: feltMs() }
        let last = unixMs()
        for (const { afterMs, who, errorMs, restarted } of events) {
          for (const one of who) set(one, errorMs)
          if (restarted !== null) restart(restarted)
          await clock.pass(afterMs)
          expect(unixMs()).toBeGreaterThanOrEqual(last)
          last = unixMs()
          const lagMs = clock.ms - began.ms - (feltMs() - began.feltMs)
          expect(Math.abs(lagMs)).toBeLessThanOrEqual(12_000)
        }
      }),
      { numRuns: 300 },
    )
  })
})

describe('callers', () => {
  /** Group time is that of the start, until `others.areThere`. */
  function group() {
    const clock = new ManualClock()
    const others = { areThere: false }
    let unixMs = clock.nowUnixMs()
    const log = {
      submit: async () => {
        if (others.areThere) unixMs = clock.nowUnixMs()
      },
      barrier: async () => undefined,
      status: () => ({ members: [] }),
    } as unknown as ReplicatedLog<Command<ClockBody>, AppliedResult>
    const versions = () => ({ group: stateVersion, programs: new Map() })
    const groupTime = () => ({ ...noGroupTime, unixMs })
    const readings = () => new Map()
    const options = { log, self: memberId(0), clock, intervalMs: 5_000, versions, groupTime }
    const pass = async (ms: number): Promise<void> => {
      for (let left = ms; left > 0; left -= 100) {
        await new Promise(setImmediate)
        clock.pass(100)
      }
    }
    return { clock, others, pass, start: () => startGroupClock({ ...options, readings }) }
  }

  it('do not wait while group time moves', async () => {
    const { clock, others, pass, start } = group()
    others.areThere = true
    const running = start()
    for (let n = 0; n < 40; n += 1) {
      expect(running.untilCurrent(clock.deadlineIn(1_000))).toBeUndefined()
      await pass(500)
    }
  })

  it('wait after an outage until group time has jumped [S5]', async () => {
    const { clock, others, pass, start } = group()
    clock.pass(60_000)
    const running = start()
    const ends: string[] = []
    running.untilCurrent(clock.deadlineIn(1_000))?.catch(({ code }) => ends.push(code))
    void running.untilCurrent(clock.deadlineIn(9_000))?.then(() => ends.push('served'))
    await pass(2_000)
    expect(ends).toEqual(['UNAVAILABLE'])
    others.areThere = true
    await pass(4_000)
    expect(ends).toEqual(['UNAVAILABLE', 'served'])
  })

  it('do not wait for long if only our own clock is ahead', async () => {
    const { clock, pass, start } = group()
    clock.pass(3_600_000)
    const running = start()
    await pass(8_000)
    expect(running.untilCurrent(clock.deadlineIn(1_000))).toBeUndefined()
  })
})
