/**
 * A counter that three members replicate with either protocol, over real sockets on loopback. The
 * second argument is the share of their messages that is lost:
 *
 *     node replication/example/counter.ts raft 0.1
 *     node replication/example/counter.ts sequencer
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { memberId } from '../../common/member.ts'
import { loadConfigOrExit } from '../../platform/config.ts'
import { createLogger } from '../../platform/observability/log.ts'
import { startGrpcServer } from '../../platform/rpc/server.ts'
import { openDriver } from '../driver/open.ts'
import { systemClock } from '../driver/timers.ts'
import type { LogStorage } from '../ports.ts'
import { raftConfig, replicaConfig, sequencerConfig } from '../replica/config.ts'
import type { Protocol, ReplicaContext } from '../replica/plan.ts'
import type { LogIndex, Ordered, Position, ReplicatedLog, StateMachine } from '../replicated-log.ts'
import { openRaft } from '../transport/grpc-raft.ts'
import { openSequencer } from '../transport/udp-sequencer.ts'

/** The only command. The caller draws its id, and keeps it when it tries again. */
export type Increment = { readonly requestId: string }

/** The result of an increment is the value after it. */
export class Counter implements StateMachine<Increment, number> {
  value = 0
  /** By request id. A real application deletes old results: see decision 2. */
  readonly #results = new Map<string, number>()
  #position: Position = { index: 0 as LogIndex, context: undefined }

  async apply(batch: readonly Ordered<Increment>[], upTo: Position): Promise<number[]> {
    this.#position = upTo
    return batch.map(({ command: { requestId } }) => {
      // A command may be in the log more than once. A repeat only gets the first result again.
      const first = this.#results.get(requestId)
      if (first !== undefined) return first
      this.value += 1
      this.#results.set(requestId, this.value)
      return this.value
    })
  }

  position = async (): Promise<Position> => this.#position
  reload = this.position
}

export type Replica = {
  readonly counter: Counter
  readonly log: ReplicatedLog<Increment, number>
  close(): Promise<void>
}

/** A write, at any member. */
export function increment({ log }: Replica, requestId: string = randomUUID()): Promise<number> {
  return untilAnswered((deadline) => log.submit({ requestId }, deadline))
}

/** A read, at any member. After the barrier, it sees every write that was acknowledged before. */
export async function read({ log, counter }: Replica): Promise<number> {
  await untilAnswered((deadline) => log.barrier(deadline))
  return counter.value
}

/** Calls fail while the group forms, and may time out. Trying again is safe, thanks to the id. */
async function untilAnswered<T>(call: (deadline: Deadline) => Promise<T>): Promise<T> {
  for (let tries = 1; ; tries += 1) {
    try {
      return await call({ atUnixMs: Date.now() + 2_000 })
    } catch (error) {
      if (!(error instanceof AppError) || tries === 30) throw error
      await sleep(500)
    }
  }
}

export type ProtocolName = 'raft' | 'sequencer'
type GroupOptions = { readonly firstPort: number; readonly loss: string }

/** Each member takes two ports: one for gRPC, and the next for UDP. */
export function startGroup(name: ProtocolName, options: GroupOptions): Promise<Replica[]> {
  const { firstPort, loss } = options
  const host = '127.0.0.1'
  const members = [0, 1, 2].map((id) => ({ id: memberId(id), host, port: firstPort + 2 * id }))
  const config = loadConfigOrExit(
    (from) => ({
      ...replicaConfig(from),
      ...raftConfig(from),
      ...sequencerConfig(from, members, ''),
    }),
    { CLUSTER_SECRET: randomUUID(), GROUP_DATAGRAM_LOSS: loss },
  )
  const logger = createLogger({ name, level: 'error' })
  const starting = members.map(async (self) => {
    const context = { self, members, config, logger }
    // All that differs between the protocols. A group's name selects its members' certificates.
    return name === 'raft'
      ? startReplica(name, await openRaft('products', context, config), context)
      : startReplica(name, await openSequencer('customers', context, config), context)
  })
  return Promise.all(starting)
}

/** Keeps nothing, so a member must never restart. A marketplace has storage/postgres-log.ts. */
const noStorage: LogStorage = {
  load: async () => ({ meta: undefined, entries: [] }),
  write: () => undefined,
  trim: async () => {},
  close: async () => {},
}

/** The driver runs the protocol's core, and connects it to transport, storage and state machine. */
async function startReplica<M>(
  name: ProtocolName,
  protocol: Protocol<M>,
  { self, config, logger }: ReplicaContext,
): Promise<Replica> {
  const counter = new Counter()
  const log = await openDriver<Increment, number, M>({
    ...protocol,
    protocol: name,
    self: self.id,
    createCore: (durable) => protocol.createCore(durable, { founders: undefined }),
    stateMachine: counter,
    commands: {
      encode: ({ requestId }) => Buffer.from(requestId),
      decode: (payload) => ({ requestId: Buffer.from(payload).toString() }),
    },
    storage: noStorage,
    clock: systemClock,
    onFatal: (error) => {
      throw error
    },
  })
  const services = protocol.peerServices
  const server = await startGrpcServer({ ...self, services, secret: config.clusterSecret, logger })
  return { counter, log, close: () => log.close().then(() => server.close()) }
}

if (import.meta.main) {
  const [name, loss = '0', extra] = process.argv.slice(2)
  const isShare = Number(loss) >= 0 && Number(loss) <= 0.3
  if ((name !== 'raft' && name !== 'sequencer') || !isShare || extra !== undefined) {
    process.stderr.write('Usage: node replication/example/counter.ts raft|sequencer [LOSS]\n')
    process.stderr.write('LOSS is the share of messages to lose, from 0 to 0.3.\n')
    process.exit(2)
  }
  const group = await startGroup(name, { firstPort: 7400, loss })
  const callers = group.map(async (replica) => {
    for (let count = 0; count < 100; count += 1) await increment(replica)
  })
  await Promise.all(callers)
  const values = await Promise.all(group.map(read))
  process.stdout.write(`After 100 increments at each member, they read ${values.join(', ')}.\n`)
  await Promise.all(group.map((replica) => replica.close()))
}
