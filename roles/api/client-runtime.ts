/**
 * All that the clients of the servers need from Node. The pages use the same clients: their build
 * puts web/kit/client-runtime.ts in the place of this file.
 */
export { randomInt, randomUUID as newKey } from 'node:crypto'
export { setTimeout as sleep } from 'node:timers/promises'
export { countingReceived, createHttpClient } from '../../platform/http/client.ts'

/** Shown in the list of sessions. */
export const programHeaders = { 'user-agent': `Agora client (${process.platform})` }

export type LineTimes = {
  /** Clients write what they learn. */
  roundTripMs: number
  /** How long other downloads keep a connection that a request may have to wait for. */
  readonly downloadMs: number
}

/** Each client learns by itself, and opens as many connections as it needs. */
export const lineTimes = (): LineTimes => ({ roundTripMs: 0, downloadMs: 0 })
