/** Checks for each pair of replicas of a group whether one reaches the other. */
import { formatHostPort } from '../../common/host-port.ts'
import { closing } from '../../platform/closing.ts'
import { connectionProblem } from '../../platform/connection.ts'
import { RpcClient } from '../../platform/rpc/client.ts'
import { groupDefinition } from '../../replication/operator/service.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { planCluster, type PlannedProcess, replicaGroups, serviceOf } from '../cluster/plan.ts'
import { error, type Finding, ok } from '../cluster/preflight/finding.ts'
import type { ProcessStatus } from '../cluster/status/status.ts'

/** How one process reaches another. */
export type Path = {
  readonly from: string
  readonly to: string
  /** Such as `TCP 10.0.0.4:6095`. */
  readonly port: string
  /** Empty: it works. */
  readonly problem: string
}

export async function checkConnections(
  { config }: Pick<Cluster, 'config'>,
  status: readonly ProcessStatus[],
): Promise<Finding[]> {
  const findings = replicaGroups(config).map(async ({ name: group }) => {
    const members = planCluster(config).filter((plan) => serviceOf(plan) === group)
    const seen = status.filter((process) => serviceOf(process) === group)
    const answering = members.filter(({ name }) =>
      seen.some((one) => one.name === name && one.replication !== undefined),
    )
    const paths = await Promise.all([
      ...members.map(pathFromHere),
      ...answering.map((from) => pathsFrom(from, members)),
    ])
    return describePaths(group, [...paths.flat(), ...datagramPaths(answering, seen)])
  })
  return (await Promise.all(findings)).flat()
}

async function pathFromHere(to: PlannedProcess): Promise<Path> {
  const problem = await connectionProblem(to)
  return { from: 'this machine', to: to.name, port: tcpPort(to), problem }
}

const tcpPort = (to: PlannedProcess): string => `TCP ${formatHostPort(to)}`

/** Longer than a replica tries to connect. */
const timeoutMs = 5_000

/** Asks a replica. Empty if its version does not know the question. */
async function pathsFrom(
  from: PlannedProcess,
  members: readonly PlannedProcess[],
): Promise<Path[]> {
  const others = members.filter((member) => member !== from)
  using client = closing(new RpcClient(from, from))
  try {
    const request = { addresses: others.map(({ host, port }) => ({ host, port })) }
    const deadline = { atUnixMs: Date.now() + timeoutMs }
    const { problems } = await client.call(groupDefinition().CheckConnections, request, deadline)
    return others.map((to, index) => {
      return { from: from.name, to: to.name, port: tcpPort(to), problem: problems[index] ?? '' }
    })
  } catch {
    return []
  }
}

/** Members of the customers group send each other their state many times a second. */
const silentMs = 5_000

function datagramPaths(
  answering: readonly PlannedProcess[],
  status: readonly ProcessStatus[],
): Path[] {
  // Only voters keep track of each other.
  const voters = answering.filter(({ name }) =>
    status.some((one) => one.name === name && (one.role ?? 'voter') === 'voter'),
  )
  return voters.flatMap((to) => {
    const replication = status.find(({ name }) => name === to.name)?.replication
    if (to.udpPort === undefined || replication?.protocol !== 'sequencer') return []
    const port = `UDP ${formatHostPort({ host: to.host, port: to.udpPort })}`
    return replication.members.flatMap(({ id, lastHeardMsAgo = Infinity }) => {
      const from = voters.find(({ name }) => name === `${to.group}-${id}`)
      if (from === undefined || from === to) return []
      const problem = lastHeardMsAgo < silentMs ? '' : 'no datagram arrives'
      return [{ from: from.name, to: to.name, port, problem }]
    })
  })
}

/** One finding for each port that somebody cannot reach. A process that nobody reaches is down. */
export function describePaths(group: string, paths: readonly Path[]): Finding[] {
  const running = new Set(paths.filter(({ problem }) => problem === '').map(({ to }) => to))
  const blocked = paths.filter(({ to, problem }) => problem !== '' && running.has(to))
  if (running.size === 0) return []
  if (blocked.length === 0) return [ok('connections', `the ${group} replicas reach each other`)]
  return [...new Set(blocked.map(({ port }) => port))].map((port) => {
    const those = blocked.filter((path) => path.port === port)
    const callers = those.map(({ from }) => from).join(', ')
    const found = `${callers} cannot reach ${those[0]?.to} at ${port}: ${those[0]?.problem}`
    return error('connections', found, 'open this port for them: look at the firewalls and routes')
  })
}
