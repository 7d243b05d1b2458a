/**
 * Finds out on one machine whether it could run with a new hosts file, before any machine gets it.
 * It makes the checks of a start, and compares the file with the data and with what runs.
 */
import { lookup } from 'node:dns/promises'
import { once } from 'node:events'
import { type AddressInfo, BlockList, isIP } from 'node:net'
import { checkServerIdentity, connect, createServer } from 'node:tls'
import { messageOf } from '../../../common/errors.ts'
import { isLoopback } from '../../../common/host-port.ts'
import { rollingObstacle } from '../../../operations/cluster/control/rolling-obstacle.ts'
import type { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import {
  type Group,
  isDatabaseGroup,
  type PlannedProcess,
} from '../../../operations/cluster/plan.ts'
import { currencyProblem } from '../../../operations/cluster/preflight/currency.ts'
import { databaseProblems } from '../../../operations/cluster/preflight/database-problems.ts'
import { nodeProblems } from '../../../operations/cluster/preflight/node-options.ts'
import { portProblems } from '../../../operations/cluster/preflight/ports.ts'
import {
  mailServerProblems,
  rulesProblems,
} from '../../../operations/cluster/preflight/buyer-server.ts'
import { bucketProblems } from '../../../operations/cluster/preflight/settings-check.ts'
import { runningParts } from '../../../operations/cluster/processes/running.ts'
import { checkCertificates } from '../../../operations/doctor/certificates.ts'
import { readCredentials, type TlsFiles } from '../../../platform/config.ts'
import { ConfigError } from '../../../platform/config-reader.ts'
import { ownDatabaseUrl } from '../../../replication/replica/config.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { hostIn } from '../change/survey.ts'
import type { HostsFile } from '../hosts-file.ts'
import { removalWarnings, unrollable } from './rolling.ts'
import { type Change, setupOf } from './setup.ts'
import { storedProblems } from './stored.ts'

export type Verdict = { readonly problems: string[]; readonly warnings: string[] }

const stopAndStart = 'deploy.sh HOSTS stop, and then deploy.sh HOSTS'

const sharedLimits = 'all clients behind it would share the limits of one address'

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

/**
 * Tries the TLS files of this machine as its servers and their clients would use them. A handshake
 * decides, because `doctor` does not follow chains. It only explains a failure.
 */
async function certificateProblems(
  tls: TlsFiles | undefined,
  here: readonly PlannedProcess[],
): Promise<string[]> {
  const server = here.find(({ group }) => !isDatabaseGroup(group) && group !== 'payment')
  if (tls === undefined || server === undefined) return []
  try {
    await shakeHands(tls, server.host)
    return []
  } catch (error) {
    const { level, advice } = await checkCertificates(tls, { isNeeded: true })
    const fix = level === 'error' ? advice : 'make TLS_CERT for this address, with TLS_CA'
    return [`Clients could not connect to ${server.host} (${messageOf(error)}): ${fix}.`]
  }
}

async function shakeHands(tls: TlsFiles, host: string): Promise<void> {
  const { ca, certificate: cert, key } = readCredentials(tls) ?? {}
  const server = createServer({ cert, key }, (socket) => socket.on('error', () => {}).end())
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const socket = connect({
    host: '127.0.0.1',
    port: (server.address() as AddressInfo).port,
    ca,
    checkServerIdentity: (_, presented) => checkServerIdentity(host, presented),
  })
  try {
    await once(socket, 'secureConnect')
  } finally {
    socket.destroy()
    server.close()
  }
}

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

/**
 * Warns of a TRUSTED_PROXIES that was written for other machines than the hosts file has now.
 * `present` is the file that this machine has so far.
 */
export async function proxyWarnings(
  wanted: HostsFile,
  present: HostsFile | undefined,
): Promise<string[]> {
  const proxies = (wanted.settings.TRUSTED_PROXIES ?? '').split(',').map((one) => one.trim())
  if (proxies.join('') === '') return []
  const place = `${wanted.origins.get('TRUSTED_PROXIES')}: TRUSTED_PROXIES`
  const [now, before] = await Promise.all([machinesOf(wanted), machinesOf(present)])
  const isLocal = (proxy: string): boolean =>
    proxy === 'loopback' || isLoopback(proxy.split('/')[0] ?? '')
  if (proxies.every(isLocal) && !now.servers.every(isLoopback)) {
    return [
      `${place} names only loopback, but the servers listen on ${now.servers.join(', ')}. ` +
        `A proxy reaches them from its machine's address, so ${sharedLimits}. Name that address.`,
    ]
  }
  const left = before.all.filter((one) => proxies.includes(one) && !now.all.includes(one))
  const trusts = matcherOf(proxies)
  // Then each machine with servers probably has a proxy.
  const trustsEach = before.servers.length > 0 && before.servers.every(trusts)
  const added = trustsEach ? now.servers.filter((one) => !trusts(one)) : []
  return [
    ...left.map(
      (address) =>
        `${place} names ${address}, which leaves the marketplace. Unless it stays your proxy, ` +
        'remove it: whoever gets that address can pretend to be any client.',
    ),
    ...added.map(
      (address) =>
        `${place} covers the machines that had servers, but not ${address}. If a proxy runs ` +
        `there, add it, or ${sharedLimits}.`,
    ),
  ]
}

/** The IP addresses of all machines, and of those with seller or buyer servers. */
async function machinesOf(
  file: HostsFile | undefined,
): Promise<Record<'all' | 'servers', string[]>> {
  const found = await Promise.all(
    (file?.hosts ?? []).map(async ({ address, group }) => {
      const host = hostIn(address)
      return { group, ...(await lookup(host).catch(() => ({ address: host }))) }
    }),
  )
  const addresses = (some: typeof found): string[] => [...new Set(some.map((one) => one.address))]
  const servers = found.filter(({ group }) => group === 'sellers' || group === 'buyers')
  return { all: addresses(found), servers: addresses(servers) }
}

const namedNetworks: Readonly<Record<string, readonly string[]>> = {
  loopback: ['127.0.0.0/8', '::1/128'],
  linklocal: ['169.254.0.0/16', 'fe80::/10'],
  uniquelocal: ['10.0.0.0/8', '172.16.0.0/12', '192.168.0.0/16', 'fc00::/7'],
}

function matcherOf(proxies: readonly string[]): (address: string) => boolean {
  const family = (address: string) => (isIP(address) === 6 ? 'ipv6' : 'ipv4')
  const list = new BlockList()
  for (const network of proxies.flatMap((proxy) => namedNetworks[proxy] ?? proxy)) {
    const [address = '', bits] = network.split('/')
    if (isIP(address) === 0) continue
    if (bits === undefined) list.addAddress(address, family(address))
    else list.addSubnet(address, Number(bits), family(address))
  }
  return (address) => isIP(address) !== 0 && list.check(address, family(address))
}
