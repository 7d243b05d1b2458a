/**
 * Posts all changes to a URL. Each request is repeated until it is taken, and only then does the
 * next one follow.
 */
import { createHash, randomInt, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { setTimeout as sleep } from 'node:timers/promises'
import type { AxiosInstance } from 'axios'
import type { Change } from '../../db-products/api.ts'
import { closing } from '../../platform/closing.ts'
import { createHttpClient } from '../../platform/http/client.ts'
import type { WebhookEndpoint } from '../config.ts'
import type { OutletContext } from './claim.ts'
import { changeAsJson, type Feeds, followEverything } from './everything.ts'
import { isBadCursor } from './topics.ts'
import { deliver, pauseMsAfter } from './webhook-request.ts'

/** Express, for one, takes bodies of up to 100 KB unless it is told otherwise. */
const bodyMaxBytes = 64 * 1_024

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
