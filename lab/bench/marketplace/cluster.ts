/** Provides the cluster to be measured: a running one, or a new one that is deleted afterwards. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { basename, delimiter, dirname, join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { groupNumbers, productGroupName } from '../../../common/product-groups.ts'
import { withoutBackups } from '../../../operations/cluster/config/backups.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { refuseUnlessDemo } from '../../../operations/cluster/directory/no-demo.ts'
import { down } from '../../../operations/cluster/control/down.ts'
import { type Cluster, existingCluster } from '../../../operations/cluster/cluster.ts'
import { clusterConfig } from '../../../operations/cluster/config.ts'
import { generousLimits } from '../../../operations/cluster/generous-limits.ts'
import { planCluster, portalAddresses, serverUrls } from '../../../operations/cluster/plan.ts'
import { readStatus } from '../../../operations/cluster/status/status.ts'
import { packageRoot } from '../../../platform/assets.ts'
import { loadConfig, processEnvironment } from '../../../platform/config.ts'
import type { Environment } from '../../../platform/config-reader.ts'
import { dropDatabase } from '../../../platform/postgres/primary.ts'
import { sendSignal } from '../../../platform/postgres/processes.ts'
import { withDatabase } from '../../../platform/postgres/url.ts'
import { readJson, readText } from '../../../platform/text-file.ts'
import type { Scope } from '../benchmark.ts'
import { say } from '../command-line.ts'
import { type Counted, findProcesses, pidsOf, processorTimeIsKnown } from '../processor-time.ts'

const readyTimeoutMs = 600_000
const dropTimeoutMs = 30_000

export type Target = {
  readonly cluster: Cluster
  readonly sellers: readonly string[]
  readonly buyers: readonly string[]
  readonly portals: readonly string[]
  /** The authority of their certificates (PEM), if they use TLS. */
  readonly ca: string | undefined
  readonly currency: string
  readonly currencyDecimals: number
  /** Of the products group so far. */
  elections(): Promise<number>
  /** None, unless all of them run on this machine. */
  processes(): Promise<Counted[]>
}

/** What a new cluster is made of. */
export type Setup = {
  /** For the report. */
  readonly name: string
  /** A checkout of Agora, and the Node.js that runs it. */
  readonly folder: string
  readonly node: string
  /** In addition to those of this process. */
  readonly settings: Environment
  /** Further flags of `./agora up`. */
  readonly flags?: readonly string[]
  /** How many generated items it has. Undefined: it has the demo items. */
  readonly items: number | undefined
}

export const thisBuild: Setup = {
  name: 'this',
  folder: packageRoot,
  node: process.execPath,
  settings: {},
  items: undefined,
}

/** One process of each kind. */
export const smallestFlags = '--customers 1 --products 1 --sellers 1 --buyers 1'.split(' ')

export function runningTarget(dataDir: string): Target {
  const cluster = existingCluster(dataDir)
  refuseUnlessDemo(cluster.directory, 'a benchmark adds items and buys those of others')
  if (cluster.config.paymentProvider !== 'mock') {
    throw new Error('This marketplace takes real payments, and a benchmark pays with test cards.')
  }
  return targetOf(cluster)
}

/** A cluster in a temporary folder. It is removed at the end of its scope. */
export class NewCluster {
  readonly #setup: Setup
  readonly #signal: AbortSignal
  readonly #directory = new ClusterDirectory(mkdtempSync(join(tmpdir(), 'agora-bench-')))
  readonly #databaseUrl: string | undefined
  readonly #settings: Environment
  #paused: number[] = []
  /** The address of its office, once it has started. */
  office = ''

  constructor({ signal, stops }: Scope, differences: Partial<Setup> = {}) {
    const setup = { ...thisBuild, ...differences }
    // Each build has its own compiled code, and `npm start` must find the right Node.js.
    const { NODE_COMPILE_CACHE: _, ...inherited } = processEnvironment()
    const PATH = `${dirname(setup.node)}${delimiter}${inherited.PATH}`
    // These belong to a real marketplace.
    const unused = {
      PUBLIC: 'no',
      OFFICE_SERVERS: '',
      SMTP_URL: '',
      PAYMENT_PROVIDER: 'mock',
      STRIPE_SECRET_KEY: '',
      PICTURES_S3_URL: '',
      ...withoutBackups,
      OPERATOR_EMAIL: '',
      PORTAL_KEYS: '',
      FEED_KEYS: '',
      MQTT_URL: '',
      WEBHOOK_URLS: '',
    }
    const given = { ...inherited, PATH, ...generousLimits, ...unused, ...setup.settings }
    this.#setup = setup
    this.#signal = signal
    this.#databaseUrl = ownDatabase(given, basename(this.#directory.path))
    this.#settings = { ...given, ...(this.#databaseUrl && { DATABASE_URL: this.#databaseUrl }) }
    stops.defer(() => this.#remove())
  }

  /** As people do it: with `npm start`. `settings` are for this start only. */
  async start(basePort: number, settings: Environment = {}): Promise<Target> {
    this.#signal.throwIfAborted()
    const { path } = this.#directory
    const readyFile = join(path, 'ready.json')
    const flags = ['--data-dir', path, '--base-port', String(basePort), '--ready-file', readyFile]
    const timeout = ['--ready-timeout', String(readyTimeoutMs / 1_000)]
    const child = spawn(
      'npm',
      ['start', '--', ...flags, ...timeout, ...(this.#setup.flags ?? [])],
      {
        cwd: this.#setup.folder,
        env: { ...this.#settings, ...settings },
        stdio: ['ignore', 'ignore', 'pipe'],
        // Ctrl-C must end the bench, which then stops the cluster.
        detached: true,
      },
    )
    await once(child, 'spawn')
    let said = ''
    child.stderr.on('data', (text) => {
      said = `${said}${text}`.slice(-4_000)
    })
    while (!existsSync(readyFile)) {
      if (child.exitCode !== null || child.signalCode !== null) {
        throw new Error(`${said}The cluster to be measured did not start.`)
      }
      // `down` cannot stop a cluster that has not written its record yet.
      if (this.#signal.aborted && !child.killed) child.kill()
      await sleep(50)
    }
    this.office = Object(readJson(readyFile)).office
    rmSync(readyFile)
    return targetOf(asRecorded(this.#directory, this.#settings))
  }

  /** For commands about it. With the settings of this process they could reach a real marketplace. */
  get environment(): Environment {
    const { environment } = asRecorded(this.#directory, this.#settings)
    return { ...this.#settings, ...environment, DATA_DIR: this.#directory.path }
  }

  /** Stops all its processes with SIGSTOP, so that they cost another cluster nothing. */
  async pause(): Promise<void> {
    this.#paused = pidsOf(await findProcesses(this.#directory))
    for (const pid of this.#paused) sendSignal(pid, 'SIGSTOP')
  }

  resume(): void {
    for (const pid of this.#paused.splice(0)) sendSignal(pid, 'SIGCONT')
  }

  /** Keeps the data. */
  async stop(): Promise<void> {
    await down(this.#directory, { purge: false })
  }

  async #remove(): Promise<void> {
    this.resume()
    await down(this.#directory, { purge: true })
    rmSync(this.#directory.path, { recursive: true, force: true })
    if (this.#databaseUrl === undefined) return
    const products = groupNumbers(Number(this.#settings.PRODUCT_GROUPS || 1)).map(productGroupName)
    for (const group of ['customers', ...products]) {
      const url = withDatabase(this.#databaseUrl, (name) => `${name}_${group}`)
      await dropDatabase(url, AbortSignal.timeout(dropTimeoutMs))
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
    cluster,
    ...serverUrls(config),
    portals: portalAddresses(config).adminPortals,
    ca: config.tls && readText(config.tls.caPath),
    currency: config.currency,
    currencyDecimals: config.currencyDecimals,
    elections: () => countElections(cluster),
    processes: async () =>
      isAllHere && processorTimeIsKnown ? await findProcesses(directory) : [],
  }
}

/** Every election begins with a new term. */
async function countElections(cluster: Cluster): Promise<number> {
  if (cluster.config.engines.products === 'postgres') return 0
  // On a busy machine, all members may be too slow for one probe.
  for (let tries = 0; tries < 10; tries += 1) {
    const terms = (await readStatus(cluster, 'products')).flatMap(({ replication }) => {
      const term = replication?.protocolDetails.term
      return typeof term === 'number' ? [term] : []
    })
    if (terms.length > 0) return Math.max(...terms)
  }
  throw new Error('No member of the products group reports its term.')
}
