/** What the client of a group does with its calls in an outage. */
import { afterEach, expect, it } from 'vitest'
import { type Deadline, unlessOutage } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { createRequestLog } from '../../observability/request-log.ts'
import { silent } from '../../testing/log.ts'
import { firstPort } from '../../testing/ports.ts'
import { eventually, until } from '../../until.ts'
import { createReplicaClient } from '../replica-client.ts'
import { startGrpcServer } from '../server.ts'
import { type EchoDefinition, echoDefinition, SECRET } from '../testing/echo.ts'
import { unary } from '../unary.ts'
import { availabilityDefinition } from './ask.ts'

const closing: (() => Promise<void> | void)[] = []
afterEach(async () => {
  for (const close of closing.splice(0).reverse()) await close()
})

/** Without a majority, it answers only the text `older`. If it is silent, it answers nothing. */
async function startReplica(name: string, appliedIndex: number, { isSilent = false } = {}) {
  const replica = { port: 0, hasMajority: false, calls: [] as string[] }
  const options = { requestLog: createRequestLog(silent) }
  const never = new Promise<never>(() => undefined)
  const Say = unary(async ({ text }: { text: string }) => {
    replica.calls.push(text)
    if (isSilent) await never
    if (replica.hasMajority || text === 'older') return { heardBy: name }
    throw new AppError('UNAVAILABLE')
  }, options)
  const Ask = unary(async () => {
    if (isSilent) await never
    return { state: replica.hasMajority ? 'AVAILABLE' : 'OUTAGE', reason: 'Too few', appliedIndex }
  }, options)
  const services = [
    { definition: { Say: echoDefinition.Say }, implementation: { Say }, callers: [] },
    { definition: availabilityDefinition(), implementation: { Ask }, callers: [] },
  ]
  const address = { host: '127.0.0.1', port: 0 }
  const server = await startGrpcServer({ ...address, services, secret: SECRET, logger: silent })
  server.setServing(true)
  closing.push(() => server.close(0))
  return Object.assign(replica, { port: server.port })
}

function connect(ports: readonly number[]) {
  const client = createReplicaClient<EchoDefinition>({
    members: ports.map((port) => ({ host: '127.0.0.1', port })),
    serviceDefinition: echoDefinition,
    secret: SECRET,
    group: 'customers',
    logger: silent,
    attemptTimeoutMs: 600_000,
  })
  closing.push(() => client.close())
  const say = (text: string, deadline: Deadline = unlessOutage(late())) =>
    client.call('Say', { text }, { deadline, idempotent: true })
  return Object.assign(say, { sinceServedMs: client.sinceServedMs })
}

/** No test lives to see it. */
const late = (): Deadline => ({ atUnixMs: Date.now() + 3_600_000 })
const outage = { code: 'UNAVAILABLE', message: 'Too few', details: { outage: true } }
/** Nothing listens there. */
const closedPort = firstPort

it('fails the first call, sends no further ones, and works again after the outage', async () => {
  const survivor = await startReplica('a', 1)
  const say = connect([closedPort, survivor.port, closedPort])
  await expect(say('first')).rejects.toMatchObject({ ...outage, definite: true })
  await expect(say('second')).rejects.toMatchObject({ ...outage, definite: true })
  expect(survivor.calls).not.toContain('second')

  const patient = say('patient', late())
  await until(() => survivor.calls.includes('patient'), 'a call without the wish goes on trying')
  expect(say.sinceServedMs()).toBe(Number.POSITIVE_INFINITY)
  survivor.hasMajority = true
  expect(await patient).toMatchObject({ heardBy: 'a' })
  expect(say.sinceServedMs()).toBeLessThan(Number.POSITIVE_INFINITY)
  await eventually(async () => expect(await say('third')).toMatchObject({ heardBy: 'a' }))
})

it('ends a call that waits at a silent replica, and sends older reads to the newest data', async () => {
  const hanging = await startReplica('silent', 9, { isSilent: true })
  const [behind, newest] = [await startReplica('behind', 1), await startReplica('newest', 2)]
  const say = connect([hanging.port, behind.port, newest.port])
  await expect(say('write')).rejects.toMatchObject({ ...outage, definite: false })

  const older = { maxAgeMs: 1_000, onAge: () => undefined, onMissing: () => undefined }
  const deadline = unlessOutage({ ...late(), older })
  await eventually(async () => {
    expect(await say('older', deadline)).toMatchObject({ heardBy: 'newest' })
  })
  await expect(say('too old', deadline)).rejects.toMatchObject(outage)
  expect(hanging.calls.filter((text) => text !== 'write')).toEqual([])
  expect(newest.calls.filter((text) => text === 'too old')).toHaveLength(1)
})
