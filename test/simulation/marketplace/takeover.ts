/** Requests whose first server is only slow, while a repeat takes over at another one. */
import type { Stall } from './network.ts'
import { alive, type Request } from './scenario.ts'

export const steps = (count: number): number[] => Array.from({ length: count }, (_, n) => n + 1)

/** At each of so many calls. The server goes on while the repeat is at work, or afterwards. */
export const stalls = (calls: number, durationsMs: readonly number[]): Stall[] =>
  steps(calls).flatMap((atCall) => durationsMs.map((forMs) => ({ atCall, forMs })))

export const repeatsWhileSlow = (calls: number): Request[][] =>
  stalls(calls, [700, 800, 2_000]).map((stall) => [
    { afterMs: 0, key: 0, diesAfter: alive, stall },
    { afterMs: 100, key: 0, diesAfter: alive },
  ])
