/** A request has one id, in the response and in the logs of all processes. */
import type { Express } from 'express'
import { describe, expect, it, onTestFinished } from 'vitest'
import { AppError } from '../../common/errors.ts'
import type { HttpServer } from '../http/listen.ts'
import { route } from '../http/route.ts'
import { serveApp } from '../http/testing.ts'
import { createLogger, type LogLevel } from './log.ts'
import { createReplicaClient } from '../rpc/replica-client.ts'
import { createRequestLog } from './request-log.ts'
import {
  type EchoDefinition,
  echoDefinition,
  SECRET,
  type Say,
  startEcho,
} from '../rpc/testing/echo.ts'

type Line = { readonly name: string; readonly requestId?: string; readonly msg: string }

type World = {
  readonly server: HttpServer
  /** The log lines of all processes, in order. */
  readonly lines: Line[]
}

type WorldOptions = {
  readonly say: Say
  readonly level?: LogLevel
  /** The secret of the REST server. */
  readonly secret?: string
  /** Whether the replica has stopped. */
  readonly isGone?: boolean
}

/** A REST server that calls a replica. Both have their own log. */
async function start({ say, level = 'info', secret = SECRET, isGone }: WorldOptions) {
  const lines: Line[] = []
  const limit = { atUnixMs: Date.now() + 60_000 }
  const write = (line: string): void => {
    lines.push(JSON.parse(line))
    // The call would be repeated until its deadline. A few repeats show that they add no lines.
    if (line.includes('a replica has failed')) limit.atUnixMs = Date.now() + 200
  }
  const stream = { write }
  const loggerOf = (name: string) => createLogger({ name, level, stream })
  const replica = await startEcho(say, { logger: loggerOf('replica') })
  // A health check must not bring back the one that cannot serve.
  replica.setServing(say !== unavailable)
  if (isGone) await replica.close(0)
  else onTestFinished(() => replica.close(20))
  const client = createReplicaClient<EchoDefinition>({
    members: [{ host: '127.0.0.1', port: replica.port }],
    serviceDefinition: echoDefinition,
    secret,
    group: 'customers',
    logger: loggerOf('rest'),
    // A slow machine must not make the replica look as if it had failed.
    connectMaxMs: 60_000,
    longPollMs: 60_000,
  })
  onTestFinished(() => client.close())
  const ask = route({}, async ({ deadline }) => {
    const shortDeadline = Object.assign(limit, { requestId: deadline.requestId })
    return { body: await client.call('Say', {}, { deadline: shortDeadline, idempotent: true }) }
  })
  const addRoutes = (app: Express): void => {
    app.get('/', ask)
  }
  const server = await serveApp(addRoutes, { requestLog: createRequestLog(loggerOf('rest')) })
  onTestFinished(() => server.close(0))
  const world: World = { server, lines }
  return world
}

const bug: Say = () => Promise.reject(new TypeError('a bug'))
const unavailable: Say = () => Promise.reject(new AppError('UNAVAILABLE'))
/** Without the warning about a 5xx, which depends on how the last attempt has ended. */
const told = (lines: readonly Line[]) =>
  lines.flatMap(({ name, msg }) => (msg === 'cannot answer requests' ? [] : `${name}: ${msg}`))

it.each([{ 'X-Request-Id': 'r-1' }, {}])(
  'the request id is passed on from REST to gRPC and the logs: %o',
  async (headers) => {
    const { server, lines } = await start({ say: bug })
    const response = await fetch(server.url, { headers: headers as Record<string, string> })
    const { requestId } = (await response.json()) as { requestId: string }
    expect(requestId).toBe(response.headers.get('x-request-id'))
    expect(requestId).toMatch('X-Request-Id' in headers ? /^r-1$/ : /^[0-9a-f-]{36}$/)
    expect(lines).toMatchObject([
      { name: 'replica', requestId, err: { type: 'TypeError' } },
      { name: 'rest', requestId, status: 500 },
    ])
  },
)

describe('every line about a request has its id', () => {
  const id = 'r-2'
  async function linesFor(options: WorldOptions): Promise<readonly Line[]> {
    const { server, lines } = await start(options)
    await (await fetch(server.url, { headers: { 'X-Request-Id': id } })).text()
    expect(lines.map(({ requestId }) => requestId)).toEqual(lines.map(() => id))
    return lines
  }

  it('when the call succeeds', async () => {
    const say: Say = async () => ({ text: 'hi' })
    expect(told(await linesFor({ say, level: 'debug' }))).toEqual([
      'replica: call',
      'rest: request',
    ])
    expect(told(await linesFor({ say }))).toEqual([])
  })

  it('when a call fails unexpectedly', async () => {
    expect(told(await linesFor({ say: bug, level: 'warn' }))).toEqual([
      'replica: a bug: a call failed unexpectedly',
    ])
  })

  it('when the replica cannot serve', async () => {
    expect(told(await linesFor({ say: unavailable }))).toEqual([
      'rest: a replica has failed: using the others',
      'rest: request',
    ])
  })

  it('when the replica is gone', async () => {
    expect(told(await linesFor({ say: bug, isGone: true }))).toEqual([
      'rest: a replica has failed: using the others',
      'rest: request',
    ])
  })

  it('when the replica belongs to another cluster', async () => {
    expect(told(await linesFor({ say: bug, secret: 'another secret' }))).toEqual([
      'rest: a replica has failed: using the others',
      'rest: request',
    ])
  })
})
