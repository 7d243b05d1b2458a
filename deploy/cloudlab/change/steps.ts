/** What bootstrap.sh does on one machine for a step of a plan. Each throws UsageError. */
import type { ClusterConfig } from '../../../operations/cluster/config.ts'
import type { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { planCluster } from '../../../operations/cluster/plan.ts'
import { probe } from '../../../operations/cluster/processes/readiness.ts'
import {
  isRunning,
  runningProcesses,
  terminate,
} from '../../../operations/cluster/processes/running.ts'
import { whatRemains } from '../../../operations/cluster/status/problems.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { hasVote, takesWrites } from './look.ts'

const startTimeoutMs = 180_000
/** As `./agora members` waits. */
const catchUpTimeoutMs = 600_000

export function untilWritable(config: ClusterConfig): Promise<string> {
  return until(() => takesWrites(config), ['a database', 'it takes no writes'])
}

/** A new replica is not ready before it is a member, but it must run to become one. */
export function untilAnswers(config: ClusterConfig, name: string): Promise<string> {
  const plan = planCluster(config).find((one) => one.name === name)
  if (plan === undefined) throw new UsageError(`The hosts file has no ${name}.`)
  return until(async () => (await probe(plan)).answered, [name, 'it does not answer; see its log'])
}

export function untilVotes(config: ClusterConfig, name: string): Promise<string> {
  return until(() => hasVote(config, name), [name, 'it has not caught up'], catchUpTimeoutMs)
}

/** Stops one process, and keeps its supervisor from starting it again. */
export function retire(directory: ClusterDirectory, name: string): Promise<string> {
  directory.holdDown(name)
  const own = runningProcesses(directory).filter(({ process }) => process.name === name)
  for (const { part, process } of own) terminate(part, process)
  const hasEnded = async (): Promise<boolean> =>
    !own.some(({ part, process }) => isRunning(part, process))
  return until(hasEnded, [name, 'it does not stop'])
}

async function until(
  isDone: () => Promise<boolean>,
  problem: readonly [name: string, reason: string],
  timeoutMs = startTimeoutMs,
): Promise<string> {
  const left = await whatRemains(timeoutMs, async () => new Map((await isDone()) ? [] : [problem]))
  if (left === undefined) return ''
  throw new UsageError(left.trim())
}
