/** Finds out whether the replicas that run can work together with this version, one by one. */
import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { statSync } from 'node:fs'
import { connect } from 'node:http2'
import { isTooOld, nodeMin } from '#node-version'
import { formatHostPort, type HostPort } from '../../../common/host-port.ts'
import { oldestRolling, stateVersion } from '../../../replication/state-machine/versions.ts'
import type { ClusterConfig } from '../config.ts'
import { withPresentMembers } from '../groups/present.ts'
import { isDatabaseGroup, type PlannedProcess, planCluster } from '../plan.ts'
import { readReplication } from '../status/status.ts'

const timeoutMs = 2_000
/** A replica that is only slow must not pass for one that is down. */
const looksMax = 3

/** For a replica of a release that does not tell its version. */
const early = 0

/**
 * Why a rolling restart cannot work, and what to do instead. Undefined: no replica that answers
 * stands in its way. `stopAndStart` names the commands for that. It changes nothing.
 */
export async function rollingObstacle(
  config: ClusterConfig,
  stopAndStart: string,
): Promise<string | undefined> {
  const present = await withPresentMembers({ config })
  const obstacles = await Promise.all(
    planCluster(present.config).map(async (plan) => {
      if (!isDatabaseGroup(plan.group)) return undefined
      const isShared = config.engines[plan.group] === 'postgres'
      const version = await dataVersionOf(plan)
      return obstacleOf({ name: plan.name, version, isShared }, stopAndStart)
    }),
  )
  return obstacles.find((obstacle) => obstacle !== undefined)
}

/** A supervisor starts each process with its own Node.js. This check needs Linux. */
export function nodeObstacle(supervisor: number, stopAndStart: string): string | undefined {
  // Root must not run a program that another user has chosen.
  const { uid } = statSync(`/proc/${supervisor}`, { throwIfNoEntry: false }) ?? {}
  if (uid === undefined || uid !== process.getuid?.()) return undefined
  const { stdout } = spawnSync(`/proc/${supervisor}/exe`, ['--version'], { encoding: 'utf8' })
  const version = /^v([\d.]+)/.exec(stdout ?? '')?.[1]
  if (version === undefined || !isTooOld(version)) return undefined
  return `The marketplace runs on Node ${version}, and this Agora needs ${nodeMin}. Nothing was restarted.
A process that ends cannot start again, so stop and start it now; all data is kept: ${stopAndStart}.`
}

type Replica = {
  readonly name: string
  readonly version: number | undefined
  /** The processes of its group use one PostgreSQL. */
  readonly isShared: boolean
}

export function obstacleOf(replica: Replica, stopAndStart: string): string | undefined {
  const { name, version, isShared } = replica
  if (version === undefined || version === stateVersion) return undefined
  if (version > stateVersion) {
    return `${name} runs a newer Agora, whose data this one cannot read. Nothing was restarted.`
  }
  // Builds between two releases share their gates (versionOf), so they must not run side by side.
  if (version === oldestRolling && !isShared) return undefined
  const why = isShared
    ? 'runs an older Agora on your PostgreSQL, whose tables this one must change'
    : 'or its group runs an Agora that is too old to work together with this one'
  return `${name} ${why}. Nothing was restarted.
Stop and start the marketplace instead; all data is kept: ${stopAndStart}.`
}

/** Undefined: it does not tell. */
async function dataVersionOf(plan: PlannedProcess): Promise<number | undefined> {
  for (let look = 0; look < looksMax; look += 1) {
    const version = await askForVersion(plan)
    if (version !== undefined) return version
  }
  return undefined
}

async function askForVersion(plan: PlannedProcess): Promise<number | undefined> {
  const { replication } = await readReplication(plan)
  if (replication === undefined) return (await isUnencrypted(plan)) ? early : undefined
  const { stateVersion: program = early, groupVersion: group = early, groupTimeMs } = replication
  // A group whose last upgrade is unfinished still writes the commands of the release before.
  return groupTimeMs > 0 && group < oldestRolling ? group : program
}

/** Replicas of 0.1.0 speak HTTP/2 without TLS. Nothing is sent but its greeting. */
async function isUnencrypted(address: HostPort): Promise<boolean> {
  const session = connect(`http://${formatHostPort(address)}`).on('error', () => {})
  const closed = new AbortController()
  const timer = setTimeout(() => closed.abort(), timeoutMs)
  session.once('close', () => closed.abort())
  try {
    await once(session, 'remoteSettings', { signal: closed.signal })
    return true
  } catch {
    return false
  } finally {
    clearTimeout(timer)
    session.destroy()
  }
}
