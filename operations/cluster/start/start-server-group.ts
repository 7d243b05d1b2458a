/**
 * `./agora start-server-group GROUP`: for clusters on several machines. Runs the processes of one
 * group whose addresses belong to this machine. All machines need the same configuration.
 */
import { formatHostPort } from '../../../common/host-port.ts'
import { rememberCurrency } from '../../../platform/currency-config.ts'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { ownDatabaseUrl } from '../../../replication/replica/config.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { refuseSharedDatabase } from '../config/database-url.ts'
import { stopLeftovers } from '../control/down.ts'
import type { ClusterDirectory } from '../directory.ts'
import { type Duty, runDuties } from '../duties.ts'
import {
  type Group,
  groupName,
  isDatabaseGroup,
  planCluster,
  type PlannedProcess,
} from '../plan.ts'
import { currencyProblem } from '../preflight/currency.ts'
import { engineProblems } from '../preflight/data-problems.ts'
import { databaseProblems } from '../preflight/database-problems.ts'
import { onThisMachine, portProblems } from '../preflight/ports.ts'
import { mailServerProblems, rulesProblems } from '../preflight/buyer-server.ts'
import { bucketProblems, requireSettings } from '../preflight/settings-check.ts'
import { waitUntilReady } from '../processes/readiness.ts'
import { runningSupervisor } from '../processes/running.ts'
import { secretProblems } from '../secrets/digest.ts'
import { haltProblems } from '../secrets/halted.ts'
import { reportFailedStart } from './failed-start.ts'
import { keptBy, runUntilStopped } from './run.ts'
import { SettingsKeeper } from './settings-keeper.ts'

const readyTimeoutMs = 120_000

/** Why the group cannot start. Also stops what an earlier run has left behind. */
async function startProblems(
  own: ClusterDirectory,
  group: Group,
  plans: readonly PlannedProcess[],
): Promise<string[]> {
  const supervisor = runningSupervisor(own)
  if (supervisor !== undefined) {
    const command = `./agora start-server-group ${groupName(group)}`
    return [`${command} already runs in ${own.path} (process ${supervisor}).`]
  }
  const { stopped, elsewhere } = await stopLeftovers(own)
  if (stopped.length > 0) say(`Stopped what an earlier run had left: ${stopped.join(', ')}`)
  return elsewhere === undefined ? await portProblems(plans) : [elsewhere]
}

function usesDatabaseUrl({ config }: Cluster, group: Group): boolean {
  if (!isDatabaseGroup(group)) return false
  return config.engines[group] === 'postgres' || ownDatabaseUrl(config) !== undefined
}

/** Resolves with the exit code once the user has stopped it. */
export async function startServerGroup(
  cluster: Cluster,
  group: Group,
  duties: readonly Duty[] = [],
): Promise<number> {
  const { directory } = cluster
  requireSettings(cluster)
  const processes = planCluster(cluster.config).filter((plan) => plan.group === group)
  const plans = await onThisMachine(processes)
  if (plans.length === 0) {
    say(`No ${groupName(group)} address belongs to this machine:`)
    for (const plan of processes) say(`  ${plan.name} ${formatHostPort(plan)}`)
    return exitCodes.usage
  }
  if (isDatabaseGroup(group) && plans.length > 1) refuseSharedDatabase()
  const own = directory.ofGroup(group)
  const ofCurrency = await currencyProblem(cluster, { mayOpenData: group === 'products' })
  const problems = [
    ...engineProblems(cluster),
    ...secretProblems(cluster),
    ...haltProblems(cluster),
    ...(ofCurrency === undefined ? [] : [ofCurrency]),
    ...(group === 'buyers' ? [...rulesProblems(cluster), ...mailServerProblems(cluster)] : []),
    ...(group === 'products' ? bucketProblems(cluster) : []),
    ...(usesDatabaseUrl(cluster, group) ? await databaseProblems(cluster.config) : []),
    ...(await startProblems(own, group, plans)),
  ]
  if (problems.length > 0) {
    for (const problem of problems) say(problem)
    await reportFailedStart(cluster, problems.join(' '))
    return exitCodes.error
  }
  directory.create()
  rememberCurrency(directory.path, cluster.config)
  const keeper = new SettingsKeeper(own, cluster)
  const running = runUntilStopped({
    directory,
    plans,
    say,
    ...keptBy(keeper, own),
    meanwhile: (signal) => runDuties(duties, () => keeper.cluster, signal),
    getReady: async (_, signal) => {
      for (const plan of plans) {
        const { name } = plan
        say(`Starting ${name} at ${formatHostPort(plan)}. Its log: ${directory.logPath(name)}`)
      }
      const onReady = ({ name }: { name: string }, ready: number, total: number): void =>
        say(`${name} is ready (${ready} of ${total}).`)
      const onSlow = ({ name }: { name: string }, reason: string): void =>
        say(`${name} is not ready yet: ${reason}\nIts log says more.`)
      const waiting = { timeoutMs: readyTimeoutMs, signal, onReady, onSlow }
      const notReady = await waitUntilReady(plans, waiting)
      for (const { plan, reason } of signal.aborted ? [] : notReady) {
        say(`${plan.name} is not ready: ${reason}`)
      }
      return true
    },
  })
  return await running.finally(() => keeper.close())
}
