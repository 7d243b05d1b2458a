/** A marketplace for one torture run or test file, with ports and a data directory of its own. */
import { type ChildProcess, execFile, spawn, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { DEFAULT_SHOP_NAME } from '../../../common/office/settings.ts'
import { withoutBackups } from '../../../operations/cluster/config/backups.ts'
import { ClusterDirectory, type ProcessRecord } from '../../../operations/cluster/directory.ts'
import { markPublic, readPublicMark } from '../../../operations/cluster/directory/public-mark.ts'
import { stopLeftovers } from '../../../operations/cluster/control/down.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { assetPath } from '../../../platform/assets.ts'
import { removePostgresData } from '../../../platform/postgres/embedded/embedded-server.ts'
import { firstPort } from '../../../platform/port-block.ts'

const launcherPath = 'dist/launcher/main.js'
const launcher = assetPath(launcherPath)
/** Only for processes that hang: even a slow machine needs far less. */
const readyTimeoutMs = 600_000
const commandTimeoutMs = 600_000

export type TestCluster = {
  readonly report: ReadyReport
  readonly directory: ClusterDirectory
  /** From cluster.json. */
  processes(): readonly ProcessRecord[]
  process(name: string): ProcessRecord
  signal(name: string, signal: NodeJS.Signals): void
  /** What `up` has printed since its last start. */
  said(): string
  /** Runs ./agora for this cluster. */
  agora(args: readonly string[], options?: AgoraOptions): AgoraRun
  /** The same without blocking this process. */
  agoraMeanwhile(args: readonly string[]): Promise<AgoraRun>
  /** Starts the stopped cluster again, with the same data. `more`: variables for this start. */
  start(more?: Readonly<Record<string, string>>): Promise<void>
  stop(): Promise<void>
  /** Stops it and deletes all data. */
  remove(): Promise<void>
}

/** `environment`: variables for this command. */
type AgoraOptions = { readonly input?: string; readonly environment?: NodeJS.ProcessEnv }

export type AgoraRun = { readonly status: number; readonly stdout: string; readonly stderr: string }

export type ClusterOptions = {
  readonly basePort?: number
  readonly flags?: readonly string[]
  /** The address lists, as environment variables. Default: those of basePort and flags. */
  readonly addresses?: Readonly<Record<string, string>>
  readonly environment?: Readonly<Record<string, string | undefined>>
  /** The folder with the version that `up` runs. Default: this one. */
  readonly version?: string
  /** Fills the data directory before the first start. */
  readonly prepare?: (dataDir: string) => Promise<void>
}

export async function startCluster(options: ClusterOptions = {}): Promise<TestCluster> {
  const dataDir = mkdtempSync(join(tmpdir(), 'agora-e2e-'))
  const directory = new ClusterDirectory(dataDir)
  const readyFile = join(dataDir, 'ready.json')
  const started = options.version === undefined ? launcher : join(options.version, launcherPath)
  const environment = {
    ...process.env,
    XDG_STATE_HOME: join(dataDir, 'sessions'),
    // The clients trade in dollars, whatever the .env of this clone says.
    CURRENCY: 'USD',
    CURRENCY_DECIMALS: '',
    // Chance declines no card, unless a test asks for that.
    PAYMENT_APPROVAL_RATE: '1',
    // A key in .env may be that of a real account.
    PAYMENT_PROVIDER: 'mock',
    STRIPE_SECRET_KEY: '',
    PICTURES_S3_URL: '',
    ...withoutBackups,
    OPERATOR_EMAIL: '',
    PUBLIC: 'no',
    ...options.environment,
    ...options.addresses,
  }
  let supervisor: ChildProcess | undefined
  let report: ReadyReport | undefined
  let said = ''

  const start: TestCluster['start'] = async (more): Promise<void> => {
    rmSync(readyFile, { force: true })
    const basePort = ['--base-port', String(options.basePort ?? firstPort)]
    const flags = [...(options.flags ?? []), ...(options.addresses === undefined ? basePort : [])]
    const ready = ['--ready-file', readyFile, '--ready-timeout', String(readyTimeoutMs / 1_000)]
    const argv = [started, 'up', '--data-dir', dataDir, ...ready, ...flags]
    const env = { ...environment, ...more }
    // As a marketplace that is open already, unless a test has marked it.
    if (env.PUBLIC === 'yes' && readPublicMark(directory) === undefined) {
      markPublic(directory, { name: DEFAULT_SHOP_NAME })
    }
    said = ''
    const child = spawn(process.execPath, argv, {
      env,
      stdio: ['ignore', 'ignore', 'pipe'],
    })
    child.stderr?.setEncoding('utf8').on('data', (text: string) => {
      said += text
    })
    supervisor = child
    const giveUpAtMs = performance.now() + readyTimeoutMs
    while (!existsSync(readyFile)) {
      if (child.exitCode !== null || child.signalCode !== null || performance.now() > giveUpAtMs) {
        throw new Error(`The cluster did not start:\n${said}`)
      }
      await sleep(50)
    }
    report = JSON.parse(readFileSync(readyFile, 'utf8')) as ReadyReport
  }

  const stop = async (): Promise<void> => {
    const child = supervisor
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) return
    const gone = new Promise((resolve) => child.once('exit', resolve))
    child.kill('SIGTERM')
    await gone
  }

  /** As `./agora down --purge`, without starting a process for it. */
  const remove = async (): Promise<void> => {
    await stop()
    await stopLeftovers(directory)
    // The folder of a replica may only link to its database.
    for (const name of directory.replicaFolders()) await removePostgresData(join(dataDir, name))
    rmSync(dataDir, { recursive: true, force: true })
  }

  const processes = (): readonly ProcessRecord[] => directory.readRecord()?.processes ?? []
  const agora = (
    args: readonly string[],
    { input, environment: more }: AgoraOptions = {},
  ): AgoraRun => {
    const run = spawnSync(process.execPath, [launcher, ...args], {
      env: { ...environment, ...more, DATA_DIR: dataDir },
      encoding: 'utf8',
      input: input ?? '',
      timeout: commandTimeoutMs,
    })
    return { status: run.status ?? -1, stdout: run.stdout, stderr: run.stderr }
  }
  const agoraMeanwhile = (args: readonly string[]): Promise<AgoraRun> =>
    new Promise((resolve, reject) => {
      const options = { env: { ...environment, DATA_DIR: dataDir }, timeout: commandTimeoutMs }
      const child = execFile(process.execPath, [launcher, ...args], options, (_, stdout, stderr) =>
        resolve({ status: child.exitCode ?? -1, stdout, stderr }),
      )
      child.once('error', reject)
    })
  const find = (name: string): ProcessRecord => {
    const found = processes().find((one) => one.name === name)
    if (found === undefined) throw new Error(`There is no process ${name}`)
    return found
  }

  try {
    await options.prepare?.(dataDir)
    await start()
  } catch (error) {
    await remove()
    throw error
  }
  return {
    get report() {
      if (report === undefined) throw new Error('The cluster is not up')
      return report
    },
    directory,
    said: () => said,
    processes,
    process: find,
    signal: (name, signal) => {
      const { pid } = find(name)
      if (pid === undefined) throw new Error(`${name} is not running`)
      process.kill(pid, signal)
    },
    agora,
    agoraMeanwhile,
    start,
    stop,
    remove,
  }
}
