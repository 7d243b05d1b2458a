/** Ends the download of a picture when it stalls. A large photo may take long on a slow line. */
import { Pace } from '../../../common/pace.ts'

export const STALLED_AFTER_MS = 30_000

export type DownloadWatch = {
  readonly signal: AbortSignal
  /** What to say after the picture's name, once `signal` is aborted. */
  readonly problem: string
  /** `bytes`: all that have arrived so far. */
  noteReceived(bytes: number): void
  stop(): void
}

export function watchDownload(stalledAfterMs: number = STALLED_AFTER_MS): DownloadWatch {
  const stalled = new AbortController()
  const pace = new Pace(performance.now())
  const check = (): void => {
    const leftMs = stalledAfterMs - pace.behindMs(performance.now())
    if (leftMs > 0) timer = setTimeout(check, leftMs)
    else stalled.abort()
  }
  let timer = setTimeout(check, stalledAfterMs)
  return {
    signal: stalled.signal,
    problem: `did not arrive: its download stalled for ${stalledAfterMs / 1_000} s`,
    noteReceived: (bytes) => pace.advanceTo(bytes, performance.now()),
    stop: () => clearTimeout(timer),
  }
}
