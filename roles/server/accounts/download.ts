/**
 * The download of all that is kept about an account: one JSON object, to which each role adds its
 * parts. Lists are read page by page as the client takes them, so a server holds one page at a time.
 */
import { once } from 'node:events'
import type { Response } from 'express'
import { type ZodType, z } from 'zod'
import type { RequestDeadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import type { Api } from '../../../platform/http/api.ts'
import { AddressSlots, clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { email } from '../../api/account-bodies.ts'
import { DOWNLOAD_MAX_MS } from '../../api/account-client.ts'
import { listedSession, time } from '../../api/bodies.ts'
import { PAGE_LIMIT_MAX } from '../../api/fields.ts'
import type { RoleOptions } from '../process.ts'
import type { Session } from '../sessions.ts'
import { listedSessionBody } from '../wire.ts'
import { readEmail } from './email-operations.ts'
import type { AccountView } from './operations.ts'
import { tag } from './session-operations.ts'

/** At one server. */
const DOWNLOADS_MAX = 32
const DOWNLOADS_PER_ADDRESS_MAX = 4
const READ_WITHIN_MS = 6_000
/** A client that takes nothing for this long loses its connection. */
const STALLED_AFTER_MS = 60_000
/** Nothing is sent before this much text is there. So most failures still get a problem document. */
const PIECE_LENGTH = 65_536

export type Reader = Session & {
  readonly address: string
  /** The options of a call to a group. Each call has a deadline of its own. */
  soon(): { readonly deadline: RequestDeadline }
}

/** One field of the download. */
export type Part = {
  readonly schema: ZodType
  /** Its value as JSON, in pieces. */
  json(reader: Reader): AsyncIterable<string>
}

export function valuePart(schema: ZodType, read: (reader: Reader) => unknown): Part {
  return {
    schema,
    async *json(reader) {
      yield JSON.stringify(await read(reader))
    },
  }
}

export function listPart(
  entry: ZodType,
  read: (reader: Reader) => AsyncIterable<readonly unknown[]>,
): Part {
  return {
    schema: z.array(entry),
    async *json(reader) {
      let before = '['
      for await (const entries of read(reader)) {
        if (entries.length === 0) continue
        yield `${before}\n${entries.map((one) => JSON.stringify(one)).join(',\n')}`
        before = ','
      }
      yield before === '[' ? '[]' : '\n]'
    },
  }
}

type PageAsked = { readonly cursor: string; readonly limit: number }

/** The entries of each page of a group's list. */
export async function* pagesOf<Page extends { readonly nextCursor: string }, Entry>(
  read: (page: PageAsked) => Promise<Page>,
  entriesOf: (page: Page) => readonly Entry[] | Promise<readonly Entry[]>,
): AsyncGenerator<readonly Entry[]> {
  let cursor = ''
  do {
    const page = await read({ cursor, limit: PAGE_LIMIT_MAX })
    yield await entriesOf(page)
    cursor = page.nextCursor
  } while (cursor !== '')
}

type Parts = Readonly<Record<string, Part>>

export function addDownload(api: Api, options: RoleOptions, view: AccountView, own: Parts): void {
  const parts = { ...commonParts(options, view), ...own }
  const fields = Object.entries(parts).map(([name, { schema }]) => [name, schema] as const)
  const downloads = new Downloads()
  api.operation(
    {
      method: 'get',
      path: '/v1/me/data',
      id: 'downloadData',
      summary: 'Download all that the marketplace keeps about you',
      description:
        'One at a time. Its lists are read one after the other, not at one moment. If that fails ' +
        'midway, the connection is closed before the JSON ends.',
      tag,
      session: true,
      replies: {
        200: {
          description: 'A JSON file',
          schema: z.object(Object.fromEntries(fields)),
          headers: { 'Content-Disposition': 'An attachment, with a name for the file' },
        },
      },
    },
    async ({ request, response, deadline }) => {
      const session = await options.sessions.check(request, deadline)
      const soon = () => ({ deadline: { ...deadline, atUnixMs: Date.now() + READ_WITHIN_MS } })
      const reader = { ...session, address: clientAddressOf(request), soon }
      const file = `${options.sessions.role.toLowerCase()}-${session.account.id}.json`
      await downloads.run(reader, async () => {
        for await (const piece of piecesOf(parts, reader)) {
          // It keeps the session alive, and notices an account that was erased meanwhile.
          await options.sessions.check(request, soon().deadline)
          await send(response, piece, file)
          if (response.destroyed) return
        }
        response.end()
      })
      return {}
    },
  )
}

function commonParts(options: RoleOptions, view: AccountView): Parts {
  const { customers } = options.groups
  const { role } = options.sessions
  return {
    exportedAt: valuePart(time, () => new Date().toISOString()),
    account: valuePart(view.schema, ({ account }) => view.body(account)),
    email: valuePart(email, ({ account, soon }) => readEmail(account.id, options, soon().deadline)),
    sessions: listPart(listedSession, ({ account: { id: accountId }, tokenHash, soon }) =>
      pagesOf(
        (page) => customers.listSessions({ ...page, role, accountId, tokenHash }, soon()),
        ({ sessions }) => sessions.map(listedSessionBody),
      ),
    ),
  }
}

async function* piecesOf(parts: Parts, reader: Reader): AsyncGenerator<string> {
  let text = ''
  let before = '{'
  for (const [name, part] of Object.entries(parts)) {
    text += `${before}\n${JSON.stringify(name)}: `
    before = ','
    for await (const json of part.json(reader)) {
      text += json
      if (text.length < PIECE_LENGTH) continue
      yield text
      text = ''
    }
  }
  yield `${text}\n}\n`
}

/** Resolves when the client can take more, or has gone. */
async function send(response: Response, text: string, file: string): Promise<void> {
  if (response.destroyed) return
  if (!response.headersSent) {
    response.attachment(file).setHeader('Cache-Control', 'no-store')
    // Otherwise nginx would collect the file on its disk.
    response.setHeader('X-Accel-Buffering', 'no')
    const tooLong = setTimeout(() => response.destroy(), DOWNLOAD_MAX_MS).unref()
    response.once('close', () => clearTimeout(tooLong))
  }
  if (response.write(text)) return
  const done = new AbortController()
  const stalled = setTimeout(() => response.destroy(), STALLED_AFTER_MS)
  await Promise.any(['drain', 'close'].map((event) => once(response, event, done)))
  clearTimeout(stalled)
  done.abort()
}

/** The downloads under way at this server. */
class Downloads {
  readonly #accountIds = new Set<number>()
  readonly #addresses = new AddressSlots(DOWNLOADS_PER_ADDRESS_MAX)

  /** RATE_LIMITED if the account has one already, or the address too many. OVERLOADED. */
  async run({ account, address }: Reader, download: () => Promise<void>): Promise<void> {
    if (this.#accountIds.has(account.id)) {
      const message = 'Your data is being downloaded already. Wait until that has ended.'
      throw new AppError('RATE_LIMITED', { message })
    }
    if (this.#accountIds.size >= DOWNLOADS_MAX) throw new AppError('OVERLOADED')
    if (!this.#addresses.take(address)) {
      throw new AppError('RATE_LIMITED', {
        message: 'Too many downloads from this address at once',
      })
    }
    this.#accountIds.add(account.id)
    try {
      await download()
    } finally {
      this.#accountIds.delete(account.id)
      this.#addresses.release(address)
    }
  }
}
