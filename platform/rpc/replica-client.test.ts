import { createConnection, createServer, type Socket } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, afterEach, describe, expect, it } from 'vitest'
import { unlessUpgrading } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { Random } from '../../common/random.ts'
import { listenLocally } from '../testing/listen.ts'
import { silent } from '../testing/log.ts'
import { firstPort } from '../testing/ports.ts'
import { eventually } from '../until.ts'
import { type CallOptions, createReplicaClient } from './replica-client.ts'
import type { RpcServer } from './server.ts'
import { type EchoDefinition, echoDefinition, SECRET, type Say, startEcho } from './testing/echo.ts'

const closing: (() => Promise<void> | void)[] = []
async function closeAll(): Promise<void> {
  for (const close of closing.splice(0).reverse()) await close()
}
afterEach(({ task }) => (task.concurrent ? undefined : closeAll()))

async function serve(say: Say, port = 0): Promise<RpcServer> {
  const server = await startEcho(say, { port })
  server.setServing(true)
  closing.push(() => server.close(20))
  return server
}

/** Always chooses the first replica. */
const first: Random = { next: () => 0, integer: (min) => min }

/** Unless a test sets `longPollMs`, the client takes no slow answer for a failure. */
function connect(
  ports: readonly number[],
  options: {
    secret?: string
    attemptTimeoutMs?: number
    connectMaxMs?: number
    longPollMs?: number
    random?: Random
  } = {},
) {
  const client = createReplicaClient<EchoDefinition>({
    members: ports.map((port) => ({ host: '127.0.0.1', port })),
    serviceDefinition: echoDefinition,
    secret: SECRET,
    group: 'customers',
    logger: silent,
    checkIntervalMs: 20,
    connectMaxMs: 600_000,
    longPollMs: 600_000,
    random: first,
    ...options,
  })
  closing.push(() => client.close())
  return client
}

const within = (ms: number) => ({ deadline: { atUnixMs: Date.now() + ms }, idempotent: true })
const heardBy =
  (name: string): Say =>
  async () => ({ heardBy: name })

/** Nothing listens there, and the system gives them to no server that asks for any port. */
const [closedPort, otherClosedPort] = [firstPort, firstPort + 1]

/**
 * For a client whose calls reach their deadline when each replica was tried `rounds` times, however
 * long that takes. It comes in a pause: an attempt that ran into it would be indefinite.
 */
function endingAfter(rounds: number): { random: Random; nextCall(): CallOptions } {
  const deadline = { atUnixMs: 0 }
  let pauses = 0
  const integer = (min: number): number => {
    // The choice of a replica begins at 0, and that of a pause does not.
    if (min > 0) pauses += 1
    if (pauses === rounds) deadline.atUnixMs = Date.now()
    return min
  }
  return {
    random: { ...first, integer },
    nextCall() {
      pauses = 0
      deadline.atUnixMs = Date.now() + 60_000
      return { deadline, idempotent: true }
    },
  }
}

/** For a time-out that a sound replica must meet: doubles it until the machine is fast enough. */
function withGrowingLimit(check: (limitMs: number) => Promise<void>): Promise<void> {
  let limitMs = 100
  return eventually(() => {
    limitMs *= 2
    return check(limitMs)
  })
}

/** Accepts connections and never answers, like a paused process. */
async function hangingPort(): Promise<number> {
  const sockets = new Set<Socket>()
  const server = createServer((socket) => sockets.add(socket.on('error', () => {}).resume()))
  const port = await listenLocally(server)
  closing.push(() => {
    server.close()
    for (const socket of sockets) socket.destroy()
  })
  return port
}

type Wire = {
  readonly port: number
  /** Connections that clients have not closed yet. */
  readonly open: Set<Socket>
  /** What becomes of bytes on their way. The first connection is number 1. */
  toReplica: (bytes: Buffer, connection: number) => Buffer
  toClient: (bytes: Buffer, connection: number) => Buffer
}

/** Somebody in the network between a client and the replica at `port`. */
async function wire(port: number): Promise<Wire> {
  const open = new Set<Socket>()
  let connections = 0
  const server = createServer((near) => {
    connections += 1
    const connection = connections
    const far = createConnection(port, '127.0.0.1')
    open.add(near)
    near.on('close', () => open.delete(near))
    closing.push(
      () => void near.destroy(),
      () => void far.destroy(),
    )
    near
      .on('error', () => {})
      .on('data', (bytes: Buffer) => far.write(self.toReplica(bytes, connection)))
    far
      .on('error', () => {})
      .on('data', (bytes: Buffer) => near.write(self.toClient(bytes, connection)))
    far.on('end', () => near.end())
  })
  const own = await listenLocally(server)
  closing.push(() => void server.close())
  const self: Wire = { port: own, open, toReplica: (bytes) => bytes, toClient: (bytes) => bytes }
  return self
}

describe('somebody in the network', () => {
  // The first answer of the replica ends the handshake of TLS, the next one begins HTTP/2.
  it.each([0, 1])('silences a connection after %i answers: the client opens another', (max) =>
    withGrowingLimit(async (limitMs) => {
      const attacker = await wire((await serve(heardBy('a'))).port)
      let answers = 0
      attacker.toClient = (bytes, connection) => {
        if (connection > 1) return bytes
        answers += 1
        return answers <= max ? bytes : Buffer.alloc(0)
      }
      const limits = { attemptTimeoutMs: limitMs, connectMaxMs: limitMs, longPollMs: 0 }
      const client = connect([attacker.port], limits)
      expect(await client.call('Say', {}, within(10 * limitMs))).toMatchObject({ heardBy: 'a' })
    }),
  )

  it.each(['toReplica', 'toClient'] as const)(
    'changes a byte %s: the client closes that connection',
    async (way) => {
      const attacker = await wire((await serve(heardBy('a'))).port)
      const client = connect([attacker.port])
      await client.call('Say', {}, within(30_000))
      const [attacked] = attacker.open
      attacker[way] = (bytes, connection) => {
        if (connection === 1) bytes[bytes.length - 1] = (bytes.at(-1) ?? 0) ^ 1
        return bytes
      }
      expect(await client.call('Say', {}, within(30_000))).toMatchObject({ heardBy: 'a' })
      await expect.poll(() => attacked?.closed, { timeout: 30_000 }).toBe(true)
    },
  )
})

describe('a call that fails at one replica', () => {
  it('goes to the next replica at once when there is no connection', async () => {
    const alive = await serve(heardBy('b'))
    // The call would end without an answer if it waited for this timeout.
    const client = connect([closedPort, alive.port], { attemptTimeoutMs: 600_000 })
    expect(await client.call('Say', {}, within(60_000))).toMatchObject({ heardBy: 'b' })
  })

  it('goes to the next replica when one hangs, and avoids that one afterwards', () =>
    withGrowingLimit(async (longPollMs) => {
      const alive = await serve(heardBy('b'))
      let asked = 0
      const hanging = await serve(() => {
        asked += 1
        return new Promise(() => {})
      })
      // Otherwise the next health check would bring it back.
      hanging.setServing(false)
      const client = connect([hanging.port, alive.port], { attemptTimeoutMs: 3_000, longPollMs })
      expect(await client.call('Say', {}, within(60_000))).toMatchObject({ heardBy: 'b' })
      expect(await client.call('Say', {}, within(60_000))).toMatchObject({ heardBy: 'b' })
      expect(asked).toBe(1)
    }))

  it.each(['UNAVAILABLE', 'OVERLOADED', 'DEADLINE_EXCEEDED', 'REQUEST_TOO_OLD'] as const)(
    'is repeated elsewhere after %s, with the same request',
    async (code) => {
      const seen: string[] = []
      const busy = await serve(async (request) => {
        seen.push(request.text)
        throw new AppError(code, { definite: code !== 'DEADLINE_EXCEEDED' })
      })
      const alive = await serve(async (request) => {
        seen.push(request.text)
        return { heardBy: 'b' }
      })
      const client = connect([busy.port, alive.port])
      const reply = await client.call('Say', { text: 'same' }, within(60_000))
      expect(reply).toMatchObject({ heardBy: 'b' })
      expect(seen).toEqual(['same', 'same'])
    },
  )

  it('leaves the next calls at a replica that has answered others meanwhile', () =>
    withGrowingLimit(async (attemptTimeoutMs) => {
      const busy = await serve(async ({ text }) => {
        return text === 'hangs' ? await new Promise(() => {}) : { heardBy: 'a' }
      })
      // If it were taken for failed, no health check would bring it back.
      busy.setServing(false)
      const limits = { attemptTimeoutMs, longPollMs: 0 }
      const client = connect([busy.port, (await serve(heardBy('b'))).port], limits)
      let isAnswered = false
      const hanging = client.call('Say', { text: 'hangs' }, within(60_000)).finally(() => {
        isAnswered = true
      })
      while (!isAnswered) await client.call('Say', {}, within(60_000))
      expect(await hanging).toMatchObject({ heardBy: 'b' })
      expect(await client.call('Say', {}, within(60_000))).toMatchObject({ heardBy: 'a' })
    }))

  it('stays at the replica where it waits for its turn', async () => {
    let asked = 0
    const waitsTwice = async () => {
      asked += 1
      if (asked <= 2) throw new AppError('OVERLOADED', { details: { waitsForTurn: true } })
      return { heardBy: 'the first' }
    }
    const client = connect([(await serve(waitsTwice)).port, (await serve(heardBy('another'))).port])
    const reply = await client.call('Say', { text: 'costly' }, within(60_000))
    expect(reply).toMatchObject({ heardBy: 'the first' })
  })

  it.each([
    ['each replica once if the object store fails', {}, 2],
    ['no other replica after a timeout of the object store', { storeTimedOut: true }, 1],
  ])('asks %s', async (_, more, expected) => {
    let asked = 0
    const lacksBucket = async () => {
      asked += 1
      throw new AppError('OVERLOADED', { details: { pictureStore: true, ...more } })
    }
    const client = connect([(await serve(lacksBucket)).port, (await serve(lacksBucket)).port])
    const call = client.call('Say', {}, within(60_000))
    await expect(call).rejects.toMatchObject({ definite: true, details: { pictureStore: true } })
    expect(asked).toBe(expected)
  })

  it('sends the next such calls there, too, although it would prefer another', async () => {
    const refusing = (details: object, name: string) => {
      let asked = 0
      return async () => {
        asked += 1
        if (asked === 1) throw new AppError('OVERLOADED', { details: { ...details } })
        return { heardBy: name }
      }
    }
    const preferred = await serve(refusing({}, 'the preferred'))
    const second = await serve(refusing({ waitsForTurn: true }, 'the second'))
    const client = connect([preferred.port, second.port])
    for (let call = 0; call < 2; call += 1) {
      expect(await client.call('Say', {}, within(60_000))).toMatchObject({ heardBy: 'the second' })
    }
  })

  it('asks a replica that is outside its group only once', async () => {
    let asked = 0
    const outsider = await serve(async () => {
      asked += 1
      throw new AppError('UNAVAILABLE', { message: 'member 3 has an empty disk' })
    })
    outsider.setServing(false)
    const member = await serve(heardBy('a member'))
    const client = connect([outsider.port, member.port])
    for (let call = 0; call < 20; call += 1) {
      const { heardBy } = await client.call('Say', { text: 'hello' }, within(60_000))
      expect(heardBy).toBe('a member')
    }
    // Enough time for several health checks.
    await new Promise((resolve) => setTimeout(resolve, 100))
    await client.call('Say', { text: 'hello' }, within(60_000))
    expect(asked).toBe(1)
  })

  it.each([{ details: { notServed: true } }, { details: { awaitsUpgrade: true } }])(
    'stays with a replica that refuses one call until an upgrade: %j',
    async (refusal) => {
      const older = await serve(async ({ text }) => {
        if (text === 'new') throw new AppError('UNAVAILABLE', refusal)
        return { heardBy: 'the older one' }
      })
      // No health check would bring it back.
      older.setServing(false)
      const client = connect([older.port, (await serve(heardBy('the newer one'))).port])
      const ask = async (text: string) =>
        (await client.call('Say', { text }, within(60_000))).heardBy
      expect([await ask('new'), await ask('old')]).toEqual(['the newer one', 'the older one'])
    },
  )

  it('waits for an upgrade, unless the caller can do without the call', async () => {
    let refusalsLeft = 2
    const upgrading = await serve(async () => {
      if (refusalsLeft-- > 0)
        throw new AppError('UNAVAILABLE', { details: { awaitsUpgrade: true } })
      return { heardBy: 'the upgraded one' }
    })
    const client = connect([upgrading.port], { attemptTimeoutMs: 60_000 })
    const patient = within(60_000)
    const hurried = { ...patient, deadline: unlessUpgrading(patient.deadline) }
    await expect(client.call('Say', {}, hurried)).rejects.toMatchObject({
      details: { awaitsUpgrade: true },
    })
    expect(await client.call('Say', {}, patient)).toMatchObject({ heardBy: 'the upgraded one' })
  })

  it('stays with one replica while it is healthy, and returns to it later', async () => {
    const home = await serve(heardBy('a'))
    const other = await serve(heardBy('b'))
    const client = connect([home.port, other.port])
    const ask = async () => (await client.call('Say', {}, within(60_000))).heardBy
    expect([await ask(), await ask(), await ask()]).toEqual(['a', 'a', 'a'])
    await home.close(0)
    expect([await ask(), await ask()]).toEqual(['b', 'b'])
    await serve(heardBy('a'), home.port)
    await expect.poll(ask, { timeout: 120_000 }).toBe('a')
  })
})

describe('a call that fails', () => {
  it.each(['USERNAME_TAKEN', 'TOO_BROAD', 'RATE_LIMITED'] as const)(
    'returns %s without asking other replicas, and stays with this one',
    async (code) => {
      const askedAt: string[] = []
      const refusing =
        (name: string): Say =>
        async () => {
          askedAt.push(name)
          throw new AppError(code)
        }
      const servers = [await serve(refusing('a')), await serve(refusing('b'))]
      const client = connect(servers.map(({ port }) => port))
      for (let call = 0; call < 2; call += 1) {
        const refusal = { code, definite: true }
        await expect(client.call('Say', {}, within(60_000))).rejects.toMatchObject(refusal)
      }
      expect(askedAt).toEqual(['a', 'a'])
    },
  )

  it('is definite when no attempt can have had an effect', async () => {
    const { random, nextCall } = endingAfter(5)
    const client = connect([closedPort, otherClosedPort], { random, attemptTimeoutMs: 600_000 })
    await expect(client.call('Say', {}, nextCall())).rejects.toMatchObject({
      code: 'UNAVAILABLE',
      definite: true,
    })
  })

  it('is not repeated when it may have had an effect and is not idempotent', async () => {
    let calls = 0
    const server = await serve(async () => {
      calls += 1
      throw new AppError('UNAVAILABLE', { definite: false })
    })
    const client = connect([server.port], { attemptTimeoutMs: 600_000 })
    const once = { ...within(60_000), idempotent: false }
    await expect(client.call('Say', {}, once)).rejects.toMatchObject({ definite: false })
    expect(calls).toBe(1)
  })

  it('ends at the deadline when every replica hangs', async () => {
    const client = connect([await hangingPort(), await hangingPort()])
    await expect(client.call('Say', {}, within(500))).rejects.toMatchObject({ definite: false })
  })

  it('is indefinite for all callers when the replicas hang', async () => {
    const hanging = await serve(() => new Promise(() => {}))
    const client = connect([hanging.port, hanging.port], { attemptTimeoutMs: 100, longPollMs: 0 })
    const calls = Array.from({ length: 100 }, async (_, n) => {
      await sleep(3 * n)
      return client
        .call('Say', {}, within(200))
        .catch(({ code, definite }) => `${code} ${definite}`)
    })
    expect(new Set(await Promise.all(calls))).toEqual(new Set(['DEADLINE_EXCEEDED false']))
  })

  it('says that the secret is wrong', async () => {
    const server = await serve(heardBy('a'))
    const client = connect([server.port], { secret: 'another secret altogether' })
    // The last attempt may end at the deadline, and then says nothing.
    const failure = () => client.call('Say', {}, within(500)).catch(String)
    await expect.poll(failure).toMatch(/CLUSTER_SECRET/)
  })
})

// These wait for deadlines, which must be long enough for a slow machine. So they wait together.
describe.concurrent('a call that takes long', () => {
  afterAll(closeAll)

  it('avoids one that hangs, also if all callers have short deadlines', async ({ expect }) => {
    const alive = await serve(heardBy('b'))
    const limits = { attemptTimeoutMs: 600_000, longPollMs: 0 }
    const client = connect([await hangingPort(), alive.port], limits)
    const call = () => client.call('Say', {}, within(500)).catch(({ code }: AppError) => code)
    expect(await call()).toBe('DEADLINE_EXCEEDED')
    await expect.poll(call, { timeout: 60_000 }).toMatchObject({ heardBy: 'b' })
  })

  it('leaves a silent replica long before the attempt times out', async ({ expect }) => {
    const alive = await serve(heardBy('b'))
    const limits = { attemptTimeoutMs: 600_000, longPollMs: 0 }
    const client = connect([await hangingPort(), alive.port], limits)
    expect(await client.call('Say', {}, within(60_000))).toMatchObject({ heardBy: 'b' })
  })

  it('reports what a replica answered rather than a failed connection', async ({ expect }) => {
    const message = 'Member 4 has not been heard for 2 s'
    const refusing = await serve(async () => {
      throw new AppError('UNAVAILABLE', { definite: true, message })
    })
    const { random, nextCall } = endingAfter(5)
    const client = connect([closedPort, refusing.port, otherClosedPort], { random })
    for (let count = 0; count < 4; count += 1) {
      await expect(client.call('Say', {}, nextCall())).rejects.toMatchObject({ message })
    }
  })

  it('is UNAVAILABLE when every copy of the request was too old', async ({ expect }) => {
    const late = await serve(() => Promise.reject(new AppError('REQUEST_TOO_OLD')))
    const { random, nextCall } = endingAfter(3)
    const client = connect([late.port], { random, attemptTimeoutMs: 600_000 })
    const call = client.call('Say', {}, nextCall())
    await expect(call).rejects.toMatchObject({ code: 'UNAVAILABLE', definite: true })
  })

  it('is indefinite when one attempt may have had an effect', async ({ expect }) => {
    let calls = 0
    const [startedAtMs, options] = [Date.now(), within(60_000)]
    const server = await serve(async () => {
      calls += 1
      // The call has 2 s, or as long as three attempts take.
      if (calls === 3) options.deadline.atUnixMs = startedAtMs + 2_000
      throw new AppError('UNAVAILABLE', { definite: calls !== 1 })
    })
    const client = connect([server.port])
    await expect(client.call('Say', {}, options)).rejects.toMatchObject({
      code: 'UNAVAILABLE',
      definite: false,
    })
    expect(calls).toBeGreaterThan(2)
    expect(calls).toBeLessThan(30)
  })

  it('says why one replica failed rather than that another one hangs', async ({ expect }) => {
    const { random, nextCall } = endingAfter(6)
    const limits = { attemptTimeoutMs: 50, longPollMs: 0 }
    const client = connect([closedPort, await hangingPort()], { random, ...limits })
    const call = client.call('Say', {}, nextCall())
    await expect(call).rejects.toThrow(/ECONNREFUSED/)
  })
})

it('carries the request id', async () => {
  const server = await serve(async (_, { deadline }) => ({ text: deadline.requestId }))
  const client = connect([server.port])
  const { deadline, idempotent } = within(60_000)
  const known = { deadline: { ...deadline, requestId: 'req-1' }, idempotent }
  expect(await client.call('Say', {}, known)).toMatchObject({ text: 'req-1' })
  expect(await client.call('Say', {}, { deadline, idempotent })).toMatchObject({
    text: expect.stringMatching(/^[0-9a-f-]{36}$/),
  })
})

describe('the connections of a failover', () => {
  async function groupOfThree() {
    const servers = await Promise.all(['a', 'b', 'c'].map((name) => serve(heardBy(name))))
    const wires = await Promise.all(servers.slice(1).map(({ port }) => wire(port)))
    const client = connect([servers[0]?.port ?? 0, ...wires.map(({ port }) => port)])
    const say = async () => (await client.call('Say', { text: '' }, within(60_000))).heardBy
    return { servers, say, connections: () => wires.map(({ open }) => open.size) }
  }

  it('a client whose replica has died connects only to the next one', async () => {
    const { servers, say, connections } = await groupOfThree()
    await say()
    await servers[0]?.close(0)
    expect([await say(), await say()]).toEqual(['b', 'b'])
    expect(connections()).toEqual([1, 0])
  })

  it('a busy client is connected to the next one already', async () => {
    const { say, connections } = await groupOfThree()
    await eventually(async () => {
      expect(await Promise.all(Array.from({ length: 20 }, say))).toEqual(Array(20).fill('a'))
      expect(connections()).toEqual([1, 0])
    })
  })
})
