/**
 * Decides on a machine whether it may restart now, and waits until it has come back. A process that
 * does not answer may be working, so only its own word or a closed port shows that it is broken.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Cluster } from '../../../operations/cluster/cluster.ts'
import type { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { groups, serviceOf } from '../../../operations/cluster/plan.ts'
import { refusalOf } from '../../../operations/cluster/processes/readiness.ts'
import { isThisMachine } from '../../../operations/cluster/preflight/ports.ts'
import { lastFatalError } from '../../../operations/cluster/processes/last-error.ts'
import { groupProblems, whatRemains } from '../../../operations/cluster/status/problems.ts'
import { type ProcessStatus, readStatus } from '../../../operations/cluster/status/status.ts'
import { parseHostPort } from '../../../common/host-port.ts'
import { UsageError } from '../../../roles/cli/failures.ts'

export type Seen = {
  readonly name: string
  /** The same for the processes that can stand in for each other. */
  readonly service: string
  readonly isHere: boolean
  /** Undefined: it works. */
  readonly problem: string | undefined
  /** It certainly serves nobody. */
  readonly isBroken: boolean
}

const turnTimeoutMs = 120_000
const backTimeoutMs = 600_000
/** An election, or the start of a process, takes less than this. */
const brokenAfterMs = 10_000
const crashesOfLoop = 3

/**
 * What keeps this machine from restarting, by the name of the process. Usually all others must
 * work. If it has a broken process, the restart may be the repair, so only those must work that
 * stand in for its other processes. `broken` names those of its own that have been broken for long
 * enough.
 */
export function obstacles(seen: readonly Seen[], broken: readonly string[]): Map<string, string> {
  const serving = seen.filter(({ name, isHere }) => isHere && !broken.includes(name))
  const isNeeded = ({ service }: Seen): boolean =>
    broken.length === 0 || serving.some((own) => own.service === service)
  return problemsOf(seen.filter((one) => !one.isHere && isNeeded(one)))
}

/** For the order of the turns. `blocked`: it has a problem, but needs another machine first. */
export function standingOf(seen: readonly Seen[]): 'working' | 'broken' | 'blocked' {
  if (seen.every(({ isHere, problem }) => !isHere || problem === undefined)) return 'working'
  return obstacles(seen, brokenHere(seen)).size === 0 ? 'broken' : 'blocked'
}

/** Throws UsageError if the turn of this machine does not come. */
export async function untilTurn(look: () => Promise<readonly Seen[]>): Promise<string> {
  let brokenSince = new Map<string, number>()
  const left = await whatRemains(turnTimeoutMs, async () => {
    const seen = await look()
    const nowMs = performance.now()
    brokenSince = new Map(brokenHere(seen).map((name) => [name, brokenSince.get(name) ?? nowMs]))
    const lasting = [...brokenSince].filter(([, sinceMs]) => nowMs - sinceMs >= brokenAfterMs)
    return obstacles(
      seen,
      lasting.map(([name]) => name),
    )
  })
  if (left === undefined) return ''
  throw new UsageError(left)
}

/** Throws UsageError if a process of this machine does not work after its restart. */
export async function untilBack(
  look: () => Promise<readonly Seen[]>,
  directory: ClusterDirectory,
): Promise<string> {
  const crashLoopOf = watchCrashes(directory)
  const left = await whatRemains(backTimeoutMs, async () => {
    const problems = problemsOf((await look()).filter(({ isHere }) => isHere))
    for (const name of problems.keys()) {
      const loop = crashLoopOf(name)
      if (loop !== undefined) throw new UsageError(`${name} does not start: ${loop}`)
    }
    // The processes that start need the processor.
    if (problems.size > 0) await sleep(500)
    return problems
  })
  if (left === undefined) return ''
  throw new UsageError(`These have not come back after their restart:\n${left}`)
}

/** The result tells why a process of this machine has ended several times since now, if it has. */
export function watchCrashes(directory: ClusterDirectory): (name: string) => string | undefined {
  const restartsNow = (): Map<string, number> =>
    new Map(
      directory
        .parts()
        .flatMap((part) => part.processes())
        .map(({ name, restarts }) => [name, restarts]),
    )
  const before = restartsNow()
  return (name) => {
    if ((restartsNow().get(name) ?? 0) < (before.get(name) ?? 0) + crashesOfLoop) return undefined
    const log = directory.logPath(name)
    return lastFatalError(log, Date.now()) ?? `it keeps crashing; see ${log}`
  }
}

/** All processes of all machines, without the `absent` ones. */
export async function lookAround(cluster: Cluster, absent: readonly string[]): Promise<Seen[]> {
  const status = (await readStatus(cluster)).filter(({ name }) => !absent.includes(name))
  const problems = new Map(
    groups.flatMap((name) => [...groupProblems(status.filter(({ group }) => group === name))]),
  )
  return await Promise.all(status.map((one) => seenOf(one, problems.get(one.name))))
}

async function seenOf(process: ProcessStatus, problem: string | undefined): Promise<Seen> {
  const { name, probe, replication, heldDownBy } = process
  const address = parseHostPort(process.address)
  const isHere = address !== undefined && (await isThisMachine(address.host))
  const seen = { name, service: serviceOf(process), isHere, problem }
  if (!isHere || problem === undefined) return { ...seen, isBroken: false }
  const saysSo = probe.answered && (!probe.ready || replication !== undefined)
  const isBroken = saysSo || heldDownBy !== undefined || (await refusalOf(address)) !== undefined
  return { ...seen, isBroken }
}

function brokenHere(seen: readonly Seen[]): string[] {
  return seen.filter(({ isHere, isBroken }) => isHere && isBroken).map(({ name }) => name)
}

function problemsOf(seen: readonly Seen[]): Map<string, string> {
  return new Map(
    seen.flatMap(({ name, problem }) => (problem === undefined ? [] : [[name, problem] as const])),
  )
}
