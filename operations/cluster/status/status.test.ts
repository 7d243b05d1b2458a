import { expect, it } from 'vitest'
import type { Member } from '../../../common/host-port.ts'
import type { MemberAnswer } from '../../../replication/operator/report.ts'
import {
  answersInEpoch,
  customersAnswer,
  customersMembers,
} from '../../../replication/operator/report.fixture.ts'
import { groupProblems } from './problems.ts'
import { type ProcessStatus, readGroup } from './status.ts'

const listed = customersMembers(3)

function statusOf(answers: readonly MemberAnswer[], known: readonly Member[] = listed) {
  const firstToAsk = [...listed, ...known.filter(({ id }) => id >= listed.length)]
  return readGroup({ listed, firstToAsk, lastKnown: known }, async ({ id, port }) => {
    const replication = answers.find((answer) => answer.port === port)?.report
    const answered = replication !== undefined
    const probe = { answered, ready: replication?.writable, reason: answered ? '' : 'refused' }
    return { name: `customers-${id}`, group: 'customers', probe, replication } as ProcessStatus
  })
}

const rolesIn = (status: readonly ProcessStatus[]) => status.map(({ name, role }) => [name, role])

it('a removed member is no problem, and an added one is watched', async () => {
  const epoch = { number: 5, voters: [2, 3], joining: 4 }
  const removed = customersAnswer({ id: 1, state: 'gather', next: 9, reason: 'Removed.', epoch })
  const status = await statusOf([removed, ...answersInEpoch(epoch)])
  expect(rolesIn(status)).toEqual([
    ['customers-1', 'removed'],
    ['customers-2', 'voter'],
    ['customers-3', 'voter'],
    ['customers-4', 'joining'],
  ])
  expect([...groupProblems(status)]).toEqual([['customers-4', 'refused']])
})

it('the machine remembers the members when all of its list are gone', async () => {
  const known = customersMembers(5).slice(3)
  const status = await statusOf(answersInEpoch({ number: 9, voters: [4, 5] }), known)
  expect(status.map(({ name }) => name)).toEqual(['customers-4', 'customers-5'])
  expect((await statusOf([], known)).map(({ name }) => name)).toEqual([
    'customers-3',
    'customers-4',
  ])
})
