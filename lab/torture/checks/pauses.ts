/**
 * How long clients of a torture run had to wait although enough processes worked. When faults take
 * more of a group than it can spare, clients wait until these processes are ready again. That time
 * is an outage, and does not count.
 */
import { isReplica, teamOf } from '../cluster/layout.ts'
import type { FaultRecord } from '../faults/schedule.ts'
import type { RecordedCall, Span } from '../clients/history.ts'

type Disturbance = Pick<FaultRecord, 'disturbs' | 'among' | 'fromMs' | 'recoveredMs'>
type Outage = { readonly fromMs: number; readonly untilMs: number }

/** In order, without overlaps. */
export function outagesOf(disturbances: readonly Disturbance[]): Outage[] {
  const endOf = ({ recoveredMs = Number.POSITIVE_INFINITY }: Disturbance): number => recoveredMs
  const times = disturbances.flatMap((one) => [one.fromMs, endOf(one)])
  const moments = [...new Set(times)].sort((a, b) => a - b)
  return moments.slice(0, -1).flatMap((fromMs, n) => {
    const present = disturbances.filter((one) => one.fromMs <= fromMs && fromMs < endOf(one))
    const disturbed = new Set(present.flatMap(({ disturbs }) => disturbs))
    const works = present.every(({ among }) => canWork(among, disturbed))
    return works ? [] : [{ fromMs, untilMs: moments[n + 1] ?? fromMs }]
  })
}

/** A database group needs a majority. Of the others, one process is enough. */
function canWork(names: readonly string[], disturbed: ReadonlySet<string>): boolean {
  return names.every((one) => {
    const all = names.filter((other) => teamOf(other) === teamOf(one))
    const working = all.filter((name) => !disturbed.has(name)).length
    return isReplica(one) ? working > all.length / 2 : working > 0
  })
}

/** The longest pause of each kind of call. */
export function longestPauses(
  calls: readonly (Span & Pick<RecordedCall, 'what'>)[],
  outages: readonly Outage[],
): Record<string, number> {
  const longest: Record<string, number> = {}
  for (const call of calls) {
    longest[call.what] = Math.max(longest[call.what] ?? 0, Math.round(pauseOf(call, outages)))
  }
  return longest
}

/** A sentence for each kind of call that kept a client waiting for longer than `maxMs`. */
export function tooLong(longestMs: Readonly<Record<string, number>>, maxMs: number): string[] {
  return Object.entries(longestMs).flatMap(([what, ms]) =>
    ms > maxMs ? [`a call to ${what} took ${ms} ms, although enough processes worked`] : [],
  )
}

/** How long the call took, without outages. */
function pauseOf({ invokedAtMs, returnedAtMs }: Span, outages: readonly Outage[]): number {
  const overlaps = outages.map(({ fromMs, untilMs }) =>
    Math.max(0, Math.min(returnedAtMs, untilMs) - Math.max(invokedAtMs, fromMs)),
  )
  return returnedAtMs - invokedAtMs - overlaps.reduce((sum, one) => sum + one, 0)
}
