import { createServer } from 'node:net'
import type { MethodDefinition } from '@grpc/grpc-js'
import { describe, expect, it, onTestFinished } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { listenLocally } from '../testing/listen.ts'
import { CallStream } from './call-stream.ts'
import { createClient, MESSAGE_MAX_BYTES } from './channel.ts'
import type { RpcServer } from './server.ts'
import { echoDefinition, SECRET, type Say, startEcho } from './testing/echo.ts'

async function serve(say: Say, port = 0): Promise<RpcServer> {
  const server = await startEcho(say, { port })
  onTestFinished(() => server.close(20))
  return server
}

function connect(port: number) {
  const replica = { secret: SECRET, group: 'test' }
  const client = createClient({ host: '127.0.0.1', port }, replica, {
    'grpc.initial_reconnect_backoff_ms': 20,
    'grpc.max_reconnect_backoff_ms': 20,
    // A server that stops must end its connections itself.
    'grpc.keepalive_time_ms': 3_600_000,
  })
  const stream = new CallStream(client)
  onTestFinished(() => {
    stream.close()
    client.close()
  })
  const say = (text: string, withinMs = 60_000, method: object = echoDefinition.Say) =>
    stream.call(
      method as MethodDefinition<unknown, unknown>,
      { text },
      { atUnixMs: Date.now() + withinMs, requestId: 'req-1' },
    )
  return { stream, say }
}

/** Answers each text when the test says so. */
function waitingRoom() {
  const doors = new Map<string, () => void>()
  const say: Say = ({ text }) =>
    new Promise((resolve) => doors.set(text, () => resolve({ heardBy: text })))
  const arrived = (text: string) => expect.poll(() => doors.has(text)).toBe(true)
  return { say, arrived, answer: (text: string) => doors.get(text)?.() }
}

const reply = (heardBy: string) => ({ kind: 'reply', reply: { heardBy } })

describe('calls on one stream', () => {
  it('run concurrently, and each gets its own answer', async () => {
    const room = waitingRoom()
    const { say } = connect((await serve(room.say)).port)
    const [first, second] = [say('first'), say('second')]
    await Promise.all([room.arrived('first'), room.arrived('second')])
    room.answer('second')
    expect(await second).toMatchObject(reply('second'))
    room.answer('first')
    expect(await first).toMatchObject(reply('first'))
  })

  it('carry the request id and the time left', async () => {
    const server = await serve(async (_, { deadline }) => ({
      text: deadline.requestId,
      heardBy: String(deadline.atUnixMs - Date.now()),
    }))
    const outcome = await connect(server.port).say('', 60_000)
    if (outcome.kind !== 'reply') throw new Error(outcome.kind)
    const { text, heardBy } = outcome.reply as { text: string; heardBy: string }
    expect(text).toBe('req-1')
    expect(Number(heardBy)).toBeGreaterThan(0)
    expect(Number(heardBy)).toBeLessThanOrEqual(60_000)
  })

  it('return the complete error of the service', async () => {
    const said = new AppError('OUT_OF_STOCK', {
      message: 'Only 2 of “Tee ☕” are left',
      details: { lines: [{ itemId: '3-1', available: 2 }] },
    })
    const { say } = connect((await serve(() => Promise.reject(said))).port)
    const { code, message, definite, details } = said
    expect(await say('')).toMatchObject({
      kind: 'refused',
      error: { code, message, definite, details },
    })
  })

  it('do not affect each other when a method is unknown or a message is too large', async () => {
    const server = await serve(async ({ text }) => ({
      heardBy: text === 'much' ? 'x'.repeat(MESSAGE_MAX_BYTES) : text,
    }))
    const { say } = connect(server.port)
    const unserved = { ...echoDefinition.Say, path: '/agora.echo.v1.Echo/Sing' }
    const [unknown, large, huge, fine] = await Promise.all([
      say('a', 5_000, unserved),
      say('much'),
      say('x'.repeat(MESSAGE_MAX_BYTES)),
      say('fine'),
    ])
    expect(unknown).toMatchObject({
      kind: 'refused',
      error: { code: 'UNAVAILABLE', definite: true },
    })
    expect(large).toMatchObject({ kind: 'refused', error: { code: 'BODY_TOO_LARGE' } })
    expect(huge).toMatchObject({ kind: 'failed', error: { code: 'BODY_TOO_LARGE' } })
    expect(fine).toMatchObject(reply('fine'))
  })
})

describe('a stream', () => {
  it('answers open calls when its replica stops, refuses new ones, and opens again later', async () => {
    const room = waitingRoom()
    const server = await serve(room.say)
    const { say } = connect(server.port)
    const open = say('open')
    await room.arrived('open')
    // Much longer than this test may take: the server must not wait for it.
    const closed = server.close(3_600_000)
    expect(await say('late comer')).toMatchObject({
      kind: 'refused',
      error: { code: 'UNAVAILABLE', definite: true },
    })
    room.answer('open')
    expect(await open).toMatchObject(reply('open'))
    await closed
    await serve(async ({ text }) => ({ heardBy: text }), server.port)
    await expect.poll(() => say('again')).toMatchObject(reply('again'))
  })

  it('fails its open calls as indefinite when it breaks', async () => {
    const room = waitingRoom()
    const server = await serve(room.say)
    const { say } = connect(server.port)
    const open = say('open')
    await room.arrived('open')
    await server.close(0)
    const outcome = await open
    if (outcome.kind !== 'disconnected') throw new Error(outcome.kind)
    expect(outcome.error).toMatchObject({ code: 'UNAVAILABLE', definite: false })
  })

  it('fails its calls as definite when it could not be opened', async () => {
    const server = await serve(async () => ({}))
    await server.close(0)
    const outcome = await connect(server.port).say('')
    if (outcome.kind !== 'disconnected') throw new Error(outcome.kind)
    expect(outcome.error).toMatchObject({ code: 'UNAVAILABLE', definite: true })
  })

  it('continues after an answer that arrived too late', async () => {
    const room = waitingRoom()
    const { say } = connect((await serve(room.say)).port)
    expect(await say('slow', 500)).toEqual({ kind: 'timeout' })
    await room.arrived('slow')
    room.answer('slow')
    const next = say('next')
    await room.arrived('next')
    room.answer('next')
    expect(await next).toMatchObject(reply('next'))
  })

  it('is closed if the replica has stopped answering, and stays open otherwise', async () => {
    const hanging = createServer((socket) => socket.on('error', () => {}).resume())
    const port = await listenLocally(hanging)
    onTestFinished(() => void hanging.close())
    const silent = connect(port)
    const unheard = silent.say('')
    silent.stream.closeIfSilent(performance.now())
    expect(await unheard).toEqual({ kind: 'timeout' })

    const room = waitingRoom()
    const living = connect((await serve(room.say)).port)
    const startedAtMs = performance.now()
    const [slow, fast] = [living.say('slow'), living.say('fast')]
    await Promise.all([room.arrived('slow'), room.arrived('fast')])
    room.answer('fast')
    await fast
    living.stream.closeIfSilent(startedAtMs)
    room.answer('slow')
    expect(await slow).toMatchObject(reply('slow'))
  })
})
