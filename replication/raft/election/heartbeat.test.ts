import { describe, expect, it } from 'vitest'
import type { GroupEvent } from '../testing/group.ts'
import { groupOfFive } from '../testing/openings.ts'

const sentAtOnce = (events: readonly GroupEvent[]) =>
  events.flatMap((event) =>
    event.kind === 'sent' && event.envelope.message.kind === 'commitAdvanced'
      ? [event.envelope.to as number]
      : [],
  )

describe('a new commit index', () => {
  it('is not sent at once while only the leader has a caller; heartbeats carry it to all', () => {
    const { group, events } = groupOfFive()
    group.propose(0, 'a')
    group.settle()
    expect(sentAtOnce(events)).toEqual([])
    expect(group.texts(0)).toEqual(['a'])
    expect(group.texts(1)).toEqual([])
    group.heartbeat(0)
    for (const id of [1, 2, 3, 4]) expect(group.texts(id)).toEqual(['a'])
  })

  it('is sent at once to the follower that proposed the command', () => {
    const { group, events } = groupOfFive()
    group.propose(3, 'a')
    group.settle()
    expect(sentAtOnce(events)).toEqual([3])
    expect(group.texts(3)).toEqual(['a'])
  })

  it('is sent with the answer to a read, so that the read can be served', () => {
    const { group, events } = groupOfFive()
    group.propose(0, 'a')
    group.settle()
    group.read(2)
    group.settle()
    expect(group.texts(2)).toEqual(['a'])
    expect(events.some(({ kind }) => kind === 'passed')).toBe(true)
  })

  it('is carried by the next append', () => {
    const { group } = groupOfFive()
    group.propose(0, 'a')
    group.settle()
    group.tick(0)
    group.propose(0, 'b')
    group.settle()
    // Two followers get it at once.
    expect([1, 2, 3, 4].flatMap((id) => group.texts(id))).toEqual(['a', 'a'])
  })
})
