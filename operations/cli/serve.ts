/** `./agora office` and `./agora consortium page`: serve the office until the user stops it. */
import { once } from 'node:events'
import { type Cluster, operatorCluster } from '../cluster/cluster.ts'
import { type Duty, runDuties } from '../cluster/duties.ts'
import { mayLackOperators } from '../cluster/office/calls.ts'
import { type OfficeStart, startOffice } from '../cluster/office/start.ts'
import { serveLocalClusterPage } from '../cluster/page/server.ts'
import { isThisMachine } from '../cluster/preflight/ports.ts'
import { formatHostPort, type HostPort } from '../../common/host-port.ts'
import { createLogger } from '../../platform/observability/log.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { refuseMistakes } from '../../platform/settings/env-file.ts'
import { say } from '../../roles/cli/output.ts'

type Flags = {
  readonly dataDir?: string
  readonly index?: number
  readonly listen?: HostPort
  readonly clusterPage?: string
}

export async function office(flags: Flags, duties: readonly Duty[]): Promise<void> {
  const { dataDir, index, listen, clusterPage } = flags
  refuseMistakes()
  const cluster = operatorCluster(dataDir)
  const { officeServers, logLevel } = cluster.config
  const address = listen ?? (await addressAmong(officeServers, index))
  const logger = createLogger({ name: 'office', level: logLevel })
  const stopping = new AbortController()
  const working = runDuties(duties, () => cluster, stopping.signal)
  try {
    await serveUntilStopped(
      cluster,
      { address, clusterPage, logger },
      (url) => `The office: ${url}`,
    )
  } finally {
    stopping.abort()
    await working
  }
}

export async function consortiumPage({ dataDir }: Pick<Flags, 'dataDir'>): Promise<void> {
  await serveUntilStopped(
    operatorCluster(dataDir),
    {},
    (url) => `The consortium page: ${url}/partners`,
  )
}

/** Without an index, the first that belongs to this machine. Throws UsageError. */
async function addressAmong(
  servers: readonly HostPort[],
  index: number | undefined,
): Promise<HostPort | undefined> {
  if (index !== undefined) {
    const address = servers[index]
    if (address !== undefined) return address
    const has = servers.length === 0 ? 'is not set' : `ends at index ${servers.length - 1}`
    throw new UsageError(`There is no office ${index}: OFFICE_SERVERS ${has}.`)
  }
  for (const address of servers) if (await isThisMachine(address.host)) return address
  if (servers.length === 0) return undefined
  throw new UsageError(`No address of OFFICE_SERVERS belongs to this machine: ${servers.map(formatHostPort).join(', ')}
  To serve the office here all the same: --listen 127.0.0.1:5092`)
}

/** Unless it is told of a cluster page, it serves one, too. That costs nothing until it is opened. */
async function serveUntilStopped(
  cluster: Cluster,
  start: OfficeStart,
  greeting: (url: string) => string,
): Promise<void> {
  const stopped = Promise.race([once(process, 'SIGINT'), once(process, 'SIGTERM')])
  const ownPage = start.clusterPage
    ? undefined
    : await serveLocalClusterPage(cluster, { hasControls: false })
  try {
    const served = await startOffice(cluster, {
      ...start,
      clusterPage: ownPage?.url ?? start.clusterPage,
    })
    const login = (await mayLackOperators(cluster))
      ? `It needs the login of an operator. To make one: ./agora operators add NAME${cluster.directory.flag}`
      : 'Log in there as an operator.'
    say(`${greeting(served.url)}\n${login}\nCtrl-C ends it.`)
    await stopped
    await served.close()
  } finally {
    await ownPage?.close()
  }
}
