/** Requests with something new meet replicas of different versions, over real sockets. */
import type { ServiceDefinition } from '@grpc/grpc-js'
import { pino } from 'pino'
import { describe, expect, it, onTestFinished } from 'vitest'
import { z } from 'zod'
import { type Deadline, unlessUpgrading } from '../../common/deadline.ts'
import { awaitsUpgrade, succeed } from '../../common/errors.ts'
import { createRequestLog } from '../../platform/observability/request-log.ts'
import { RpcClient } from '../../platform/rpc/client.ts'
import { startGrpcServer } from '../../platform/rpc/server.ts'
import { withSince } from '../../platform/rpc/since.ts'
import { echoDefinition, SECRET as secret } from '../../platform/rpc/testing/echo.ts'
import { silent } from '../../platform/testing/log.ts'
import { until } from '../../platform/until.ts'
import { declarersFor } from './declarations.ts'
import { createGroupClient } from './group-client.ts'
import { serviceOf } from './handlers.ts'

const { command, query } = declarersFor<undefined>()
const { Say, Stop } = echoDefinition

/** Version 25 adds the field `number` to both rpcs. `Say` is a query, and `Stop` a command. */
const needs = ({ number }: { readonly number?: number }): number => (number ? 25 : 0)
const newer = withSince(echoDefinition, { Say: needs, Stop: needs })

const refusal = {
  code: 'UNAVAILABLE',
  definite: true,
  message: awaitsUpgrade().message,
  details: { awaitsUpgrade: true },
}
const patient = (): Deadline => ({ atUnixMs: Date.now() + 30_000 })
const hurried = () => ({ deadline: unlessUpgrading(patient()) })

/**
 * Without `version` it behaves like an older program: it serves only plain paths, and drops `number`.
 * `ran` has the fields of each query that it has answered and each command that it has ordered.
 */
async function startReplica({
  version,
  rpcs = ['Say', 'Stop'],
  known = version === undefined ? echoDefinition : newer,
}: {
  version?: number
  rpcs?: string[]
  known?: ServiceDefinition
} = {}) {
  const state = { version: version ?? 24, asked: 0, ran: [] as object[] }
  const groupVersion = (): number => {
    state.asked += 1
    return state.version
  }
  const run = (fields: object): object => {
    state.ran.push(fields)
    return {}
  }
  const common = {
    callers: [],
    shape: z.object({ text: z.string(), ...(version !== undefined && { number: z.number() }) }),
  }
  const calls: Record<string, object> = {
    Say: query({ ...common, answer: async (fields) => run(fields) }),
    Stop: command('stop', {
      ...common,
      apply: async () => succeed({}),
      reply: () => ({}),
    }),
  }
  const replica = {
    log: {
      barrier: async () => {},
      submit: async ({ body }: { body: object }) => ({ outcome: succeed(run(body)) }),
    },
    reads: { pool: { waitingCount: 0 } },
    databaseWatch: { answer: (work: () => Promise<unknown>) => work() },
    requestLog: createRequestLog(silent),
    groupTimeMs: () => 1,
    groupVersion,
  }
  const service = serviceOf(
    Object.fromEntries(Object.entries(known).filter(([name]) => rpcs.includes(name))),
    Object.fromEntries(rpcs.map((name) => [name.toLowerCase(), calls[name]])) as never,
    { replica: replica as never, context: undefined },
  )
  const host = '127.0.0.1'
  const options = { host, port: 0, services: [service], secret, logger: silent }
  const server = await startGrpcServer({
    ...options,
    ...(version !== undefined && { groupVersion }),
  })
  onTestFinished(() => server.close(20))
  return Object.assign(state, { member: { host, port: server.port } })
}

type Replica = Awaited<ReturnType<typeof startReplica>>

/** It prefers the first replica. `warnings` would tell of one that it takes for down. */
function connect(...replicas: readonly Replica[]) {
  const warnings: string[] = []
  const logger = pino({ level: 'warn' }, { write: (line) => warnings.push(line) })
  const members = replicas.map(({ member }) => member)
  const client = createGroupClient(newer, { members, secret, logger, group: 'products' })
  onTestFinished(() => client.close())
  return { client, warnings }
}

const context = { requestId: 'r' }
const [plain, withNew] = [
  { context, text: 'a' },
  { context, text: 'a', number: 7 },
]

describe.each(['say', 'stop'] as const)('a request to %s', (rpc) => {
  it('runs nowhere before the upgrade if it has a new field, and others go on', async () => {
    const [old, upgraded] = [await startReplica(), await startReplica({ version: 24 })]
    const { client, warnings } = connect(old, upgraded)
    await expect(client[rpc](withNew, hurried())).rejects.toMatchObject(refusal)
    expect([old.ran, upgraded.ran]).toEqual([[], []])
    await client[rpc](plain, hurried())
    expect([old.ran.length, upgraded.ran.length, warnings]).toEqual([1, 0, []])
  })

  it('waits for the upgrade, and then runs with the field', async () => {
    const replica = await startReplica({ version: 24 })
    const answered = connect(replica).client[rpc](withNew, { deadline: patient() })
    await until(() => replica.asked >= 2)
    expect(replica.ran).toEqual([])
    replica.version = 25
    await answered
    expect(replica.ran).toMatchObject([{ text: 'a', number: 7 }])
  })

  it('passes over a replica that lags, and runs in a later version, too', async () => {
    const [behind, later] = [
      await startReplica({ version: 24 }),
      await startReplica({ version: 26 }),
    ]
    await connect(behind, later).client[rpc](withNew, hurried())
    expect([behind.ran, later.ran]).toMatchObject([[], [{ number: 7 }]])
  })

  it('runs at a later release, which no longer lists the field in `since`', async () => {
    const later = await startReplica({ version: 31, known: echoDefinition })
    await connect(later).client[rpc](withNew, hurried())
    expect(later.ran).toMatchObject([{ number: 7 }])
  })

  it('is refused before the upgrade if a generated client sends it, too', async () => {
    const replica = await startReplica({ version: 24 })
    const client = new RpcClient(replica.member, { group: 'products', secret })
    onTestFinished(() => client.close())
    const send = () => client.call(rpc === 'say' ? Say : Stop, withNew, patient())
    await expect(send()).rejects.toMatchObject(refusal)
    replica.version = 25
    await send()
    expect(replica.ran).toMatchObject([{ number: 7 }])
  })
})

it('a replica that lacks an rpc gives the same error, and does not count as down', async () => {
  const old = await startReplica({ rpcs: ['Say'] })
  const { client, warnings } = connect(old)
  await expect(client.stop(plain, hurried())).rejects.toMatchObject(refusal)
  await client.say(plain, hurried())
  expect([old.ran, warnings]).toEqual([[{ text: 'a' }], []])
})
