/** `./agora up`: starts a whole cluster on this machine and keeps it running until Ctrl-C. */
import { accessSync, constants, existsSync, statSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { usualRules } from '../../../buyer/config.ts'
import { messageOf } from '../../../common/errors.ts'
import { formatHostPort } from '../../../common/host-port.ts'
import { isTestKey } from '../../../integrations/stripe/config.ts'
import { pause } from '../../../platform/abort.ts'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { rememberCurrency } from '../../../platform/currency-config.ts'
import { whyForeign } from '../../../platform/private-folder.ts'
import { withoutCredentials } from '../../../platform/secrets/hide.ts'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { say } from '../../../roles/cli/output.ts'
import { type Cluster, withMemberChanges } from '../cluster.ts'
import { stopLeftovers } from '../control/down.ts'
import type { ProcessRecord } from '../directory.ts'
import { readChangesFile } from '../directory/member-changes.ts'
import { type Duty, runDuties } from '../duties.ts'
import {
  isDatabaseGroup,
  planCluster,
  type PlannedProcess,
  portalAddresses,
  serverUrls,
} from '../plan.ts'
import { currencyProblem } from '../preflight/currency.ts'
import { dataProblems } from '../preflight/data-problems.ts'
import { databaseProblems } from '../preflight/database-problems.ts'
import { portProblems } from '../preflight/ports.ts'
import { mailServerProblems, rulesProblems } from '../preflight/buyer-server.ts'
import { bucketProblems, requireSettings } from '../preflight/settings-check.ts'
import { refusalOf, type WaitOptions, waitUntilReady } from '../processes/readiness.ts'
import { runningParts, runningSupervisor } from '../processes/running.ts'
import type { Supervisor } from '../processes/supervisor.ts'
import { ledgerNote } from '../status/misfits.ts'
import { allReady } from './all-ready.ts'
import { reportFailedStart } from './failed-start.ts'
import { fixedSites, listenNote, listenProblems } from './listen.ts'
import { keptBy, runUntilStopped } from './run.ts'
import { SettingsKeeper } from './settings-keeper.ts'
import type { Sites } from './sites.ts'

/** What `--json` and `--ready-file` print. */
export type ReadyReport = {
  readonly sellers: readonly string[]
  readonly buyers: readonly string[]
  readonly payment: string
  /** With the key for its buttons. */
  readonly clusterPage: string
  readonly office: string
  /** The office's page about the consortium. Only with partners. */
  readonly partnersPage?: string
  /** As `host:port`. Empty without --portals. */
  readonly adminPortals: readonly string[]
  readonly orderPortals: readonly string[]
  readonly brokers: readonly string[]
  readonly customers: readonly string[]
  /** Of the first group. */
  readonly products: readonly string[]
  readonly productGroups: readonly (readonly string[])[]
  readonly processes: readonly { name: string; pid: number; port: number }[]
  readonly dataDir: string
}

export type UpOptions = {
  readonly json: boolean
  readonly readyFile: string | undefined
  readonly readyTimeoutMs: number
  /** Called when all processes are ready, before the user is told. */
  readonly beforeReady?: () => Promise<void>
  readonly duties?: readonly Duty[]
}

/** Resolves with the exit code once everything has stopped again. */
export async function up(cluster: Cluster, options: UpOptions): Promise<number> {
  const { directory } = cluster
  requireSettings(cluster)
  const plans = planCluster(cluster.config)
  const problems = await startProblems(cluster, plans, options)
  if (problems.length > 0) {
    for (const problem of problems) say(problem)
    say('Nothing was started.')
    await reportFailedStart(cluster, problems.join(' '))
    return exitCodes.error
  }
  rememberCurrency(directory.path, cluster.config)
  const startedAtUnixMs = Date.now()
  let sites: Sites | undefined
  const keeper = new SettingsKeeper(directory, cluster, () => sites?.reopenOffice(keeper.cluster))
  const running = runUntilStopped({
    directory,
    plans,
    deferred: plans.filter(needsReplicas),
    say,
    ...keptBy(keeper, directory),
    meanwhile: (signal) => runDuties(options.duties ?? [], () => keeper.cluster, signal),
    // Replicas take writes long before the slowest server is ready, and the repository must get
    // those.
    async fromStart(signal) {
      const backups = options.duties?.find(({ name }) => name === 'backups')
      if (!backups?.isWanted(cluster)) return
      const first = plans.filter((plan) => !needsReplicas(plan))
      await waitUntilReady(first, { timeoutMs: options.readyTimeoutMs, signal })
      await runDuties([backups], () => keeper.cluster, signal)
    },
    getReady: async (supervisor, signal) => {
      say(`Starting ${plans.length} processes. Data and logs: ${directory.path}`)
      // While the processes start, this one has nothing else to do.
      const { openSites } = await import('./sites.ts')
      followMemberChanges(cluster, {
        signal,
        apply: (changed) => {
          keeper.followMembers(changed)
          return supervisor.update(planCluster(changed.config))
        },
      })
      const waiting = { timeoutMs: options.readyTimeoutMs, signal }
      const spentMs = await startAfterReplicas(supervisor, waiting)
      if (signal.aborted) return true
      if (!(await allReady(cluster, supervisor, waiting, spentMs))) return false
      if (signal.aborted) return true
      sites = await openSites(keeper.cluster)
      if (!signal.aborted) await options.beforeReady?.()
      // Somebody has stopped the cluster during its start: it must not be reported as ready.
      if (signal.aborted) return true
      const { clusterPage, office, partnersPage } = sites
      const report = {
        ...readyReport(cluster, supervisor.processes(), clusterPage, office),
        ...(partnersPage && { partnersPage }),
      }
      if (options.readyFile !== undefined) {
        writeFileAtomically(options.readyFile, `${JSON.stringify(report, undefined, 2)}\n`)
      }
      if (options.json) process.stdout.write(`${JSON.stringify(report)}\n`)
      announce(report, cluster, { ...sites, tookMs: Date.now() - startedAtUnixMs })
      const note = await ledgerNote(keeper.cluster)
      if (note !== undefined) say(note)
      return true
    },
  })
  const exitCode = await running.finally(() => {
    keeper.close()
    return sites?.close()
  })
  if (exitCode !== exitCodes.ok) {
    await reportFailedStart(
      cluster,
      'A process does not get ready. The log of the service says why.',
    )
  }
  return exitCode
}

/** Why the cluster cannot start. Also stops what an earlier cluster has left behind. */
async function startProblems(
  cluster: Cluster,
  plans: readonly PlannedProcess[],
  { readyFile }: UpOptions,
): Promise<string[]> {
  const { directory } = cluster
  const [running] = runningParts(directory)
  if (running !== undefined) {
    const supervisor = runningSupervisor(running)
    return [
      `A cluster is already running in ${directory.path} (process ${supervisor}). ` +
        'To stop it: ./agora down',
    ]
  }
  const unwritable = readyFile === undefined ? undefined : whyUnwritable(readyFile)
  if (unwritable !== undefined) return [`The ready file cannot be written: ${unwritable}`]
  const unfit = [...dataProblems(cluster), ...rulesProblems(cluster), ...bucketProblems(cluster)]
  unfit.push(...mailServerProblems(cluster), ...(await listenProblems(cluster.config)))
  if (unfit.length === 0) unfit.push(...(await databaseProblems(cluster.config)))
  if (unfit.length > 0) return unfit
  const ofCurrency = await currencyProblem(cluster, { mayOpenData: true })
  if (ofCurrency !== undefined) return [ofCurrency]
  directory.create()
  const { stopped, elsewhere } = await stopLeftovers(directory)
  if (stopped.length > 0) say(`Stopped what an earlier run had left: ${stopped.join(', ')}`)
  if (elsewhere !== undefined) return [elsewhere]
  const ports = await portProblems([...plans, ...fixedSites(cluster.config)])
  return ports.length === 0
    ? []
    : [...ports, 'Stop the programs that use them, or choose other ports with --base-port.']
}

function whyUnwritable(file: string): string | undefined {
  const foreign = whyForeign(file)
  if (foreign !== undefined) return foreign
  try {
    accessSync(dirname(resolve(file)), constants.W_OK)
    return existsSync(file) && statSync(file).isDirectory() ? `${file} is a folder` : undefined
  } catch (error) {
    return messageOf(error)
  }
}

const membersPollMs = 1_000

/**
 * Watches members.json, to which `./agora members` writes. Calls `apply` with the changed cluster
 * after each change, until `signal` is aborted.
 */
function followMemberChanges(
  cluster: Cluster,
  { signal, apply }: { readonly signal: AbortSignal; apply(changed: Cluster): Promise<void> },
): void {
  const read = (): string => JSON.stringify(readChangesFile(cluster.directory))
  let applied = read()
  let reportedProblem = ''
  const poll = async (): Promise<void> => {
    try {
      const now = read()
      reportedProblem = ''
      if (now === applied) return
      applied = now
      await apply(withMemberChanges(cluster))
    } catch (error) {
      const problem = messageOf(error)
      if (problem !== reportedProblem) say(problem)
      reportedProblem = problem
    }
  }
  const timer = setInterval(poll, membersPollMs)
  signal.addEventListener('abort', () => clearInterval(timer))
}

/**
 * The replicas get a head start on these. A server can do nothing without them, and its attempts to
 * reach them would take the processor that they need.
 */
function needsReplicas({ group }: PlannedProcess): boolean {
  return !isDatabaseGroup(group) && group !== 'payment'
}

/** One replica that hangs, or has much to recover, must not keep the marketplace closed. */
const headStartMaxMs = 20_000
const loadingPollMs = 200

/**
 * Starts the deferred processes once each replica listens, has ended, or is held down. The replicas
 * need not be ready, because people can browse a group that has halted or has no majority.
 * `timeoutMs` is that of the whole start. Resolves with the milliseconds that it has waited.
 */
export async function startAfterReplicas(
  supervisor: Supervisor,
  { timeoutMs, signal }: Pick<WaitOptions, 'timeoutMs' | 'signal'>,
): Promise<number> {
  const startedAtMs = performance.now()
  const endAtMs = startedAtMs + Math.min(headStartMaxMs, timeoutMs / 3)
  const isLoading = async (name: string): Promise<boolean> => {
    const now = supervisor.processes().find((one) => one.name === name)
    return now?.state === 'running' && now.restarts === 0 && (await refusalOf(now)) !== undefined
  }
  for (const { name } of supervisor.processes().filter(({ group }) => isDatabaseGroup(group))) {
    while (!signal.aborted && performance.now() < endAtMs && (await isLoading(name))) {
      await pause(loadingPollMs, signal)
    }
  }
  if (!signal.aborted) supervisor.startDeferred()
  return performance.now() - startedAtMs
}

export function readyReport(
  { config, directory }: Cluster,
  processes: readonly ProcessRecord[],
  clusterPage: string,
  office = '',
): ReadyReport {
  return {
    ...serverUrls(config),
    payment: withoutCredentials(config.paymentUrl),
    clusterPage,
    office,
    ...portalAddresses(config),
    customers: config.customerDbs.map(formatHostPort),
    products: config.productDbs.map(formatHostPort),
    productGroups: config.productGroups.map((members) => members.map(formatHostPort)),
    processes: processes.flatMap(({ name, pid, port }) =>
      pid === undefined ? [] : [{ name, pid, port }],
    ),
    dataDir: directory.path,
  }
}

function announce(
  report: ReadyReport,
  { config }: Cluster,
  { tookMs, lacksOperators }: { readonly tookMs: number; readonly lacksOperators: boolean },
): void {
  const login = lacksOperators ? '   (to get in: ./agora operators add NAME)' : ''
  const rules = config.screeningRules === usualRules ? 'the usual rules' : config.screeningRules
  const consortium = report.partnersPage ? `\n  consortium page  ${report.partnersPage}` : ''
  // The demo sellers have a password that everybody knows.
  const seed =
    config.siteUrls.buyer.length > 0
      ? ''
      : '\n  ./agora seed                  add demo items, if you have not used --seed'
  say(`
Agora is ready after ${(tookMs / 1000).toFixed(1)} s.
  seller servers   ${shortUrls(report.sellers)}   (REST API: /docs)
  buyer servers    ${shortUrls(report.buyers)}   (REST API: /docs)
  payment          ${paymentLine(report, config)}${portalLines(report)}
  screening        ${rules}

Open in a browser:
  the shop         ${report.buyers[0]}
  seller's desk    ${report.sellers[0]}
  the office       ${report.office}${login}
  cluster page     ${report.clusterPage}${consortium}${listenNote(config)}

Or try, in another terminal in this folder:${seed}
  ./agora buyer                 create an account, search and buy
  ./agora seller                offer an item for sale
  ./agora status                show the state of all processes
  ./agora kill products-0       kill a database replica, and go on shopping
  ./agora restart products-0    start it again
  ./agora members products      show the members of a database group

Ctrl-C stops everything. The data is kept for the next start.`)
}

function paymentLine(
  { payment }: ReadyReport,
  { paymentProvider, stripe }: Cluster['config'],
): string {
  if (paymentProvider === 'none') return 'none   (nobody can buy; ./agora status says how to open)'
  if (paymentProvider === 'pickup') return 'at pickup   (buyers pay the sellers)'
  if (paymentProvider === 'mock' || stripe === undefined) return `${payment}   (SOAP)`
  const mode = isTestKey(stripe.secretKey) ? 'test mode' : 'REAL MONEY'
  return `${stripe.apiUrl}   (Stripe, ${mode})`
}

function portalLines({ adminPortals, orderPortals, brokers }: ReadyReport): string {
  const lines = [
    ['admin portals', adminPortals, 'gRPC; try ./agora portal'],
    ['order portals', orderPortals, 'gRPC'],
    ['brokers', brokers, 'MQTT'],
  ] as const
  return lines
    .filter(([, addresses]) => addresses.length > 0)
    .map(([name, addresses, hint]) => `\n  ${name.padEnd(17)}${shortUrls(addresses)}   (${hint})`)
    .join('')
}

/** `http://127.0.0.1:5000 :5005`: the host is printed once. */
function shortUrls(urls: readonly string[]): string {
  const host = urls[0]?.replace(/:\d+$/, '') ?? ''
  return urls.map((url, index) => (index === 0 ? url : url.replace(`${host}:`, ':'))).join(' ')
}
