/** roles/api/client-runtime.ts for browsers. The build puts this file in its place. */
import axios, { type AxiosRequestConfig } from 'axios'

export const randomInt = (min: number, max: number): number =>
  min + Math.floor(Math.random() * (max - min))

/** Not crypto.randomUUID(), which pages without https do not have. */
export function newKey(): string {
  return crypto.getRandomValues(new Uint32Array(4)).join('-')
}

export function sleep(
  durationMs: number,
  _value?: undefined,
  options?: { signal: AbortSignal },
): Promise<void> {
  return new Promise((resolve, reject) => {
    setTimeout(
      () => (options?.signal.aborted ? reject(options.signal.reason) : resolve()),
      durationMs,
    )
  })
}

export function createHttpClient() {
  return { http: axios.create({ validateStatus: () => true }), close() {} }
}

export function countingReceived(onBytes: (bytes: number) => void): AxiosRequestConfig {
  return { onDownloadProgress: ({ loaded }) => onBytes(loaded) }
}

/** The browser names itself. */
export const programHeaders = {}

const [ownLoad] = performance.getEntriesByType('navigation') as PerformanceNavigationTiming[]
const times = {
  roundTripMs: ownLoad?.requestStart ? ownLoad.responseEnd - ownLoad.requestStart : 0,
  downloadMs: 0,
}

/** All clients of a page share what they learn. The page's own load is the first measurement. */
export const lineTimes = (): typeof times => times

/** A browser opens so many connections to a server. */
const CONNECTIONS = 6
/** Smaller files arrive in one piece, and say nothing about the rate of the line. */
const FILE_MIN_BYTES = 4_000
let latestDownloadsMs: number[] = []

new PerformanceObserver((list) => {
  const durationsMs = (list.getEntries() as PerformanceResourceTiming[])
    // A server may write the answer to a call bit by bit.
    .filter(({ name, transferSize }) => transferSize > FILE_MIN_BYTES && !name.includes('/v1/'))
    .map(({ responseStart, responseEnd }) => responseEnd - responseStart)
  latestDownloadsMs = [...latestDownloadsMs, ...durationsMs].slice(-CONNECTIONS)
  times.downloadMs = Math.max(0, ...latestDownloadsMs)
}).observe({ type: 'resource', buffered: true })
