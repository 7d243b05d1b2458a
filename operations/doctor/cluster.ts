/** Checks the ports before a cluster runs, and its processes, connections and clocks while it does. */
import { invalidRulesNote } from '../../buyer/config.ts'
import { formatHostPort, parseHostPort } from '../../common/host-port.ts'
import { readOverview } from '../../integrations/consortium/operator.ts'
import { closing } from '../../platform/closing.ts'
import { connectionProblem } from '../../platform/connection.ts'
import { RpcClient } from '../../platform/rpc/client.ts'
import { groupDefinition } from '../../replication/operator/service.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { withHome } from '../cluster/consortium/home.ts'
import { formatAge } from '../cluster/format.ts'
import { withPresentMembers } from '../cluster/groups/present.ts'
import {
  isDatabaseGroup,
  planCluster,
  type PlannedProcess,
  replicaGroups,
  serviceOf,
} from '../cluster/plan.ts'
import { error, type Finding, ok, warning } from '../cluster/preflight/finding.ts'
import { portProblems } from '../cluster/preflight/ports.ts'
import {
  howToCheckRules,
  rulesProblems,
  withInvalidRules,
} from '../cluster/preflight/buyer-server.ts'
import { groupsSetBack } from '../cluster/status/dates.ts'
import { describeProcess } from '../cluster/status/format-status.ts'
import { haltedGroups } from '../cluster/status/halts.ts'
import { groupsWithoutMajority, salvageAdvice } from '../cluster/status/lost-majority.ts'
import { withMisfits } from '../cluster/status/misfits.ts'
import { otherGroups } from '../cluster/status/other-group.ts'
import { type ProcessStatus, readStatus, statusExitCode } from '../cluster/status/status.ts'
import { situationOf, warningsIn, withWarnings } from '../cluster/status/warnings.ts'
import { checkPictureBucket } from './pictures.ts'

const clockToleranceMs = 1_000

export async function checkCluster(
  cluster: Cluster,
  local: readonly PlannedProcess[],
): Promise<Finding[]> {
  const status = await readStatus(cluster)
  // A busy process may not answer in time.
  const isRunning = ({ pid, probe }: ProcessStatus): boolean => pid !== undefined || probe.answered
  const running = new Set(status.filter(isRunning).map(({ name }) => name))
  const runsHere = local.some(({ name }) => running.has(name))
  const ports = runsHere ? [] : [checkPorts(await portProblems(local), local.length)]
  const hasBuyers = local.some(({ group }) => group === 'buyers')
  const rules = (hasBuyers ? rulesProblems(cluster) : []).map((problem) =>
    error('screening', problem, 'fix the file, or unset SCREENING_RULES'),
  )
  const hasProducts = local.some(({ group }) => group === 'products')
  const pictures = await checkPictureBucket(cluster.config, status, { hasProducts })
  if (running.size === 0) return [...ports, ...rules, ...pictures, ok('cluster', 'not started')]
  return [
    ...ports,
    ...rules,
    ...pictures,
    ...checkProcesses(status),
    ...groupsWithoutMajority(status).map((group) =>
      error(group, 'too few members answer with their data', `start the others. ${salvageAdvice}`),
    ),
    ...haltedGroups(status).map(({ group, found, advice }) => error(group, found, advice)),
    ...(await otherGroups(status, cluster)).map(({ group, found, advice }) =>
      error(group, found, advice),
    ),
    ...withInvalidRules(status).map((name) => warning(name, invalidRulesNote, howToCheckRules)),
    ...warningsIn(await withMisfits(withWarnings(status, situationOf(cluster)), cluster))
      .filter(({ kind }) => kind !== 'pictures' && kind !== 'payments')
      .map(({ kind, found, advice }) =>
        (kind === 'damage' || kind === 'parts' ? error : warning)(kind, found, advice),
      ),
    ...(await checkConnections(await withPresentMembers(cluster), status)),
    ...checkClocks(status),
    ...groupsSetBack(status).map(({ group, groupTimeMs }) =>
      warning(
        'clock',
        `the group time of ${group} is ${formatAge(groupTimeMs)} ahead, because the clocks once were`,
        'check that this machine shows the right time. If so, dates and deadlines are right, too',
      ),
    ),
    ...(await checkPartners(cluster)),
  ]
}

/** How one process reaches another. */
export type Path = {
  readonly from: string
  readonly to: string
  /** Such as `TCP 10.0.0.4:6095`. */
  readonly port: string
  /** Empty: it works. */
  readonly problem: string
}

/** Checks for each pair of replicas of a group whether one reaches the other. */
async function checkConnections(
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

async function checkPartners(cluster: Cluster): Promise<Finding[]> {
  // If the groups do not answer, the findings about their processes say why.
  const { partners } = await withHome(cluster, readOverview).catch(() => ({ partners: [] }))
  const relevant = partners.filter((one) => one.isListed || one.items + one.unitsHeld > 0)
  return relevant.map(({ name, problem }) =>
    problem === null
      ? ok(name, 'can be reached')
      : warning(name, problem, 'see ./agora consortium, and docs/operating/consortium.md'),
  )
}

export function checkPorts(problems: readonly string[], processes: number): Finding {
  if (problems.length === 0) return ok('ports', `free for ${processes} processes`)
  const advice = 'stop the programs that use them, or choose other ports: ./agora up --base-port N'
  return error('ports', problems.join(' '), advice)
}

/** One finding if all are ready, else one for each process that is not. */
export function checkProcesses(status: readonly ProcessStatus[]): Finding[] {
  const problems = status
    .map((process) => ({ process, ...describeProcess(process) }))
    .filter(({ state }) => state !== 'ready')
  if (problems.length === 0) return [ok('cluster', `all ${status.length} processes are ready`)]
  const isServing = statusExitCode(status) === 0
  // Halted replicas get one finding for their group.
  const others = problems.filter(({ state }) => state !== 'HALTED')
  return others.map(({ process, state, details }) => {
    const { name, group } = process
    const found = [state.toLowerCase(), ...details].join(', ')
    if (process.role === 'removed') {
      const command = `./agora members ${name.replace('-', ' remove ')}`
      return warning(name, 'runs, but was removed from its group', `stop it: ${command}`)
    }
    // A database group works without some of its members.
    const isWritable = status.some(
      (one) => serviceOf(one) === serviceOf(process) && one.replication?.writable,
    )
    const level = isServing || (isDatabaseGroup(group) && isWritable) ? warning : error
    return level(name, found, `see its log: ./agora logs ${name}`)
  })
}

/** Compares the clocks of the machines that run replicas, and that of this one. */
export function checkClocks(status: readonly ProcessStatus[]): Finding[] {
  const aheadMs = new Map<string, number>()
  for (const { address, clockAheadMs } of status) {
    if (clockAheadMs !== undefined)
      aheadMs.set(parseHostPort(address)?.host ?? address, clockAheadMs)
  }
  if (aheadMs.size === 0) return []
  aheadMs.set('this machine', 0)
  const sorted = [...aheadMs.values()].sort((a, b) => a - b)
  const usualMs = sorted[Math.floor(sorted.length / 2)] ?? 0
  const wrong = [...aheadMs].filter(([, ms]) => Math.abs(ms - usualMs) > clockToleranceMs)
  if (wrong.length === 0) return [ok('clocks', 'agree on all machines')]
  return wrong.map(([machine, ms]) => {
    const seconds = (Math.abs(ms - usualMs) / 1_000).toFixed(1)
    const found = `${machine} is ${seconds} s ${ms < usualMs ? 'behind' : 'ahead of'} the others`
    return warning('clocks', found, 'synchronize the clocks of all machines (NTP)')
  })
}
