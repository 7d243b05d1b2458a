import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { memberId } from '../../../common/member.ts'
import type { MemberAnswer } from '../../../replication/operator/report.ts'
import {
  answerOf,
  answersInEpoch,
  configuredMembers,
  customersAnswer,
  customersMembers,
  type FakeGroup,
  operational,
  reportOf,
} from '../../../replication/operator/report.fixture.ts'
import { sequencerGroupStatus } from '../../../replication/operator/sequencer-status.ts'
import { raftGroupStatus } from '../../../replication/operator/raft-status.ts'
import { whyStillNeeded, whyCustomersNeed, whyProductsNeed } from './wipe.ts'

describe('the disk of a products member', () => {
  const healthy: FakeGroup = {
    leader: 0,
    seats: [{ id: 0 }, { id: 1, matchIndex: 990, lastHeardMsAgo: 25 }, { id: 2 }],
  }

  it.each([
    ['can be wiped if all three members are healthy', healthy, 1, undefined],
    [
      'is needed while another member of three is away',
      { ...healthy, seats: [{ id: 0 }, { id: 1 }, { id: 2, lastHeardMsAgo: 9_000 }] },
      1,
      /only 1 of 3 members would be healthy, and 2 are needed/,
    ],
    [
      'is needed if no other member votes',
      { leader: 0, seats: [{ id: 0 }, { id: 1, role: 'learner' as const }] },
      0,
      /the only voting member/,
    ],
    ['is needed while there is no leader', { ...healthy, leader: undefined }, 1, /no leader/],
    ['can be wiped if the member does not vote', { ...healthy, seats: [{ id: 0 }] }, 1, undefined],
  ])('%s', (_what, group, id, expected) => {
    const answers = [0, 1].map((member) => answerOf(member, reportOf(group, member)))
    const configured = configuredMembers([0, 1, 2])
    const view = raftGroupStatus([...answers, answerOf(2, undefined, 'refused')], configured)
    check(whyProductsNeed(memberId(id), view), expected)
  })
})

describe('the disk of a customers member', () => {
  const all = [0, 1, 2, 3, 4].map((id) => customersAnswer(operational(id)))

  it.each([
    ['can be wiped if all five members are in the view', all, 2, undefined],
    ['can be wiped if a majority remains in the view', all.slice(0, 4), 3, undefined],
    ['is needed if it is part of the majority', all.slice(0, 3), 2, /only 2 of 5 .* 3 are needed/],
    ['can be wiped if the member is not in the view', all.slice(0, 3), 4, undefined],
    [
      'is needed while there is no view',
      [customersAnswer({ id: 0, state: 'gather', reason: 'why' })],
      1,
      /no view.*why/,
    ],
  ])('%s', (_what, answers, id, expected) => {
    check(whyCustomersNeed(memberId(id), viewOf(answers)), expected)
  })

  it('counts the present voters, not those of the list', () => {
    const grown = viewOf(answersInEpoch({ number: 4, voters: [0, 1, 2] }), 1)
    check(whyCustomersNeed(memberId(0), grown), undefined)
    const growing = viewOf(answersInEpoch({ number: 1, voters: [0], joining: 1 }), 2)
    check(whyCustomersNeed(memberId(0), growing), /the only voting member/)
    check(whyCustomersNeed(memberId(1), growing), undefined)
  })

  it('is needed if there is no other member', () => {
    const view = viewOf([customersAnswer(operational(0, { viewMembers: [0] }), 1)], 1)
    check(whyCustomersNeed(memberId(0), view), /the only voting member/)
  })
})

describe('a disk that the group needs now', () => {
  beforeEach(() => {
    vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  })
  afterEach(() => {
    vi.restoreAllMocks()
  })

  /** The last one is repeated. */
  const answering = (needs: readonly (string | undefined)[]) => {
    const rest = [...needs]
    return async () => (rest.length > 1 ? rest.shift() : rest[0])
  }
  const none = customersAnswer({ id: 0, state: 'gather' })
  const needed = whyCustomersNeed(memberId(1), viewOf([none]))

  it('has no reason in brackets while the group still accepts writes', () => {
    expect(needed).toMatch(/no view, .* have$/)
  })

  it('can be wiped once the group has formed a view', async () => {
    const wait = { timeoutMs: 60_000, pollMs: 1 }
    expect(await whyStillNeeded(answering([needed, needed, undefined]), wait)).toBeUndefined()
  })

  it('must not be wiped if that does not change', async () => {
    expect(await whyStillNeeded(answering([needed]), { timeoutMs: 5, pollMs: 1 })).toBe(needed)
  })
})

function viewOf(answers: readonly MemberAnswer[], members = 5) {
  const nowUnixMs = Date.UTC(2030, 0)
  return sequencerGroupStatus({ answers, configured: customersMembers(members), nowUnixMs })
}

function check(reason: string | undefined, expected: RegExp | undefined): void {
  if (expected === undefined) expect(reason).toBeUndefined()
  else expect(reason).toMatch(expected)
}
