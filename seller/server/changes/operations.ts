/** `GET /v1/changes`: the feed of a seller's own items and sales, in pages or as a stream. */
import type { Request } from 'express'
import { AppError } from '../../../common/errors.ts'
import type { Page } from '../../../db-products/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { alreadySent } from '../../../platform/http/operation.ts'
import { pageBody } from '../../../roles/server/wire.ts'
import { eventStreamType } from '../../api/change-bodies.ts'
import * as operations from '../../operations/changes.ts'
import type { SellerOptions } from '../options.ts'
import { changeBody, sendEvents } from './event-stream.ts'
import { Watchers } from './watchers.ts'

export function addChanges(api: Api, { feed, sessions }: SellerOptions): void {
  const watchers = new Watchers()
  api.operation(
    operations.listChanges,
    async ({ request, response, query: { limit, ...given }, deadline }) => {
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
  )
}

const checkTimeoutMs = 6_000

function bodyOf(request: Request, { changes, cursor, phase }: Page) {
  const next = phase === 'CAUGHT_UP' ? '' : cursor
  return { ...pageBody(request, changes.map(changeBody), next), cursor }
}

function withFreshStart(error: unknown): never {
  if (!(error instanceof AppError && error.code === 'CURSOR_EXPIRED')) throw error
  throw new AppError(error.code, {
    message: error.message,
    details: { next: operations.listChanges.path },
  })
}
