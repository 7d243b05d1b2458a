/** How Node.js runs the processes of a cluster. */
import { heapFloorMiB } from '../../../platform/idle-garbage.ts'

/**
 * By major version, because Node.js does not start with a flag that its V8 no longer knows. With
 * these flags, V8 rejects the compiled code that Node.js brings for its own modules. That adds about
 * 20 ms to the start of a process.
 */
const flagsOfVersion: Readonly<Record<number, readonly string[]>> = {
  26: [
    // Otherwise a busy replica marks its whole heap every two seconds, to free 8 MiB.
    `--initial-old-space-size=${heapFloorMiB}`,
    // A quiet process frees its garbage itself: see platform/idle-garbage.ts.
    '--expose-gc',
    // Under load, fewer commands are then still in flight when the young generation is full.
    '--max-semi-space-size=8',
  ],
}

/** V8's defaults suit one large process on many cores. Here many small ones share a few. */
export const nodeFlags: readonly string[] = [
  // The young generation stays small, in MiB. If a flag is given twice, the later one counts.
  '--min-semi-space-size=4',
  '--max-semi-space-size=4',
  // Waking other threads for these small jobs costs more than they help.
  '--single-threaded-gc',
  '--no-concurrent-sparkplug',
  ...(flagsOfVersion[Number.parseInt(process.versions.node, 10)] ?? []),
]
