/**
 * `./agora up --consortium 3`: small marketplaces on this machine that are each other's partners.
 * Each is an ordinary `./agora up` with a data directory of its own, and can be stopped by itself.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { relative } from 'node:path'
import { createInterface } from 'node:readline'
import { messageOf } from '../../../common/errors.ts'
import { formatPartner, type Partner } from '../../../integrations/consortium/config.ts'
import { identityOf } from '../../../integrations/consortium/signatures.ts'
import { unlessAborted } from '../../../platform/abort.ts'
import { assetPath } from '../../../platform/assets.ts'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { shellEnvironment } from '../../../platform/config.ts'
import { exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { say } from '../../../roles/cli/output.ts'
import { seedAll } from '../../demo/seed.ts'
import { type Cluster, completeShape, lastShape, newCluster } from '../cluster.ts'
import { trialDirectory, trialNames } from '../consortium/trial-folders.ts'
import { type ClusterDirectory, openDirectory } from '../directory.ts'
import { madeWith } from '../directory/made-with.ts'
import { type ClusterShape, defaultShape, localAddresses, serversOf, serverUrls } from '../plan.ts'
import type { ReadyReport, UpOptions } from './up.ts'

const small = { customers: 1, products: 1, sellers: 1, buyers: 1 }
const unitsMax = 1_000

/** The ports of one marketplace have gaps, into which those of the next ones usually fit. */
const portStep = 250

export type TrialOptions = Omit<UpOptions, 'beforeReady'> & {
  readonly dataDir: string | undefined
  readonly count: number
  /** What the command line says, for each of them. */
  readonly shape: Partial<ClusterShape>
  readonly withDemoItems: boolean
}

/** What `--json` and `--ready-file` print: the report of each marketplace, by its name. */
export type TrialReport = Readonly<Record<string, ReadyReport>>

type Marketplace = { readonly name: string; readonly cluster: Cluster; readonly flags: string[] }

/** Resolves with the exit code once all have stopped again. */
export async function upTrial(options: TrialOptions): Promise<number> {
  const marketplaces = planAll(options)
  say(`Starting the marketplaces ${marketplaces.map(({ name }) => name).join(', ')} ...`)
  if (process.env.PAYMENT_PROVIDER === 'stripe') {
    say('A trial never uses Stripe, whatever PAYMENT_PROVIDER says. Pay with test cards.')
  }
  const children = marketplaces.map((one) => start(one, marketplaces))
  const ended = Promise.all(children.map(({ child }) => once(child, 'close')))
  const stopping = new AbortController()
  const stop = (): void => {
    stopping.abort(new Error('The start was interrupted.'))
    for (const { child } of children) child.kill('SIGTERM')
  }
  process.on('SIGINT', stop).on('SIGTERM', stop)
  try {
    const reports = await Promise.all(children.map(({ ready }) => ready))
    // After Ctrl-C, the demo would wait for the stopped servers as it does in an outage.
    if (options.withDemoItems) await unlessAborted(addDemoItems(marketplaces), stopping.signal)
    const report: TrialReport = Object.fromEntries(reports)
    if (options.readyFile !== undefined) {
      writeFileAtomically(options.readyFile, `${JSON.stringify(report, undefined, 2)}\n`)
    }
    if (options.json) process.stdout.write(`${JSON.stringify(report)}\n`)
    announce(report)
    await ended
    return exitCodes.ok
  } catch (error) {
    say(messageOf(error))
    stop()
    await ended
    return exitCodes.error
  }
}

function planAll({ dataDir, count, shape: given, readyTimeoutMs }: TrialOptions): Marketplace[] {
  const requests = trialNames.slice(0, count).map((name) => {
    const directory = trialDirectory(openDirectory(dataDir).path, name)
    // A marketplace that has data goes on with the processes that it was made with.
    const wanted = { ...(madeWith(directory) ? {} : small), ...given }
    const lastPort = lastShape(directory)?.basePort
    return { name, directory, wanted, shape: completeShape(directory, wanted), lastPort }
  })
  const ports = basePortsOf(requests, given.basePort)
  return requests.map(({ name, directory, wanted }, place) => {
    const shape = { ...wanted, basePort: ports[place] as number }
    return plan(name, directory, { shape, readyTimeoutMs })
  })
}

export type PortRequest = {
  readonly name: string
  readonly shape: Omit<ClusterShape, 'basePort'>
  /** The base port that its data has run with. */
  readonly lastPort: number | undefined
}

/**
 * Chooses the base port of each marketplace, so that none collide. A marketplace with data keeps
 * its ports, unless `given`, the port on the command line, is a new one. Throws UsageError if two
 * of those would collide.
 */
export function basePortsOf(requests: readonly PortRequest[], given: number | undefined): number[] {
  const usual = (place: number): number => (given ?? defaultShape.basePort) + place * portStep
  const keeps = given === undefined || requests.some(({ lastPort }, n) => lastPort === usual(n))
  const users = new Map<number, string>()
  const clashOf = ({ shape }: PortRequest, basePort: number) =>
    portsOf({ ...shape, basePort }).find((port) => users.has(port))
  const take = ({ name, shape }: PortRequest, basePort: number): number => {
    for (const port of portsOf({ ...shape, basePort })) users.set(port, name)
    return basePort
  }
  const kept = requests.map((request) => {
    if (!keeps || request.lastPort === undefined) return undefined
    const clash = clashOf(request, request.lastPort)
    if (clash === undefined) return take(request, request.lastPort)
    throw new UsageError(
      `With these options, ${users.get(clash)} and ${request.name} would both need port ${clash}. ` +
        'Nothing was started. To move all marketplaces to new ports, with their data, choose ' +
        `another first port, as in --base-port ${usual(0) + 2_000}.`,
    )
  })
  return requests.map((request, place) => {
    let basePort = kept[place]
    if (basePort !== undefined) return basePort
    for (basePort = usual(place); clashOf(request, basePort) !== undefined;) basePort += portStep
    return take(request, basePort)
  })
}

/** Each address comes with the two ports after it: for datagrams, probes, brokers and pages. */
function portsOf(shape: ClusterShape): number[] {
  const addresses = Object.values(localAddresses(shape)).join()
  return [...addresses.matchAll(/:(\d+)/g)].flatMap(([, port]) =>
    [0, 1, 2].map((after) => Number(port) + after),
  )
}

function plan(
  name: string,
  directory: ClusterDirectory,
  { shape, readyTimeoutMs }: Pick<TrialOptions, 'shape' | 'readyTimeoutMs'>,
): Marketplace {
  const flagOf = (field: string) =>
    `--${field.replace(/[A-Z]/, (letter) => `-${letter.toLowerCase()}`)}`
  const flags = Object.entries({
    ...shape,
    dataDir: directory.path,
    readyTimeout: readyTimeoutMs / 1_000,
  })
  return {
    name,
    cluster: newCluster(directory.path, shape),
    flags: flags.flatMap(([field, value]) => [flagOf(field), String(value)]),
  }
}

function asPartner({ name, cluster: { config } }: Marketplace): Partner {
  const { publicKey } = identityOf(name, config.clusterSecret)
  return { name, urls: serverUrls(config).buyers, publicKey, unitsMax }
}

function start(own: Marketplace, all: readonly Marketplace[]) {
  const { name, cluster, flags } = own
  const others = all.filter((one) => one !== own)
  const partners = others.map(asPartner).map(formatPartner).join(',')
  const stored = { MARKETPLACE_NAME: name, PARTNERS: partners }
  cluster.directory.create()
  writeFileAtomically(cluster.directory.trialSettings, JSON.stringify(stored))
  const child = spawn(
    process.execPath,
    [assetPath('dist/launcher/main.js'), 'up', '--json', ...flags],
    {
      // The user may have set these for a marketplace of their own.
      env: {
        ...shellEnvironment(),
        MARKETPLACE_NAME: name,
        CONSORTIUM: partners,
        OFFICE_SERVERS: '',
      },
      stdio: ['ignore', 'pipe', 'pipe'],
    },
  )
  return { child, ready: whenReady(name, child) }
}

/** Passes on what it says, except for its progress and its greeting. */
function whenReady(name: string, child: ChildProcess): Promise<[string, ReadyReport]> {
  let isGreeting = false
  createInterface(child.stderr as NodeJS.ReadableStream).on('line', (line) => {
    isGreeting ||= line === ''
    if (!isGreeting && !/^Starting \d|^\d+ of \d+ ready/.test(line)) say(`${name}: ${line}`)
    isGreeting &&= !line.startsWith('Ctrl-C')
  })
  return new Promise((resolve, reject) => {
    createInterface(child.stdout as NodeJS.ReadableStream).once('line', (line) =>
      resolve([name, JSON.parse(line)]),
    )
    child.once('close', () => reject(new Error(`${name} has not started.`)))
  })
}

/** Each gets other demo sellers, so that there is something to buy from the others. */
async function addDemoItems(marketplaces: readonly Marketplace[]): Promise<void> {
  for (const [place, { cluster }] of marketplaces.entries()) {
    const sellers = serversOf(cluster.config, 'sellers')
    const buyers = serversOf(cluster.config, 'buyers')
    await seedAll({ sellers, buyers }, (seller) => seller % marketplaces.length === place)
  }
}

function announce(report: TrialReport): void {
  const blocks = Object.entries(report).map(
    ([name, { buyers, sellers, office, partnersPage }]) => `${name}
  the shop         ${buyers[0]}
  seller's desk    ${sellers[0]}
  the office       ${office}
  consortium page  ${partnersPage}`,
  )
  const nord = relative('', report.nord?.dataDir ?? '')
  say(`
The consortium is ready. Each shop also sells the goods of the others.

${blocks.join('\n')}

Try, in another terminal in this folder. Commands mean sud, unless --data-dir names another one:
  ./agora operators add NAME          make a login for the office and its consortium page
  ./agora buyer                       buy something that nord sells
  ./agora consortium                  who can be reached, and who owes what
  ./agora consortium statement nord   compare the lists of both sides
  ./agora kill buyer-0 --data-dir ${nord}
                                      cut nord off; restart instead of kill brings it back

Ctrl-C stops everything. The data is kept for the next start.`)
}
