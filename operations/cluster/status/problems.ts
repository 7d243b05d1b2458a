/** What keeps a cluster from working, and waiting until nothing does. */
import { setTimeout as sleep } from 'node:timers/promises'
import { say } from '../../../roles/cli/output.ts'
import { type Group, groups, isDatabaseGroup } from '../plan.ts'
import { describeProcess } from './format-status.ts'
import type { ProcessStatus } from './status.ts'

const pollMs = 200
const slowMs = 10_000

/**
 * Waits until all processes work, or the time is up. `status` is what it saw last. Report that
 * instead of asking again: on a busy machine, a process may answer too late the next time.
 */
export async function untilWhole(
  look: () => Promise<readonly ProcessStatus[]>,
  timeoutMs: number,
): Promise<{ readonly isWhole: boolean; readonly status: readonly ProcessStatus[] }> {
  let status: readonly ProcessStatus[] = []
  const missing = await whatRemains(timeoutMs, async () => {
    status = await look()
    const ofGroup = (name: Group) => status.filter(({ group }) => group === name)
    return new Map(groups.flatMap((name) => [...groupProblems(ofGroup(name))]))
  })
  return { isWhole: missing === undefined, status }
}

/** Waits until there are no problems. Resolves with those that remain after the timeout. */
export async function whatRemains(
  timeoutMs: number,
  look: () => Promise<ReadonlyMap<string, string>>,
): Promise<string | undefined> {
  const startedAtMs = performance.now()
  for (let isTold = false; ; await sleep(pollMs)) {
    const problems = await look()
    if (problems.size === 0) return undefined
    const list = [...problems].map(([name, reason]) => `  ${name}: ${reason}`).join('\n')
    const waitedMs = performance.now() - startedAtMs
    if (waitedMs > timeoutMs) return list
    if (!isTold && waitedMs > slowMs) {
      isTold = true
      say(`Waiting for up to ${Math.round(timeoutMs / 1_000)} s:\n${list}`)
    }
  }
}

/**
 * Which processes of a group do not work with the others, each with the reason. A replica that is
 * ready has everything that was acknowledged before it started.
 */
export function groupProblems(processes: readonly ProcessStatus[]): Map<string, string> {
  const members = processes.filter(({ role }) => role !== 'removed')
  const views = members.map(({ replication }) => replication?.protocolDetails.viewId)
  const count = (view: unknown): number => views.filter((other) => other === view).length
  const most = Math.max(...views.map(count))
  return new Map(
    members.flatMap((member): [string, string][] => {
      const { name, group, replication } = member
      const { state, details } = describeProcess(member)
      if (state !== 'ready') return [[name, details.join(', ')]]
      if (isDatabaseGroup(group) && replication === undefined)
        return [[name, 'it has not told whether it takes writes']]
      if (replication?.writable === false)
        return [[name, replication.reason ?? 'it takes no writes']]
      // Only the customers group has views. They change when a member leaves or returns.
      const isApart = count(replication?.protocolDetails.viewId) < most
      return isApart ? [[name, 'it is in another view than the others']] : []
    }),
  )
}
