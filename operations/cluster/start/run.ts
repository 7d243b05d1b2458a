/** Runs processes until the user stops them, for `./agora up` and `./agora start-server-group`. */
import { join } from 'node:path'
import { stopOrphanIn } from '../../../platform/postgres/embedded/embedded-server.ts'
import { processIdentity } from '../../../platform/postgres/processes.ts'
import { withoutCredentials } from '../../../platform/secrets/hide.ts'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { type Cluster, givenTo } from '../cluster.ts'
import type { ClusterDirectory, ProcessRecord } from '../directory.ts'
import { renewPlace } from '../directory/place.ts'
import { checkOutsideDatabases } from '../preflight/outside-databases.ts'
import type { PlannedProcess } from '../plan.ts'
import { digestIfKnown } from '../secrets/digest.ts'
import { isOpenToAll, settingsWithSecrets } from '../secrets/settings-file.ts'
import type { SettingsKeeper } from './settings-keeper.ts'
import { noteOfFile } from '../config/variables.ts'
import { Supervisor, type SupervisorOptions } from '../processes/supervisor.ts'

export type RunOptions = SupervisorOptions & {
  readonly plans: readonly PlannedProcess[]
  /** Those of `plans` that `getReady` starts, with Supervisor.startDeferred(). */
  readonly deferred?: readonly PlannedProcess[]
  /**
   * Waits until the processes are ready. If it resolves with false or rejects, all are stopped.
   */
  readonly getReady: (supervisor: Supervisor, stopping: AbortSignal) => Promise<boolean>
  /** Runs once they are ready, and has ended before they stop. It must not reject. */
  readonly meanwhile?: (stopping: AbortSignal) => Promise<void>
  /** The same, but it begins as soon as they are started. */
  readonly fromStart?: (stopping: AbortSignal) => Promise<void>
}

/** Tells other commands which processes run. `cluster` may change while they do. */
export function recordIn(
  directory: ClusterDirectory,
  cluster: () => Cluster,
): (processes: readonly ProcessRecord[]) => void {
  const supervisor = {
    supervisorPid: process.pid,
    supervisorIdentity: processIdentity(process.pid),
    startedAtUnixMs: Date.now(),
  }
  return (processes) => {
    const { environment: all, config } = cluster()
    const { CLUSTER_SECRET: _, ...others } = all
    const environment = {
      ...others,
      ...noteOfFile(givenTo(cluster())),
      PAYMENT_URL: withoutCredentials(config.paymentUrl),
    }
    const secretDigest = digestIfKnown(config.clusterSecret)
    const data = { environment, ...(secretDigest && { secretDigest }) }
    directory.writeRecord({ ...supervisor, ...data, processes })
  }
}

/** The options with which a supervisor takes its settings from `keeper`, and records them. */
export function keptBy(
  keeper: SettingsKeeper,
  part: ClusterDirectory,
): Pick<RunOptions, 'environment' | 'save'> {
  const record = recordIn(part, () => keeper.cluster)
  return {
    environment: (group, name) => keeper.environmentFor(group, name),
    save: (processes) => {
      // First, so that whoever finds a process in the other record also finds its settings.
      keeper.save()
      record(processes)
    },
  }
}

/** Resolves with the exit code. Whatever goes wrong, no process is left running. */
export async function runUntilStopped(options: RunOptions): Promise<number> {
  const { plans, getReady, say } = options
  const stopping = new AbortController()
  const isOnTerminal = process.stdout.isTTY || process.stderr.isTTY
  const stopped = new Promise<boolean>((resolve, reject) => {
    const stop = (): void => {
      stopping.abort()
      resolve(true)
    }
    for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, stop)
    process.on('SIGHUP', () => {
      // The terminal has closed. Whoever uses nohup wants this to go on, but Node undoes what nohup
      // has set. So the sign is that nothing is printed to the terminal.
      if (isOnTerminal) stop()
    })
    process.on('uncaughtException', reject)
  })
  const settings = settingsWithSecrets()
  if (settings !== undefined && isOpenToAll(settings)) {
    say(`Other users of this machine can read the secrets in ${settings}: chmod o= ${settings}`)
  }
  for (const { found, advice } of await checkOutsideDatabases(options.directory)) {
    say(`Warning: ${found}; ${advice}`)
  }
  renewPlace(options.directory)
  const supervisor = new Supervisor(options)
  let early: Promise<void> | undefined
  try {
    supervisor.start(plans, options.deferred)
    early = options.fromStart?.(stopping.signal)
    const isReady = await Promise.race([getReady(supervisor, stopping.signal), stopped])
    if (isReady) await Promise.all([stopped, options.meanwhile?.(stopping.signal)])
    return isReady ? exitCodes.ok : exitCodes.error
  } finally {
    stopping.abort()
    await early
    say('Stopping all processes ...')
    await supervisor.stop()
    const problems = await stopOrphans(supervisor.processes(), options.directory)
    say(problems.join('\n') || 'All processes have stopped.')
  }
}

/** A replica that dies leaves its PostgreSQL running. Resolves with a message for each failure. */
async function stopOrphans(
  processes: readonly ProcessRecord[],
  directory: ClusterDirectory,
): Promise<string[]> {
  const problems: string[] = []
  for (const { name } of processes) {
    await stopOrphanIn(join(directory.path, name)).catch((error: Error) => {
      problems.push(`The PostgreSQL of ${name} may still run: ${error.message}`)
    })
  }
  return problems
}
