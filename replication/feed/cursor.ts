/** Where a reader is in the feed of one group, and the text that stands for it. */
import { AppError } from '../../common/errors.ts'
import { jsonIn } from '../../common/json.ts'
import type { Kind } from './feed.ts'

export type Cursor = {
  readonly epoch: number
  /** The reader has all changes up to this one. */
  readonly number: number
  /** Undefined: the reader has all of the present state. */
  readonly state: StatePlace | undefined
}

/**
 * The present state goes on with the rows of `kind` after this primary key. Empty: with the first.
 */
export type StatePlace = { readonly kind: Kind; readonly after: readonly unknown[] }

/** Instead of a cursor: without the present state, and with the changes from now on. */
export const fromNow = 'now'

/** Safe in a URL and in a shell: `mjk2f3x0.1042`, or longer while the present state is read. */
export function formatCursor({ epoch, number, state }: Cursor): string {
  const position = `${epoch.toString(36)}.${number}`
  if (state === undefined) return position
  const after = Buffer.from(JSON.stringify(state.after)).toString('base64url')
  return `${position}.${state.kind.name}.${after}`
}

const cursorPattern = /^([0-9a-z]{1,10})\.(\d{1,15})(?:\.([a-z]+)\.([\w-]+))?$/

/** `kinds`: those that the reader asks for. Throws INVALID_ARGUMENT. */
export function parseCursor(text: string, kinds: readonly Kind[]): Cursor {
  const [, epoch, number, name, encoded = ''] = cursorPattern.exec(text) ?? []
  if (epoch === undefined) throw notACursor()
  const position = { epoch: Number.parseInt(epoch, 36), number: Number(number) }
  if (name === undefined) return { ...position, state: undefined }
  const kind = kinds.find((one) => one.name === name)
  const after = jsonIn(Buffer.from(encoded, 'base64url').toString())
  if (kind === undefined || !isKeyOf(kind, after)) throw notACursor()
  return { ...position, state: { kind, after } }
}

/** Whether the reader lacks some of the present state. */
export function isWithinState(text: string): boolean {
  return cursorPattern.exec(text)?.[3] !== undefined
}

export function notACursor(): AppError {
  const field = { path: 'cursor', message: 'is not a cursor of this feed' }
  const message = `${field.path} ${field.message}`
  return new AppError('INVALID_ARGUMENT', { message, fields: [field] })
}

function isKeyOf({ table }: Kind, values: unknown): values is unknown[] {
  if (!Array.isArray(values) || ![0, table.key.length].includes(values.length)) return false
  return values.every((value, place) =>
    table.columns[table.key[place] ?? ''] === 'text'
      ? typeof value === 'string' && !value.includes('\0')
      : Number.isSafeInteger(value),
  )
}
