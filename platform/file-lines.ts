/** Reads a file that Agora lets grow, such as a ledger. It may have any size, but a line may not. */
import { fstatSync, readSync } from 'node:fs'
import { RefusedFile, tooLarge } from './text-file.ts'

const PIECE_BYTES = 2 ** 16

export type FileLine = {
  /** Without the line feed. */
  readonly text: string
  /** The position after it and its line feed. */
  readonly end: number
  /** False for a last line without a line feed. */
  readonly isEnded: boolean
}

type Reading = {
  /** For messages. */
  readonly path: string
  readonly lineMaxBytes: number
  readonly from?: number
}

/** Holds a line in memory only once it is known to be within the limit. Throws RefusedFile. */
export function* fileLines(file: number, reading: Reading): Generator<FileLine> {
  const { path, lineMaxBytes, from = 0 } = reading
  const about = fstatSync(file)
  // A device would take all that is written, and keep none of it.
  if (!about.isFile()) throw new RefusedFile(`${path} is not a regular file.`)
  const between = (start: number, end: number): Buffer => {
    const bytes = Buffer.allocUnsafe(end - start)
    return bytes.subarray(0, readSync(file, bytes, { position: start }))
  }
  let start = from
  for (let at = from; at < about.size; at += PIECE_BYTES) {
    const piece = between(at, Math.min(at + PIECE_BYTES, about.size))
    for (let feed = piece.indexOf(0x0a); ; feed = piece.indexOf(0x0a, feed + 1)) {
      const end = at + (feed < 0 ? piece.length : feed)
      if (end - start > lineMaxBytes) throw tooLarge(`A line of ${path}`, lineMaxBytes)
      if (feed < 0) break
      const bytes = start < at ? between(start, end) : piece.subarray(start - at, feed)
      start = end + 1
      yield { text: bytes.toString(), end: start, isEnded: true }
    }
  }
  if (start >= about.size) return
  yield { text: between(start, about.size).toString(), end: about.size, isEnded: false }
}
