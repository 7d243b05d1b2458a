/** roles/api/client-runtime.ts for browsers. The build puts this file in its place. */
import axios from 'axios'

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

/** The browser names itself. */
export const programHeaders = {}
