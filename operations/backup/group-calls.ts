/** Calls the backup services of a group's members. */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError, errorTable } from '../../common/errors.ts'
import { formatHostPort, type Member } from '../../common/host-port.ts'
import { RpcClient } from '../../platform/rpc/client.ts'
import { pinnedIdentity } from '../../platform/rpc/members/known-members.ts'
import { backupDefinition, type RestoreTarget } from '../../replication/backup/service.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { type DatabaseGroup, type ReplicaGroup, replicaGroups } from '../cluster/plan.ts'

const definition = backupDefinition()
type Methods = typeof definition
type MethodName = keyof Methods
type RequestOf<Name extends MethodName> = Parameters<Methods[Name]['requestSerialize']>[0]
type ReplyOf<Name extends MethodName> = ReturnType<Methods[Name]['responseDeserialize']>

const retryMs = 200

/** Customers first. */
export function callAllGroups(cluster: Cluster): GroupCalls[] {
  return replicaGroups(cluster.config).map((group) => new GroupCalls(cluster, group))
}

export class GroupCalls {
  readonly kind: DatabaseGroup
  readonly group: ReplicaGroup['name']
  readonly members: readonly Member[]
  readonly #clients: ReadonlyMap<Member, RpcClient>

  constructor({ config }: Cluster, { kind, name, members }: ReplicaGroup) {
    this.kind = kind
    this.group = name
    this.members = members
    const options = { group: kind, secret: config.clusterSecret }
    const pinned = pinnedIdentity({ dataDir: config.dataDir, groupName: name })
    this.#clients = new Map(members.map((one) => [one, new RpcClient(one, options, pinned)]))
  }

  /** Rejects with an AppError that names the member. */
  async ask<Name extends MethodName>(
    member: Member,
    name: Name,
    request: RequestOf<Name>,
    timeoutMs: number,
  ): Promise<ReplyOf<Name>> {
    const client = this.#clients.get(member)
    if (client === undefined) throw new Error(`${formatHostPort(member)} is no member`)
    try {
      const deadline = { atUnixMs: Date.now() + timeoutMs }
      return (await client.call(definition[name] as never, request, deadline)) as ReplyOf<Name>
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      const { code, definite, message, details } = error
      const about = `${this.group}-${member.id}: ${message}`
      throw new AppError(code, { definite, message: about, details, cause: error })
    }
  }

  /** Asks one member after the other until one answers. The request must be repeatable. */
  async askAny<Name extends MethodName>(
    name: Name,
    request: RequestOf<Name>,
    { timeoutMs, patienceMs }: { readonly timeoutMs: number; readonly patienceMs: number },
  ): Promise<ReplyOf<Name>> {
    const giveUpAtMs = performance.now() + patienceMs
    for (let turn = 0; ; turn += 1) {
      const member = this.members[turn % this.members.length] as Member
      try {
        return await this.ask(member, name, request, timeoutMs)
      } catch (error) {
        const isPassing = error instanceof AppError && errorTable[error.code].retry === 'elsewhere'
        if (!isPassing || performance.now() > giveUpAtMs) throw error
      }
      await sleep(retryMs)
    }
  }

  async describeTarget(backupId: string): Promise<RestoreTarget> {
    const limits = { timeoutMs: 5_000, patienceMs: 20_000 }
    const { json } = await this.askAny('DescribeTarget', { backupId }, limits)
    return JSON.parse(json) as RestoreTarget
  }

  /** Of the member's tables. During an upgrade, it is not that of this program. */
  async stateVersionOf(member: Member, timeoutMs: number): Promise<number> {
    const { json } = await this.ask(member, 'DescribeTarget', { backupId: '' }, timeoutMs)
    return (JSON.parse(json) as RestoreTarget).stateVersion
  }

  close(): void {
    for (const client of this.#clients.values()) client.close()
  }
}
