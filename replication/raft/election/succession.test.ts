import { describe, expect, it } from 'vitest'
import type { Group } from '../testing/group.ts'
import { groupOfFive, live } from '../testing/openings.ts'

const followers = [1, 2, 3, 4]

/** Elections are due after 30 to 60 ticks. */
function ticksUntilLeader(group: Group): number {
  group.settle()
  let ticks = 0
  for (; ticks < 1_000 && !group.roles().includes('leader'); ticks += 1) live(group, 1)
  return ticks
}

function suspectedAt(ids: readonly number[], group = groupOfFive().group): Group {
  group.crash(0)
  for (const id of ids) group.suspect(id, 0)
  return group
}

describe('a leader that has died', () => {
  it('is replaced without a tick if all have the hint', () => {
    const group = suspectedAt(followers)
    expect(ticksUntilLeader(group)).toBe(0)
    expect(group.roles()).toBe('down leader follower follower follower')
  })

  it('is replaced by the next in turn if the first ones lack an entry', () => {
    const { group } = groupOfFive()
    for (const id of [1, 2]) group.cut(0, id)
    group.propose(0, 'a')
    live(group, 6)
    expect(ticksUntilLeader(suspectedAt(followers, group))).toBe(2)
    expect(group.roles()).toBe('down follower follower leader follower')
    expect(group.core(3).state.term).toBe(2)
  })

  it('is replaced soon if the hints come at different times', () => {
    const group = suspectedAt([1, 2])
    live(group, 3)
    for (const id of [3, 4]) group.suspect(id, 0)
    expect(ticksUntilLeader(group)).toBeLessThan(5)
  })

  it('has one successor if the requests for pre-votes cross', () => {
    const group = suspectedAt(followers)
    group.tick(2)
    expect(group.roles()).toBe('down preCandidate preCandidate follower follower')
    expect(ticksUntilLeader(group)).toBe(0)
    expect(group.roles()).toBe('down leader follower follower follower')
  })

  it('is replaced in the usual time without a majority of hints', () => {
    const { group } = groupOfFive()
    // Only those with the hint can win, as in a rolling upgrade.
    for (const id of [3, 4]) group.cut(0, id)
    group.propose(0, 'a')
    group.heartbeat(0)
    const ticks = ticksUntilLeader(suspectedAt([1, 2], group))
    expect(ticks).toBeGreaterThanOrEqual(29)
    expect(ticks).toBeLessThanOrEqual(60)
  })
})

describe('a healthy leader', () => {
  it.each([
    ['two followers suspect it', [1, 2], 0, 'refused'],
    ['all its connections are cut', followers, 0, 'closed'],
    ['all suspect a follower', [0, 1, 2, 3], 4, 'refused'],
  ] as const)('keeps its term if %s again and again', (_, ids, suspected, hint) => {
    const { group } = groupOfFive()
    for (let times = 0; times < 50; times += 1) {
      for (const id of ids) group.suspect(id, suspected, hint)
      live(group, 3)
    }
    live(group, 5)
    expect(group.roles()).toBe('leader follower follower follower follower')
    expect(group.members.map(({ core }) => core?.state.term)).toEqual([1, 1, 1, 1, 1])
  })
})
