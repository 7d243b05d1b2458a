/** When each group last compared all its rows, and whether it is doing so now. */
import type { ReplicaStatus } from '../../../replication/replica/status.ts'
import { serviceOf } from '../plan.ts'
import type { ProcessStatus } from './status.ts'

/** One line for each group, from the replica that is furthest. */
export function describePasses(processes: readonly ProcessStatus[]): string[] {
  const furthest = new Map<string, ReplicaStatus>()
  for (const process of processes) {
    const { replication, role } = process
    const { lastEndedAtMs, current } = replication?.checkPass ?? {}
    if (replication === undefined || role === 'removed' || !(lastEndedAtMs || current)) continue
    const other = furthest.get(serviceOf(process))
    if (replication.appliedIndex > (other?.appliedIndex ?? -1)) {
      furthest.set(serviceOf(process), replication)
    }
  }
  return [...furthest].map(([group, status]) => `${group}: ${describe(status)}`)
}

function describe({ checkPass, groupTimeMs }: ReplicaStatus): string {
  const { lastEndedAtMs, current } = checkPass ?? {}
  const since = (atMs: number): string => formatAge(groupTimeMs - atMs)
  const ended = lastEndedAtMs
    ? `the last pass over all rows ended ${since(lastEndedAtMs)} ago`
    : 'no pass over all rows has ended yet'
  if (current === undefined) return ended
  const where = current.table === undefined ? '' : `, now in ${current.table}`
  return `${ended}; one has been under way for ${since(current.beganAtMs)}${where}`
}

function formatAge(ageMs: number): string {
  const minutes = Math.floor(Math.max(0, ageMs) / 60_000)
  return minutes < 120 ? `${minutes} min` : `${Math.floor(minutes / 60)} h`
}
