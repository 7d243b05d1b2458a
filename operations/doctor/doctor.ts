/**
 * `./agora doctor`: checks this machine and the cluster, and says how to solve the problems that it
 * finds. It does not change the cluster.
 */
import { type Cluster, isOnNetwork } from '../cluster/cluster.ts'
import { ownDatabaseUrl } from '../../replication/replica/config.ts'
import { isDatabaseGroup, planCluster } from '../cluster/plan.ts'
import { currencyProblem } from '../cluster/preflight/currency.ts'
import { onThisMachine } from '../cluster/preflight/ports.ts'
import { checkSettings } from '../cluster/preflight/settings-check.ts'
import { checkBackups } from './backups.ts'
import { checkCertificates } from './certificates.ts'
import { checkCluster } from './cluster.ts'
import { checkDataDirectory, checkSecrets } from './data-directory.ts'
import { error, type Finding, ok } from '../cluster/preflight/finding.ts'
import { checkMachine } from './machine.ts'
import { checkMail } from './mail.ts'
import { checkOutsideDatabases } from '../cluster/preflight/outside-databases.ts'
import { withRunningSettings } from './running-settings.ts'
import { checkSharedDatabase } from './shared-database.ts'
import { checkStripe } from './stripe.ts'
import { checkSystem, thisSystem } from './system.ts'

export async function checkAll(cluster: Cluster): Promise<Finding[]> {
  const { config, directory } = cluster
  const plans = planCluster(config)
  const local = await onThisMachine(plans)
  const replicas = local.filter(
    ({ group }) => isDatabaseGroup(group) && config.engines[group] === 'replicas',
  )
  const databases = ownDatabaseUrl(config) === undefined ? replicas.length : 0
  const hasBuyers = local.some(({ group }) => group === 'buyers')
  const findings = [
    ...checkSystem(thisSystem(), { ports: local.map(({ port }) => port), databases }),
    ...(await checkMachine({ processes: local.length, databases })),
    ...(await checkDataDirectory(directory, databases)),
    ...(await checkOutsideDatabases(directory)),
    ...checkSettings(cluster),
    ...checkSecrets(cluster),
    await checkCurrency(cluster),
    ...(await checkSharedDatabase(config)),
    await checkCertificates(config.tls, { isNeeded: isOnNetwork(cluster) }),
    ...(hasBuyers || config.operatorEmail !== undefined ? await checkMail(config) : []),
    ...(hasBuyers ? await checkStripe(config) : []),
    ...(await checkBackups(cluster)),
    ...(await checkCluster(cluster, local)),
  ]
  return withRunningSettings(findings, cluster)
}

async function checkCurrency(cluster: Cluster): Promise<Finding> {
  const { currency, currencyDecimals } = cluster.config
  const problem = await currencyProblem(cluster, { mayOpenData: false })
  if (problem === undefined) return ok('currency', `${currency} with ${currencyDecimals} decimals`)
  return error('currency', `Agora does not start with ${currency} as it is set`, problem)
}
