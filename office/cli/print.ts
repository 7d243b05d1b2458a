/** Prints the lists and the views of the office. */
import { nextCursorOf, pagesFrom } from '../../common/pages.ts'
import type { FoundBody } from '../api/bodies.ts'
import { terminalWidth } from '../../platform/terminal/style.ts'
import { formatTable } from '../../platform/terminal/table.ts'
import type { PageBody } from '../../roles/api/bodies.ts'
import { PAGE_LIMIT_MAX } from '../../roles/api/fields.ts'
import { printTable, type ShownColumn, say, withDecimals } from '../../roles/cli/output.ts'
import type { Connection } from './connection.ts'

export type ListFlags = { readonly limit: number; readonly cursor?: string }

export type ReadPage<Row> = (page: {
  readonly limit: number
  readonly cursor: string | undefined
}) => Promise<PageBody<Row>>

/** What `--json` prints of a list. `cursor` is null at its end. */
type List<Row> = { readonly items: readonly Row[]; readonly cursor: string | null }

/** Reads page after page, up to the limit. */
export async function readList<Row>(flags: ListFlags, read: ReadPage<Row>): Promise<List<Row>> {
  const items: Row[] = []
  const pages = pagesFrom(
    flags.cursor,
    (cursor) => read({ limit: Math.min(flags.limit - items.length, PAGE_LIMIT_MAX), cursor }),
    nextCursorOf,
  )
  for await (const page of pages) {
    items.push(...page.items)
    if (items.length >= flags.limit) return { items, cursor: nextCursorOf(page) }
  }
  return { items, cursor: null }
}

export function printList<Row>(
  connection: Connection,
  list: List<Row>,
  columns: readonly ShownColumn<Row>[],
  whenEmpty: string,
): void {
  printTable(connection, list, list.items, columns, whenEmpty)
  if (list.cursor !== null && !connection.json) say(`For more: --cursor '${list.cursor}'`)
}

export function tableOf<Row>(
  { currencyDecimals }: Connection,
  rows: readonly Row[],
  columns: readonly ShownColumn<Row>[],
): string {
  return formatTable(rows, withDecimals(columns, currencyDecimals), { width: terminalWidth() })
}

/** A table under its heading. Nothing if there are no rows. */
export function section<Row>(
  connection: Connection,
  heading: string,
  rows: readonly Row[],
  columns: readonly ShownColumn<Row>[],
): string[] {
  return rows.length === 0 ? [] : [`${heading}:\n${tableOf(connection, rows, columns)}`]
}

/** What a view lacks because a group has not answered. */
export function sayMissing({ missing }: { readonly missing: readonly string[] }): void {
  for (const sentence of missing) say(sentence)
}

/** What a search has left out. */
export function sayLeftOut(found: Pick<FoundBody, 'hasMore' | 'missing'>): void {
  if (found.hasMore) say('There are more results. Give more of the name, or an email address.')
  sayMissing(found)
}
