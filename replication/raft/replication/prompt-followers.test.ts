import { describe, expect, it } from 'vitest'
import type { Group, GroupEvent } from '../testing/group.ts'
import { groupOfFive } from '../testing/openings.ts'

/** The members that were sent entries since the last call. */
function appendedTo(events: GroupEvent[]): readonly number[] {
  return events.splice(0).flatMap((event) => {
    if (event.kind !== 'sent' || event.envelope.message.kind !== 'append') return []
    return event.envelope.message.entries.length > 0 ? [event.envelope.to as number] : []
  })
}

function propose(group: Group, text: string): void {
  group.propose(0, text)
  group.settle()
}

function nextTick(group: Group): void {
  group.tick(0)
  group.settle()
}

describe('new entries', () => {
  it('go at once to just enough followers for a quorum, to the others with a heartbeat', () => {
    const { group, events } = groupOfFive()
    propose(group, 'a')
    expect(appendedTo(events)).toEqual([1, 2, 3, 4])
    propose(group, 'b')
    propose(group, 'c')
    const prompt = appendedTo(events)
    expect(new Set(prompt).size).toBe(2)
    expect(prompt).toHaveLength(4)
    expect(group.texts(0)).toEqual(['a', 'b', 'c'])
    nextTick(group)
    expect(appendedTo(events)).toEqual([])
    group.heartbeat(0)
    const others = [1, 2, 3, 4].filter((id) => !prompt.includes(id))
    expect(appendedTo(events)).toEqual(others)
  })

  it('go at once to a follower where a caller waits for a write or a read', () => {
    const { group, events } = groupOfFive()
    propose(group, 'a')
    appendedTo(events)
    propose(group, 'b')
    const prompt = appendedTo(events)
    const other = [1, 2, 3, 4].find((id) => !prompt.includes(id)) ?? 0
    group.propose(other, 'mine')
    group.settle()
    expect(group.texts(other)).toContain('mine')
    propose(group, 'c')
    group.read(other)
    group.settle()
    expect(group.texts(other)).toContain('c')
    expect(events.some(({ kind }) => kind === 'passed')).toBe(true)
  })

  it('wait until the next heartbeat for a dead follower, and then no more', () => {
    const { group, events } = groupOfFive()
    propose(group, 'a')
    appendedTo(events)
    propose(group, 'b')
    group.crash(appendedTo(events)[0] ?? 0)
    propose(group, 'c')
    expect(group.texts(0)).not.toContain('c')
    group.heartbeat(0)
    expect(group.texts(0)).toContain('c')
    propose(group, 'd')
    expect(group.texts(0)).toContain('d')
  })

  it('wait until the next heartbeat for a follower with a slow disk, and then no more', () => {
    const { group, events } = groupOfFive()
    propose(group, 'a')
    appendedTo(events)
    propose(group, 'b')
    const [slow = 0] = appendedTo(events)
    group.holdDisk(slow)
    propose(group, 'c')
    expect(group.texts(0)).not.toContain('c')
    group.heartbeat(0)
    expect(group.texts(0)).toContain('c')
    // It catches up later than the others, so they are preferred from now on.
    nextTick(group)
    group.releaseDisk(slow)
    group.settle()
    group.holdDisk(slow)
    propose(group, 'd')
    propose(group, 'e')
    expect(group.texts(0)).toContain('e')
  })

  it('are committed at once although two followers have been dead for long', () => {
    const { group } = groupOfFive()
    for (const id of [1, 2]) group.crash(id)
    for (let ticks = 0; ticks < 20; ticks += 1) nextTick(group)
    propose(group, 'a')
    expect(group.texts(0)).toEqual(['a'])
  })
})
