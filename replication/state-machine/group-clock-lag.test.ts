/**
 * If some members are away and another one is behind, group time lags. It must not make up for that
 * at the cost of the sessions and claims that have begun meanwhile [S5].
 */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { memberId } from '../../common/member.ts'
import type { ReplicatedLog } from '../replicated-log.ts'
import type { AppliedResult, Command } from './application.ts'
import { type GroupClock, startGroupClock } from './group-clock.ts'
import type { ClockBody } from './group-commands.ts'
import { nextGroupTime, noGroupTime, type Readings, withCorrections } from './group-time.ts'
import { stateVersion } from './versions.ts'

const [stepMs, minute, hour] = [500, 60_000, 3_600_000]
const startUnixMs = 1_800_000_000_000
/** Group time moves in steps of 5 s, and a reading may lead it by 7.5 s. */
const agedMaxMs = 12_500

class Member {
  isThere = true
  /** False: it votes, but its own readings are not ordered. */
  isHeard = true
  errorMs = 0
  speed = 1
  nowMs = 0
  running: GroupClock | undefined
  poll = (): void => {}
}

class Group {
  readonly members = [new Member(), new Member(), new Member()] as const
  /** By how much more than real time anything has aged since a caller was served. */
  agedMs = 0
  #realMs = 0
  #time = noGroupTime
  #readings: Readings = new Map()
  #servedLagMaxMs = -Infinity

  static async running(): Promise<Group> {
    const group = new Group()
    for (const member of group.members) group.start(member)
    await group.pass(minute)
    return group
  }

  /** All clocks were an hour ahead for a while. From now on, whoever starts is an hour behind. */
  static async ahead(): Promise<Group> {
    const group = await Group.running()
    for (const errorMs of [hour, 0]) {
      for (const member of group.members) member.errorMs = errorMs
      await group.pass(minute)
    }
    expect(group.behindMs).toBeLessThan(-hour + 7_500)
    return group
  }

  /** How far group time is behind the true date. */
  get behindMs(): number {
    return startUnixMs + this.#realMs - this.#time.unixMs
  }

  get correctedMs(): number {
    return this.#time.correctedMs
  }

  start(member: Member): void {
    const log = {
      submit: async ({ body }: Command<ClockBody>) => {
        if (!this.#canOrder(member) || !member.isHeard) throw new Error('not ordered')
        this.#apply(body)
      },
      barrier: () => new Promise(() => {}),
      status: () => ({ members: [] }),
    } as unknown as ReplicatedLog<Command<ClockBody>, AppliedResult>
    member.running = startGroupClock({
      log,
      self: memberId(this.members.indexOf(member)),
      clock: {
        nowMs: () => member.nowMs,
        nowUnixMs: () => startUnixMs + member.nowMs + member.errorMs,
        every: (intervalMs, action) => {
          let dueAtMs = member.nowMs + intervalMs
          member.poll = () => {
            if (member.nowMs < dueAtMs) return
            dueAtMs += intervalMs
            action()
          }
          return { cancel: () => {} }
        },
      },
      intervalMs: 5_000,
      versions: () => ({ group: stateVersion, programs: new Map() }),
      groupTime: () => this.#time,
      readings: () => this.#readings,
    })
  }

  async pass(ms: number): Promise<void> {
    for (let leftMs = ms; leftMs > 0; leftMs -= stepMs) {
      this.#realMs += stepMs
      for (const member of this.members) member.nowMs += member.speed * stepMs
      for (const member of this.members) {
        this.#look()
        member.poll()
      }
      await new Promise(setImmediate)
    }
  }

  isServing(member: Member): boolean {
    return this.#canOrder(member) && member.running?.untilCurrent({ atUnixMs: 0 }) === undefined
  }

  #look(): void {
    if (this.#time.unixMs === 0) return
    // A correction moves all deadlines, so nothing ages by it.
    const lagMs = this.behindMs + this.correctedMs
    if (this.members.some((member) => this.isServing(member))) {
      this.#servedLagMaxMs = Math.max(this.#servedLagMaxMs, lagMs)
    }
    this.agedMs = Math.max(this.agedMs, this.#servedLagMaxMs - lagMs)
  }

  #canOrder({ isThere }: Member): boolean {
    return isThere && this.members.filter((one) => one.isThere).length >= 2
  }

  #apply({ member, unixMs, aheadMs = 0, correctedMs = 0 }: ClockBody): void {
    const reading = withCorrections({ unixMs, aheadMs }, correctedMs, this.#time)
    const next = nextGroupTime(this.#time, new Map(this.#readings).set(member, reading), 3)
    this.#time = next.time
    this.#readings = next.readings
  }
}

async function expectWholeAgain(group: Group): Promise<void> {
  for (const member of group.members) member.isThere = true
  await group.pass(minute)
  expect(group.agedMs).toBeLessThanOrEqual(agedMaxMs)
  expect(Math.abs(group.behindMs)).toBeLessThanOrEqual(7_500)
  expect(group.members.filter((member) => group.isServing(member))).toHaveLength(3)
}

describe('nothing ends early [S5]', () => {
  it('if a clock is set back during a long outage (torture, seed 71)', async () => {
    const group = await Group.running()
    const [, wrong, late] = group.members
    Object.assign(wrong, { errorMs: -hour, isThere: false })
    late.isThere = false
    await group.pass(2 * minute)
    Object.assign(wrong, { errorMs: 0, isThere: true })
    await group.pass(20_000)
    await expectWholeAgain(group)
    expect(group.agedMs).toBeLessThanOrEqual(7_500)
    // The time of the outage has counted, so nothing ends late either.
    expect(group.correctedMs).toBe(0)
  })

  it.each([0, 3_000, minute])(
    'if a member starts an hour behind after an outage, and the last one comes %i ms later',
    async (laterMs) => {
      const group = await Group.running()
      const [, wrong, late] = group.members
      for (const member of group.members) member.isThere = false
      await group.pass(2 * minute)
      wrong.errorMs = -hour
      for (const member of group.members) {
        group.start(member)
        member.isThere = member !== late
      }
      await group.pass(laterMs)
      await expectWholeAgain(group)
    },
  )

  it('if a clock runs slowly while another member is away', async () => {
    const group = await Group.running()
    const [, slow, late] = group.members
    slow.speed = 0.2
    late.isThere = false
    await group.pass(2 * minute)
    slow.speed = 1
    await expectWholeAgain(group)
  })

  it('if the member that has given up its lead restarts as the last one returns', async () => {
    const group = await Group.running()
    const [right, slow, late] = group.members
    slow.speed = 0.2
    late.isThere = false
    await group.pass(2 * minute)
    slow.speed = 1
    group.start(right)
    await expectWholeAgain(group)
  })

  it.each([0, 3_000, minute])(
    'if a clock has run slowly during an outage, and the last member comes %i ms later',
    async (laterMs) => {
      const group = await Group.running()
      const [, slow, late] = group.members
      Object.assign(slow, { speed: 0.5, isThere: false })
      late.isThere = false
      await group.pass(2 * minute)
      Object.assign(slow, { speed: 1, isThere: true })
      await group.pass(laterMs)
      await expectWholeAgain(group)
    },
  )

  it('whoever is away, and however the clock of one running member is set', async () => {
    const event = fc.record({
      there: fc.tuple(fc.boolean(), fc.boolean(), fc.boolean()),
      errorMs: fc.constantFrom(0, 9_000, -9_000, -30_000, hour, -hour),
      forMs: fc.constantFrom(500, 2_000, 6_000, 9_000, 20_000, 70_000),
    })
    await fc.assert(
      fc.property(fc.array(event, { maxLength: 10 }), async (events) => {
        const group = await Group.running()
        for (const { there, errorMs, forMs } of events) {
          for (const [n, member] of group.members.entries()) member.isThere = there[n] === true
          group.members[1].errorMs = errorMs
          await group.pass(forMs)
        }
        await expectWholeAgain(group)
        expect(group.correctedMs).toBe(0)
      }),
      { numRuns: 80 },
    )
  })
})

describe('in a group that is ahead of its clocks', () => {
  const survivors = [
    { speed: 1, silentMs: 0 },
    { speed: 0.5, silentMs: 0 },
    { speed: 0.2, silentMs: 0 },
    { speed: 1, silentMs: 4_000 },
  ]

  it.each(survivors)(
    'nothing ends early if only one member knows of an outage, whenever the last returns: %o',
    async ({ speed, silentMs }) => {
      for (let laterMs = 0; laterMs <= 40_000; laterMs += stepMs) {
        const group = await Group.ahead()
        const [survivor, restarted, late] = group.members
        restarted.isThere = late.isThere = false
        await group.pass(minute)
        group.start(restarted)
        restarted.isThere = true
        survivor.speed = speed
        for (let atMs = 0; atMs < laterMs; atMs += stepMs) {
          survivor.isHeard = atMs >= silentMs
          await group.pass(stepMs)
        }
        survivor.isHeard = late.isThere = true
        await group.pass(minute)
        expect(group.agedMs, `after ${laterMs} ms`).toBeLessThanOrEqual(agedMaxMs)
        expect(group.members.filter((member) => group.isServing(member))).toHaveLength(3)
      }
    },
  )

  it.each([1, 0.2])(
    'a member whose clock has speed %d serves soon after a start',
    async (speed) => {
      const group = await Group.ahead()
      const [restarted, ...others] = group.members
      restarted.speed = speed
      group.start(restarted)
      await group.pass(stepMs)
      expect(others.filter((member) => group.isServing(member))).toHaveLength(2)
      await group.pass(10_000)
      expect(group.isServing(restarted)).toBe(true)
    },
  )

  it('calls go on if a member goes away before it has given up its lead', async () => {
    const group = await Group.ahead()
    const [survivor, ...others] = group.members
    for (const member of others) member.isThere = false
    await group.pass(minute)
    for (const member of others) {
      group.start(member)
      member.isThere = true
    }
    await group.pass(stepMs)
    survivor.isThere = false
    await group.pass(21_000)
    expect(others.filter((member) => group.isServing(member))).toHaveLength(2)
  })
})

describe('a lead that nobody gives up', () => {
  /** Such as an election: for a few seconds, no reading is ordered. */
  async function stall(group: Group): Promise<void> {
    for (const member of group.members) member.isHeard = false
    await group.pass(8_000)
    for (const member of group.members) member.isHeard = true
    await group.pass(1_000)
  }

  async function withLeadOfAbsent(): Promise<Group> {
    const group = await Group.running()
    const [, , wrong] = group.members
    wrong.errorMs = 24 * hour
    group.start(wrong)
    await group.pass(stepMs)
    wrong.isThere = false
    return group
  }

  it('does not make calls wait after each stall, if its member is gone', async () => {
    const group = await withLeadOfAbsent()
    await group.pass(minute)
    await stall(group)
    expect(group.members.filter((member) => group.isServing(member))).toHaveLength(2)
  })

  it('does not make calls wait for ever, if one stall follows another', async () => {
    const group = await withLeadOfAbsent()
    for (let n = 0; n < 4; n++) await stall(group)
    expect(group.members.filter((member) => group.isServing(member))).toHaveLength(2)
  })
})
