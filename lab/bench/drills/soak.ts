/**
 * The long drills: a member returns after a million entries, and memory must not grow over a
 * million commands.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../../common/errors.ts'
import type { MetricTotals } from '../group/member-client.ts'
import type { Drill, DrillRun } from './drill.ts'
import { writeGapMs, writesPerSecond } from './writers.ts'

/** Enough to keep a group busy. */
const busyClients = 100
const measuredMs = 10_000
const settleMs = 5_000
const pollMs = 500
/** A group that orders fewer writes is broken, and the drill ends. */
const slowestPerSecond = 100
const share = 'share of the offered load that was served'

/** Waits until `entries` more writes are acknowledged, and calls `look` every half second. */
async function untilWritten(
  { writers, entries, signal }: DrillRun,
  look: (written: number) => Promise<void> = async () => undefined,
): Promise<void> {
  const giveUpAtMs = performance.now() + (entries * 1_000) / slowestPerSecond + 60_000
  const first = writers.acknowledged.length
  for (let written = 0; written < entries; written = writers.acknowledged.length - first) {
    if (performance.now() > giveUpAtMs) throw new Error(`Only ${written} commands were written.`)
    await sleep(pollMs, undefined, { signal })
    await look(writers.acknowledged.length - first)
  }
}

/** The member returns under a fixed load: half of what the group can handle without it. */
export const farBehind: Drill = {
  name: 'far-behind',
  about: 'a follower is away for more entries than the log keeps, and returns under a fixed load',
  rounds: 1,
  clients: busyClients,
  bars: { [share]: { least: 0.7 } },
  round: async (run) => {
    const { group, writers, signal } = run
    const away = await group.follower()
    writers.avoid(away)
    await away.stop()
    await untilWritten(run)
    const fullFromMs = performance.now()
    await sleep(measuredMs, undefined, { signal })
    const full = writesPerSecond(writers.acknowledged, {
      fromMs: fullFromMs,
      toMs: performance.now(),
    })
    writers.pace(full / 2)
    await sleep(settleMs, undefined, { signal })
    const fromMs = performance.now()
    away.start()
    await group.until('the member has caught up', () => readAt(away.client), 15 * 60_000)
    const span = { fromMs, toMs: performance.now() }
    return {
      [share]: writesPerSecond(writers.acknowledged, span) / (full / 2),
      'writes per second at saturation': full,
      'write gap meanwhile, ms': writeGapMs(writers.acknowledged, span),
      'from start to caught up, s': (span.toMs - span.fromMs) / 1_000,
    }
  },
}

function readAt(client: { read(): Promise<number> }): Promise<number | undefined> {
  return client.read().catch((error: unknown) => {
    if (error instanceof AppError) return undefined
    throw error
  })
}

export type Sample = { readonly written: number; readonly metrics: MetricTotals }

/** `quantile`: the heap grows until garbage is collected, so low values show what is in use. */
const measures = [
  { name: 'resident memory', metric: 'agora_process_resident_memory_bytes', quantile: 0.5 },
  { name: 'used heap', metric: 'agora_nodejs_heap_size_used_bytes', quantile: 0.25 },
] as const

export const memory: Drill = {
  name: 'memory',
  about: 'resident memory and used heap of every member while very many commands are written',
  rounds: 1,
  clients: busyClients,
  bars: {
    'resident memory, last third : second third': { most: 1.15 },
    'used heap, last third : second third': { most: 1.15 },
  },
  round: async (run) => {
    const samples = run.group.members.map((): Sample[] => [])
    await untilWritten(run, async (written) => {
      const all = run.group.members.map(({ client }) => client.metrics())
      for (const [place, one] of (await Promise.allSettled(all)).entries()) {
        // A busy member may miss a sample.
        if (one.status === 'fulfilled') samples[place]?.push({ written, metrics: one.value })
      }
    })
    const figures = measures.flatMap(({ name, metric, quantile }) => {
      const growths = samples.map((taken) => growthOf(taken, metric, quantile))
      const bytes = samples.flat().map(({ metrics }) => metrics[metric] ?? 0)
      return [
        [`${name}, last third : second third`, Math.max(...growths)] as const,
        [`${name}, MiB`, Math.max(...bytes) / 2 ** 20] as const,
      ]
    })
    return Object.fromEntries(figures)
  },
}

/**
 * The memory in use during the last third of the commands, divided by that during the second third.
 * NaN without samples.
 */
export function growthOf(samples: readonly Sample[], metric: string, quantile: number): number {
  const total = samples.at(-1)?.written ?? 0
  const between = (from: number, to: number): number => {
    const sorted = samples
      .filter(({ written }) => written > from * total && written <= to * total)
      .map(({ metrics }) => metrics[metric] ?? 0)
      .sort((a, b) => a - b)
    return sorted[Math.floor(sorted.length * quantile)] ?? 0
  }
  return between(2 / 3, 1) / between(1 / 3, 2 / 3)
}
