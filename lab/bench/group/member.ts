/** A member of a measured group: its process, its PostgreSQL, its data, and a client. */
import { rm } from 'node:fs/promises'
import pg from 'pg'
import type { Member } from '../../../common/host-port.ts'
import { clientConfig } from '../../../platform/postgres/connections.ts'
import {
  removePostgresData,
  stopPostgresIn,
} from '../../../platform/postgres/embedded/embedded-server.ts'
import { findPostmasterIn } from '../../../platform/postgres/embedded/postmaster.ts'
import { isAlive, sendSignal, waitFor } from '../../../platform/postgres/processes.ts'
import { childrenOf, databaseProcessorMs, processorMs } from '../processor-time.ts'
import { createMemberClient, type MemberClient } from './member-client.ts'
import { MemberProcess, type ProcessPlan } from './member-process.ts'

export type MemberPlan = ProcessPlan & {
  readonly member: Member
  /** Of this member alone. */
  readonly dataDir: string
  readonly secret: string
  readonly group: string
}

const killedWithinMs = 10_000

export class GroupMember extends MemberProcess {
  readonly address: Member
  readonly client: MemberClient
  readonly #dataDir: string

  constructor(plan: MemberPlan) {
    super(plan)
    this.address = plan.member
    this.#dataDir = plan.dataDir
    this.client = createMemberClient(plan.member, plan)
  }

  /** SIGKILL to the replica and to all processes of its PostgreSQL. */
  async killWithDatabase(): Promise<void> {
    const server = await findPostmasterIn(this.#dataDir)
    const gone = this.kill()
    const pids = server === undefined ? [] : [server.pid, ...childrenOf(server.pid)]
    for (const pid of pids) sendSignal(pid, 'SIGKILL')
    await gone
    const areGone = await waitFor(() => !pids.some(isAlive), { timeoutMs: killedWithinMs })
    if (!areGone) throw new Error(`PostgreSQL of member ${this.address.id} survives SIGKILL`)
  }

  /** Deletes the data of a member that does not run. It then starts with an empty disk. */
  async wipe(): Promise<void> {
    if (this.pid !== undefined) throw new Error('only a member that does not run can be wiped')
    await removePostgresData(this.#dataDir)
    await rm(this.#dataDir, { recursive: true, force: true })
  }

  /** A connection to its PostgreSQL, past the replica. The caller ends it. */
  async connect(): Promise<pg.Client> {
    const server = await findPostmasterIn(this.#dataDir)
    if (server === undefined) throw new Error(`PostgreSQL of member ${this.address.id} is down`)
    const target = { kind: 'socket', socketDir: server.socketDir } as const
    const connection = new pg.Client(clientConfig(target, 'bench'))
    await connection.connect()
    return connection
  }

  /** Stops its PostgreSQL as well, which a killed replica leaves behind. */
  override async stop(): Promise<void> {
    await super.stop()
    await stopPostgresIn(this.#dataDir)
  }

  /** Stops it and deletes its data. */
  async remove(): Promise<void> {
    await this.stop()
    await this.wipe()
    this.client.close()
  }

  /** Processor time used so far. */
  async processorMs(): Promise<{ readonly replica: number; readonly database: number }> {
    return { replica: processorMs(this.pid), database: await databaseProcessorMs(this.#dataDir) }
  }
}
