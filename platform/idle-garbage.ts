/**
 * Frees the garbage of a process that has little to do. With the flags of operations/cluster/processes/runtime.ts,
 * V8 looks for garbage only when the heap has reached `heapFloorMiB`. A quiet process would take days
 * to get there, and hold that memory meanwhile.
 */
import { performance } from 'node:perf_hooks'
import { getHeapStatistics } from 'node:v8'

/** A busy replica fills this within seconds. Each full collection costs it about 0.1 s. */
export const heapFloorMiB = 80

const lookEveryMs = 60_000
/** V8 itself would let a small heap grow by this much. */
const growthMaxBytes = 8 * 2 ** 20
/** The share of the time in which the event loop of a quiet process works. */
const quietBelow = 0.05

export type Heap = {
  usedBytes(): number
  /** The share of the time since the last call in which the event loop has worked. */
  utilization(): number
  collect(): void
}

/** Does nothing in a process that was started without those flags. */
export function collectGarbageWhenQuiet(): void {
  const { gc } = globalThis
  if (gc === undefined) return
  let last = performance.eventLoopUtilization()
  const look = garbageWatch({
    // process.memoryUsage() opens a file, so it would end a process that has no descriptor left.
    usedBytes: () => getHeapStatistics().used_heap_size,
    utilization: () => {
      const before = last
      last = performance.eventLoopUtilization()
      return performance.eventLoopUtilization(last, before).utilization
    },
    collect: () => gc(),
  })
  // At random moments, so that the members of a group do not all pause at once.
  setTimeout(() => setInterval(look, lookEveryMs).unref(), Math.random() * lookEveryMs).unref()
}

/** The function that it returns collects, if the heap has grown and the process is quiet. */
export function garbageWatch(heap: Heap): () => void {
  let leastBytes = heap.usedBytes()
  return () => {
    const usedBytes = heap.usedBytes()
    const isQuiet = heap.utilization() < quietBelow
    leastBytes = Math.min(leastBytes, usedBytes)
    // V8 takes care of a larger heap, in small steps. This would stop the process for too long.
    const isSmall = usedBytes < heapFloorMiB * 2 ** 20
    if (!isQuiet || !isSmall || usedBytes < leastBytes + growthMaxBytes) return
    heap.collect()
    leastBytes = heap.usedBytes()
  }
}
