import { createServer } from 'node:net'
import { type Client, Metadata, type ServiceError, status } from '@grpc/grpc-js'
import { service as health } from 'grpc-health-check'
import descriptor from 'protobufjs/ext/descriptor/index.js'
import { describe, expect, it, onTestFinished } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { secretFor } from '../secrets/cluster-secret.ts'
import { listenLocally } from '../testing/listen.ts'
import { CallStream } from './call-stream.ts'
import { createClient } from './channel.ts'
import { errorFromStatus } from './errors.ts'
import type { RpcServer } from './server.ts'
import { echoDefinition, SECRET, type Say, startEcho } from './testing/echo.ts'
import { reflect } from './testing/reflect.ts'

async function start(say: Say): Promise<{ server: RpcServer; client: Client }> {
  const server = await startEcho(say)
  onTestFinished(() => server.close(50))
  return { server, client: connect(server.port) }
}

/** `secret`: what the caller knows. */
function connect(port: number, secret = SECRET, group = 'customers'): Client {
  const client = createClient({ host: '127.0.0.1', port }, { secret, group })
  onTestFinished(() => client.close())
  return client
}

type AnyMethod = (typeof echoDefinition)['Say']

function call(client: Client, method: AnyMethod, request: object) {
  return new Promise<unknown>((resolve, reject) => {
    client.makeUnaryRequest(
      method.path,
      method.requestSerialize as (value: object) => Buffer,
      method.responseDeserialize,
      request,
      new Metadata(),
      { deadline: Date.now() + 5_000 },
      (error, reply) => (error === null ? resolve(reply) : reject(error)),
    )
  })
}

const { Say: say, Chat: chat } = echoDefinition
const repeat: Say = async (request) => ({ text: request.text })

describe('authorization', () => {
  const callers = {
    'the operator': SECRET,
    'a role that may call the service': secretFor('buyers', SECRET),
  }
  it.each(Object.entries(callers))('accepts %s', async (_, secret) => {
    const { server } = await start(repeat)
    const answer = await call(connect(server.port, secret), say, { text: 'hi' })
    expect(answer).toEqual({ text: 'hi', heardBy: '', tags: [] })
  })

  it('makes callers tell nothing to a replica of another group', async () => {
    const server = await startEcho(repeat, { secret: secretFor('products', SECRET) })
    onTestFinished(() => server.close(50))
    const buyers = secretFor('buyers', SECRET)
    const asking = (group: string) => call(connect(server.port, buyers, group), say, { text: 'hi' })
    await expect(asking('products')).resolves.toMatchObject({ text: 'hi' })
    await expect(asking('customers')).rejects.toMatchObject({ code: status.UNAVAILABLE })
  })

  it('refuses other roles, also on a shared stream', async () => {
    let reached = false
    const { server } = await start(async () => {
      reached = true
      return {}
    })
    const client = connect(server.port, secretFor('sellers', SECRET))
    const refused = { code: status.PERMISSION_DENIED }
    await expect(call(client, say, {})).rejects.toMatchObject(refused)
    const stream = client.makeBidiStreamRequest(
      chat.path,
      chat.requestSerialize,
      chat.responseDeserialize,
      new Metadata(),
    )
    const error = await new Promise<ServiceError>((resolve) => stream.on('error', resolve))
    expect(error).toMatchObject(refused)
    const shared = new CallStream(client)
    onTestFinished(() => shared.close())
    const outcome = await shared.call(say as never, {}, { atUnixMs: Date.now() + 5_000 })
    expect(outcome).toMatchObject({ kind: 'refused', error: { code: 'FORBIDDEN' } })
    expect(reached).toBe(false)
  })

  it('lets operators alone call their methods', async () => {
    const { server } = await start(repeat)
    const client = connect(server.port, secretFor('buyers', SECRET))
    const shared = new CallStream(client)
    onTestFinished(() => shared.close())
    const within = { atUnixMs: Date.now() + 5_000 }
    const outcome = await shared.call(echoDefinition.Stop as never, {}, within)
    expect(outcome).toMatchObject({ kind: 'refused', error: { code: 'FORBIDDEN' } })
    expect(await call(connect(server.port), echoDefinition.Stop, {})).toMatchObject({})
  })

  it('refuses callers of another cluster', async () => {
    const { server } = await start(repeat)
    const stranger = connect(server.port, 'the secret of another cluster')
    await expect(call(stranger, say, {})).rejects.toMatchObject({ code: status.UNAVAILABLE })
  })
})

describe('a client', () => {
  /** What somebody receives who has taken the port of a replica. */
  async function receivedBy(port: number, heard: () => number): Promise<void> {
    const client = connect(port)
    await expect(call(client, say, { text: 'a password' })).rejects.toMatchObject({
      code: status.UNAVAILABLE,
    })
    expect(heard()).toBe(0)
  }

  it('tells nothing to a process without the secret', async () => {
    const received: Buffer[] = []
    const thief = createServer((socket) => {
      socket.on('error', () => undefined)
      socket.on('data', (bytes: Buffer) => {
        received.push(bytes)
        // What an unencrypted gRPC server would say first.
        socket.write(Buffer.from('000000040000000000', 'hex'))
      })
    })
    const port = await listenLocally(thief)
    onTestFinished(() => void thief.close())
    await receivedBy(port, () => received.filter((bytes) => bytes.includes('Say')).length)
    expect(received.length).toBeGreaterThan(0)
  })

  it('tells nothing to a seller server that poses as a replica', async () => {
    let calls = 0
    const count: Say = async () => {
      calls += 1
      return {}
    }
    const thief = await startEcho(count, { secret: secretFor('sellers', SECRET) })
    onTestFinished(() => thief.close(0))
    await receivedBy(thief.port, () => calls)
  })
})

describe('health', () => {
  it('can be asked for by every role, and is what was set', async () => {
    const { server } = await start(repeat)
    const client = connect(server.port, secretFor('payment', SECRET))
    const check = health.Check as unknown as AnyMethod
    const ask = () => call(client, check, { service: 'agora.echo.v1.Echo' })
    expect(await ask()).toMatchObject({ status: 'NOT_SERVING' })
    server.setServing(true)
    expect(await ask()).toMatchObject({ status: 'SERVING' })
  })
})

describe('unary', () => {
  it('transfers an AppError completely', async () => {
    const { client } = await start(async () => {
      throw new AppError('OUT_OF_STOCK', {
        message: 'Only 2 of “Tee ☕” are left',
        definite: true,
        fields: [{ path: 'quantity', message: 'too many' }],
        details: { lines: [{ itemId: '3-1', available: 2 }] },
      })
    })
    const error = await call(client, say, {}).catch((e: ServiceError) => e)
    expect((error as ServiceError).code).toBe(status.FAILED_PRECONDITION)
    expect(errorFromStatus(error as ServiceError)).toMatchObject({
      code: 'OUT_OF_STOCK',
      message: 'Only 2 of “Tee ☕” are left',
      definite: true,
      fields: [{ path: 'quantity', message: 'too many' }],
      details: { lines: [{ itemId: '3-1', available: 2 }] },
    })
  })

  it('turns a bug into an indefinite INTERNAL without its message', async () => {
    const { client } = await start(() => {
      throw new TypeError('password is hunter2')
    })
    const error = (await call(client, say, {}).catch((e) => e)) as ServiceError
    expect(error.code).toBe(status.INTERNAL)
    expect(error.details).not.toContain('hunter2')
    expect(errorFromStatus(error)).toMatchObject({ code: 'INTERNAL', definite: false })
  })

  it('leaves out details that are too large', async () => {
    const { client } = await start(async () => {
      throw new AppError('PRICE_CHANGED', { definite: true, details: { big: 'x'.repeat(50_000) } })
    })
    const error = (await call(client, say, {}).catch((e) => e)) as ServiceError
    expect(errorFromStatus(error)).toMatchObject({ code: 'PRICE_CHANGED', definite: true })
  })

  it("passes on the caller's deadline", async () => {
    let left = 0
    const { client } = await start(async (_, { deadline }) => {
      left = deadline.atUnixMs - Date.now()
      return {}
    })
    const startedAtMs = Date.now()
    await call(client, say, {})
    expect(left).toBeGreaterThan(4_950 - (Date.now() - startedAtMs))
    expect(left).toBeLessThanOrEqual(5_050)
  })
})

it('names the address when it is in use', async () => {
  const { server } = await start(repeat)
  await expect(startEcho(repeat, { port: server.port })).rejects.toThrow(`127.0.0.1:${server.port}`)
})

it.each(['v1', 'v1alpha'])('reflection %s lists the services', async (version) => {
  const { client } = await start(repeat)
  const reply = await reflect(client, version, { listServices: '*' })
  expect(reply.listServicesResponse.service).toContainEqual({ name: 'agora.echo.v1.Echo' })
})

it('reflection describes imports and maps as protoc would', async () => {
  const { client } = await start(repeat)
  const reply = await reflect(client, 'v1', { fileContainingSymbol: 'agora.echo.v1.Echo' })
  const files = (reply.fileDescriptorResponse.fileDescriptorProto as Buffer[]).map((bytes) =>
    descriptor.FileDescriptorProto.decode(bytes),
  )
  expect(files).toMatchObject([
    { package: 'agora.echo.v1', dependency: ['agora.proto'] },
    { name: 'agora.proto', dependency: [] },
  ])
  expect(files[0]).toHaveProperty('messageType.2.nestedType.0.name', 'DetailsEntry')
})
