/** The operators' service and client over real gRPC, with logs that answer as the test says. */
import { describe, expect, it, onTestFinished } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { createRequestLog } from '../../../platform/observability/request-log.ts'
import { RpcClient } from '../../../platform/rpc/client.ts'
import { type RpcServer, startGrpcServer } from '../../../platform/rpc/server.ts'
import { silent as logger } from '../../../platform/testing/log.ts'
import { GroupAdmin } from '../../../replication/operator/client.ts'
import { statusJson } from '../../../replication/operator/report.fixture.ts'
import { groupDefinition, groupService } from '../../../replication/operator/service.ts'
import type { GroupAction, GroupStatus } from '../../../replication/replicated-log.ts'

const secret = 'a secret for this test only'

/** A group of three whose leader the test chooses. */
class FakeGroup {
  leader: number | undefined = 0
  term = 1
  readonly done: { readonly at: number; readonly action: GroupAction }[] = []
  readonly servers: RpcServer[] = []
  /** What member `at` does when it is asked for an action. */
  instead: (at: number, action: GroupAction) => Promise<void> = async (at, action) => {
    this.done.push({ at, action })
  }

  async start(): Promise<void> {
    for (const self of [0, 1, 2]) {
      const log = {
        status: () => JSON.parse(this.#status(self)) as GroupStatus,
        administer: (action: GroupAction) => this.instead(self, action),
      }
      const services = [
        groupService({
          log,
          compareRows: async () => undefined,
          requestLog: createRequestLog(logger),
        }),
      ]
      const server = await startGrpcServer({ host: '127.0.0.1', port: 0, services, secret, logger })
      onTestFinished(() => server.close(0))
      this.servers.push(server)
    }
  }

  /** Holds the real addresses of the servers. */
  #status(self: number): string {
    const { leader, term } = this
    const status = JSON.parse(
      statusJson({ leader, term, seats: [0, 1, 2].map((id) => ({ id })) }, self),
    )
    for (const seat of status.protocolDetails.configuration) seat.port = this.port(seat.id)
    return JSON.stringify(status)
  }

  port(id: number): number {
    return this.servers[id]?.port ?? 0
  }

  operator(ids: readonly number[], otherSecret = secret): GroupAdmin {
    const members = ids.map((id) => ({ host: '127.0.0.1', port: this.port(id) }))
    const operator = new GroupAdmin({ group: 'products', members, secret: otherSecret })
    onTestFinished(() => operator.close())
    return operator
  }
}

async function groupOfThree(): Promise<FakeGroup> {
  const group = new FakeGroup()
  await group.start()
  return group
}

const transfer: GroupAction = { kind: 'transfer', to: undefined }
const within = (ms: number) => ({ atUnixMs: Date.now() + ms })

describe('the operators’ client', () => {
  it('finds members that it was not told about, and asks the leader', async () => {
    const group = await groupOfThree()
    group.leader = 2
    const operator = group.operator([0])
    const answers = await operator.askAll()
    expect(answers.map(({ port }) => port)).toEqual([0, 1, 2].map((id) => group.port(id)))
    await operator.administer(transfer, within(60_000))
    expect(group.done).toEqual([{ at: 2, action: transfer }])
  })

  it('asks the new leader when leadership moves during a call', async () => {
    const group = await groupOfThree()
    const { instead } = group
    group.instead = async (at, action) => {
      if (at === group.leader && at !== 1) {
        group.leader = 1
        group.term += 1
        throw new AppError('UNAVAILABLE', { message: 'member 1 leads', definite: true })
      }
      await instead(at, action)
    }
    await group.operator([0, 1, 2]).administer(transfer, within(60_000))
    expect(group.done).toEqual([{ at: 1, action: transfer }])
  })

  it('returns a refusal at once, and never repeats an action whose outcome is unknown', async () => {
    const group = await groupOfThree()
    let asked = 0
    const failures = [
      new AppError('MEMBERSHIP_REFUSED', { message: 'member 5 is not heard' }),
      new AppError('DEADLINE_EXCEEDED', { definite: false }),
    ]
    group.instead = async () => {
      throw failures[asked++]
    }
    const operator = group.operator([0])
    await expect(operator.administer(transfer, within(60_000))).rejects.toMatchObject({
      code: 'MEMBERSHIP_REFUSED',
      message: 'member 5 is not heard',
    })
    await expect(operator.administer(transfer, within(60_000))).rejects.toMatchObject({
      code: 'DEADLINE_EXCEEDED',
      definite: false,
    })
    expect(asked).toBe(2)
  })

  it('says that there is no leader once its time is up', async () => {
    const group = await groupOfThree()
    group.leader = undefined
    const asking = group.operator([0, 1]).administer(transfer, within(600))
    await expect(asking).rejects.toMatchObject({
      code: 'UNAVAILABLE',
      definite: true,
      message: expect.stringContaining('The group has no leader'),
    })
  })

  it('reports a member that does not answer, and one with another secret', async () => {
    const group = await groupOfThree()
    await group.servers[1]?.close(0)
    const answers = await group.operator([0]).askAll()
    expect(answers.map(({ report }) => report?.self)).toEqual([0, undefined, 2])
    expect(answers[1]?.problem).toMatch(/^connect ECONNREFUSED 127\.0\.0\.1:\d+$/)
    const [refused] = await group.operator([0], 'another secret').askAll()
    expect(refused?.problem).toContain('another CLUSTER_SECRET')
  })

  it('gets an error for an invalid request', async () => {
    const group = await groupOfThree()
    const member = { id: 700 as never, host: 'a', port: 1 }
    const wrong: GroupAction = { kind: 'add', member, learner: false }
    await expect(group.operator([0]).administer(wrong, within(60_000))).rejects.toMatchObject({
      code: 'INVALID_ARGUMENT',
    })
    expect(group.done).toEqual([])
  })
})

it('a member says which addresses it cannot reach', async () => {
  const group = await groupOfThree()
  await group.servers[2]?.close(0)
  const client = new RpcClient(
    { host: '127.0.0.1', port: group.port(0) },
    { group: 'products', secret },
  )
  onTestFinished(() => client.close())
  const addresses = [1, 2].map((id) => ({ host: '127.0.0.1', port: group.port(id) }))
  const { CheckConnections } = groupDefinition()
  expect(await client.call(CheckConnections, { addresses }, within(60_000))).toEqual({
    problems: ['', `connect ECONNREFUSED 127.0.0.1:${group.port(2)}`],
  })
})
