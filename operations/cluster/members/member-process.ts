/**
 * Starts, moves and stops the process of a member on this machine. The supervisor of the
 * cluster does the work: it follows members.json in the data directory.
 */
import { existsSync } from 'node:fs'
import { rename, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { formatHostPort, type HostPort, type Member } from '../../../common/host-port.ts'
import type { MemberId } from '../../../common/member.ts'
import { ConfigError } from '../../../platform/config-reader.ts'
import { adoptMovedClusters } from '../../../platform/postgres/embedded/cluster-location.ts'
import {
  removePostgresData,
  stopOrphanIn,
} from '../../../platform/postgres/embedded/embedded-server.ts'
import { waitFor } from '../../../platform/postgres/processes.ts'
import { type Cluster, withMembers } from '../cluster.ts'
import { readMemberChanges, writeMemberChange } from '../directory/member-changes.ts'
import { planCluster, type ReplicaGroup } from '../plan.ts'
import {
  checkSettingsFor,
  handSettingsTo,
  refusalOfSupervisor,
  type Target,
} from '../settings/apply.ts'
import { isThisMachine, portProblems } from '../preflight/ports.ts'
import { isRunning, runningSupervisor } from '../processes/running.ts'

const startTimeoutMs = 30_000
const stopTimeoutMs = 20_000

/** `replicas`: as this machine lists them. */
export type LocalGroup = { readonly cluster: Cluster; readonly replicas: ReplicaGroup }

export function processName({ replicas }: LocalGroup, id: MemberId): string {
  return `${replicas.name}-${id}`
}

/** Whether the cluster of this data directory can run a process at this address. */
export async function canRunHere(
  { directory }: Cluster,
  { host }: { readonly host: string },
): Promise<boolean> {
  return runningSupervisor(directory) !== undefined && (await isThisMachine(host))
}

/** Whether the member runs here, and would do so at that address: with the same folder. */
export async function keepsItsDisk(
  local: LocalGroup,
  id: MemberId,
  address: HostPort | undefined,
): Promise<boolean> {
  const isHere = local.cluster.directory.findProcess(processName(local, id)) !== undefined
  return isHere && address !== undefined && (await canRunHere(local.cluster, address))
}

export type StartResult =
  /** `undo` returns to the state before the start. */
  | { readonly kind: 'started'; readonly undo: () => Promise<void> }
  | { readonly kind: 'already running' }
  | { readonly kind: 'failed'; readonly reason: string }

function targetOf(local: LocalGroup, id: MemberId): Target {
  const process = { name: processName(local, id), group: local.replicas.kind }
  return { part: local.cluster.directory, process }
}

/** Undefined if `.env` can be applied, and the member's ports are free and meant for nobody else. */
export async function whyCannotStart(
  local: LocalGroup,
  member: Member,
): Promise<string | undefined> {
  const { cluster, replicas } = local
  const ofSettings =
    refusalOfSupervisor(cluster.directory) ?? (await checkSettingsFor([targetOf(local, member.id)]))
  if (ofSettings !== undefined || isSupervised(local, member)) return ofSettings
  const others = replicas.members.filter(({ id }) => id !== member.id)
  try {
    const planned = planCluster(withMembers(cluster, replicas.name, [...others, member]).config)
    const own = planned.filter(({ name }) => name === processName(local, member.id))
    return (await portProblems(own)).join('\n') || undefined
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    return `Member ${member.id} cannot listen at ${formatHostPort(member)}.\n${error.message}`
  }
}

function isSupervised(local: LocalGroup, { id, host, port }: Member): boolean {
  const running = local.cluster.directory.findProcess(processName(local, id))
  return running?.host === host && running.port === port
}

/** Runs the member at this address, now and after the next `up`. Ask whyCannotStart() first. */
export async function startMember(local: LocalGroup, member: Member): Promise<StartResult> {
  const { cluster, replicas } = local
  const { directory } = cluster
  const { id, port } = member
  const name = processName(local, id)
  const willStart = directory.isHeldDown(name) || !isSupervised(local, member)
  const reason = willStart ? await handSettingsTo(targetOf(local, id)) : undefined
  if (reason !== undefined) return { kind: 'failed', reason }
  directory.release(name)
  if (isSupervised(local, member)) return { kind: 'already running' }
  const before = readMemberChanges(directory, replicas.name).get(id)
  writeMemberChange(directory, id, formatHostPort(member), replicas.name)
  const undo = async (): Promise<void> => {
    writeMemberChange(directory, id, before, replicas.name)
    await hasStopped(cluster, name, port)
  }
  const hasStarted = (): boolean => {
    const found = directory.findProcess(name)
    return isSupervised(local, member) && found?.pid !== undefined
  }
  if (await waitFor(hasStarted, { timeoutMs: startTimeoutMs })) return { kind: 'started', undo }
  await undo()
  return { kind: 'failed', reason: `${name} did not start. Its log: ${directory.logPath(name)}` }
}

/**
 * Stops the member's process; the next `up` does not start it either. False if it does not stop.
 */
export async function stopMember(local: LocalGroup, id: MemberId): Promise<boolean> {
  const { cluster, replicas } = local
  const { directory } = cluster
  const name = processName(local, id)
  const running = directory.findProcess(name)
  writeMemberChange(directory, id, null, replicas.name)
  directory.release(name)
  return running === undefined || (await hasStopped(cluster, name, running.port))
}

/** Whether stopMember() has stopped it here, and its data is still there. */
export function hasLeftData(local: LocalGroup, id: MemberId): boolean {
  const { directory } = local.cluster
  const isStopped = readMemberChanges(directory, local.replicas.name).get(id) === null
  return isStopped && existsSync(join(directory.path, processName(local, id)))
}

/** Resolves with false if it still runs at this port after a while. */
function hasStopped({ directory }: Cluster, name: string, port: number): Promise<boolean> {
  const running = directory.findProcess(name)
  const hasEnded = (): boolean => running === undefined || !isRunning(directory, running)
  return waitFor(() => directory.findProcess(name)?.port !== port && hasEnded(), {
    timeoutMs: stopTimeoutMs,
  })
}

/**
 * Deletes the data of a replica, wherever its PostgreSQL keeps it. The process must have stopped.
 */
export async function deleteReplicaData({ directory }: Cluster, name: string): Promise<void> {
  const path = join(directory.path, name)
  await removePostgresData(path)
  await rm(path, { recursive: true, force: true })
}

/** Resolves with its new folder, which no command deletes. The process must have stopped. */
export async function setReplicaDataAside({ directory }: Cluster, name: string): Promise<string> {
  const path = join(directory.path, name)
  const aside = `${path}.aside-${new Date().toISOString().slice(0, 19).replaceAll(':', '')}`
  await stopOrphanIn(path)
  await rename(path, aside)
  await adoptMovedClusters(aside)
  return aside
}
