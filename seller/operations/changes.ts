/** The REST operation for the feed of a seller's own items and sales, in pages or as a stream. */
import type { Request, Response } from 'express'
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import type { Page } from '../../db-products/api.ts'
import { beginWaiting } from '../../platform/http/limits.ts'
import { alreadySent } from '../../platform/http/operation.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { pageBody } from '../../roles/server/wire.ts'
import { changePage, eventStreamType } from '../api/change-bodies.ts'
import { changeBody, sendEvents } from '../server/changes/event-stream.ts'
import type { SellerServer } from '../server/options.ts'

const define = operationsOf<SellerServer>('Changes')

const description = `Without a cursor you get your items and sales as they are now, then every change.
Apply them in order, store the \`cursor\`, and go on with it at any server.

With \`Accept: ${eventStreamType}\` the answer is a stream of server-sent events that does not end.
Each message is one change, and event ids are cursors.`

const query = z.strictObject({
  cursor: field.page.cursor.meta({
    description: 'Where to go on. `now`: without the present state.',
  }),
  limit: field.page.limit
    .unwrap()
    .meta({ default: field.PAGE_LIMIT_MAX })
    .default(field.PAGE_LIMIT_MAX),
  wait: z
    .enum(['true', 'false'], { error: 'must be true or false' })
    .meta({ description: 'If there is nothing new, wait up to two seconds for it.' })
    .default('false'),
})

const headers = z.object({
  'Last-Event-ID': z.string().meta({ description: 'Counts instead of `cursor`.' }).optional(),
})

const checkTimeoutMs = 6_000

const watchersMax = 1_000
const perSellerMax = 20

/** Bounds the requests that wait for changes. They cost little, so they do not count as work. */
class Watchers {
  readonly #bySeller = new Map<number, number>()
  #count = 0

  /** It counts until the response has ended. Throws RATE_LIMITED or OVERLOADED. */
  add(sellerId: number, response: Response): void {
    if ((this.#bySeller.get(sellerId) ?? 0) >= perSellerMax) {
      const message = `You already wait for changes ${perSellerMax} times at this server`
      throw new AppError('RATE_LIMITED', { message, details: { retryAfterMs: 2_000 } })
    }
    if (this.#count >= watchersMax) throw new AppError('OVERLOADED')
    // The client may have left while its session was checked.
    if (response.closed) return
    this.#change(sellerId, 1)
    response.once('close', () => this.#change(sellerId, -1))
    beginWaiting(response)
  }

  #change(sellerId: number, by: number): void {
    this.#count += by
    const own = (this.#bySeller.get(sellerId) ?? 0) + by
    if (own === 0) this.#bySeller.delete(sellerId)
    else this.#bySeller.set(sellerId, own)
  }
}

export const listChanges = define.perServer(({ feed, sessions }) => {
  const watchers = new Watchers()
  return define({
    route: 'GET /v1/changes',
    summary: 'Follow your items and sales as they change',
    description,
    session: true,
    query,
    headers,
    replies: {
      200: { description: 'The next changes', schema: changePage, otherType: eventStreamType },
    },
    problems: ['CURSOR_EXPIRED'],
    async run({ request, response, query: { limit, ...given }, deadline }) {
      const owner = (await sessions.check(request, deadline)).account.id
      const cursor = request.get('Last-Event-ID') || (given.cursor ?? '')
      const isStream = request.accepts(['json', eventStreamType]) === eventStreamType
      const wait = !isStream && given.wait === 'true'
      if (isStream || wait) watchers.add(owner, response)
      // Also for a stream, so that a wrong cursor gets a status and not an event.
      const page = await feed.read({ cursor, owner, limit, wait }, deadline).catch(withFreshStart)
      if (!isStream || request.method === 'HEAD') return { body: bodyOf(request, page) }
      const checkSession = () =>
        sessions.check(request, { ...deadline, atUnixMs: Date.now() + checkTimeoutMs })
      await sendEvents(response, page, { feed, owner, checkSession })
      return alreadySent
    },
  })
})

function bodyOf(request: Request, { changes, cursor, phase }: Page) {
  const next = phase === 'CAUGHT_UP' ? '' : cursor
  return { ...pageBody(request, changes.map(changeBody), next), cursor }
}

function withFreshStart(error: unknown): never {
  if (!(error instanceof AppError && error.code === 'CURSOR_EXPIRED')) throw error
  throw new AppError(error.code, { message: error.message, details: { next: '/v1/changes' } })
}
