/**
 * `./agora restart --rolling`: restarts the processes of this machine one after the other, while
 * people use the marketplace. Each waits until its whole group works, on all machines. So one
 * machine can follow the other.
 */
import { rememberCurrency } from '../../../platform/currency-config.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { say } from '../../../roles/cli/output.ts'
import { type Cluster, stopAndStart } from '../cluster.ts'
import { groupCalled, groups, isDatabaseGroup, serviceOf } from '../plan.ts'
import { checkSettingsFor, handSettingsTo } from '../settings/apply.ts'
import { currencyProblem } from '../preflight/currency.ts'
import { groupProblems, whatRemains } from '../status/problems.ts'
import { type ProcessStatus, readStatus } from '../status/status.ts'
import { stopForRestart, supervisedProcesses } from './control.ts'
import { hasHalted, problemsAround } from './halted-others.ts'
import { refusedSettings } from './refused-settings.ts'
import { rollingObstacle } from './rolling-obstacle.ts'
import { isRunning, type RecordedProcess } from '../processes/running.ts'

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
  if (ofSettings !== undefined) {
    say(`${ofSettings}\nNothing was restarted.`)
    return exitCodes.error
  }
  const obstacle = await rollingObstacle(cluster.config, stopAndStart(cluster))
  if (obstacle !== undefined) {
    say(obstacle)
    return exitCodes.error
  }
  const ofCurrency = await currencyProblem(cluster, { mayOpenData: false })
  if (ofCurrency !== undefined) {
    say(`${ofCurrency}\nNothing was restarted.`)
    return exitCodes.error
  }
  if (typeof supervised === 'number') return supervised
  const targets = supervised.filter(isWanted)
  if (targets.length === 0) {
    const names = new Set(supervised.map(({ process }) => process.name))
    say(`There is no ${only} on this machine. The processes are: ${[...names].join(' ')}`)
    return exitCodes.notFound
  }
  const refusal = refusedSettings(targets, cluster)
  if (refusal !== undefined) {
    say(refusal)
    return exitCodes.error
  }
  rememberCurrency(cluster.directory.path, cluster.config)
  let done = 0
  for (const group of groups) {
    const ofGroup = targets.filter(({ process }) => process.group === group)
    if (ofGroup.length === 0) continue
    for (const target of inOrder(ofGroup, await readStatus(cluster, group))) {
      const { name } = target.process
      const startedAtMs = performance.now()
      const problem = await restart(cluster, target, timeoutMs)
      if (problem !== undefined) {
        say(`${problem}\nOnce this is solved, run the command again.`)
        return exitCodes.error
      }
      done += 1
      const seconds = ((performance.now() - startedAtMs) / 1_000).toFixed(1)
      const count = targets.length > 1 ? ` (${done} of ${targets.length})` : ''
      say(`${name} is running again after ${seconds} s${count}.`)
    }
  }
  return exitCodes.ok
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

/** Resolves with what went wrong, for the user. Undefined: the process and its group work. */
async function restart(
  cluster: Cluster,
  target: RecordedProcess,
  timeoutMs: number,
): Promise<string | undefined> {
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
  stopForRestart(target)
  const notBack = await whatRemains(timeoutMs, async () => {
    const next = part.findProcess(name)
    // A server finishes its requests while the next process takes new ones.
    const isReplaced = next?.state === 'running' && next.pid !== process.pid
    // Until all earlier ones have ended, one of them may be what answers.
    const isAlone = part.processes().filter((one) => one.name === name).length === 1
    if (isReplaced && isAlone && !isRunning(part, process)) return await problemsNow()
    return new Map([[name, 'it has not started again']])
  })
  if (notBack === undefined) return undefined
  return `${name} was restarted, but its group does not work as before:\n${notBack}
Its log: ${part.logPath(name)}`
}
