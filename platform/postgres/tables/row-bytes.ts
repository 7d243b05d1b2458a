/** Estimates the size of rows, so that batches, statements, caches and pages can have limits. */

/** For a number, or for the name and the framing of any other value. */
const valueBytes = 8
/** Counting the bytes of shorter texts would take more time than it is worth. */
const countedFromLength = 32

/**
 * About the bytes of a row, or of any value in it, with texts in UTF-8. It allocates nothing. It is
 * an estimate that may change, so no row and no result of a command may depend on it.
 */
export function rowBytes(value: unknown): number {
  if (typeof value === 'string') {
    return valueBytes + (value.length < countedFromLength ? value.length : Buffer.byteLength(value))
  }
  if (typeof value !== 'object' || value === null) return valueBytes
  if (value instanceof Uint8Array) return valueBytes + value.byteLength
  let bytes = valueBytes
  if (Array.isArray(value)) for (const item of value) bytes += rowBytes(item)
  else for (const key in value) bytes += rowBytes((value as Record<string, unknown>)[key])
  return bytes
}
