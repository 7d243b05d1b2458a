import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { progressSince } from './changeable.ts'
import { raftGroupStatus } from '../../../replication/operator/raft-status.ts'
import {
  answerOf,
  answersInEpoch,
  configuredMembers,
  customersMembers,
  type FakeSeat,
  reportOf,
} from '../../../replication/operator/report.fixture.ts'
import type { MemberAnswer } from '../../../replication/operator/report.ts'
import { sequencerGroupStatus } from '../../../replication/operator/sequencer-status.ts'
import type { GroupAction, LogIndex } from '../../../replication/replicated-log.ts'
import { whyCustomersNeed, whyProductsNeed } from '../control/wipe.ts'
import type { GroupStatus } from './changeable.ts'
import { haltObstacleTo } from './halted.ts'

const ids = [0, 1, 2]
const one = memberId(1)
/** By member: the position at which it has halted, or `slow` if it has applied little. */
type Trouble = Readonly<Record<number, number | 'slow'>>

function troubled(answers: readonly MemberAnswer[], trouble: Trouble): MemberAnswer[] {
  return answers.map(({ report, ...answer }) => {
    const at = report && trouble[report.self]
    if (report === undefined || at === undefined) return { ...answer, report }
    if (at === 'slow') return { ...answer, report: { ...report, appliedIndex: 3 } }
    const halt = { index: at as LogIndex, place: 0, type: 'vote', error: 'bug', isRefusable: true }
    return { ...answer, report: { ...report, halt, appliedIndex: at - 1 } }
  })
}

function products(trouble: Trouble, seats: readonly FakeSeat[] = ids.map((id) => ({ id }))) {
  const answers = ids.map((id) => answerOf(id, reportOf({ leader: 0, seats }, id)))
  return raftGroupStatus(troubled(answers, trouble), configuredMembers(ids))
}

function customers(trouble: Trouble) {
  const answers = troubled(answersInEpoch({ number: 1, voters: ids }), trouble)
  return sequencerGroupStatus({ answers, configured: customersMembers(3), nowUnixMs: 0 })
}

const obstacle = (action: GroupAction, first: GroupStatus, later = first) =>
  haltObstacleTo(action, first, { look: async () => later }, { timeoutMs: 20, pollMs: 1 })

describe.each([
  ['products', products, (trouble: Trouble) => whyProductsNeed(one, products(trouble))],
  ['customers', customers, (trouble: Trouble) => whyCustomersNeed(one, customers(trouble))],
])('member 1 of three in %s', (_group, viewOf, whyNotWiped) => {
  const removal = { kind: 'remove', id: one } as const

  it.each<[string, Trouble, string | undefined]>([
    ['may go if all are well', {}, undefined],
    ['stays while another has halted', { 2: 9 }, 'member 2 has halted'],
    ['stays while another is behind, and may yet halt', { 2: 'slow' }, 'Still behind: member 2'],
    ['may go if it has halted itself', { 1: 9 }, undefined],
    ['may go if all have halted', { 0: 9, 1: 9, 2: 9 }, undefined],
    ['stays if another has halted before it', { 1: 9, 2: 5 }, 'member 2 has halted'],
  ])('%s', async (_what, trouble, why) => {
    const expected = why && expect.stringContaining(why)
    expect(await obstacle(removal, viewOf(trouble))).toEqual(expected)
    expect(whyNotWiped(trouble)).toEqual(expected)
  })

  it('may go once the member that was behind has caught up, but not if that halts', async () => {
    const first = viewOf({ 2: 'slow' })
    expect(await obstacle(removal, first, viewOf({}))).toBeUndefined()
    expect(await obstacle(removal, first, viewOf({ 2: 9 }))).toContain('member 2 has halted')
  })

  it('is not reported as admitted while it has halted', () => {
    const view = viewOf({ 1: 9 })
    const replacement = { kind: 'replace', id: one, address: undefined } as const
    expect(progressSince(view, replacement, false)(view)).toEqual({
      done: false,
      isStuck: true,
      message: 'member 1 has halted at position 9 (vote): bug',
    })
  })
})

it.each<GroupAction>([
  { kind: 'promote', id: one },
  { kind: 'transfer', to: one },
])('$kind is refused for a halted member', async (action) => {
  expect(await obstacle(action, products({ 1: 9 }))).toContain('member 1 has halted')
})

it('a lost disk is replaced as long as one member applies the log', async () => {
  const seats = [{ id: 0 }, { id: 1, diskLost: true }, { id: 2 }]
  const action = { kind: 'replace', id: one, address: undefined } as const
  expect(await obstacle(action, products({ 2: 9 }, seats))).toBeUndefined()
  expect(await obstacle(action, products({ 0: 9, 2: 9 }, seats))).toContain('0, 2 have halted')
})
