/**
 * Posts all changes to a URL, signed as Standard Webhooks (standardwebhooks.com) says. Each request
 * is repeated until it is taken, and only then does the next one follow.
 */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { AxiosInstance } from 'axios'
import { Webhook } from 'standardwebhooks'
import type { Change } from '../../db-products/api.ts'
import { createHttpClient } from '../../platform/http/client.ts'
import { changeAsJson, followEverything } from './everything.ts'
import type { OutletContext } from './claim.ts'
import { isBadCursor } from './topics.ts'

export type Receiver = { readonly url: string; readonly secret: string }

/** Express, for one, takes bodies of up to 100 KB unless it is told otherwise. */
const bodyMaxBytes = 64 * 1_024
const requestTimeoutMs = 10_000
const pauseFirstMs = 250
const pauseMaxMs = 30_000

export async function postTo(receiver: Receiver, outlet: OutletContext): Promise<void> {
  const { feeds, claim, signal, onProblem } = outlet
  const { http, close } = createHttpClient()
  const post = (body: string) => postUntilTaken(http, receiver, body, outlet)
  try {
    for await (const batch of followEverything(feeds, {
      cursor: claim.cursor,
      signal,
      onProblem,
    })) {
      if (claim.cursor === '') await post(bodyOf('feed.reset', []))
      for (const part of partsOf(batch.changes)) await post(bodyOf('feed.changes', part))
      claim.cursor = batch.cursor
    }
  } catch (error) {
    if (isBadCursor(error)) claim.cursor = ''
    throw error
  } finally {
    close()
  }
}

function bodyOf(type: string, changes: readonly string[]): string {
  return `{"type":"${type}","changes":[${changes.join(',')}]}`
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

async function postUntilTaken(
  http: AxiosInstance,
  { url, secret }: Receiver,
  body: string,
  { claim, signal, onProblem }: OutletContext,
): Promise<void> {
  // Not a hash of the body. When another portal sends changes again, the receiver must not skip
  // some.
  const id = `msg_${randomUUID()}`
  for (let pauseMs = pauseFirstMs; ; pauseMs = Math.min(2 * pauseMs, pauseMaxMs)) {
    claim.requireHeld()
    const now = new Date()
    const headers = {
      'content-type': 'application/json',
      'webhook-id': id,
      'webhook-timestamp': String(Math.floor(now.getTime() / 1_000)),
      'webhook-signature': new Webhook(secret).sign(id, now, body),
    }
    try {
      const limits = { timeout: requestTimeoutMs, maxContentLength: 1_000_000 }
      await http.post(url, Buffer.from(body), { headers, signal, ...limits })
      return
    } catch (error) {
      signal.throwIfAborted()
      onProblem(error as Error)
    }
    await sleep(pauseMs, undefined, { signal })
  }
}
