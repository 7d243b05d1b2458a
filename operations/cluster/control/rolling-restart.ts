/**
 * `./agora restart --rolling`: restarts the processes of this machine, one of a group at a time,
 * while people use the marketplace. Each waits until its whole group works, on all machines. So one
 * machine can follow the other.
 */
import { isSameAddress } from '../../../common/host-port.ts'
import { rememberCurrency } from '../../../platform/currency-config.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { say } from '../../../roles/cli/output.ts'
import { type Cluster, stopAndStart } from '../cluster.ts'
import { fail } from '../fail.ts'
import {
  type Group,
  groupCalled,
  groups,
  isDatabaseGroup,
  planCluster,
  serviceOf,
} from '../plan.ts'
import { currencyProblem } from '../preflight/currency.ts'
import { waitUntilReady } from '../processes/readiness.ts'
import {
  isRunning,
  type RecordedProcess,
  runningParts,
  runningSupervisor,
} from '../processes/running.ts'
import { checkSettingsFor, handSettingsTo, refusalOfSupervisor } from '../settings/apply.ts'
import { groupProblems, whatRemains } from '../status/problems.ts'
import { type ProcessStatus, readStatus } from '../status/status.ts'
import { supervisedProcesses } from './control.ts'
import { NextRun, restartTimeoutMs } from './next-run.ts'
import { refusedSettings } from './refused-settings.ts'
import { nodeObstacle, rollingObstacle } from './rolling-obstacle.ts'

/** For how long only the restarted process is asked, between two looks at its whole group. */
const askAloneMs = 2_000

export type RollingOptions = {
  /** Only this group (`buyer` or `buyers`), or only this process. */
  readonly only: string | undefined
  /** How long to wait for a process and its group. */
  readonly timeoutMs: number
}

/** Resolves with the exit code. */
export async function restartRolling(
  cluster: Cluster,
  { only, timeoutMs }: RollingOptions,
): Promise<ExitCode> {
  const isWanted = ({ process: { name, group, state } }: RecordedProcess): boolean =>
    state !== 'stopping' &&
    (only === undefined ||
      groupCalled(only) === group ||
      [name, serviceOf({ name, group })].includes(only))
  const supervised = supervisedProcesses(cluster.directory)
  // First, because with another secret or other addresses, the next checks would reach nobody.
  const ofSettings =
    typeof supervised === 'number' ? undefined : await checkSettingsFor(supervised.filter(isWanted))
  if (ofSettings !== undefined) return fail(`${ofSettings}\nNothing was restarted.`)
  const supervisors = runningParts(cluster.directory).flatMap(
    (part) => runningSupervisor(part) ?? [],
  )
  const obstacle =
    supervisors.map((pid) => nodeObstacle(pid, stopAndStart(cluster))).find(Boolean) ??
    (await rollingObstacle(cluster.config, stopAndStart(cluster)))
  if (obstacle !== undefined) return fail(obstacle)
  const ofCurrency = await currencyProblem(cluster, { mayOpenData: false })
  if (ofCurrency !== undefined) return fail(`${ofCurrency}\nNothing was restarted.`)
  if (typeof supervised === 'number') return supervised
  const targets = supervised.filter(isWanted)
  if (targets.length === 0) {
    const names = new Set(supervised.map(({ process }) => process.name))
    say(`There is no ${only} on this machine. The processes are: ${[...names].join(' ')}`)
    return exitCodes.notFound
  }
  const ofSupervisor = targets.map(({ part }) => refusalOfSupervisor(part)).find(Boolean)
  if (ofSupervisor !== undefined) return fail(`${ofSupervisor}\nNothing was restarted.`)
  const refusal = refusedSettings(targets, cluster)
  if (refusal !== undefined) return fail(refusal)
  rememberCurrency(cluster.directory.path, cluster.config)
  return await restartAll(cluster, targets, timeoutMs)
}

async function restartAll(
  cluster: Cluster,
  targets: readonly RecordedProcess[],
  timeoutMs: number,
): Promise<ExitCode> {
  const done: NextRun[] = []
  let lacksPayment = false
  let mayPaymentFail = false
  const rolledBack = new Set<NextRun>()
  const listTargets = async (group: Group): Promise<RecordedProcess[]> => {
    const ofGroup = targets.filter(({ process }) => process.group === group)
    if (ofGroup.length === 0) return []
    const members = await readStatus(cluster, group)
    // The others work without it, and nothing is worse than before if it fails again.
    if (group === 'payment') mayPaymentFail = groupProblems(members).size > 0
    return inOrder(ofGroup, members)
  }
  const isComplete = await inStages(listTargets, async (target) => {
    const mayFail = target.process.group === 'payment' && mayPaymentFail
    const startedAtMs = performance.now()
    const outcome = await restart(
      cluster,
      target,
      mayFail ? Math.min(timeoutMs, restartTimeoutMs) : timeoutMs,
    )
    if (typeof outcome === 'string') {
      say(outcome)
      lacksPayment ||= mayFail
      return mayFail
    }
    done.push(outcome)
    const seconds = ((performance.now() - startedAtMs) / 1_000).toFixed(1)
    const count = targets.length > 1 ? ` (${done.length} of ${targets.length})` : ''
    say(`${outcome.name} is running again after ${seconds} s${count}.`)
    // New settings may end a process only when it gets work.
    const ended = done.filter((one) => one.hasNewSettings && one.hasEnded())
    for (const one of ended) {
      // The restart in another group may have noticed it, too.
      if (rolledBack.has(one)) continue
      rolledBack.add(one)
      say(await one.rollBack())
    }
    return ended.length === 0
  })
  if (!isComplete) return fail('Once this is solved, run the command again.')
  if (!lacksPayment) return exitCodes.ok
  if (done.length > 0) say('The payment service still does not work. All others were restarted.')
  return exitCodes.error
}

/** Each stage needs those before it. The groups of one stage do not need each other. */
const stages: readonly (readonly Group[])[] = [
  groups.filter(isDatabaseGroup),
  ['payment'],
  groups.filter((group) => !isDatabaseGroup(group) && group !== 'payment'),
]

/**
 * The first process of each group is restarted alone, so that a bad program or setting stops only
 * one. Then the groups of the stage go on side by side, each with one process at a time.
 *
 * `restart` resolves with whether to go on. After a failure no further restart begins, and this
 * resolves with false once those that are under way have ended.
 */
export async function inStages<Target>(
  listTargets: (group: Group) => Promise<readonly Target[]>,
  restart: (target: Target) => Promise<boolean>,
): Promise<boolean> {
  let hasFailed = false
  const oneByOne = async (targets: readonly Target[]): Promise<void> => {
    for (const target of targets) {
      if (hasFailed) return
      if (!(await restart(target))) hasFailed = true
    }
  }
  for (const stage of stages) {
    const remaining: (readonly Target[])[] = []
    for (const group of stage) {
      const targets = await listTargets(group)
      await oneByOne(targets.slice(0, 1))
      if (hasFailed) return false
      remaining.push(targets.slice(1))
    }
    await Promise.all(remaining.map(oneByOne))
    if (hasFailed) return false
  }
  return true
}

/**
 * Those that have halted come first, then others that do not work. The leader comes last, so that
 * it hands over only once.
 */
function inOrder(
  targets: readonly RecordedProcess[],
  members: readonly ProcessStatus[],
): RecordedProcess[] {
  const problems = groupProblems(members)
  const rank = ({ process: { name } }: RecordedProcess): number => {
    const status = members.find((member) => member.name === name)
    if (status !== undefined && hasHalted(status)) return 0
    if (problems.has(name)) return 1
    return status?.replication?.protocolDetails.role === 'leader' ? 3 : 2
  }
  return targets.toSorted((a, b) => rank(a) - rank(b))
}

/** Resolves with the new run once it and its group work, or else with what went wrong. */
async function restart(
  cluster: Cluster,
  target: RecordedProcess,
  timeoutMs: number,
): Promise<NextRun | string> {
  const { part, process } = target
  const { name, group } = process
  const worksAlone = isDatabaseGroup(group) && cluster.config.engines[group] === 'postgres'
  const problemsIn = problemsAround(process, { worksAlone })
  const problemsNow = async (): Promise<Map<string, string>> =>
    problemsIn(await readStatus(cluster, group))

  const missing = await whatRemains(timeoutMs, async () => {
    const problems = await problemsNow()
    problems.delete(name)
    return problems
  })
  if (missing !== undefined)
    return `${name} was not restarted, because others are missing:\n${missing}`

  const refusal = await handSettingsTo(target)
  if (refusal !== undefined) return `${name} was not restarted. ${refusal}`
  const ownPlan = planCluster(cluster.config).filter(
    (plan) => plan.name === name && isSameAddress(plan, process),
  )
  const next = new NextRun(target).begin()
  const notBack = await next.untilStable(timeoutMs, async () => {
    // A server finishes its requests while the next process takes new ones. Until all earlier ones
    // have ended, one of them may be what answers.
    const isAlone = part.processes().filter((one) => one.name === name).length === 1
    if (!isAlone || isRunning(part, process)) {
      return new Map([[name, 'the former process has not ended']])
    }
    // A status costs each replica two TLS handshakes, which slow down the one that catches up.
    await waitUntilReady(ownPlan, { timeoutMs: askAloneMs, signal: new AbortController().signal })
    return await problemsNow()
  })
  if (next.hasEnded()) return await next.rollBack()
  if (notBack === undefined) return next
  return `${name} was restarted, but its group does not work as before:\n${notBack}
Its log: ${part.logPath(name)}`
}

/**
 * Returns a function that tells which processes of the service do not work, each with the reason.
 * Call it with each status, before and after the restart of `target`.
 *
 * Halted members count as missing, because the next build may halt the target, too. But a target
 * that has halted or is down takes nothing away, and the halted ones wait for this very restart.
 *
 * `worksAlone` is for the engine `postgres`, whose processes need no majority. If such a target
 * serves nobody, it waits for no other process, because all may need the same new setting.
 */
export function problemsAround(
  target: Pick<ProcessStatus, 'name' | 'group'>,
  { worksAlone = false }: { readonly worksAlone?: boolean } = {},
): (status: readonly ProcessStatus[]) => Map<string, string> {
  let isExcused = false
  let wasBroken: boolean | undefined
  return (status) => {
    const members = status.filter((one) => serviceOf(one) === serviceOf(target))
    const own = members.find(({ name }) => name === target.name)
    wasBroken ??= own !== undefined && isBroken(own)
    if (worksAlone && wasBroken) return groupProblems(members.filter((one) => one === own))
    isExcused ||= own?.pid === undefined || hasHalted(own)
    const problems = groupProblems(
      members.filter((one) => one === own || !(isExcused && hasHalted(one))),
    )
    for (const { name } of members.filter(hasHalted)) {
      if (!problems.has(name)) continue
      const advice = 'Restart it with a corrected build, or remove it from its group'
      problems.set(name, `it has halted ${problems.get(name)}. ${advice}`)
    }
    return problems
  }
}

/** A process that runs and does not answer may only be slow. */
function isBroken({ pid, probe, replication, lastError }: ProcessStatus): boolean {
  if (!probe.answered) return pid === undefined || lastError !== undefined
  return !probe.ready || replication?.writable === false
}

function hasHalted({ replication }: ProcessStatus): boolean {
  return replication?.halt !== undefined
}
