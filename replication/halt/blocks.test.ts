/** How blocks spread among replicas and end, and when the operator's command sets one. */
import { describe, expect, it, vi } from 'vitest'
import { type MemberAnswer, parseReport } from '../operator/report.ts'
import { Blocks } from './blocks.ts'
import { inTouchMs } from './halt.ts'
import { type BlockCalls, setBlock } from './set-block.ts'

/** A member for each letter, which names its build. */
function groupOf(builds: string) {
  const cutOff = new Set<number>()
  const time = { nowMs: 0, barrierAgeMs: 0 }
  const replicaOf = (build: string, self: number, stored: Blocks | undefined): Blocks =>
    new Blocks({
      build,
      stored: stored?.known().blocks ?? [],
      store: async () => undefined,
      async tellOthers(own, onAnswer) {
        const reached = members.filter(
          (_, id) => id !== self && !cutOff.has(id) && !cutOff.has(self),
        )
        for (const other of reached) {
          await other.learn(own)
          await onAnswer(other.known())
        }
        return 2 * (reached.length + 1) > members.length
      },
      barrierAgeMs: () => time.barrierAgeMs,
      nowMs: () => time.nowMs,
    })
  const members: Blocks[] = [...builds].map((build, id) => replicaOf(build, id, undefined))
  const calls: BlockCalls = {
    async exchangeBlocks({ port }, blocks) {
      const member = members[port] as Blocks
      await member.learn(blocks)
      return { ...member.known(), types: ['vote'] }
    },
  }
  const wait = vi.fn(async () => undefined)
  return {
    members,
    cutOff,
    time,
    wait,
    /** For each member, +: answers; h: has halted at a vote; -: does not answer the operator. */
    set: (isBlocked: boolean, states = '+'.repeat(builds.length), protocol = 'raft') =>
      setBlock(answersOf(states, protocol), { group: 'g', type: 'vote', isBlocked }, calls, wait),
    restart(id: number, build: string): void {
      members[id] = replicaOf(build, id, members[id])
    },
    async keepUp(): Promise<boolean[]> {
      for (const member of members) await member.keepUp()
      return members.map((member) => member.isBlocked('vote'))
    },
  }
}

function answersOf(states: string, protocol: string): MemberAnswer[] {
  const members = [...states].map((_, id) => ({ id }))
  const halt = { index: 7, place: 0, type: 'vote', error: 'a bug', isRefusable: true }
  return [...states].map((state, self) => {
    const status = { protocol, self, writable: true, appliedIndex: 6, members, protocolDetails: {} }
    const json = JSON.stringify({ ...status, ...(state === 'h' && { halt }) })
    const report = state === '-' ? undefined : parseReport(json)
    return { host: 'here', port: self, report, problem: '' }
  })
}

describe('a block', () => {
  it('reaches a member that the operator does not, and so does its end', async () => {
    const group = groupOf('aaa')
    await group.keepUp()
    expect(await group.set(true, '++-')).toEqual([2])
    expect(group.wait).toHaveBeenCalledWith(inTouchMs)
    expect(await group.keepUp()).toEqual([true, true, true])
    await group.set(false, '-++')
    expect(await group.keepUp()).toEqual([false, false, false])
  })

  it('is asked for after a start, and after a time out of touch', async () => {
    const { members, cutOff, time, keepUp } = groupOf('aaa')
    const mayHaveMissed = () => members[2]?.mayHaveMissed()
    expect(mayHaveMissed()).toBe(true)
    await keepUp()
    expect(mayHaveMissed()).toBe(false)
    cutOff.add(2)
    Object.assign(time, { nowMs: inTouchMs, barrierAgeMs: inTouchMs })
    await keepUp()
    await members[2]?.exchange()
    time.barrierAgeMs = 0
    expect(mayHaveMissed()).toBe(true)
    cutOff.clear()
    await keepUp()
    expect(mayHaveMissed()).toBe(false)
  })

  it('is not asked for any more after 10 s by a member that reaches only its leader', async () => {
    const { members, cutOff, time, keepUp } = groupOf('aaa')
    cutOff.add(2)
    await keepUp()
    expect(members[2]?.mayHaveMissed()).toBe(true)
    time.nowMs = 10_000
    await keepUp()
    expect(members[2]?.mayHaveMissed()).toBe(false)
  })

  it('ends when no member that answers runs a faulty build, and stays ended', async () => {
    const group = groupOf('aaa')
    await group.set(true)
    group.restart(0, 'b')
    expect(await group.keepUp()).toEqual([true, true, true])
    group.restart(1, 'b')
    expect(await group.keepUp()).toEqual([true, true, true])
    group.cutOff.add(2)
    expect(await group.keepUp()).toEqual([false, false, true])
    group.cutOff.clear()
    expect(await group.keepUp()).toEqual([false, false, false])
  })

  it('does not end at a corrected member that hears no majority', async () => {
    const group = groupOf('aaa')
    await group.set(true)
    group.restart(0, 'b')
    group.cutOff.add(0)
    expect(await group.keepUp()).toEqual([true, true, true])
  })

  it.each([
    ['hh+', false],
    ['+++', true],
  ])('with members %s suspects only the builds that have halted, if any', async (states, lasts) => {
    const group = groupOf('aab')
    await group.set(true, states)
    for (const id of [0, 1]) group.restart(id, 'b')
    expect(await group.keepUp()).toEqual([lasts, lasts, lasts])
  })

  it.each([
    ['aaa', '+--', 'raft', 'Only 1 of 3 members answer'],
    ['aaa', '+++', 'postgres', 'never halts'],
  ])('is not set with builds %s and members %s in %s', async (builds, states, protocol, why) => {
    const group = groupOf(builds)
    await expect(group.set(true, states, protocol)).rejects.toThrow(why)
    expect(await group.keepUp()).toEqual([false, false, false])
  })
})
