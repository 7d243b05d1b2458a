import { describe, expect, it } from 'vitest'
import { type Envelope, Group, type GroupEvent } from './testing/group.ts'
import { ofKind } from './testing/openings.ts'
import { asIncarnation, asIndex, type ReadToken } from './types.ts'

type Passed = Extract<GroupEvent, { kind: 'passed' }>
type Rejected = Extract<GroupEvent, { kind: 'rejected' }>

function groupOf(members: number, options = {}) {
  const passed: Passed[] = []
  const rejected: Rejected[] = []
  const sent: Envelope[] = []
  const group = new Group({
    members,
    options,
    onEvent: (event) => {
      if (event.kind === 'passed') passed.push(event)
      if (event.kind === 'rejected') rejected.push(event)
      if (event.kind === 'sent') sent.push(event.envelope)
    },
  })
  return { group, passed, rejected, sent }
}

describe('ReadIndex (dissertation, 6.4)', () => {
  it('serves a read at the leader after one round with a majority', () => {
    const { group, passed } = groupOf(5)
    group.elect(0)
    group.propose(0, 'a')
    group.settle()
    const barrier = group.read(0)
    expect(passed).toEqual([])
    group.isolate(3)
    group.isolate(4)
    group.settle()
    // If a follower does not answer, the next heartbeat asks all of them.
    group.heartbeat(0)
    expect(passed).toEqual([{ kind: 'passed', member: 0, barrier, index: 2 }])
  })

  it('serves a read at a follower', () => {
    const { group, passed } = groupOf(3)
    group.elect(0)
    group.propose(0, 'a')
    group.settle()
    const barrier = group.read(2)
    group.settle()
    expect(passed).toEqual([{ kind: 'passed', member: 2, barrier, index: 2 }])
  })

  it('serves a read at once in a group of one', () => {
    const { group, passed } = groupOf(1)
    group.elect(0)
    group.read(0)
    expect(passed).toHaveLength(1)
  })

  it('serves no read at a leader without a majority', () => {
    const { group, passed } = groupOf(5)
    group.elect(0)
    for (const id of [2, 3, 4]) group.isolate(id)
    group.read(0)
    group.read(1)
    group.settle()
    group.tick(0, 20)
    group.settle()
    expect(passed).toEqual([])
  })

  it('serves no read at a deposed leader, even when it learns of its successor', () => {
    const { group, passed } = groupOf(3)
    group.elect(0)
    group.isolate(0)
    group.tick(1, 30)
    group.tick(2, 30)
    group.elect(1)
    group.propose(1, 'new')
    group.settle()
    group.read(0)
    group.settle()
    expect(group.core(0).state.role.kind).toBe('leader')
    expect(passed).toEqual([])
    group.heal()
    group.heartbeat(1)
    group.heartbeat(1)
    // The read was sent to the new leader, and includes what that has committed.
    expect(passed).toMatchObject([{ member: 0, index: group.core(1).state.commitIndex }])
  })

  it('waits until an entry of the term is committed', () => {
    const { group, passed } = groupOf(3)
    group.elect(0)
    group.propose(0, 'a')
    group.settle()
    group.isolate(0)
    group.tick(1, 30)
    group.tick(2, 30)
    group.campaign(1)
    while (group.core(1).state.role.kind !== 'leader') group.deliverOne()
    group.drop(() => true)
    group.read(1)
    while (group.deliverOne(({ message }) => message.kind.startsWith('heartbeat')));
    expect(passed).toEqual([])
    for (let count = 0; count < 3; count += 1) group.heartbeat(1)
    expect(passed).toMatchObject([{ member: 1, index: 3 }])
  })

  it('does not count a late reply to an earlier round', () => {
    const { group, passed } = groupOf(3)
    group.elect(0)
    group.read(0)
    while (group.deliverOne(ofKind('heartbeat')));
    const late = group.drop(({ from, message }) => from === 1 && message.kind === 'heartbeatReply')
    expect(late).toHaveLength(1)
    group.heartbeat(0)
    expect(passed).toHaveLength(1)
    group.read(0)
    group.drop(() => true)
    group.network.push(...late, ...late)
    group.settle()
    expect(passed).toHaveLength(1)
    group.heartbeat(0)
    expect(passed).toHaveLength(2)
  })

  it('takes a reply that comes after its request was repeated, but not for later reads', () => {
    const { group, passed } = groupOf(3)
    group.elect(0)
    group.heartbeat(0)
    const first = group.read(1)
    while (group.deliverOne(({ message }) => message.kind !== 'readIndexReply'));
    const second = group.read(1)
    group.tick(1, group.core(1).state.options.readRetryTicks)
    const repeated = group.drop(ofKind('readIndexRequest'))
    group.settle()
    expect(passed.map(({ barrier }) => barrier)).toEqual([first])
    group.network.push(...repeated)
    group.settle()
    expect(passed.map(({ barrier }) => barrier)).toEqual([first, second])
  })

  it('ignores a reply to an earlier incarnation', () => {
    const { group, passed } = groupOf(3)
    group.elect(0)
    group.heartbeat(0)
    group.read(1)
    const token = 1 as ReadToken
    const stranger = { incarnation: asIncarnation(7), token, readIndex: asIndex(0) }
    group.inject(0, 1, { kind: 'readIndexReply', ...stranger })
    expect(passed).toEqual([])
    group.settle()
    expect(passed).toHaveLength(1)
  })
})

describe('batching of reads', () => {
  it('reads at the leader share one round, once four are under way', () => {
    const { group, passed, sent } = groupOf(3)
    group.elect(0)
    sent.length = 0
    group.read(0)
    for (let count = 0; count < 50; count += 1) group.read(0)
    group.settle()
    expect(passed).toHaveLength(51)
    // Each round has the one follower that a quorum needs.
    expect(sent.filter(ofKind('heartbeat'))).toHaveLength(5)
  })

  it('a round asks just enough followers, and the next heartbeat asks all', () => {
    const { group, passed, sent } = groupOf(5)
    group.elect(0)
    group.isolate(1)
    group.isolate(2)
    for (let count = 0; count < 3; count += 1) group.heartbeat(0)
    sent.length = 0
    group.read(0)
    group.settle()
    expect(passed).toHaveLength(1)
    expect(
      sent
        .filter(ofKind('heartbeat'))
        .map(({ to }) => to)
        .sort(),
    ).toEqual([3, 4])
    sent.length = 0
    group.heartbeat(0)
    expect(sent.filter(ofKind('heartbeat'))).toHaveLength(4)
  })

  it('reads that wait at a follower share one request', () => {
    const { group, passed, sent } = groupOf(3)
    group.elect(0)
    for (let count = 0; count < 50; count += 1) group.read(1)
    group.settle()
    expect(passed).toHaveLength(50)
    expect(sent.filter(ofKind('readIndexRequest'))).toHaveLength(2)
  })
})

describe('reads that cannot be served at once', () => {
  it('are requested again if the request is lost', () => {
    const { group, passed } = groupOf(3)
    group.elect(0)
    group.read(1)
    group.drop(ofKind('readIndexRequest'))
    group.tick(1, 10)
    group.settle()
    expect(passed).toHaveLength(1)
  })

  it('wait for a leader for a while, and are then rejected', () => {
    const { group, passed, rejected } = groupOf(3, { leaderlessTimeoutTicks: 100 })
    group.isolate(0)
    const barrier = group.read(0)
    group.tick(0, 99)
    expect(rejected).toEqual([])
    group.tick(0, 1)
    expect(rejected).toMatchObject([
      { rejected: { kind: 'barrier', id: barrier, code: 'UNAVAILABLE', definite: true } },
    ])
    group.read(0)
    expect(rejected).toHaveLength(2)
    expect(passed).toEqual([])
  })

  it('are rejected if too many wait', () => {
    const { group, rejected } = groupOf(3, { pendingBarriersMax: 2 })
    for (let count = 0; count < 3; count += 1) group.read(0)
    expect(rejected).toMatchObject([{ rejected: { code: 'OVERLOADED', definite: true } }])
  })

  it('are dropped when their caller has gone', () => {
    const { group, passed } = groupOf(3)
    group.elect(0)
    const barrier = group.read(1)
    group.core(1).abandon(barrier, 'barrier')
    group.settle()
    expect(passed).toEqual([])
  })
})
