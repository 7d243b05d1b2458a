/** Decides whether a start can go on although some processes keep crashing. */
import { pause } from '../../../platform/abort.ts'
import type { Cluster } from '../cluster.ts'
import { isDatabaseGroup, serviceOf } from '../plan.ts'
import type { Crash, Supervisor } from '../processes/supervisor.ts'
import { type ProcessStatus, readStatus } from '../status/status.ts'

const lookEveryMs = 1_000

export const withoutPayment = 'The shop opens without it. Payments that need it are refused.'

export type Verdict = {
  /**
   * Replicas whose group works without them: only a running cluster can give them a new disk. Also
   * the payment service, without which people can still browse.
   */
  readonly tolerated: readonly string[]
  /** The processes that make it useless to wait. */
  readonly fatal: readonly string[]
}

/** `looping`: the names of the processes that keep crashing. */
export function judgeCrashLoops(
  looping: readonly string[],
  status: readonly ProcessStatus[],
): Verdict {
  const others = status.filter(
    ({ name, group, heldDownBy }) =>
      isDatabaseGroup(group) && !looping.includes(name) && !heldDownBy,
  )
  // A replica that is still loading may hold data, which can be salvaged only while it runs.
  const areAllHeard = others.every(({ replication }) => replication !== undefined)
  const tolerated: string[] = []
  const fatal: string[] = []
  for (const crashed of status.filter(({ name }) => looping.includes(name))) {
    const peers = others.filter((one) => serviceOf(one) === serviceOf(crashed))
    const hasData = peers.some(({ replication }) => (replication?.appliedIndex ?? 0) > 0)
    const worksWithout = peers.some(({ replication }) => replication?.writable)
    if (worksWithout || crashed.group === 'payment') tolerated.push(crashed.name)
    else if (areAllHeard && !hasData) fatal.push(crashed.name)
  }
  return { tolerated, fatal }
}

export type CrashWatch = {
  /** Aborted when it is useless to wait, and by stop(). */
  readonly ended: AbortSignal
  /** For the user, by the name of the process. See Verdict. */
  readonly tolerated: ReadonlyMap<string, string>
  readonly fatal: ReadonlyMap<string, string>
  stop(): void
}

/** It asks no process anything unless one keeps crashing. */
export function watchCrashLoops(
  cluster: Cluster,
  supervisor: Pick<Supervisor, 'crashLoops'>,
): CrashWatch {
  const ending = new AbortController()
  const tolerated = new Map<string, string>()
  const fatal = new Map<string, string>()
  const watch = async (): Promise<void> => {
    for (; !ending.signal.aborted; await pause(lookEveryMs, ending.signal)) {
      const loops = supervisor.crashLoops()
      if ([...loops.keys()].every((name) => tolerated.has(name))) continue
      const verdict = judgeCrashLoops([...loops.keys()], await readStatus(cluster))
      for (const [name, crash] of loops) {
        const note = describeLoop(name, crash, cluster.directory.logPath(name))
        if (verdict.fatal.includes(name)) fatal.set(name, note)
        const outlook = name === 'payment' ? withoutPayment : 'Its group works without it.'
        if (verdict.tolerated.includes(name)) tolerated.set(name, `${note}\n${outlook}`)
      }
      if (fatal.size > 0) ending.abort()
    }
  }
  void watch()
  return { ended: ending.signal, tolerated, fatal, stop: () => ending.abort() }
}

export function describeLoop(name: string, { how, cause }: Crash, logPath: string): string {
  const lines = cause.split('\n').filter((line) => line !== '')
  return [`${name} keeps crashing (${how}). Its log: ${logPath}`, ...lines].join('\n  ')
}
