/**
 * Posts all changes to a URL, signed as Standard Webhooks (standardwebhooks.com) says. Each request
 * is repeated until it is taken, and only then does the next one follow.
 */
import { createHash } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import type { AxiosInstance } from 'axios'
import { Webhook } from 'standardwebhooks'
import type { Change } from '../../db-products/api.ts'
import { createHttpClient } from '../../platform/http/client.ts'
import { changeAsJson, followEverything } from './everything.ts'
import type { Turn } from './outlets.ts'
import { isUselessCursor } from './topics.ts'

export type Receiver = { readonly url: string; readonly secret: string }

/** Express, for one, takes bodies of up to 100 KB unless it is told otherwise. */
const bodyMaxBytes = 64 * 1_024
const requestTimeoutMs = 10_000
const pauseFirstMs = 250
const pauseMaxMs = 30_000

export async function postTo(receiver: Receiver, turn: Turn): Promise<void> {
  const { feeds, claim, signal, onProblem } = turn
  const { http, close } = createHttpClient()
  const post = (body: string) => postUntilTaken(http, receiver, body, turn)
  try {
    for await (const batch of followEverything(feeds, {
      cursor: claim.cursor,
      signal,
      onProblem,
    })) {
      if (claim.cursor === '') await post(bodyOf('feed.reset', [], batch.cursor))
      for (const part of partsOf(batch.changes))
        await post(bodyOf('feed.changes', part, batch.cursor))
      claim.cursor = batch.cursor
    }
  } catch (error) {
    if (isUselessCursor(error)) claim.cursor = ''
    throw error
  } finally {
    close()
  }
}

/** The cursor makes the body, and so its id, differ from that of every other request. */
function bodyOf(type: string, changes: readonly string[], cursor: string): string {
  return `{"type":"${type}","cursor":"${cursor}","changes":[${changes.join(',')}]}`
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
  { claim, signal, onProblem }: Turn,
): Promise<void> {
  const id = `msg_${createHash('sha256').update(body).digest('hex').slice(0, 32)}`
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
