/** Replicas that can send and receive their state, without a group. */
import type { Client } from 'pg'
import type { HostPort } from '../../../common/host-port.ts'
import { type MemberId, memberId } from '../../../common/member.ts'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import type { RpcService } from '../../../platform/rpc/authorization.ts'
import { type RpcServer, startGrpcServer } from '../../../platform/rpc/server.ts'
import { silent as logger } from '../../../platform/testing/log.ts'
import type { FetchSnapshot } from '../../../replication/protocol.ts'
import { openDatabase, type ReplicaDatabase } from '../../../replication/replica/database.ts'
import type { LogIndex, Position } from '../../../replication/replicated-log.ts'
import type { Application } from '../../../replication/state-machine/application.ts'
import { movePositionSql } from '../../../replication/state-machine/state-tables.ts'
import { stateHash } from '../../../replication/state-machine/state-hash.ts'
import {
  PostgresStateTransfer,
  type TransferLimits,
} from '../../../replication/transfer/state-transfer.ts'
import { emptiedDatabase, urlOf } from '../postgres/postgres-fixture.ts'

const secret = 'a secret of the cluster'
const group = 'products'

/** Small chunks, so that a few hundred rows make many. */
const bytesPerSecond = 32 * 1024 * 1024
const limits: Partial<TransferLimits> = { chunkBytes: 4_096, patienceMs: 60_000 }

export const index = (value: number) => value as LogIndex
export const wanted = (atLeast: number, ...from: number[]): FetchSnapshot => ({
  atLeast: index(atLeast),
  from: from.map(memberId),
})

type Surroundings = {
  readonly application: Application<never>
  readonly dataDir: string
  readonly server: Postgres
  /** Of all members that serve. serve() adds this one's. */
  readonly addresses: Map<MemberId, HostPort>
}

/** A replica's database, its state transfers, and the server that sends its state. */
export class TransferReplica {
  readonly id: MemberId
  readonly dataDir: string
  readonly database: ReplicaDatabase<never>
  readonly admin: Client
  readonly #addresses: Map<MemberId, HostPort>
  transfer: PostgresStateTransfer
  #server: RpcServer | undefined
  /** Numbers of the chunks that others asked for. */
  readonly asked: number[] = []
  /** Called before each is answered. */
  beforeChunk: (request: number) => Promise<void> = async () => {}

  private constructor(
    id: MemberId,
    dataDir: string,
    database: ReplicaDatabase<never>,
    admin: Client,
    addresses: Map<MemberId, HostPort>,
    transfer: PostgresStateTransfer,
  ) {
    this.id = id
    this.dataDir = dataDir
    this.database = database
    this.admin = admin
    this.#addresses = addresses
    this.transfer = transfer
  }

  static async open(
    id: number,
    { application, dataDir, server, addresses }: Surroundings,
  ): Promise<TransferReplica> {
    await (await emptiedDatabase(server, `replica_${id}`)).end()
    const config = { databaseUrl: urlOf(server, `replica_${id}`) }
    const database = await openDatabase({ name: `r-${id}`, dataDir, config, application, logger })
    const admin = await database.postgres.connect('admin')
    await database.storage.load()
    const transfer = await openTransfer(memberId(id), dataDir, database, addresses, limits)
    return new TransferReplica(memberId(id), dataDir, database, admin, addresses, transfer)
  }

  /** Like a restart of the process: only what is on disk is left. Does not serve. */
  async reopen(changed: Partial<TransferLimits> = {}): Promise<void> {
    await this.stopServing()
    await this.transfer.close()
    const { id, dataDir, database } = this
    const all = { ...limits, ...changed }
    this.transfer = await openTransfer(id, dataDir, database, this.#addresses, all)
  }

  /** The same, and serves at the same address. */
  async reopenAndServe(changed: Partial<TransferLimits> = {}): Promise<void> {
    await this.reopen(changed)
    await this.serve(this.#addresses.get(this.id)?.port)
  }

  async serve(port = 0): Promise<HostPort> {
    const service = this.#counting()
    const services = [service]
    this.#server = await startGrpcServer({ host: '127.0.0.1', port, services, secret, logger })
    const address = { host: '127.0.0.1', port: this.#server.port }
    this.#addresses.set(this.id, address)
    return address
  }

  /** To others, this looks like a killed process. */
  async stopServing(): Promise<void> {
    await this.#server?.close(0)
    this.#server = undefined
  }

  async close(): Promise<void> {
    await this.stopServing()
    await this.transfer.close()
    await this.database.storage.close()
    await this.database.postgres.stop()
  }

  hash(): Promise<Record<string, string>> {
    return stateHash(this.admin)
  }

  async moveTo(at: number, context?: string): Promise<void> {
    const bytes = context === undefined ? null : Buffer.from(context)
    await this.admin.query(movePositionSql, [at, bytes])
    await this.database.stateMachine.reload()
  }

  fetch(
    state: FetchSnapshot,
    signal: AbortSignal = new AbortController().signal,
  ): Promise<Position> {
    return this.transfer.fetch(state, signal)
  }

  #counting(): RpcService {
    const { implementation, ...service } = this.transfer.service
    const fetchChunk = implementation.FetchChunk as (call: unknown, done: unknown) => void
    return {
      ...service,
      implementation: {
        ...implementation,
        FetchChunk: (call: { request: { number: number } }, done: unknown) => {
          this.asked.push(call.request.number)
          this.beforeChunk(this.asked.length).then(
            () => fetchChunk(call, done),
            () => {}, // Never answered.
          )
        },
      },
    }
  }
}

async function openTransfer(
  self: MemberId,
  dataDir: string,
  database: ReplicaDatabase<never>,
  addresses: Map<MemberId, HostPort>,
  changed: Partial<TransferLimits>,
): Promise<PostgresStateTransfer> {
  return PostgresStateTransfer.open({
    group,
    self,
    dataDir,
    connect: database.postgres.connect,
    position: () => database.stateMachine.position(),
    // As after a move: nobody listens at the first address.
    addressesOf: (id) => {
      const address = addresses.get(id)
      return address === undefined ? [] : [{ ...address, port: 1 }, address]
    },
    secret,
    logger,
    limits: { bytesPerSecond, ...changed },
  })
}
