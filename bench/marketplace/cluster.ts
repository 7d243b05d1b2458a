/** Provides the cluster to be measured: a running one, or a new one that is deleted afterwards. */
import { spawn } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ClusterDirectory } from '../../launcher/cluster/directory.ts'
import { down } from '../../launcher/processes/down.ts'
import { type Cluster, existingCluster } from '../../launcher/cluster/cluster.ts'
import { clusterConfig } from '../../launcher/cluster/config.ts'
import { planCluster, serverUrls } from '../../launcher/cluster/plan.ts'
import { readStatus } from '../../launcher/status/status.ts'
import { assetPath } from '../../platform/assets.ts'
import { loadConfig, processEnvironment } from '../../platform/config.ts'
import type { Environment } from '../../platform/config-reader.ts'
import { dropDatabase } from '../../platform/postgres/primary.ts'
import { withDatabase } from '../../platform/postgres/url.ts'
import { readText } from '../../platform/text-file.ts'
import { say } from '../command-line.ts'
import { processorTimeIsKnown, readProcessorUse } from '../processor-time.ts'
import type { Target } from './run.ts'

const readyTimeoutMs = 600_000
const dropTimeoutMs = 30_000

export type ClusterOptions = {
  /** Of a running cluster. Without it, a new one is started. */
  readonly dataDir?: string
  readonly basePort: number
  /** For a new cluster, in addition to those of this process. */
  readonly settings: Environment
  readonly signal: AbortSignal
}

export async function withCluster(
  options: ClusterOptions,
  measure: (target: Target) => Promise<void>,
): Promise<void> {
  const { dataDir } = options
  if (dataDir !== undefined) return await measure(targetOf(existingCluster(dataDir)))
  const temporary = mkdtempSync(join(tmpdir(), 'agora-bench-'))
  const given = { ...processEnvironment(), ...generousLimits, ...options.settings }
  const url = ownDatabase(given, basename(temporary))
  const settings = { ...given, ...(url && { DATABASE_URL: url }) }
  try {
    await startCluster(temporary, { ...options, settings })
    await measure(targetOf(asRecorded(new ClusterDirectory(temporary), settings)))
  } finally {
    await down(new ClusterDirectory(temporary), { purge: true })
    rmSync(temporary, { recursive: true, force: true })
    for (const group of url === undefined ? [] : ['customers', 'products']) {
      await dropDatabase(
        withDatabase(url ?? '', (name) => `${name}_${group}`),
        AbortSignal.timeout(dropTimeoutMs),
      )
      say(`Dropped the database of the ${group} group.`)
    }
  }
}

/** DATABASE_URL with a database that nobody else uses. Only for groups with the engine `postgres`. */
function ownDatabase(settings: Environment, name: string): string | undefined {
  const { DATABASE_URL, CUSTOMERS_ENGINE, PRODUCTS_ENGINE } = settings
  const isEngine = [CUSTOMERS_ENGINE, PRODUCTS_ENGINE].includes('postgres')
  return isEngine && DATABASE_URL ? withDatabase(DATABASE_URL, () => name) : undefined
}

/** Address lists in the environment lead to a real marketplace, which must not get the load. */
function asRecorded(directory: ClusterDirectory, settings: Environment): Cluster {
  const CLUSTER_SECRET = settings.CLUSTER_SECRET || directory.secret()
  const environment = { ...directory.recordedEnvironment(), CLUSTER_SECRET }
  const config = loadConfig(clusterConfig, { ...settings, ...environment })
  return { directory, environment, config }
}

function targetOf(cluster: Cluster): Target {
  const { config, directory } = cluster
  // The processor time of only some processes would look like that of all.
  const isAllHere =
    directory.readRecord()?.processes.length === planCluster(config).length &&
    !Object.values(config.engines).includes('postgres')
  return {
    ...serverUrls(config),
    ca: config.tls && readText(config.tls.caPath),
    currency: config.currency,
    elections: () => countElections(cluster),
    processorUse: async () =>
      isAllHere && processorTimeIsKnown ? await readProcessorUse(directory) : new Map(),
  }
}

/** Every election begins with a new term. */
async function countElections(cluster: Cluster): Promise<number> {
  if (cluster.config.engines.products === 'postgres') return 0
  const terms = (await readStatus(cluster)).flatMap(({ replication }) => {
    const term = replication?.protocolDetails.term
    return typeof term === 'number' ? [term] : []
  })
  if (terms.length === 0) throw new Error('No member of the products group reports its term.')
  return Math.max(...terms)
}

async function startCluster(
  dataDir: string,
  { basePort, settings, signal }: ClusterOptions,
): Promise<void> {
  const readyFile = join(dataDir, 'ready.json')
  const launcher = assetPath('dist/launcher/main.js')
  const flags = ['--data-dir', dataDir, '--base-port', String(basePort), '--ready-file', readyFile]
  const timeout = ['--ready-timeout', String(readyTimeoutMs / 1_000)]
  const child = spawn(process.execPath, [launcher, 'up', '--seed', ...flags, ...timeout], {
    env: settings,
    stdio: ['ignore', 'ignore', 'inherit'],
    // Ctrl-C must end the bench, which then stops the cluster.
    detached: true,
  })
  const giveUpAtMs = performance.now() + readyTimeoutMs
  while (!existsSync(readyFile)) {
    if (child.exitCode !== null || child.signalCode !== null || performance.now() > giveUpAtMs) {
      throw new Error('The cluster to be measured did not start; see its messages above.')
    }
    // `down` cannot stop a cluster that has not written its record yet.
    if (signal.aborted) child.kill()
    await sleep(100)
  }
  rmSync(readyFile)
}

/** All clients have one address, so limits by address are off. */
export const generousLimits = {
  RATE_LIMIT_ACCOUNTS: '0',
  RATE_LIMIT_FAILED_LOGINS: '0',
  RATE_LIMIT_FAILED_PURCHASES: '0',
  IDEMPOTENCY_KEYS_PER_DAY: '0',
  RATE_LIMIT_PER_SECOND: '0',
} as const
