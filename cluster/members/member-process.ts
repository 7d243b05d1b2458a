/**
 * Starts, moves and stops the process of a products member on this machine. The supervisor of the
 * cluster does the work: it follows members.json in the data directory.
 */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { formatHostPort, type Member } from '../../common/host-port.ts'
import type { MemberId } from '../../common/member.ts'
import { removePostgresData } from '../../platform/postgres/embedded/embedded-server.ts'
import { waitFor } from '../../platform/postgres/processes.ts'
import { type Cluster, productsOf, withProductMembers } from '../cluster.ts'
import { readMemberChanges, writeMemberChange } from '../member-changes.ts'
import { planCluster } from '../plan.ts'
import { isThisMachine, portProblems } from '../start/ports.ts'
import { isRunning, runningSupervisor } from '../processes/running.ts'

const startTimeoutMs = 30_000
const stopTimeoutMs = 20_000

export function processName(cluster: Cluster, id: MemberId): string {
  return `${productsOf(cluster).name}-${id}`
}

/** Whether the cluster of this data directory can run a process at this address. */
export async function canRunHere(
  { directory }: Cluster,
  { host }: { readonly host: string },
): Promise<boolean> {
  return runningSupervisor(directory) !== undefined && (await isThisMachine(host))
}

export type StartResult =
  /** `undo` returns to the state before the start. */
  | { readonly kind: 'started'; readonly undo: () => Promise<void> }
  | { readonly kind: 'already running' }
  | { readonly kind: 'failed'; readonly reason: string }

/**
 * Runs the member at this address, now and after the next `up`. Throws ConfigError if the address
 * collides with another one.
 */
export async function startMember(cluster: Cluster, member: Member): Promise<StartResult> {
  const { directory } = cluster
  const { number, members } = productsOf(cluster)
  const { id, host, port } = member
  const name = processName(cluster, id)
  const running = directory.findProcess(name)
  if (running?.host === host && running.port === port) return { kind: 'already running' }
  const others = members.filter((other) => other.id !== id)
  const planned = planCluster(withProductMembers(cluster, [...others, member]).config)
  const problems = await portProblems(planned.filter((plan) => plan.name === name))
  if (problems.length > 0) return { kind: 'failed', reason: problems.join('\n') }

  const before = readMemberChanges(directory, number).get(id)
  directory.release(name)
  writeMemberChange(directory, id, formatHostPort(member), number)
  const undo = async (): Promise<void> => {
    writeMemberChange(directory, id, before, number)
    await hasStopped(cluster, name, port)
  }
  const hasStarted = (): boolean => {
    const found = directory.findProcess(name)
    return found?.port === port && found.pid !== undefined
  }
  if (await waitFor(hasStarted, { timeoutMs: startTimeoutMs })) return { kind: 'started', undo }
  await undo()
  return { kind: 'failed', reason: `${name} did not start. Its log: ${directory.logPath(name)}` }
}

/**
 * Stops the member's process; the next `up` does not start it either. False if it does not stop.
 */
export async function stopMember(cluster: Cluster, id: MemberId): Promise<boolean> {
  const { directory } = cluster
  const name = processName(cluster, id)
  const running = directory.findProcess(name)
  writeMemberChange(directory, id, null, productsOf(cluster).number)
  directory.release(name)
  return running === undefined || (await hasStopped(cluster, name, running.port))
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
