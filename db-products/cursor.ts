/**
 * Cursors for paging. A cursor holds the sort key of the last row of a page, and a hash of the
 * filters, so that it is refused with other filters. It is opaque to callers but not secret.
 */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { AppError } from '../common/errors.ts'

/** Longer than any cursor that encodeCursor makes. */
const CURSOR_LENGTH_MAX = 512

/** `filters` is JSON whose fields are always in the same order. */
export function encodeCursor(filters: object, position: readonly (number | string)[]): string {
  return Buffer.from(JSON.stringify([hashOf(filters), ...position])).toString('base64url')
}

/** Undefined for an empty cursor, which means the first page. Throws INVALID_ARGUMENT. */
export function decodeCursor<Position extends readonly unknown[]>(
  cursor: string,
  filters: object,
  position: z.ZodType<Position>,
): Position | undefined {
  if (cursor === '') return undefined
  const [hash, ...rest] = fieldsOf(cursor)
  if (hash !== hashOf(filters)) throw cursorRefusal('belongs to another list, or to other filters')
  const parsed = position.safeParse(rest)
  if (!parsed.success) throw cursorRefusal('is not valid')
  return parsed.data
}

export const serialPosition = z.tuple([z.int()])

/** Where the next page begins, in a list that is ordered by a number, highest first. */
export function serialBefore(cursor: string, filters: object): number {
  const [serial] = decodeCursor(cursor, filters, serialPosition) ?? []
  return serial ?? Number.MAX_SAFE_INTEGER
}

const NO_MORE = '-'

/** The cursors of several groups as one. Null: a group that has no more. */
export function encodeCursors(cursors: readonly (string | null)[]): string {
  return cursors.map((cursor) => cursor ?? NO_MORE).join('~')
}

/** Throws INVALID_ARGUMENT. */
export function decodeCursors(cursor: string, groups: number): (string | null)[] {
  const parts = cursor === '' ? new Array<string>(groups).fill('') : cursor.split('~')
  if (parts.length !== groups) throw cursorRefusal('is not valid')
  return parts.map((part) => (part === NO_MORE ? null : part))
}

function fieldsOf(cursor: string): unknown[] {
  if (cursor.length > CURSOR_LENGTH_MAX) throw cursorRefusal('is not valid')
  try {
    return z.array(z.unknown()).parse(JSON.parse(Buffer.from(cursor, 'base64url').toString('utf8')))
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof z.ZodError) {
      throw cursorRefusal('is not valid')
    }
    throw error
  }
}

function hashOf(filters: object): string {
  return createHash('sha256').update(JSON.stringify(filters)).digest('base64url').slice(0, 12)
}

export function cursorRefusal(message: string): AppError {
  return new AppError('INVALID_ARGUMENT', {
    message: `The cursor ${message}; start again without one`,
    fields: [{ path: 'cursor', message }],
  })
}
