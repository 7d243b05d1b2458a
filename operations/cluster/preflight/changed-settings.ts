/** Finds out why running processes cannot go over to other settings one by one. */
import { resolve } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { loadConfig } from '../../../platform/config.ts'
import { tracesConfig } from '../../../platform/observability/traces-config.ts'
import { parseUrl } from '../../../platform/postgres/url.ts'
import { type Cluster, givenTo, stopAndStart, withSettings } from '../cluster.ts'
import type { ClusterConfig } from '../config.ts'
import { addressVariables } from '../config/variables.ts'
import { type Group, isDatabaseGroup, planCluster } from '../plan.ts'
import { differences } from '../settings/record.ts'
import { databaseProblems } from './database-problems.ts'
import { nodeProblems } from './node-options.ts'
import { onThisMachine } from './ports.ts'
import { mailServerProblems, rulesProblems } from './buyer-server.ts'
import { bucketProblems } from './settings-check.ts'

type Fixed = {
  /** The part of the configuration that must stay the same. */
  readonly of: (config: ClusterConfig) => unknown
  readonly because: string
  /** Stopping everything does not help either. */
  readonly isPermanent?: true
}

const ofData = { because: 'the data was made with its present value', isPermanent: true } as const

const fixed: Readonly<Record<string, Fixed>> = {
  CURRENCY: { of: ({ currency }) => currency, ...ofData },
  CURRENCY_DECIMALS: { of: ({ currencyDecimals }) => currencyDecimals, ...ofData },
  CUSTOMERS_ENGINE: { of: ({ engines }) => engines.customers, ...ofData },
  PRODUCTS_ENGINE: { of: ({ engines }) => engines.products, ...ofData },
  CLUSTER_SECRET: {
    of: ({ clusterSecret }) => clusterSecret,
    because: 'the processes recognise each other by it (docs/operating/security.md)',
  },
  PAYMENT_API_KEY: {
    of: ({ payment }) => payment.ownKey,
    because: 'buyer servers and the payment service must have the same',
  },
  PRODUCT_GROUPS: {
    of: ({ productGroups }) => productGroups.length,
    because: 'all servers must spread the items in the same way',
  },
  DATABASE_URL: {
    of: ({ databaseUrl }) => databaseUrl && placeOf(databaseUrl),
    because: 'another host, database or user could have other data',
  },
  TLS_CA: {
    of: ({ tls }) => tls?.caPath,
    because: 'the processes and their clients must agree on TLS and its authority',
  },
  OFFICE_SERVERS: {
    of: ({ officeServers }) => officeServers,
    because: 'the office has its port',
  },
  LISTEN_ADDRESS: {
    of: ({ listenAddress }) => listenAddress,
    because: 'the office and the cluster page have their ports there',
  },
  EXPOSE_ALL: {
    of: ({ exposesAll }) => exposesAll,
    because: 'the office and the cluster page have their ports',
  },
}

/** A password and the parameters of TLS may change. */
function placeOf(databaseUrl: string): unknown {
  const { path, parameters } = parseUrl(databaseUrl)
  return [path, ...['host', 'port', 'dbname', 'user'].map((name) => parameters.get(name))]
}

/**
 * `first` is what the supervisor was started with, and `latest` what it has last taken. `only` is
 * the group of its `start-server-group`. Throws ConfigError.
 */
export async function obstaclesTo(
  next: Cluster,
  { first, latest }: { readonly first: Cluster; readonly latest: Cluster },
  only: Group | undefined,
): Promise<string[]> {
  loadConfig(tracesConfig, givenTo(next))
  const runs = (group: Group): boolean => only === undefined || only === group
  const changed = Object.entries(fixed)
    .filter(([, { of }]) => !isDeepStrictEqual(of(first.config), of(next.config)))
    // The decimals follow the currency.
    .filter(
      ([name]) => name !== 'CURRENCY_DECIMALS' || first.config.currency === next.config.currency,
    )
  const [before, after] = [latest, next].map(({ config }) => config.stripe?.marketplace)
  const permanent = [
    ...changed.flatMap(([name, { because, isPermanent }]) =>
      isPermanent ? `${name} cannot change: ${because}.` : [],
    ),
    ...(before !== undefined && after !== undefined && before !== after
      ? ['STRIPE_MARKETPLACE cannot change: the earlier payments are marked with it.']
      : []),
    ...(next.config.productGroups.length < first.config.productGroups.length
      ? ['PRODUCT_GROUPS cannot shrink: each group has items of its own.']
      : []),
  ]
  if (permanent.length > 0) return [...permanent, 'Take that change back.']
  const meanwhile = [
    ...changed.map(([name, { because }]) => notMeanwhile([name], because)),
    ...movedDirectory(first, next),
    ...(runs('products') ? movedBucket(latest, next) : []),
    ...(await movedProcesses(first, next, only)),
  ]
  if (meanwhile.length > 0) {
    return [...meanwhile, `Take that change back, or run ${stopAndStart(first)}.`]
  }
  const hasNewLogin = latest.config.databaseUrl !== next.config.databaseUrl
  const usesDatabase = only === undefined || isDatabaseGroup(only)
  const { NODE_OPTIONS } = givenTo(next)
  return [
    ...(NODE_OPTIONS === givenTo(latest).NODE_OPTIONS ? [] : await nodeProblems(NODE_OPTIONS)),
    ...(runs('buyers') ? [...rulesProblems(next), ...mailServerProblems(next)] : []),
    ...(runs('products') ? bucketProblems(next) : []),
    ...(hasNewLogin && usesDatabase
      ? await databaseProblems(next.config, { mustAnswer: true })
      : []),
  ]
}

function notMeanwhile(variables: readonly string[], because: string): string {
  return `${variables.join(', ')} cannot change while Agora runs: ${because}.`
}

function movedBucket(...both: readonly [Cluster, Cluster]): string[] {
  const [was, is] = both.map((cluster) => givenTo(cluster).PICTURES_S3_URL?.trim())
  return was && was !== is ? [notMeanwhile(['PICTURES_S3_URL'], 'it has the pictures')] : []
}

/** If the variable did not name the directory at the start, `--data-dir` did. */
function movedDirectory(first: Cluster, next: Cluster): string[] {
  const [was, is] = [first, next].map(
    (cluster) => resolve(givenTo(cluster).DATA_DIR || '.agora') === first.directory.path,
  )
  return was && !is ? [notMeanwhile(['DATA_DIR'], 'the processes have their data there')] : []
}

/** A list of addresses may change as far as it is about the processes of other supervisors. */
async function movedProcesses(
  first: Cluster,
  next: Cluster,
  only: Group | undefined,
): Promise<string[]> {
  // Both then have the members that `./agora members` has changed since the start.
  const present = withSettings(first, givenTo(first))
  const changed = differences(present.environment, next.environment).filter(
    (name) => addressVariables.includes(name) && !(name in fixed),
  )
  const isRegrouped = present.config.productGroups.length !== next.config.productGroups.length
  if (changed.length === 0 || isRegrouped) return []
  const ownPlaces = async ({ config }: Cluster): Promise<unknown> => {
    const all = planCluster(config)
    const own = only ? await onThisMachine(all.filter(({ group }) => group === only)) : all
    return own.map(({ name, host, port, readyUrl }) => [name, host, port, readyUrl])
  }
  const isSame = isDeepStrictEqual(await ownPlaces(present), await ownPlaces(next))
  // Under `up`, a buyer server would call the payment service by a path that it does not serve yet.
  const isSplit = only === undefined && present.config.paymentUrl !== next.config.paymentUrl
  if (isSame && !isSplit) return []
  const hint = changed.some((name) => name.includes('_DBS')) ? ' (./agora members does that)' : ''
  return [notMeanwhile(changed, `a restart does not add, move or remove processes${hint}`)]
}
