/** Sends a seller's changes as server-sent events, until the client leaves or its session ends. */
import { once } from 'node:events'
import type { Response } from 'express'
import { AppError } from '../../../common/errors.ts'
import { type Change, type FeedClient, follow, type Page } from '../../../db-products/api.ts'
import { explanationFor } from '../../../platform/http/problem.ts'
import { hiddenIn } from '../../../roles/server/wire.ts'
import { type ChangeBody, eventStreamType } from '../../api/change-bodies.ts'

/** Proxies close connections that are silent for long. It also renews the client's cursor. */
const heartbeatMs = 10_000
/** A client that reads nothing for this long loses its connection. */
const stalledAfterMs = 60_000

export type StreamOptions = {
  readonly feed: Pick<FeedClient, 'read'>
  readonly owner: number
  /** Rejects when the session has ended. */
  readonly checkSession: () => Promise<unknown>
}

/** After an error, the last event is `problem`. The client can go on at any server. */
export async function sendEvents(
  response: Response,
  first: Page,
  { feed, owner, checkSession }: StreamOptions,
): Promise<void> {
  if (response.closed) return
  const left = new AbortController()
  response.once('close', () => left.abort())
  response.setHeader('Content-Type', eventStreamType)
  response.setHeader('Cache-Control', 'no-store')
  // Otherwise nginx would collect the events.
  response.setHeader('X-Accel-Buffering', 'no')
  // Its headers would wait for the first part of a body that is never sent.
  if (response.req.method === 'HEAD') return void response.end()
  let hasCaughtUp = false
  let sentAtMs = 0
  const send = async (page: Page): Promise<void> => {
    const catchesUp = !hasCaughtUp && page.phase === 'CAUGHT_UP'
    hasCaughtUp ||= catchesUp
    sentAtMs = performance.now()
    await write(response, eventsOf(page) + (catchesUp ? 'event: ready\ndata: {}\n\n' : ''))
  }
  try {
    await send(first)
    const pages = follow(feed, { cursor: first.cursor, owner, signal: left.signal })
    for await (const page of pages) {
      const isDue = !hasCaughtUp || performance.now() > sentAtMs + heartbeatMs
      if (page.changes.length === 0 && !isDue) continue
      await checkSession()
      await send(page)
    }
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    const problem = { code: error.code, ...explanationFor(response, error) }
    await write(response, `event: problem\ndata: ${JSON.stringify(problem)}\n\n`)
  }
  response.end()
}

/** The cursor points after the whole page, so only its last event has an id. */
function eventsOf({ changes, cursor }: Page): string {
  const events = changes.map((change) => `data: ${JSON.stringify(changeBody(change))}\n`)
  return `${events.join('\n')}id: ${cursor}\n\n`
}

export function changeBody({ kind, op, key, data }: Omit<Change, 'position'>): ChangeBody {
  // The products group writes `data` in this form (db-products/feed.ts), but leaves these out.
  const { olderOffer: _, hidden: mark, ...shown } = JSON.parse(data)
  const pictures = shown.picture ? { pictures: [shown.picture] } : {}
  const known = kind === 'sale' ? { id: key, refunded: 0, returned: 0 } : pictures
  const hidden = mark && hiddenIn({ hidden: { reason: '', ...mark } })
  const away = mark?.by === 'holiday' && { onHoliday: true }
  return { kind, op, key, data: { ...known, ...shown, ...hidden, ...away } } as ChangeBody
}

async function write(response: Response, text: string): Promise<void> {
  // A server that stops ends its streams.
  if (response.writableEnded || response.closed || response.write(text)) return
  const done = new AbortController()
  const stalled = setTimeout(() => response.destroy(), stalledAfterMs)
  await Promise.any(['drain', 'close'].map((event) => once(response, event, done)))
  clearTimeout(stalled)
  done.abort()
}
