/** Compares the date and the time of each group with the clocks of its machines. */
import { formatAge } from '../format.ts'
import { serviceOf } from '../plan.ts'
import type { ProcessStatus, Warning } from './status.ts'

/** Both move in steps of a few seconds, and need a moment to follow a clock that was set. */
const toleranceMs = 60_000

type Leads = {
  readonly group: string
  readonly about: readonly ProcessStatus[]
  /** How far they are ahead of the clocks. */
  readonly dateMs: number
  readonly groupTimeMs: number
}

/** Of the groups that take writes. The time of the others stands still. */
function leadsIn(processes: readonly ProcessStatus[]): Leads[] {
  const working = processes.filter(({ replication }) => replication?.writable)
  return [...Map.groupBy(working, serviceOf)].flatMap(([group, about]) => {
    const leads = about
      .flatMap(({ replication }) => (replication?.groupTimeMs ? replication : []))
      .map((status) => ({
        dateMs: status.dateMs - status.clockUnixMs,
        groupTimeMs: status.groupTimeMs - status.clockUnixMs,
      }))
      .sort((a, b) => a.dateMs - b.dateMs)
    const median = leads[Math.floor(leads.length / 2)]
    return median === undefined ? [] : { group, about, ...median }
  })
}

export function dateWarnings(
  processes: readonly ProcessStatus[],
): (Warning & { readonly about: readonly ProcessStatus[] })[] {
  return leadsIn(processes)
    .filter(({ dateMs }) => dateMs > toleranceMs)
    .map(({ group, about, dateMs }) => ({
      kind: 'clock',
      found: `the date of ${group} is ahead of the clocks: by ${formatAge(dateMs)}`,
      advice:
        'set the clocks of all machines (NTP). If they are right, see ' +
        'docs/operating/troubleshooting.md#a-wrong-clock',
      about,
    }))
}

/** The groups whose date has followed the clocks back, with how far group time is ahead. */
export function groupsSetBack(processes: readonly ProcessStatus[]): Leads[] {
  return leadsIn(processes).filter(
    ({ dateMs, groupTimeMs }) => dateMs <= toleranceMs && groupTimeMs > toleranceMs,
  )
}
