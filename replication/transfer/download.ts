/**
 * Downloads the missing chunks of one export, two at a time. Repeats what fails, as long as at
 * least something arrives.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { assert } from '../../common/assert.ts'
import { backoff } from '../../common/backoff.ts'
import { anySignal } from '../../platform/abort.ts'
import { chunksOf, type Manifest } from './export-files.ts'
import type { RateLimiter } from './rate-limiter.ts'
import type { StateSource } from './rpc.ts'
import type { Spool } from './spool.ts'

export type Download = {
  readonly source: Pick<StateSource, 'fetchChunk'>
  readonly manifest: Manifest
  readonly spool: Spool
  readonly limiter: RateLimiter
  /** Gives up when nothing usable has arrived for this long. */
  readonly patienceMs: number
  readonly signal: AbortSignal
}

export class ExportDeleted extends Error {
  override readonly name = 'ExportDeleted'
}

/** One travels while the other one is written to disk. */
const parallelChunks = 2
const pauseMinMs = 50
const pauseMaxMs = 1_000

/**
 * Rejects with ExportDeleted when the source no longer has the export; with the last failure when
 * nothing usable has arrived for `patienceMs`. The chunks that did arrive stay in the spool.
 */
export async function download(options: Download): Promise<void> {
  const { source, manifest, spool, limiter, patienceMs } = options
  const stop = new AbortController()
  const signal = anySignal(options.signal, stop.signal)
  const chunks = chunksOf(manifest)
  let receivedAtMs = performance.now()

  async function downloadChunk(number: number): Promise<void> {
    const expected = chunks[number]
    assert(expected !== undefined, 'the manifest lists every chunk')
    let firstTriedAtMs: number | undefined
    for (let pauses = 0; ; pauses += 1) {
      // Failed attempts count towards the rate limit, too.
      await limiter.take(expected.sizeBytes, signal)
      firstTriedAtMs ??= performance.now()
      try {
        const content = await source.fetchChunk(manifest.exportId, number, signal)
        if (content === undefined) throw new ExportDeleted('it has deleted its export')
        await spool.store(number, content)
        receivedAtMs = performance.now()
        return
      } catch (error) {
        signal.throwIfAborted()
        const silentMs = performance.now() - Math.max(receivedAtMs, firstTriedAtMs)
        const isFinal = error instanceof ExportDeleted || isDiskError(error)
        if (isFinal || silentMs >= patienceMs) throw error
      }
      await sleep(backoff(pauses, { first: pauseMinMs, max: pauseMaxMs }), undefined, { signal })
    }
  }

  const missing = spool.missing().values()
  const workers = Array.from({ length: parallelChunks }, async () => {
    try {
      for (const number of missing) await downloadChunk(number)
    } catch (error) {
      // Stops the other worker. The first failure is the one that is reported.
      stop.abort(error)
    }
  })
  await Promise.all(workers)
  signal.throwIfAborted()
}

/** No space or no permission, for example: repeating would not help. */
function isDiskError(error: unknown): boolean {
  return typeof (error as NodeJS.ErrnoException).syscall === 'string'
}
