/**
 * The faults of a purchase drill. Each round has each kind once, in random order from the seed.
 * Half of the faults begin when the earlier ones are over, the others in the meantime.
 */
import { setTimeout as sleepForReal } from 'node:timers/promises'
import { type Random, shuffled } from '../../common/random.ts'
import type { DrillCluster } from './cluster.ts'
import { type FaultKind, kindsFor, type InjectedFault } from './fault-kinds.ts'

/** All times are on the clock of performance.now(). */
export type FaultRecord = {
  readonly kind: string
  readonly what: string
  /** The names of processes. */
  readonly disturbs: readonly string[]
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
  /** Asked before each fault. Every kind happens at least once, whatever the answer. */
  readonly isEnough: () => boolean
  /** Called for each fault when everything has recovered from it. */
  readonly onEnd: (fault: FaultRecord) => void
  /** How long a fault lasts at most. */
  readonly lastsMaxMs: number
  readonly sleep?: typeof sleepForReal
}

/** Resolves with all faults, in order, when the last one is over. Rejects if one went wrong. */
export async function causeFaults(
  cluster: DrillCluster,
  random: Random,
  { isEnough, onEnd, lastsMaxMs, sleep = sleepForReal }: FaultOptions,
): Promise<FaultRecord[]> {
  const timeline: FaultRecord[] = []
  /** Those that are not over, by kind. One that went wrong stays, so that the next wait rejects. */
  const current = new Map<string, Promise<unknown>>()

  const recover = async (record: FaultRecord, forMs: number, end: InjectedFault['end']) => {
    if (end !== undefined) {
      await sleep(forMs)
      const packets = await end()
      if (packets !== undefined) record.packets = packets
      record.untilMs = performance.now()
    }
    await cluster.untilReady(record.disturbs)
    record.recoveredMs = performance.now()
    onEnd(record)
    current.delete(record.kind)
  }

  // All random choices are made here, one fault after the other, so that only the seed decides them.
  const kinds = kindsFor(cluster)
  let round: FaultKind[] = []
  while (timeline.length < kinds.length || !isEnough()) {
    await sleep(random.integer(gapMs.min, gapMs.max))
    const isAlone = random.next() < 0.5
    if (round.length === 0) round = shuffled(kinds, random)
    const kind = round.pop()
    if (kind === undefined) break
    if (isAlone) await Promise.all(current.values())
    // Never two of a kind: with the disks of two members, a small group loses its data.
    else await current.get(kind.name)
    while (current.size >= atOnceMax) await Promise.race(current.values())
    const forMs = random.integer(lastsMinMs, lastsMaxMs)
    const { what, disturbs, end } = await kind.inject(cluster, random)
    const record: FaultRecord = { kind: kind.name, what, disturbs, fromMs: performance.now() }
    timeline.push(record)
    const over = recover(record, forMs, end).catch((error: unknown) => {
      throw new Error(`No recovery from this fault: ${what}\n${error}`, { cause: error })
    })
    over.catch(() => undefined)
    current.set(kind.name, over)
  }
  await Promise.all(current.values())
  return timeline
}

/** `  12.3 s  pause         SIGSTOP of products-1, for 3.2 s; ready after 0.4 s`. */
export function textOf(fault: FaultRecord): string {
  const { kind, what, fromMs, untilMs = fromMs, recoveredMs = untilMs, packets } = fault
  const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`
  const lasted = untilMs === fromMs ? '' : `, for ${seconds(untilMs - fromMs)}`
  const counted = packets === undefined ? '' : ` (${packets} packets)`
  const recovered =
    fault.disturbs.length === 0 ? '' : `; ready after ${seconds(recoveredMs - untilMs)}`
  return `${seconds(fromMs).padStart(9)}  ${kind.padEnd(12)}  ${what}${lasted}${counted}${recovered}`
}

export function countByKind(timeline: readonly FaultRecord[]): Record<string, number> {
  const counts: Record<string, number> = {}
  for (const { kind } of timeline) counts[kind] = (counts[kind] ?? 0) + 1
  return counts
}
