/**
 * Posts all changes to a URL. Each request is repeated until it is taken, and only then does the
 * next one follow.
 */
import { createHash, randomInt, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import type { Readable } from 'node:stream'
import { setTimeout as sleep } from 'node:timers/promises'
import type { AxiosInstance } from 'axios'
import { Webhook } from 'standardwebhooks'
import { backoff } from '../../common/backoff.ts'
import { messageOf } from '../../common/errors.ts'
import type { Change } from '../../db-products/api.ts'
import { closing } from '../../platform/closing.ts'
import { createHttpClient } from '../../platform/http/client.ts'
import type { WebhookEndpoint } from '../config.ts'
import type { OutletContext } from './claim.ts'
import { changeAsJson, type Feeds, followEverything } from './everything.ts'
import { isBadCursor } from './topics.ts'

/** Express, for one, takes bodies of up to 100 KB unless it is told otherwise. */
const bodyMaxBytes = 64 * 1_024

const answerWithinMs = 30_000
/** An answer that is read to its end leaves a connection that can be used again. */
const drainMax = { bytes: 65_536, ms: 1_000 }

const pauses = { firstMs: 250, throttledMs: 5_000, usualMs: 30_000, longestMs: 3_600_000 }
const retryAfterMaxMs = 86_400_000
/** The receiver is under load. */
const throttling: ReadonlySet<number | undefined> = new Set([429, 502, 504])

/** The receiver wants no more webhooks. */
class Gone extends Error {
  override readonly name = 'Gone'
  override readonly message =
    'it has answered 410 Gone, so it gets nothing more. Remove it from WEBHOOK_URLS, or give it a ' +
    'new secret and start ./agora up again'
}

export async function postTo(endpoint: WebhookEndpoint, outlet: OutletContext): Promise<void> {
  const { claim, signal, onProblem } = outlet
  // The mark stands before the cursor, so that every portal finds it, also after a restart.
  const goneMark = goneMarkOf(endpoint)
  if (!claim.cursor.startsWith(goneMark)) {
    claim.cursor = claim.cursor.replace(/^gone \w+ /, '')
    try {
      return await postChanges(endpoint, outlet)
    } catch (error) {
      if (isBadCursor(error)) claim.cursor = ''
      if (!(error instanceof Gone)) throw error
    }
    claim.cursor = goneMark + claim.cursor
    await claim.renew()
  }
  onProblem(new Gone(), Number.POSITIVE_INFINITY)
  if (!signal.aborted) await once(signal, 'abort')
}

/** It holds only for these secrets, and is too short to reveal them. */
function goneMarkOf({ secrets }: WebhookEndpoint): string {
  return `gone ${createHash('sha256').update(secrets.join(' ')).digest('hex').slice(0, 8)} `
}

async function postChanges(endpoint: WebhookEndpoint, outlet: OutletContext): Promise<void> {
  const { feeds, claim, signal, onProblem } = outlet
  using client = closing(createHttpClient({ anyStatus: true }))
  const post = (body: string) => postUntilTaken(client.http, endpoint, body, outlet)
  const from = { cursor: claim.cursor, signal, onProblem }
  for await (const batch of followEverything(feeds, from)) {
    if (claim.cursor === '') await post(bodyOf('feed.reset', [], feeds))
    for (const part of partsOf(batch.changes)) await post(bodyOf('feed.changes', part, feeds))
    claim.cursor = batch.cursor
  }
}

function bodyOf(type: string, changes: readonly string[], { currencyDecimals }: Feeds): string {
  const head = JSON.stringify({ type, timestamp: new Date().toISOString(), currencyDecimals })
  return `${head.slice(0, -1)},"changes":[${changes.join(',')}]}`
}

/** A single change may be larger than the limit. */
function* partsOf(changes: readonly Change[]): Generator<string[]> {
  let part: string[] = []
  let sizeBytes = 0
  for (const json of changes.map((change) => changeAsJson(change))) {
    const moreBytes = Buffer.byteLength(json) + 1
    if (part.length > 0 && sizeBytes + moreBytes > bodyMaxBytes) {
      yield part
      part = []
      sizeBytes = 0
    }
    part.push(json)
    sizeBytes += moreBytes
  }
  if (part.length > 0) yield part
}

/** Throws Gone. */
async function postUntilTaken(
  http: AxiosInstance,
  endpoint: WebhookEndpoint,
  body: string,
  { claim, signal, onProblem }: OutletContext,
): Promise<void> {
  // Not a hash of the body. When another portal sends changes again, the receiver must not skip
  // some.
  const message = { id: `msg_${randomUUID()}`, body }
  const startedAtMs = performance.now()
  for (let attempts = 1; ; attempts += 1) {
    claim.requireHeld()
    const failure = await deliver(http, endpoint, message, signal)
    if (failure === undefined) return
    if (failure.status === 410) throw new Gone()
    const forMs = performance.now() - startedAtMs
    const jitter = randomInt(100) / 100
    const pauseMs = pauseMsAfter(failure, { attempts, forMs, nowUnixMs: Date.now(), jitter })
    const waits = pauseMs > 60_000 ? `; waits for ${Math.round(pauseMs / 1_000)} s` : ''
    onProblem(new Error(failure.reason + waits), pauseMs)
    await sleep(pauseMs, undefined, { signal })
  }
}

// One attempt to deliver a webhook, and the pause before the next one, as Standard Webhooks
// (standardwebhooks.com) describes them.

/** Every attempt has the same id and body. */
type Message = { readonly id: string; readonly body: string }

type Failure = {
  readonly reason: string
  /** Undefined: there was no answer. */
  readonly status?: number
  readonly retryAfter?: string | undefined
}

/** Resolves with undefined if the receiver has taken it. `http` must accept any status. */
async function deliver(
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
