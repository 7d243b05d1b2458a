/** The commands against a group that answers from a script. Its members run on other machines. */
import { afterEach, expect, it, vi } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { memberId } from '../../../common/member.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import {
  answersInEpoch,
  customersAnswer,
  customersMembers,
} from '../../../replication/operator/report.fixture.ts'
import type { MemberAnswer } from '../../../replication/operator/report.ts'
import { sequencerGroupStatus } from '../../../replication/operator/sequencer-status.ts'
import type { Cluster } from '../cluster.ts'
import { ClusterDirectory } from '../directory.ts'
import { addMember, type Changing, removeMember, replaceMember } from './change-members.ts'

const configured = customersMembers(3)
const fourth = { id: memberId(3), host: '127.0.0.1', port: 6095 }
const three = answersInEpoch({ number: 0, voters: [0, 1, 2] })
const four = answersInEpoch({ number: 2, voters: [0, 1, 2, 3] })
const newProcess = customersAnswer({ id: 3, state: 'gather', reason: 'Not added.' })
const joining = [...answersInEpoch({ number: 1, voters: [0, 1, 2], joining: 3 }), newProcess]

afterEach(() => vi.restoreAllMocks())

type Script = {
  readonly before: MemberAnswer[]
  /** What the members answer after a request, or after some looks if none comes. */
  readonly after?: MemberAnswer[]
  readonly failure?: AppError
  readonly wait?: boolean
}

async function run(script: Script, command: (changing: Changing) => Promise<number>) {
  const { before, after = before, failure, wait = true } = script
  let [requests, looks] = [0, 0]
  const askAll = async () => (requests > 0 || looks > 2 ? after : before)
  const administer = async (): Promise<void> => {
    requests += 1
    if (failure !== undefined) throw failure
  }
  const look = async () => {
    looks += 1
    return sequencerGroupStatus({ answers: await askAll(), configured, nowUnixMs: 0 })
  }
  const printed = vi.spyOn(process.stderr, 'write').mockClear().mockReturnValue(true)
  const status = await command({
    cluster: { directory: new ClusterDirectory(temporaryFolder()) } as Cluster,
    replicas: { kind: 'customers', name: 'customers', members: configured },
    group: { operator: { askAll, administer, addAddress: () => {} }, look, close: () => {} },
    waiting: { wait, timeoutMs: after === before ? 0 : 60_000 },
  })
  return { status, requests, said: printed.mock.calls.join('') }
}

const add = (changing: Changing) => addMember(changing, fourth, { learner: false })
const remove = (changing: Changing) => removeMember(changing, memberId(2), { purge: false })
const move = (changing: Changing) => replaceMember(changing, fourth.id, fourth)
const saying = (text: string) => ({ said: expect.stringContaining(text) })

it('a member that runs elsewhere is added, and one that does not is explained', async () => {
  expect(await run({ before: [...three, newProcess], after: four }, add)).toEqual({
    status: 0,
    requests: 1,
    ...saying('member 3 is a voter'),
  })
  expect(await run({ before: three }, add)).toEqual({
    status: 1,
    requests: 0,
    ...saying('CUSTOMER_DBS=0-127.0.0.1:6080,1-127.0.0.1:6085,2-127.0.0.1:6090,3-127.0.0.1:6095'),
  })
})

it.each([add, move])('a repeated command waits for the member that is joining', async (command) => {
  const finished = { status: 0, requests: 0, ...saying('member 3 is a voter') }
  expect(await run({ before: joining, after: four }, command)).toEqual(finished)
  expect(await run({ before: joining }, command)).toMatchObject({ status: 7, requests: 0 })
})

it('a change that is finished is not made again', async () => {
  expect(await run({ before: four }, add)).toMatchObject({ status: 5, requests: 0 })
  expect(await run({ before: four }, move)).toMatchObject({ status: 0, requests: 0 })
})

it('a request whose answer is lost is looked for in the group', async () => {
  const failure = new AppError('DEADLINE_EXCEEDED', { definite: false })
  const script = { before: [...three, newProcess], after: joining, failure, wait: false }
  expect(await run(script, add)).toEqual({ status: 0, requests: 1, ...saying('has agreed.') })
})

it('a removed member is stopped only once the others have a view, even with --no-wait', async () => {
  const after = answersInEpoch({ number: 1, voters: [0, 1] })
  const stop = 'Stop customers-2 on its machine'
  expect(await run({ before: three, after, wait: false }, remove)).toMatchObject(saying(stop))
  const incomplete = await run({ before: after.slice(0, 1), wait: false }, remove)
  expect(incomplete.status).toBe(7)
  expect(incomplete.said).not.toContain(stop)
})

it('a member that does not run keeps its vote', async () => {
  const silent = { ...newProcess, port: 6090, report: undefined, problem: 'refused' }
  const replace = (changing: Changing) => replaceMember(changing, memberId(2), undefined)
  expect(await run({ before: [...three.slice(0, 2), silent] }, replace)).toEqual({
    status: 1,
    requests: 0,
    ...saying('must run with an empty disk'),
  })
})
