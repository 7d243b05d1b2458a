/**
 * A replicated group of real processes on this machine, for measurements. Each member has its own
 * PostgreSQL, its own durable log, and its own ports.
 */
import { randomBytes } from 'node:crypto'
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../../common/errors.ts'
import { formatMember, type Member } from '../../../common/host-port.ts'
import { memberId } from '../../../common/member.ts'
import { nodeFlags } from '../../../operations/cluster/processes/runtime.ts'
import { assetPath } from '../../../platform/assets.ts'
import { processEnvironment } from '../../../platform/config.ts'
import { GroupAdmin } from '../../../replication/operator/client.ts'
import type { GroupStatus } from '../../../replication/replicated-log.ts'
import { GroupMember } from './member.ts'
import type { ApplyMode } from './state-machines.ts'

export type GroupProtocol = {
  readonly name: 'raft' | 'sequencer'
  readonly group: 'customers' | 'products'
  /** The configuration variable that lists the members. */
  readonly membersVariable: 'CUSTOMER_DBS' | 'PRODUCT_DBS'
  /** Whether the member with this status takes writes without asking another one. */
  ordersWrites(status: GroupStatus): boolean
}

export const raft: GroupProtocol = {
  name: 'raft',
  group: 'products',
  membersVariable: 'PRODUCT_DBS',
  ordersWrites: ({ protocolDetails }) => protocolDetails.role === 'leader',
}

/** There is no leader: every member of the view takes writes. */
export const sequencer: GroupProtocol = {
  name: 'sequencer',
  group: 'customers',
  membersVariable: 'CUSTOMER_DBS',
  ordersWrites: ({ protocolDetails }) => protocolDetails.state === 'operational',
}

export type GroupOptions = {
  readonly members: number
  readonly apply: ApplyMode
  /** The members' ports are this one and every fifth above it. */
  readonly basePort: number
  /** Where the group's directory is made. Default: the system's temporary directory. */
  readonly parentDir?: string | undefined
  /** Every process writes a profile of its processor time there when it ends. */
  readonly cpuProfDir?: string | undefined
  readonly environment?: Readonly<Record<string, string>>
  /** More arguments of the member's program, as in `--no-durability`. */
  readonly memberArguments?: readonly string[]
  /** The members run the build of this other checkout. */
  readonly checkout?: string
  readonly signal: AbortSignal
}

/** In a checkout. */
export const memberProgram = 'dist/lab/bench/group/replica.js'

const pollMs = 20

export class Group {
  readonly members: readonly GroupMember[]
  readonly #protocol: GroupProtocol
  readonly #signal: AbortSignal
  readonly #dir: string
  readonly #secret = randomBytes(24).toString('hex')

  private constructor(protocol: GroupProtocol, options: GroupOptions) {
    this.#protocol = protocol
    this.#signal = options.signal
    this.#dir = mkdtempSync(join(options.parentDir ?? tmpdir(), 'agora-bench-'))
    // PostgreSQL does not run as root and must be able to enter.
    chmodSync(this.#dir, 0o755)
    this.members = planMembers(protocol, options, { dir: this.#dir, secret: this.#secret })
  }

  /** Resolves when all members serve. When it rejects, nothing is left behind. */
  static async start(protocol: GroupProtocol, options: GroupOptions): Promise<Group> {
    const group = new Group(protocol, options)
    try {
      for (const member of group.members) member.start()
      await group.leader()
      await Promise.all(group.members.map((member) => group.serves(member)))
      return group
    } catch (error) {
      await group.remove()
      throw error
    }
  }

  /** Undefined when the member does not answer. */
  async status(member: GroupMember): Promise<GroupStatus | undefined> {
    return await member.client.status().catch(unlessUnreachable)
  }

  /** Waits for a member that orders writes: the leader, or the first such member without one. */
  async leader(): Promise<GroupMember> {
    return await this.until('a member takes writes', async () => {
      const running = this.members.filter(({ pid }) => pid !== undefined)
      if (running.length === 0) throw new Error(`All members have ended.\n${this.#logTail()}`)
      const statuses = await Promise.all(running.map((member) => this.status(member)))
      return running.find((_, place) => {
        const status = statuses[place]
        return status?.writable === true && this.#protocol.ordersWrites(status)
      })
    })
  }

  /** The first running member that is not leader(). */
  async follower(): Promise<GroupMember> {
    const leader = await this.leader()
    const other = this.members.find((member) => member !== leader && member.pid !== undefined)
    return other ?? leader
  }

  /** Waits until the member has applied everything that was acknowledged before. */
  async serves(member: GroupMember): Promise<void> {
    await this.until(`member ${member.address.id} serves`, async () => {
      if (member.pid === undefined) throw new Error(`A member has ended.\n${member.logTail()}`)
      // Status calls have their own connection, which may still be waiting to reconnect.
      if ((await this.status(member)) === undefined) return undefined
      return await member.client.read().catch(unlessUnreachable)
    })
  }

  /** Polls until `ask` gives an answer, and resolves with it. */
  async until<T>(
    what: string,
    ask: () => Promise<T | undefined>,
    timeoutMs: number = 60_000,
  ): Promise<T> {
    const giveUpAtMs = performance.now() + timeoutMs
    for (;;) {
      const answer = await ask()
      if (answer !== undefined) return answer
      if (performance.now() > giveUpAtMs) {
        throw new Error(
          `Timed out after ${timeoutMs} ms waiting until ${what}.\n${this.#logTail()}`,
        )
      }
      await sleep(pollMs, undefined, { signal: this.#signal })
    }
  }

  /** Changes the group as an operator does. The caller closes it. */
  operator(): GroupAdmin {
    const members = this.members.map(({ address }) => address)
    return new GroupAdmin({ group: this.#protocol.group, members, secret: this.#secret })
  }

  copyLogs(folder: string): void {
    mkdirSync(folder, { recursive: true })
    const logs = readdirSync(this.#dir).filter((name) => name.endsWith('.log'))
    for (const name of logs) copyFileSync(join(this.#dir, name), join(folder, name))
  }

  /** Stops all processes and deletes all data. */
  async remove(): Promise<void> {
    const removed = await Promise.allSettled(this.members.map((member) => member.remove()))
    rmSync(this.#dir, { recursive: true, force: true })
    for (const one of removed) if (one.status === 'rejected') throw one.reason
  }

  #logTail(): string {
    return this.members.map((member) => member.logTail()).join('\n')
  }
}

function planMembers(
  protocol: GroupProtocol,
  options: GroupOptions,
  { dir, secret }: { readonly dir: string; readonly secret: string },
): GroupMember[] {
  const { members, apply, basePort, cpuProfDir, environment, memberArguments = [] } = options
  const { checkout } = options
  const program = checkout === undefined ? assetPath(memberProgram) : join(checkout, memberProgram)
  const addresses: Member[] = Array.from({ length: members }, (_, id) => ({
    id: memberId(id),
    host: '127.0.0.1',
    port: basePort + 5 * id,
  }))
  const shared = {
    ...processEnvironment(),
    [protocol.membersVariable]: addresses.map(formatMember).join(','),
    CLUSTER_SECRET: secret,
    DATA_DIR: dir,
    DATABASE_URL: '',
    LOG_LEVEL: 'info',
    ...environment,
  }
  if (cpuProfDir !== undefined) mkdirSync(cpuProfDir, { recursive: true })
  return addresses.map((member) => {
    const name = `${protocol.group}-${member.id}`
    return new GroupMember({
      name,
      member,
      secret,
      group: protocol.group,
      dataDir: join(dir, name),
      logPath: join(dir, `${name}.log`),
      command: process.execPath,
      arguments: [
        ...profileFlags(name, cpuProfDir),
        ...nodeFlags,
        program,
        '--protocol',
        protocol.name,
        '--id',
        String(member.id),
        '--apply',
        apply,
        ...memberArguments,
      ],
      environment: shared,
    })
  })
}

function profileFlags(name: string, dir: string | undefined): string[] {
  if (dir === undefined) return []
  return ['--cpu-prof', `--cpu-prof-dir=${dir}`, `--cpu-prof-name=${name}.cpuprofile`]
}

/** Undefined for the errors of a member that is down or not ready; anything else is a bug. */
function unlessUnreachable(error: unknown): undefined {
  if (error instanceof AppError && error.code !== 'INTERNAL') return undefined
  throw error
}
