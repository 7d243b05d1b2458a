/**
 * One attempt to deliver a webhook, and the pause before the next one, as Standard Webhooks
 * (standardwebhooks.com) describes them.
 */
import type { Readable } from 'node:stream'
import type { AxiosInstance } from 'axios'
import { Webhook } from 'standardwebhooks'
import { backoff } from '../../common/backoff.ts'
import { messageOf } from '../../common/errors.ts'
import type { WebhookEndpoint } from '../config.ts'

/** Every attempt has the same id and body. */
export type Message = { readonly id: string; readonly body: string }

export type Failure = {
  readonly reason: string
  /** Undefined: there was no answer. */
  readonly status?: number
  readonly retryAfter?: string | undefined
}

const answerWithinMs = 30_000
/** An answer that is read to its end leaves a connection that can be used again. */
const drainMax = { bytes: 65_536, ms: 1_000 }

/** Resolves with undefined if the receiver has taken it. `http` must accept any status. */
export async function deliver(
  http: AxiosInstance,
  { url, secrets }: WebhookEndpoint,
  { id, body }: Message,
  signal: AbortSignal,
): Promise<Failure | undefined> {
  const now = new Date()
  const headers = {
    'content-type': 'application/json',
    'webhook-id': id,
    'webhook-timestamp': String(Math.floor(now.getTime() / 1_000)),
    'webhook-signature': secrets.map((one) => new Webhook(one).sign(id, now, body)).join(' '),
  }
  // Only the status counts, whatever body follows it.
  const asStream = { responseType: 'stream', decompress: false } as const
  try {
    const options = { headers, signal, timeout: answerWithinMs, ...asStream }
    const answer = await http.post<Readable>(url, Buffer.from(body), options)
    await drain(answer.data)
    const { status } = answer
    if (status >= 200 && status < 300) return undefined
    const hint = status >= 300 && status < 400 ? ', and redirects are not followed' : ''
    return {
      reason: `it answered ${status}${hint}`,
      status,
      retryAfter: answer.headers['retry-after'],
    }
  } catch (error) {
    signal.throwIfAborted()
    return { reason: messageOf(error) }
  }
}

function drain(body: Readable): Promise<void> {
  const timer = setTimeout(() => body.destroy(), drainMax.ms)
  let sizeBytes = 0
  body.on('data', ({ length }: Buffer) => {
    sizeBytes += length
    if (sizeBytes > drainMax.bytes) body.destroy()
  })
  body.on('error', () => undefined)
  return new Promise<void>((resolve) => body.once('close', resolve)).finally(() =>
    clearTimeout(timer),
  )
}

const pauses = { firstMs: 250, throttledMs: 5_000, usualMs: 30_000, longestMs: 3_600_000 }
const retryAfterMaxMs = 86_400_000
/** The receiver is under load. */
const throttling: ReadonlySet<number | undefined> = new Set([429, 502, 504])

type Failing = {
  /** Of this message, from 1. */
  readonly attempts: number
  readonly forMs: number
  readonly nowUnixMs: number
  /** From 0 to 1. It shortens the pause by up to a fifth. */
  readonly jitter: number
}

/** Pauses double up to 30 s. In a long outage, they are a tenth of it, and at most an hour. */
export function pauseMsAfter({ status, retryAfter }: Failure, failing: Failing): number {
  const firstMs = throttling.has(status) ? pauses.throttledMs : pauses.firstMs
  const limitMs = Math.min(Math.max(pauses.usualMs, failing.forMs / 10), pauses.longestMs)
  const ownMs =
    backoff(failing.attempts - 1, { first: firstMs, max: limitMs }) * (1 - failing.jitter / 5)
  return Math.max(ownMs, Math.min(askedMs(retryAfter, failing.nowUnixMs), retryAfterMaxMs))
}

/** Seconds, or a date in GMT, which one of its forms leaves out (RFC 9110, 10.2.3). Otherwise 0. */
function askedMs(retryAfter: string | undefined, nowUnixMs: number): number {
  if (retryAfter === undefined) return 0
  if (/^\d+(\.\d+)?$/.test(retryAfter)) return Number(retryAfter) * 1_000
  return Date.parse(retryAfter.endsWith('GMT') ? retryAfter : `${retryAfter} GMT`) - nowUnixMs || 0
}
