import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { Group } from '../testing/group.ts'
import { ofKind } from '../testing/openings.ts'
import { decodeHardState } from '../hard-state.ts'
import { asIndex, asTerm, type Vote } from '../types.ts'

const voteFrom = (lastIndex: number, lastTerm: number, term = 9): Vote => ({
  kind: 'vote',
  term: asTerm(term),
  lastIndex: asIndex(lastIndex),
  lastTerm: asTerm(lastTerm),
  forced: false,
})

/** Whether member 0 has granted its vote. */
function granted(group: Group): boolean | undefined {
  const reply = group.drop(ofKind('voteReply')).at(-1)?.message
  return reply?.kind === 'voteReply' ? reply.granted : undefined
}

describe('elections (paper, 5.2)', () => {
  it('starts every member as a follower without a leader', () => {
    const group = new Group({ members: 3 })
    expect(group.roles()).toBe('follower follower follower')
    expect(group.core(0).status().protocolDetails).toMatchObject({ term: 0, leader: null })
  })

  it('makes a member without a leader campaign, and lead if a majority votes for it', () => {
    const group = new Group({ members: 5 })
    group.isolate(3)
    group.isolate(4)
    group.elect(0)
    expect(group.core(0).state.role.kind).toBe('leader')
    expect(group.core(1).state.leader).toBe(0)
  })

  it('does not lead without a majority', () => {
    const group = new Group({ members: 4 })
    group.isolate(2)
    group.isolate(3)
    group.elect(0)
    expect(group.core(0).state.role.kind).not.toBe('leader')
  })

  it('lets a single member lead as soon as its own vote is durable', () => {
    const group = new Group({ members: 1 })
    group.holdDisk(0)
    group.tick(0, 60)
    expect(group.core(0).state.role.kind).toBe('candidate')
    group.releaseDisk(0)
    expect(group.core(0).state.role.kind).toBe('leader')
    group.propose(0, 'alone')
    expect(group.texts(0)).toEqual(['alone'])
  })

  it('draws a new timeout for each election', () => {
    const timeouts = new Set<number>()
    for (let seed = 1; seed <= 50; seed += 1) {
      const group = new Group({ members: 3, seed })
      timeouts.add(group.core(0).state.electionTimeout)
    }
    expect(Math.min(...timeouts)).toBeGreaterThanOrEqual(30)
    expect(Math.max(...timeouts)).toBeLessThanOrEqual(60)
    expect(timeouts.size).toBeGreaterThan(15)
  })

  it('ends a campaign when another member leads the term', () => {
    const group = new Group({ members: 3 })
    group.campaign(0)
    group.campaign(1)
    group.drop(({ from, to }) => from === 1 && to === 2)
    group.settle()
    const leaders = group
      .roles()
      .split(' ')
      .filter((role) => role === 'leader')
    expect(leaders).toHaveLength(1)
  })
})

describe('votes', () => {
  it('go to at most one candidate in a term', () => {
    const group = new Group({ members: 3 })
    group.inject(1, 0, voteFrom(0, 0))
    expect(granted(group)).toBe(true)
    group.inject(2, 0, voteFrom(0, 0))
    expect(granted(group)).toBe(false)
    group.inject(1, 0, voteFrom(0, 0))
    expect(granted(group)).toBe(true)
  })

  it('are sent only when they are durable', () => {
    const group = new Group({ members: 3 })
    group.holdDisk(0)
    group.inject(1, 0, voteFrom(0, 0))
    expect(group.network).toEqual([])
    group.writeReachesDisk(0)
    expect(group.network).toEqual([])
    group.releaseDisk(0)
    expect(granted(group)).toBe(true)
    const onDisk = decodeHardState(group.member(0).disk.meta ?? new Uint8Array())
    expect(onDisk).toMatchObject({ term: 9, votedFor: memberId(1) })
  })

  it('survive a restart', () => {
    const group = new Group({ members: 3 })
    group.inject(1, 0, voteFrom(0, 0))
    expect(granted(group)).toBe(true)
    group.crash(0)
    group.start(0)
    group.inject(2, 0, voteFrom(0, 0))
    expect(granted(group)).toBe(false)
  })

  it('are requested only when the candidate has its own vote on disk', () => {
    const group = new Group({ members: 3 })
    group.campaign(0)
    group.holdDisk(0)
    group.settle()
    expect(group.core(0).state.role.kind).toBe('candidate')
    expect(group.network).toEqual([])
    group.releaseDisk(0)
    expect(group.network.filter(ofKind('vote'))).toHaveLength(2)
  })

  it('of an earlier term are never sent in a later one', () => {
    const group = new Group({ members: 3 })
    group.holdDisk(0)
    group.inject(1, 0, voteFrom(0, 0, 5))
    group.inject(2, 0, voteFrom(0, 0, 6))
    group.releaseDisk(0)
    const replies = group.drop(ofKind('voteReply'))
    expect(replies.find(({ to }) => to === 2)?.message).toMatchObject({ term: 6, granted: true })
  })
})

describe('election restriction (paper, 5.4.1)', () => {
  const cases = [
    { candidate: voteFrom(3, 3), granted: true, because: 'a later last term, though shorter' },
    { candidate: voteFrom(9, 1), granted: false, because: 'an earlier last term, though longer' },
    { candidate: voteFrom(5, 2), granted: true, because: 'the same last term and longer' },
    { candidate: voteFrom(4, 2), granted: true, because: 'the same log' },
    { candidate: voteFrom(3, 2), granted: false, because: 'the same last term and shorter' },
  ]
  for (const { candidate, granted: expected, because } of cases) {
    it(`${expected ? 'grants' : 'denies'} the vote for ${because}`, () => {
      const group = new Group({ members: 3 })
      group.plantLog(0, [1, 1, 2, 2])
      group.inject(1, 0, candidate)
      expect(granted(group)).toBe(expected)
    })
  }
})

describe('terms (paper, 5.1)', () => {
  it('a leader steps down when it hears of a later term', () => {
    const group = new Group({ members: 3 })
    group.elect(0)
    group.inject(1, 0, { kind: 'staleTerm', term: asTerm(9) })
    expect(group.core(0).state).toMatchObject({ role: { kind: 'follower' }, term: 9 })
  })

  it('a message of an earlier term changes nothing, and its leader is told', () => {
    const group = new Group({ members: 3 })
    group.plantLog(0, [1, 1], 7)
    const stale = { term: asTerm(3), prevIndex: asIndex(0), prevTerm: asTerm(0) }
    group.inject(1, 0, { kind: 'append', ...stale, commitIndex: asIndex(0), entries: [] })
    expect(group.network.at(-1)?.message).toMatchObject({ kind: 'staleTerm', term: 7 })
    expect(group.terms(0)).toEqual([1, 1])
    expect(group.core(0).state.leader).toBeUndefined()
  })
})

describe('pre-vote and check-quorum', () => {
  it('a member that returns from a partition does not disturb the leader', () => {
    const group = new Group({ members: 3 })
    group.elect(0)
    group.isolate(2)
    group.tick(2, 500)
    group.settle()
    expect(group.core(2).state.term).toBe(1)
    group.heal()
    group.heartbeat(0)
    expect(group.core(0).state.role.kind).toBe('leader')
    expect(group.core(2).state).toMatchObject({ leader: 0, term: 1 })
  })

  it('a member that does not hear the leader cannot depose it', () => {
    const group = new Group({ members: 3 })
    group.elect(0)
    group.cut(0, 2, true)
    for (let count = 0; count < 50; count += 1) {
      group.tick(2, 5)
      group.heartbeat(0)
      group.tick(1, 5)
    }
    expect(group.core(0).state).toMatchObject({ role: { kind: 'leader' }, term: 1 })
  })

  it('members that hear a leader vote for nobody else, whatever the term', () => {
    const group = new Group({ members: 3 })
    group.elect(0)
    group.inject(2, 1, voteFrom(99, 99, 50))
    expect(group.core(1).state.term).toBe(1)
    group.tick(1, 30)
    group.inject(2, 1, voteFrom(99, 99, 50))
    expect(group.core(1).state.term).toBe(50)
  })

  it('a leader steps down if no majority answers', () => {
    const group = new Group({ members: 5 })
    group.elect(0)
    group.isolate(0)
    group.tick(0, 70)
    expect(group.core(0).state.role.kind).not.toBe('leader')
    expect(group.core(0).state.leader).toBeUndefined()
  })

  it('a leader stays if a bare majority answers', () => {
    const group = new Group({ members: 5 })
    group.elect(0)
    group.isolate(3)
    group.isolate(4)
    for (let count = 0; count < 40; count += 1) group.heartbeat(0)
    expect(group.core(0).state).toMatchObject({ role: { kind: 'leader' }, term: 1 })
  })

  it('a member in a later term makes the group enter that term', () => {
    const group = new Group({ members: 3 })
    group.elect(0)
    group.plantLog(2, [1], 8)
    group.heartbeat(0)
    expect(group.core(0).state).toMatchObject({ role: { kind: 'follower' }, term: 8 })
    group.elect(0)
    expect(group.core(0).state.role.kind).toBe('leader')
    expect(group.core(2).state.leader).toBe(0)
  })

  it('a vote for an earlier campaign does not count for a later one', () => {
    const group = new Group({ members: 3 })
    group.campaign(0)
    const { term } = group.core(0).state
    group.drop(() => true)
    group.inject(1, 0, { kind: 'preVoteReply', term: asTerm(term), granted: true, seated: true })
    expect(group.core(0).state.role.kind).toBe('preCandidate')
  })
})
