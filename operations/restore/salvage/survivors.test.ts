import { expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import type { ReplicaStatus } from '../../../replication/replica/status.ts'
import { type Answer, surveyOf } from './survivors.ts'

/** Undefined: that member does not answer. */
function answers(...statuses: readonly (object | undefined)[]): Answer[] {
  return statuses.map((status, id) => ({
    name: `products-${id}`,
    member: { id: memberId(id), host: '127.0.0.1', port: 1 },
    status: status && ({ self: id, writable: false, groupTimeMs: 0, ...status } as ReplicaStatus),
  }))
}

const raft = (appliedIndex: number, lastIndex = appliedIndex, disks = [1, 2, 3, 4, 5]) => ({
  appliedIndex,
  protocolDetails: { lastIndex, configuration: disks.map((disk) => ({ disk })) },
})
const emptyDisk = { appliedIndex: 0, protocolDetails: { lastIndex: 0, configuration: null } }

it('takes the member that has applied most, and knows the end of the longest log', () => {
  const survey = surveyOf(answers(emptyDisk, raft(70, 95), undefined, raft(90, 91), emptyDisk))
  expect(survey).toMatchObject({
    best: { name: 'products-3' },
    takesWrites: false,
    loggedIndex: 95,
    silent: ['products-2'],
    empty: ['products-0', 'products-4'],
  })
})

it('the sequencer counts its log from 0', () => {
  const member = { appliedIndex: 8, protocolDetails: { receivedUpTo: 9 } }
  expect(surveyOf(answers(member)).loggedIndex).toBe(10)
})

it('a group takes writes only with a majority, whatever its last member believes', () => {
  const writing = { ...raft(70, 70, [1, 2, 3]), writable: true }
  expect(surveyOf(answers(writing, undefined, undefined)).takesWrites).toBe(false)
  expect(surveyOf(answers(writing, writing, undefined)).takesWrites).toBe(true)
})

it('empty disks are no survivors', () => {
  expect(surveyOf(answers(emptyDisk, emptyDisk, undefined)).best).toBeUndefined()
})

it.each([
  ['the latest', { outcome: 'settled', differing: [{ member: 0, tables: ['items'] }] }],
  ['an earlier', { outcome: 'open', differing: [], diverged: [0] }],
])('leaves out a member that has diverged at %s check, however far it is', (_, lastCheck) => {
  const survey = surveyOf(answers(raft(99), { ...raft(70), lastCheck }))
  expect(survey).toMatchObject({ best: { name: 'products-1' }, diverged: ['products-0'] })
})

it('names the tables on which the members have not agreed', () => {
  const lastCheck = { outcome: 'split', differing: [], tables: ['sales'] }
  expect(surveyOf(answers({ ...raft(70), lastCheck }, raft(70))).disputed).toEqual(['sales'])
})

it('refuses to choose between the survivors and a group that empty disks have formed', () => {
  const anew = { ...raft(500, 500, [6, 7]), writable: true }
  expect(() => surveyOf(answers(anew, anew, raft(70)))).toThrow(
    /two different groups: replicas products-0 and products-1 .* replica products-2/,
  )
  const inList = (...members: number[]) => ({
    protocol: 'sequencer',
    appliedIndex: 9,
    protocolDetails: {},
    madeWith: { members },
  })
  expect(() => surveyOf(answers(inList(0), inList(0, 1, 2)))).toThrow('two different groups')
  // A replaced disk makes no other group.
  expect(surveyOf(answers(raft(70), raft(80, 80, [1, 2, 3, 4, 9]))).best?.name).toBe('products-1')
})

const inEpoch = (epoch: number, appliedIndex: number, ids: readonly number[]) => ({
  protocol: 'sequencer',
  appliedIndex,
  protocolDetails: { epoch, configuration: ids.map((id) => ({ id, role: 'voter', disk: null })) },
})

it('a member that was removed is no survivor, whether it knows that or not', () => {
  const stale = inEpoch(0, 40, [0, 1, 2])
  expect(surveyOf(answers(stale, undefined, undefined, inEpoch(6, 90, [2, 3, 4])))).toMatchObject({
    best: { name: 'products-3' },
    removed: ['products-0'],
    silent: ['products-2'],
  })
  expect(surveyOf(answers(inEpoch(1, 41, [1, 2]), undefined, undefined))).toMatchObject({
    best: undefined,
    removed: ['products-0'],
  })
})

it('the disk of a removed member is used if it has more than the last member', () => {
  const survey = surveyOf(answers(inEpoch(1, 41, [1, 2]), inEpoch(0, 30, [0, 1, 2]), undefined))
  expect(survey.best?.name).toBe('products-0')
})

it('the majority is that of the present voters', () => {
  const only = { ...inEpoch(2, 50, [2]), writable: true }
  expect(surveyOf(answers(undefined, undefined, only)).takesWrites).toBe(true)
})

it('a first member that has begun anew is not taken for a past epoch of its grown group', () => {
  const anew = { ...inEpoch(0, 5, [0]), writable: true }
  expect(() => surveyOf(answers(anew, inEpoch(4, 90, [0, 1, 2])))).toThrow('two different groups')
})
