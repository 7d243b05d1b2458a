/** Estimates the size of rows, so that batches, statements, caches and pages can have limits. */

/**
 * The weight of a command stands for the work of applying it: the bytes of the rows that it handles,
 * and this much more for each row that it writes.
 */
export const rowWeight = 4_096

/** For a number, or for the name and the framing of any other value. */
const valueBytes = 8
/** Counting the bytes of shorter texts would take more time than it is worth. */
const countedFromLength = 32

/** Rows that come one after the other often share a long text, and comparing is much faster. */
const rememberedLength = { min: 1_000, max: 100_000 }
let latest = { text: '', bytes: 0 }

function textBytes(text: string): number {
  const { length } = text
  if (length < countedFromLength) return length
  if (length < rememberedLength.min || length > rememberedLength.max) return Buffer.byteLength(text)
  if (text !== latest.text) latest = { text, bytes: Buffer.byteLength(text) }
  return latest.bytes
}

/**
 * About the bytes of a row, or of any value in it, with texts in UTF-8. It is an estimate that may
 * change, so no row and no result of a command may depend on it.
 */
export function rowBytes(value: unknown): number {
  if (typeof value === 'string') return valueBytes + textBytes(value)
  if (typeof value !== 'object' || value === null) return valueBytes
  if (value instanceof Uint8Array) return valueBytes + value.byteLength
  let bytes = valueBytes
  if (Array.isArray(value)) for (const item of value) bytes += rowBytes(item)
  else for (const key in value) bytes += rowBytes((value as Record<string, unknown>)[key])
  return bytes
}

/** How `row` differs from `before`. A value that they share is not read, and counts as a number. */
export function changedBytes(
  row: Readonly<Record<string, unknown>>,
  before: Readonly<Record<string, unknown>> | undefined,
): { readonly added: number; readonly dropped: number } {
  if (before === undefined) return { added: rowBytes(row), dropped: 0 }
  let added = 0
  let dropped = 0
  // V8 would optimize a `for … in` loop for one table, discard that at the next, and begin again.
  for (const column of Object.keys(row)) {
    const value = row[column]
    const former = before[column]
    added += value === former ? valueBytes : rowBytes(value)
    dropped += value === former ? valueBytes : rowBytes(former)
  }
  return { added, dropped }
}
