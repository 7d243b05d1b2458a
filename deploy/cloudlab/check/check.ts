/**
 * Finds out on one machine whether it could run with a new hosts file, before any machine gets it.
 * It makes the checks of a start, and compares the file with the data and with what runs.
 */
import { rollingObstacle } from '../../../operations/cluster/control/rolling-obstacle.ts'
import type { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { type Group, isDatabaseGroup } from '../../../operations/cluster/plan.ts'
import { runningParts } from '../../../operations/cluster/processes/running.ts'
import { currencyProblem } from '../../../operations/cluster/preflight/currency.ts'
import { databaseProblems } from '../../../operations/cluster/preflight/database-problems.ts'
import { mailServerProblems } from '../../../operations/cluster/preflight/mail-server.ts'
import { nodeProblems } from '../../../operations/cluster/preflight/node-options.ts'
import { portProblems } from '../../../operations/cluster/preflight/ports.ts'
import { rulesProblems } from '../../../operations/cluster/preflight/rules-file.ts'
import { bucketProblems } from '../../../operations/cluster/preflight/settings-check.ts'
import { ConfigError } from '../../../platform/config-reader.ts'
import { ownDatabaseUrl } from '../../../replication/replica/config.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import type { HostsFile } from '../hosts-file.ts'
import { certificateProblems } from './certificate.ts'
import { proxyWarnings } from './proxies.ts'
import { removalWarnings, unrollable } from './rolling.ts'
import { type Change, setupOf } from './setup.ts'
import { storedProblems } from './stored.ts'

export type Verdict = { readonly problems: string[]; readonly warnings: string[] }

const stopAndStart = 'deploy.sh HOSTS stop, and then deploy.sh HOSTS'

/** It changes nothing. Throws ConfigError or UsageError if `file` is not valid. */
export async function checkMachine(
  directory: ClusterDirectory,
  file: HostsFile,
  presentFile: HostsFile | undefined,
): Promise<Verdict> {
  const wanted = await setupOf(directory, file)
  const present = presentFile && (await setupOf(directory, presentFile).catch(ignoreInvalid))
  const change = { wanted, present }
  const warnings = [
    ...(await proxyWarnings(file, presentFile)),
    ...removalWarnings(change),
    ...(wanted.config.clusterSecretChanged ? [secretAdvice] : []),
  ]
  // The later checks would mostly repeat what the earlier ones have found.
  for (const check of [storedProblems, startProblems, rollProblems]) {
    const problems = await check(change)
    if (problems.length > 0) return { problems, warnings }
  }
  return { problems: [], warnings }
}

const secretAdvice =
  'CLUSTER_SECRET_CHANGED is for one start. Once the marketplace runs with its new secret, ' +
  'remove that line, and deploy again.'

function ignoreInvalid(error: unknown): undefined {
  if (error instanceof ConfigError || error instanceof UsageError) return undefined
  throw error
}

/** What `./agora start-server-group` or one of its processes would refuse. */
async function startProblems({ wanted }: Change): Promise<string[]> {
  const { config, directory, here } = wanted
  const has = (group: Group): boolean => here.some((plan) => plan.group === group)
  const replicas = here.filter(({ group }) => isDatabaseGroup(group))
  const ofCurrency = await currencyProblem(wanted, { mayOpenData: false })
  const isShared = ownDatabaseUrl(config) !== undefined && replicas.length > 1
  return [
    ...(ofCurrency === undefined ? [] : [ofCurrency]),
    ...(await nodeProblems(wanted.environment.NODE_OPTIONS, '/')),
    ...(has('buyers') ? [...rulesProblems(wanted), ...mailServerProblems(wanted)] : []),
    ...(has('products') ? bucketProblems(wanted) : []),
    ...(isShared ? [sharedDatabase] : replicas.length > 0 ? await databaseProblems(config) : []),
    ...(await certificateProblems(config.tls, here)),
    // Otherwise the ports may be those of the processes that are to be replaced.
    ...(runningParts(directory).length === 0 ? await portProblems(here) : []),
  ]
}

const sharedDatabase =
  'DATABASE_URL is set, but this machine has several replicas, and each needs its own database. ' +
  'Remove the line, or set CUSTOMERS_ENGINE or PRODUCTS_ENGINE to postgres.'

async function rollProblems(change: Change): Promise<string[]> {
  const reasons = await unrollable(change)
  if (reasons.length > 0) {
    return [
      ...reasons,
      `Stop and start the marketplace instead; all data is kept: ${stopAndStart}.`,
    ]
  }
  const { config, directory } = change.wanted
  // ./agora up is stopped as a whole.
  if (runningParts(directory).every(({ group }) => group === undefined)) return []
  const obstacle = await rollingObstacle(config, stopAndStart)
  return obstacle === undefined ? [] : [obstacle]
}
