/** Hints that a process has died. The failure timeout is 100 ticks. */
import { expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { defaultSequencerConfig as config } from '../../../replication/sequencer/config.ts'
import { ScenarioGroup } from './group.ts'

function groupOfFive() {
  const group = new ScenarioGroup({ members: 5, config })
  const wait = (ticks: number): void => {
    for (let n = 0; n < ticks; n += 1) group.tick()
  }
  const suspect = (at: readonly number[], member: number): void => {
    for (const id of at) group.coreOf(id).suspect(memberId(member), 'refused')
    group.settle()
  }
  const view = () => {
    const { viewId, viewMembers } = group.coreOf(1).status().protocolDetails
    return { viewId, viewMembers }
  }
  for (const { id } of group.members) group.start(id)
  wait(50)
  return { group, wait, suspect, view }
}

it.each([0, 4])('goes on without member %i after one tick, if all have the hint', (dead) => {
  const { group, wait, suspect, view } = groupOfFive()
  const others = [0, 1, 2, 3, 4].filter((id) => id !== dead)
  group.crash(dead)
  suspect(others, dead)
  wait(1)
  expect(view().viewMembers).toEqual(others)
})

it('waits for the timeout if fewer than a quorum have the hint', () => {
  const { group, wait, suspect, view } = groupOfFive()
  group.crash(4)
  suspect([0, 1], 4)
  wait(70)
  expect(view().viewMembers).toEqual([0, 1, 2, 3, 4])
  wait(45)
  expect(view().viewMembers).toEqual([0, 1, 2, 3])
})

it.each([[[1]], [[0, 1, 2, 3]]])(
  'keeps its view if a member that runs is suspected by %j',
  (at) => {
    const { wait, suspect, view } = groupOfFive()
    const before = view()
    for (let times = 0; times < 50; times += 1) {
      suspect(at, 4)
      wait(3)
    }
    expect(view()).toEqual(before)
  },
)

it('keeps its view if one member has a false hint, and the answer is slow', () => {
  const { group, wait, suspect, view } = groupOfFive()
  const before = view()
  group.hold(4, 1)
  suspect([1], 4)
  wait(50)
  group.release(4, 1)
  wait(100)
  expect(view()).toEqual(before)
})

it('does not rest while it suspects a member', () => {
  const { group, suspect } = groupOfFive()
  group.crash(4)
  expect(group.coreOf(1).activity()).toBe('idle')
  suspect([1], 4)
  expect(group.coreOf(1).activity()).toBe('busy')
})
