/** What a rolling restart makes of processes that have halted or do not work. */
import { serviceOf } from '../plan.ts'
import { groupProblems } from '../status/problems.ts'
import type { ProcessStatus } from '../status/status.ts'

export function hasHalted({ replication }: ProcessStatus): boolean {
  return replication?.halt !== undefined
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
