/**
 * The parts of the download of an account's data. Lists are read page by page as the client takes
 * them, so a server holds one page at a time.
 */
import { z, type ZodType } from 'zod'
import { pagesOf } from '../../../common/pages.ts'
import { PAGE_LIMIT_MAX } from '../../api/fields.ts'
import type { Reader } from './file-sender.ts'

/** One field of the download. */
export type Part = {
  readonly schema: ZodType
  /** Its value as JSON, in pieces. */
  json(reader: Reader): AsyncIterable<string>
}

export type Parts = Readonly<Record<string, Part>>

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
