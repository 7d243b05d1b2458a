/**
 * Runs the replicas and the payment service of a marketplace for the time of a restore. No server
 * runs, so nobody is served, and nothing sends a mail or a webhook.
 */
import type { Cluster } from '../cluster/cluster.ts'
import { formatSize } from '../cluster/format.ts'
import { planCluster } from '../cluster/plan.ts'
import type { Supervisor } from '../cluster/processes/supervisor.ts'
import { SettingsKeeper } from '../cluster/start/settings-keeper.ts'
import { allReady } from '../cluster/start/all-ready.ts'
import { describeLoop } from '../cluster/start/crash-loops.ts'
import { keptBy, runUntilStopped } from '../cluster/start/run.ts'
import { AppError } from '../../common/errors.ts'
import { pause } from '../../platform/abort.ts'
import { rememberCurrency } from '../../platform/currency-config.ts'
import { freeBytes, startMinBytes } from '../../platform/postgres/disk-space.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { say } from '../../roles/cli/output.ts'

/** After an interruption, a replica may first have to fill its tables again. */
const readyTimeoutMs = 3_600_000
const lookEveryMs = 500

/** Resolves when all have stopped again. Undefined: somebody has interrupted it. */
export async function withReplicas<Result>(
  cluster: Cluster,
  work: () => Promise<Result>,
): Promise<Result | undefined> {
  const { directory, config } = cluster
  const noServers = { sellerServers: [], buyerServers: [], portals: { admin: [], order: [] } }
  const part: Cluster = { ...cluster, config: { ...config, ...noServers } }
  const plans = planCluster(part.config)
  const startAndWork = async (supervisor: Supervisor, signal: AbortSignal) => {
    say(`Starting the replicas and the payment service. Data and logs: ${directory.path}`)
    if (await allReady(part, supervisor, { timeoutMs: readyTimeoutMs, signal })) {
      return signal.aborted ? undefined : await work()
    }
    throw new AppError('UNAVAILABLE', { message: 'The replicas have not started.' })
  }
  let result: Result | undefined
  rememberCurrency(directory.path, config)
  const keeper = new SettingsKeeper(directory, cluster)
  await runUntilStopped({
    directory,
    plans,
    say,
    ...keptBy(keeper, directory),
    getReady: async (supervisor, signal) => {
      signal.addEventListener('abort', () => progress.stop())
      const watch = rejectIfStuck(cluster, supervisor, signal)
      const outcome = await Promise.race([startAndWork(supervisor, signal), watch])
      // What was read while the processes were stopping may be incomplete.
      if (!signal.aborted) result = outcome
      // This stops the processes.
      return false
    },
  }).finally(() => keeper.close())
  return result
}

/** The calls of a restore would wait for an hour, because a large group may need that long. */
async function rejectIfStuck(
  { directory }: Cluster,
  supervisor: Supervisor,
  signal: AbortSignal,
): Promise<undefined> {
  for (; !signal.aborted; await pause(lookEveryMs, signal)) {
    const free = await freeBytes(directory.path)
    const [loop] = [...supervisor.crashLoops()]
    if (free < startMinBytes) {
      const message = `The disk is full: ${formatSize(free)} are free in ${directory.path}. Make room there.`
      throw new AppError('UNAVAILABLE', { message })
    }
    if (loop !== undefined) {
      const message = describeLoop(...loop, directory.logPath(loop[0]))
      throw new AppError('UNAVAILABLE', { message })
    }
  }
  return undefined
}
