/**
 * The faults of a torture run. Each round has each kind once, in random order from the seed.
 * Half of the faults begin when the earlier ones are over, the others in the meantime.
 */
import { setTimeout as sleepForReal } from 'node:timers/promises'
import { type Random, shuffled } from '../../../common/random.ts'
import type { FaultKind, InjectedFault, TortureCluster } from '../cluster/cluster.ts'

/** All times are on the clock of performance.now(). */
export type FaultRecord = {
  readonly kind: string
  readonly what: string
  /** The names of processes. */
  readonly disturbs: readonly string[]
  /** Those of all processes that there were when it began. */
  readonly among: readonly string[]
  readonly isClockFast?: boolean | undefined
  readonly isClockSlow?: boolean | undefined
  readonly fromMs: number
  /** Only for faults that last. */
  untilMs?: number
  /** When all processes that it disturbed were ready again. */
  recoveredMs?: number
  /** Only for faults of the network. */
  packets?: number
}

/** Faults at the same time. With more, the cluster would do nothing at all. */
const atOnceMax = 3
const gapMs = { min: 500, max: 2_500 }
const lastsMinMs = 500

export type FaultOptions = {
  readonly kinds: readonly FaultKind[]
  /** Gets each fault when it begins. */
  readonly timeline: FaultRecord[]
  /** Asked before each fault. Every kind happens at least once, whatever the answer. */
  readonly isEnough: () => boolean
  /** Called for each fault when everything has recovered from it. */
  readonly onEnd: (fault: FaultRecord) => void
  /** How long a fault lasts at most. */
  readonly lastsMaxMs: number
  /** No fault begins after it is aborted. */
  readonly signal?: AbortSignal
  readonly sleep?: typeof sleepForReal
}

/** Resolves when the last fault is over. Rejects if one went wrong. */
export async function causeFaults(
  cluster: TortureCluster,
  random: Random,
  { kinds, timeline, isEnough, onEnd, lastsMaxMs, signal, sleep = sleepForReal }: FaultOptions,
): Promise<void> {
  /**
   * Those that are not over, by family. One that went wrong stays, so that the next wait rejects.
   */
  const current = new Map<string, Promise<unknown>>()

  const recover = async (record: FaultRecord, forMs: number, end: InjectedFault['end']) => {
    if (end !== undefined) {
      await sleep(forMs)
      const packets = await end()
      if (typeof packets === 'number') record.packets = packets
      record.untilMs = performance.now()
    }
    await cluster.untilReady(record.disturbs)
    record.recoveredMs = performance.now()
    onEnd(record)
  }

  // All random choices are made here, one fault after the other, so that only the seed decides
  // them.
  let round: FaultKind[] = []
  for (let count = 0; count < kinds.length || !isEnough(); count += 1) {
    await sleep(random.integer(gapMs.min, gapMs.max))
    const isAlone = random.next() < 0.5
    if (round.length === 0) round = shuffled(kinds, random)
    const kind = round.pop()
    if (kind === undefined) break
    const { name, family = name } = kind
    if (isAlone || kind.isAlone) await Promise.all(current.values())
    // Never two of a family: with the disks of two members, a small group loses its data.
    else await current.get(family)
    while (current.size >= atOnceMax) await Promise.race(current.values())
    const forMs = Math.max(kind.lastsMinMs ?? 0, random.integer(lastsMinMs, lastsMaxMs))
    signal?.throwIfAborted()
    const fromMs = performance.now()
    const { end, ...fault } = await kind.inject(cluster, random)
    const among = cluster.processes().map((one) => one.name)
    const record: FaultRecord = { kind: name, ...fault, among, fromMs }
    timeline.push(record)
    const over = recover(record, forMs, end).then(
      () => current.delete(family),
      (error: unknown) => {
        throw new Error(`No recovery from this fault: ${fault.what}\n${error}`, { cause: error })
      },
    )
    over.catch(() => undefined)
    current.set(family, over)
    if (kind.isAlone) await over
  }
  await Promise.all(current.values())
}

/** `  12.3 s  pause         SIGSTOP of products-1, for 3.2 s; ready after 0.4 s`. */
export function textOf(fault: FaultRecord, startMs: number): string {
  const { kind, what, fromMs, untilMs = fromMs, recoveredMs = untilMs, packets } = fault
  const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`
  const lasted = untilMs === fromMs ? '' : `, for ${seconds(untilMs - fromMs)}`
  const lines = what.replaceAll('\n', '\n'.padEnd(29))
  const start = `${seconds(fromMs - startMs).padStart(9)}  ${kind.padEnd(15)}  ${lines}`
  const counted = packets === undefined ? '' : ` (${packets} packets)`
  if (fault.recoveredMs === undefined) return `${start}${lasted}; not over yet`
  const recovered =
    fault.disturbs.length === 0 ? '' : `; ready after ${seconds(recoveredMs - untilMs)}`
  return `${start}${lasted}${counted}${recovered}`
}

export function countByKind(timeline: readonly FaultRecord[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const { kind } of timeline) counts[kind] = (counts[kind] ?? 0) + 1
  return counts
}
