/** What AbortSignal lacks. */

const sourcesOf = new WeakMap<AbortSignal, readonly AbortSignal[]>()

/**
 * Aborts with the first of `sources`, and keeps them alive. `AbortSignal.any` alone does not: the
 * garbage collector takes a time-out that nobody else holds (nodejs/node#57736), or a source that
 * is aborted already (nodejs/node#65995), and the abort is lost.
 */
export function anySignal(...sources: AbortSignal[]): AbortSignal {
  const signal = AbortSignal.any(sources)
  sourcesOf.set(signal, sources)
  return signal
}

/** Rejects with the reason of `signal` as soon as that is aborted. The work goes on. */
export function unlessAborted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  return new Promise((resolve, reject) => {
    const abort = (): void => reject(signal.reason)
    if (signal.aborted) abort()
    signal.addEventListener('abort', abort)
    void work.then(resolve, reject).finally(() => signal.removeEventListener('abort', abort))
  })
}

/** Ends early when `signal` is aborted, and never rejects. */
export function pause(durationMs: number, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const end = (): void => {
      clearTimeout(timer)
      signal.removeEventListener('abort', end)
      resolve()
    }
    const timer = setTimeout(end, durationMs)
    if (signal.aborted) end()
    else signal.addEventListener('abort', end)
  })
}
