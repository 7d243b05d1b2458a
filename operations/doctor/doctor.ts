/**
 * `./agora doctor`: checks this machine and the cluster, and says how to solve the problems that it
 * finds. It does not change the cluster.
 */
import { processEnvironment } from '../../platform/config.ts'
import { ownDatabaseUrl } from '../../replication/replica/config.ts'
import { type Cluster, isOnNetwork } from '../cluster/cluster.ts'
import { isDatabaseGroup, planCluster } from '../cluster/plan.ts'
import { currencyProblem } from '../cluster/preflight/currency.ts'
import { error, type Finding, ok, warning } from '../cluster/preflight/finding.ts'
import { checkOutsideDatabases } from '../cluster/preflight/outside-databases.ts'
import { onThisMachine } from '../cluster/preflight/ports.ts'
import { checkSettings } from '../cluster/preflight/settings-check.ts'
import { describeStale, otherSettings, staleSettings } from '../cluster/settings/stale.ts'
import { staleAdvice } from '../cluster/status/warnings.ts'
import { checkBackups } from './backups.ts'
import { checkCertificates } from './certificates.ts'
import { checkCluster } from './cluster.ts'
import { checkDataDirectory, checkSecrets } from './data-directory.ts'
import { checkMachine } from './machine.ts'
import { checkMail } from './mail.ts'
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

/** The variables that the findings with these subjects are about. */
const variablesOf: Readonly<Record<string, RegExp>> = {
  Stripe: /^(STRIPE_\w+|PAYMENT_PROVIDER)$/,
  mail: /^(SMTP_URL|MAIL_FROM)$/,
  pictures: /^PICTURES_S3_/,
  currency: /^CURRENCY/,
  TLS: /^TLS_/,
  secret: /^CLUSTER_SECRET$/,
  database: /^(DATABASE_URL|\w+_ENGINE|PG\w+)$/,
}

/**
 * The checks have used the settings of this terminal. This compares them with those of the running
 * processes, and adds a warning for each difference. No finding stays `ok` for a value that is not
 * in use.
 */
function withRunningSettings(findings: readonly Finding[], cluster: Cluster): Finding[] {
  const stale = staleSettings(cluster.directory)
  const others = [...otherSettings(cluster.directory, processEnvironment())].flatMap(
    ([name, variables]) => {
      const rest = variables.filter((variable) => !stale.get(name)?.includes(variable))
      return rest.length === 0 ? [] : [[name, rest] as const]
    },
  )
  const unused = [...new Set([...stale, ...others].flatMap(([, variables]) => variables))]
  const doubted = findings.map((finding) => {
    const own = unused.filter((variable) => variablesOf[finding.subject]?.test(variable))
    if (finding.level !== 'ok' || own.length === 0) return finding
    const found = `${finding.found}; but running processes have another ${own.join(', ')}`
    return warning(finding.subject, found, 'see the warnings about settings')
  })
  const ofShell = 'this shell and the one that has started Agora differ; set it only in .env'
  return [
    ...doubted,
    ...describeStale(stale, '.env').map(({ found }) => warning('settings', found, staleAdvice)),
    ...describeStale(new Map(others), 'this terminal').map(({ found }) =>
      warning('settings', found, ofShell),
    ),
    ...checkSecretChanged(cluster),
  ]
}

function checkSecretChanged({ config }: Cluster): Finding[] {
  if (!config.clusterSecretChanged) return []
  const found = 'CLUSTER_SECRET_CHANGED is yes, so a start would accept any secret'
  return [warning('secret', found, 'remove it once every replica has run with the new secret')]
}
