/**
 * The download of all that is kept about an account: one JSON object, to which each role adds its
 * parts. Lists are read page by page as the client takes them, so a server holds one page at a time.
 */
import { type ZodType, z } from 'zod'
import { pagesOf } from '../../../common/pages.ts'
import type { Api } from '../../../platform/http/api.ts'
import { alreadySent } from '../../../platform/http/operation.ts'
import { email, formerEmails } from '../../api/account-bodies.ts'
import { listedSession, time } from '../../api/bodies.ts'
import { PAGE_LIMIT_MAX } from '../../api/fields.ts'
import * as operations from '../../operations/accounts.ts'
import type { RoleOptions } from '../process.ts'
import { listedSessionBody } from '../wire.ts'
import { readContact, readEmail } from './email-operations.ts'
import { FileSender, type Reader } from './file-sender.ts'
import type { AccountView } from './begin-session.ts'

export type { Reader }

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

type PageRequest = { readonly cursor: string; readonly limit: number }

/** The entries of each page of a group's list. */
export async function* pagedEntries<Page extends { readonly nextCursor: string }, Entry>(
  read: (page: PageRequest) => Promise<Page>,
  entriesOf: (page: Page) => readonly Entry[] | Promise<readonly Entry[]>,
): AsyncGenerator<readonly Entry[]> {
  const pages = pagesOf((cursor) => read({ cursor, limit: PAGE_LIMIT_MAX }))
  for await (const page of pages) yield await entriesOf(page)
}

type Parts = Readonly<Record<string, Part>>

export function addDownload(api: Api, options: RoleOptions, view: AccountView, own: Parts): void {
  const parts = { ...commonParts(options, view), ...own }
  const fields = Object.entries(parts).map(([name, { schema }]) => [name, schema] as const)
  const sender = new FileSender(options.sessions, 'Your data')
  api.operation(operations.downloadData(Object.fromEntries(fields)), async (call) => {
    await sender.send(call, (reader) => ({
      name: `${options.sessions.role.toLowerCase()}-${reader.account.id}.json`,
      text: jsonOf(parts, reader),
    }))
    return alreadySent
  })
}

function commonParts(options: RoleOptions, view: AccountView): Parts {
  const { customers } = options.groups
  const { role } = options.sessions
  return {
    exportedAt: valuePart(time, () => new Date().toISOString()),
    account: valuePart(view.schema, ({ account }) => view.body(account)),
    email: valuePart(email, ({ account, withDeadline }) =>
      readEmail(account.id, options, withDeadline().deadline),
    ),
    formerEmails: valuePart(formerEmails, async ({ account, withDeadline }) => {
      const contact = await readContact(account.id, options, withDeadline().deadline)
      return contact?.formerEmails.map(({ address }) => address) ?? []
    }),
    sessions: listPart(listedSession, ({ account: { id: accountId }, tokenHash, withDeadline }) =>
      pagedEntries(
        (page) => customers.listSessions({ ...page, role, accountId, tokenHash }, withDeadline()),
        ({ sessions }) => sessions.map(listedSessionBody),
      ),
    ),
  }
}

async function* jsonOf(parts: Parts, reader: Reader): AsyncGenerator<string> {
  let before = '{'
  for (const [name, part] of Object.entries(parts)) {
    yield `${before}\n${JSON.stringify(name)}: `
    before = ','
    yield* part.json(reader)
  }
  yield '\n}\n'
}
