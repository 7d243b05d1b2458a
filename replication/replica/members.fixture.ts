/** Replicas with made-up logs, and their clients, over real gRPC. */
import { join } from 'node:path'
import type { TestContext } from 'vitest'
import { AppError } from '../../common/errors.ts'
import type { Member } from '../../common/host-port.ts'
import { memberId } from '../../common/member.ts'
import { createRequestLog } from '../../platform/observability/request-log.ts'
import { knownMembers } from '../../platform/rpc/members/known-members.ts'
import { createReplicaClient } from '../../platform/rpc/replica-client.ts'
import { startGrpcServer } from '../../platform/rpc/server.ts'
import { type EchoDefinition, echoDefinition, SECRET } from '../../platform/rpc/testing/echo.ts'
import { unary } from '../../platform/rpc/unary.ts'
import { silent as logger } from '../../platform/testing/log.ts'
import { until } from '../../platform/until.ts'
import { systemClock } from '../driver/timers.ts'
import { availabilityService } from './availability.ts'
import { tellMembers } from './members.ts'

const secret = SECRET
export const clock = {
  ...systemClock,
  every: (_: number, poll: () => void) => systemClock.every(50, poll),
}
const requestLog = createRequestLog(logger)

export type Replica = {
  readonly member: Member
  seats: readonly (Member & { readonly role: string })[] | undefined
  /** Without one it still calls itself available, as it does just after it was cut off. */
  hasMajority: boolean
  identity: string | undefined
  barriers: number
  calls: number
  questions: number
  stop(): Promise<void>
}

/** Each test has a folder of its own in `folder`. */
export function worldIn(folder: string, { task, onTestFinished }: TestContext) {
  const dataDir = join(folder, task.id)
  const onMachine = (configured: readonly Member[]) => ({
    groupName: 'products',
    configured,
    dataDir,
    secret,
  })

  async function start(id: number, { groupName = 'products', isShared = false, port = 0 } = {}) {
    const state = {
      seats: (isShared ? undefined : []) as Replica['seats'],
      identity: undefined as string | undefined,
      hasMajority: false,
      barriers: 0,
      calls: 0,
      questions: 0,
    }
    const barrier = async (): Promise<void> => {
      state.barriers += 1
      if (!state.hasMajority) throw new AppError('UNAVAILABLE')
    }
    const status = () =>
      ({
        self: id,
        protocolDetails: { configuration: state.seats, identity: state.identity },
      }) as never
    const report = () => ({ state: 'AVAILABLE', reason: '', appliedIndex: 0 }) as const
    const group = { ...onMachine([]), groupName, dataDir: join(dataDir, `machine-${id}`) }
    const log = { status, barrier }
    const teller = tellMembers({ group, log, availability: { report }, clock, logger })
    const tell = (tag: string) => {
      state.questions += 1
      return teller.tell(tag)
    }
    const say = async () => {
      state.calls += 1
      await barrier()
      return { heardBy: String(id) }
    }
    const implementation = { Say: unary(say, { requestLog }) }
    const services = [
      { definition: { Say: echoDefinition.Say }, implementation, callers: [] },
      availabilityService({ report }, { tell }, requestLog),
    ]
    const server = await startGrpcServer({
      host: '127.0.0.1',
      port,
      services,
      secret,
      logger,
      identity: () => state.identity,
    })
    server.setServing(true)
    const stop = async (): Promise<void> => {
      await server.close(0)
      teller.stop()
    }
    onTestFinished(stop)
    const member = { id: memberId(id), host: '127.0.0.1', port: server.port }
    return Object.assign(state, { member, stop, group })
  }

  function connect(members: readonly Member[], at = dataDir, log = logger) {
    const options = { members, dataDir: at, group: 'products', secret, logger: log }
    const client = createReplicaClient<EchoDefinition>({
      ...options,
      serviceDefinition: echoDefinition,
    })
    onTestFinished(() => client.close())
    const say = async (withinMs = 30_000): Promise<string> => {
      const deadline = { atUnixMs: Date.now() + withinMs }
      return (await client.call('Say', {}, { deadline, idempotent: true })).heardBy
    }
    return { say, close: client.close }
  }

  const hasLearnt = (configured: readonly Member[], replicas: readonly Replica[]) =>
    until(() => {
      const known = knownMembers(onMachine(configured))
      return JSON.stringify(known) === JSON.stringify(replicas.map(({ member }) => member))
    })
  return { start, connect, hasLearnt, onMachine, dataDir }
}

export function form(voters: readonly Replica[], joining: readonly Replica[] = []): void {
  const seats = [
    ...joining.map(({ member }) => ({ ...member, role: 'joining' })),
    ...voters.map(({ member }) => ({ ...member, role: 'voter' })),
  ]
  for (const voter of voters) Object.assign(voter, { seats, hasMajority: true })
}
