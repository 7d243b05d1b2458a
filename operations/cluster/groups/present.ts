/** The members that the groups have now, also on a machine whose lists are out of date. */
import { existsSync } from 'node:fs'
import type { Member } from '../../../common/host-port.ts'
import { closing } from '../../../platform/closing.ts'
import {
  type GroupOnMachine,
  knownMembers,
  membersToAsk,
  pinnedIdentity,
  rememberMembers,
} from '../../../platform/rpc/members/known-members.ts'
import { isOfOtherGroup } from '../../../platform/rpc/members/other-group.ts'
import { pinFirst } from '../../../platform/rpc/members/pin.ts'
import { GroupAdmin } from '../../../replication/operator/client.ts'
import { presentSeats } from '../../../replication/operator/present-members.ts'
import type { MemberAnswer } from '../../../replication/operator/report.ts'
import type { ClusterConfig } from '../config.ts'
import { type ReplicaGroup, replicaGroups } from '../plan.ts'

export function onMachine(config: ClusterConfig, { name, members }: ReplicaGroup): GroupOnMachine {
  const { dataDir, clusterSecret: secret } = config
  return { dataDir, groupName: name, configured: members, secret }
}

/** Processes that share a PostgreSQL have no configuration: their list is all there is. */
function isListed({ engines }: ClusterConfig, { kind }: ReplicaGroup): boolean {
  return engines[kind] === 'postgres'
}

/** Those of the list, and those that this machine has heard of. An id may come twice. */
export function firstToAsk(config: ClusterConfig, group: ReplicaGroup): readonly Member[] {
  return isListed(config, group) ? group.members : membersToAsk(onMachine(config, group))
}

/** For when no member tells. */
export function lastKnown(config: ClusterConfig, group: ReplicaGroup): readonly Member[] {
  return (!isListed(config, group) && knownMembers(onMachine(config, group))) || group.members
}

/** The identity of the group that this machine calls. */
export function pinnedOn(config: ClusterConfig, group: ReplicaGroup): string | undefined {
  return isListed(config, group) ? undefined : pinnedIdentity(onMachine(config, group))
}

export function adminOf(config: ClusterConfig, group: ReplicaGroup): GroupAdmin {
  const known = { members: firstToAsk(config, group), pinned: pinnedOn(config, group) }
  return new GroupAdmin({ group: group.kind, ...known, secret: config.clusterSecret })
}

/** Never rejects. */
export async function askGroup(
  config: ClusterConfig,
  group: ReplicaGroup,
): Promise<MemberAnswer[]> {
  using admin = closing(adminOf(config, group))
  return await admin.askAll()
}

/** With joining members and learners. Never rejects. */
export async function presentMembers(
  config: ClusterConfig,
  group: ReplicaGroup,
): Promise<readonly Member[]> {
  if (isListed(config, group)) return group.members
  const answers = await askGroup(config, group)
  pinWorkingGroup(onMachine(config, group), answers)
  const seats = presentSeats(answers, group.members)
  return seats?.map(({ id, host, port }) => ({ id, host, port })) ?? lastKnown(config, group)
}

/** A machine may run nothing but commands, such as the nightly backup. They create no folder. */
function pinWorkingGroup(machine: GroupOnMachine, answers: readonly MemberAnswer[]): void {
  const own = { ...machine, pinned: undefined, known: knownMembers(machine) }
  const identities = answers.flatMap(({ report, ...from }) => {
    if (!report?.writable) return []
    const { identity, configuration: seats = [] } = report.protocolDetails
    return isOfOtherGroup({ identity, from, seats }, own) ? [] : [identity]
  })
  const [identity, another] = new Set(identities)
  if (identity === undefined || another !== undefined || !existsSync(machine.dataDir)) return
  try {
    pinFirst(machine, identity)
  } catch {
    // A command works without a pin, as it does before a group has an identity.
  }
}

/** For commands that call replicas, not for those that start them. Never rejects. */
export async function withPresentMembers<Configured extends { readonly config: ClusterConfig }>(
  cluster: Configured,
): Promise<Configured> {
  const { config } = cluster
  const [customerDbs = [], ...productGroups] = await Promise.all(
    replicaGroups(config).map(async (group) => [...(await presentMembers(config, group))]),
  )
  const [productDbs = []] = productGroups
  return { ...cluster, config: { ...config, customerDbs, productDbs, productGroups } }
}

/** The processes of this machine then find the group, whatever their lists say. */
export async function rememberPresentMembers(
  config: ClusterConfig,
  group: ReplicaGroup,
): Promise<void> {
  rememberMembers(onMachine(config, group), await presentMembers(config, group))
}
