/** Tells whether this process is short of processor time, or only waits for others. */
import { performance as runtime } from 'node:perf_hooks'

const MEASURED_OVER_MS = 1_000
const BUSY_ABOVE = 0.5

/** The function that it returns judges the time since its last judgement, a second at least. */
export function watchEventLoop(): () => boolean {
  let last = { atMs: performance.now(), use: runtime.eventLoopUtilization(), isBusy: false }
  return () => {
    const atMs = performance.now()
    if (atMs - last.atMs < MEASURED_OVER_MS) return last.isBusy
    const use = runtime.eventLoopUtilization()
    const { utilization } = runtime.eventLoopUtilization(use, last.use)
    last = { atMs, use, isBusy: utilization > BUSY_ABOVE }
    return last.isBusy
  }
}
