/** Checks the ports before a cluster runs, and its processes, connections and clocks while it does. */
import { invalidRulesNote } from '../../buyer/config.ts'
import { parseHostPort } from '../../common/host-port.ts'
import {
  howToCheckRules,
  rulesProblems,
  withInvalidRules,
} from '../cluster/preflight/rules-file.ts'
import { readOverview } from '../../integrations/consortium/operator.ts'
import { withHome } from '../cluster/consortium/home.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { formatAge } from '../cluster/format.ts'
import { withPresentMembers } from '../cluster/groups/present.ts'
import { isDatabaseGroup, serviceOf, type PlannedProcess } from '../cluster/plan.ts'
import { portProblems } from '../cluster/preflight/ports.ts'
import { groupsSetBack } from '../cluster/status/dates.ts'
import { describeProcess } from '../cluster/status/format-status.ts'
import { haltedGroups } from '../cluster/status/halts.ts'
import { groupsWithoutMajority, salvageAdvice } from '../cluster/status/lost-majority.ts'
import { withMisfits } from '../cluster/status/misfits.ts'
import { otherGroups } from '../cluster/status/other-group.ts'
import { type ProcessStatus, readStatus, statusExitCode } from '../cluster/status/status.ts'
import { situationOf, warningsIn, withWarnings } from '../cluster/status/warnings.ts'
import { checkConnections } from './connections.ts'
import { error, type Finding, ok, warning } from '../cluster/preflight/finding.ts'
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
