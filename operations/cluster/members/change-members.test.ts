/** These follow from single looks at the group, which a busy machine would make unreliable. */
import { afterEach, expect, it, vi } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { memberId } from '../../../common/member.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { raftGroupStatus } from '../../../replication/operator/raft-status.ts'
import {
  answerOf,
  configuredMembers,
  reportOf,
} from '../../../replication/operator/report.fixture.ts'
import type { GroupAction } from '../../../replication/replicated-log.ts'
import { ClusterDirectory } from '../directory.ts'
import { addMember, type Changing, replaceMember } from './change-members.ts'
import { change } from './request-change.ts'

const ids = [0, 1, 2]
const configured = configuredMembers(ids)
const healthy = { leader: 0, seats: ids.map((id) => ({ id })) }
const answers = ids.map((id) => answerOf(id, reportOf(healthy, id)))

/** It has no connection, so a request to the group would throw. */
const changing = {
  replicas: { kind: 'products', name: 'products', members: configured },
  group: { look: async () => raftGroupStatus(answers, configured) },
} as unknown as Changing

afterEach(() => vi.restoreAllMocks())

async function run(command: () => Promise<number>) {
  const printed = vi.spyOn(process.stderr, 'write').mockClear().mockReturnValue(true)
  return { status: await command(), stderr: printed.mock.calls.join('') }
}

it('a member is not added twice', async () => {
  const member = { id: memberId(1), host: '::1', port: 9 }
  expect(await run(() => addMember(changing, member, { learner: false }))).toEqual({
    status: 5,
    stderr: expect.stringContaining('Member 1 already belongs to the group'),
  })
})

it.each([0, 1])('the healthy member %i is not replaced', async (id) => {
  expect(await run(() => replaceMember(changing, memberId(id), undefined))).toEqual({
    status: 1,
    stderr: expect.stringContaining(`Member ${id} is healthy`),
  })
})

it('an unknown member has the same exit code if only the group finds that', async () => {
  const message = 'There is no member 77 in this group.'
  const details = { unknownMember: true }
  const administer = () => Promise.reject(new AppError('MEMBERSHIP_REFUSED', { message, details }))
  const group = { ...changing.group, operator: { administer } } as unknown as Changing['group']
  const removal = { kind: 'remove', id: memberId(77) } as const
  const remove = async () => (await change(group, removal, { wait: false, timeoutMs: 0 })).exitCode
  expect(await run(remove)).toEqual({ status: 4, stderr: expect.stringContaining(message) })
})

/** Member 0 moves to another machine, while its process still runs at the old address. */
async function move(begin: 'leading' | 'moved') {
  const address = { host: '10.0.0.9', port: 6180 }
  const actions: GroupAction['kind'][] = []
  let [leader, isMoved] = begin === 'leading' ? [0, false] : [1, true]
  const askAll = async () => {
    const group = { ...healthy, leader, outsiders: leader === 0 ? [] : [0] }
    const all = ids.map((id) => answerOf(id, reportOf(group, id)))
    all.push({ ...answerOf(0, reportOf({ ...group, leader: 1 }, 0)), ...address })
    for (const { report } of isMoved ? all : []) {
      Object.assign(report?.protocolDetails.configuration?.[0] ?? {}, address)
    }
    return all
  }
  const administer = async ({ kind }: GroupAction) => {
    actions.push(kind)
    if (kind === 'transfer') leader = 1
    else isMoved = true
  }
  const moving = {
    ...changing,
    cluster: { directory: new ClusterDirectory(temporaryFolder()) },
    group: {
      operator: { askAll, administer, addAddress: () => {} },
      look: async () => raftGroupStatus(await askAll(), configured),
    },
    waiting: { wait: false, timeoutMs: 60_000 },
  } as unknown as Changing
  const { status } = await run(() => replaceMember(moving, memberId(0), address))
  return { status, actions }
}

it('a leader hands over before it moves', async () => {
  expect(await move('leading')).toEqual({ status: 0, actions: ['transfer', 'replace'] })
})

it('a repeated move does not give the seat to the process that was left behind', async () => {
  expect(await move('moved')).toEqual({ status: 0, actions: [] })
})
