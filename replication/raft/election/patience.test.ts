import { describe, expect, it } from 'vitest'
import type { Group } from '../testing/group.ts'
import { groupOfFive, live } from '../testing/openings.ts'

const followers = [1, 2, 3, 4]

/** The leader's event loop is busy for so long. True if it leads afterwards. */
function stallLeader(group: Group, ticks: number): boolean {
  for (let tick = 0; tick < ticks; tick += 1) {
    for (const id of followers) {
      group.tick(id)
      while (group.deliverOne(({ to }) => to !== 0));
    }
  }
  group.heartbeat(0)
  return group.core(0).state.role.kind === 'leader'
}

/** Elections are due after 30 to 60 ticks. */
function groupWithLateLeader(): Group {
  const { group } = groupOfFive()
  expect(stallLeader(group, 25)).toBe(true)
  return group
}

describe('a silent leader', () => {
  it('is replaced in the usual time if it has been punctual', () => {
    const { group } = groupOfFive()
    expect([10, 10, 70].map((ticks) => stallLeader(group, ticks))).toEqual([true, true, false])
  })

  it('gets more time if it has been late, but not for ever', () => {
    const group = groupWithLateLeader()
    expect([70, 130, 190].map((ticks) => stallLeader(group, ticks))).toEqual([true, true, false])
  })

  it('gets no more time once it has been punctual for a while', () => {
    const group = groupWithLateLeader()
    live(group, 1_200)
    expect(stallLeader(group, 70)).toBe(false)
  })

  it.each([
    [0, false],
    [4, true],
  ])('whose followers lose the stream from member %i goes on leading: %s', (lost, leads) => {
    const group = groupWithLateLeader()
    for (const id of followers) group.suspect(id, lost, 'closed')
    expect(stallLeader(group, 70)).toBe(leads)
  })
})
