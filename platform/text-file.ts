/**
 * Reads files and standard input up to a limit. Text may come from whatever machine: UTF-8, or
 * UTF-16 with a byte order mark, as Windows saves it. docs/reference/threats.md lists the limits.
 */
import { closeSync, constants, fstatSync, openSync, readSync } from 'node:fs'
import { TextDecoder } from 'node:util'
import { unicodeFormOf } from '../common/encoding.ts'
import { JSON_DEPTH_MAX, jsonIn, nestsDeeperThan } from '../common/json.ts'

/** For settings, keys, certificates, and a line of a script. */
export const TEXT_MAX_BYTES = 2 ** 20
const PIECE_BYTES = 2 ** 16
/** The program that fills a named pipe may start a moment later than we do. */
const WRITER_WAIT_MS = 2_000
const POLL_MS = 10

const lineEnd = /\r\n|\r|\n/g

/** The message is one sentence that names the file. Commands print it and exit with code 2. */
export class RefusedFile extends Error {
  override readonly name: string = 'RefusedFile'
}

export class EncodingError extends RefusedFile {
  override readonly name = 'EncodingError'

  constructor(source: string) {
    super(`${source} is not text in UTF-8 or UTF-16. Save it as UTF-8.`)
  }
}

class FolderError extends RefusedFile {
  /** As in the error of the file system. */
  readonly code = 'EISDIR'
}

export function tooLarge(source: string, maxBytes: number): RefusedFile {
  const limit = maxBytes < 2 ** 20 ? `${maxBytes / 2 ** 10} KiB` : `${maxBytes / 2 ** 20} MiB`
  return new RefusedFile(`${source} is larger than the limit of ${limit}.`)
}

/** Throws RefusedFile, or the error of the file system. */
export function readBytes(path: string, maxBytes: number): Buffer {
  return Buffer.concat([...piecesOfFile(path, maxBytes)])
}

/** A pipe counts as a file, because `<(pass show agora)` is one. Throws like readBytes. */
export function* piecesOfFile(path: string, maxBytes: number): Generator<Buffer> {
  // Otherwise opening a pipe that nothing writes to would never return.
  const file = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK)
  try {
    const about = fstatSync(file)
    if (about.isDirectory()) throw new FolderError(`${path} is a directory, not a file.`)
    if (about.size > maxBytes) throw tooLarge(path, maxBytes)
    const first = about.isFIFO() ? firstPieceOfPipe(file, path) : nextPiece(file)
    let sizeBytes = 0
    for (let piece = first; piece.length > 0; piece = nextPiece(file)) {
      sizeBytes += piece.length
      if (sizeBytes > maxBytes) throw tooLarge(path, maxBytes)
      yield piece
    }
  } finally {
    closeSync(file)
  }
}

function firstPieceOfPipe(file: number, path: string): Buffer {
  for (let waitedMs = 0; waitedMs < WRITER_WAIT_MS; waitedMs += POLL_MS) {
    const piece = nextPiece(file)
    if (piece.length > 0) return piece
    pause()
  }
  throw new RefusedFile(`${path} is a pipe that nothing writes to.`)
}

const scratch = Buffer.allocUnsafe(PIECE_BYTES)

/** Empty at the end. Waits as long as a pipe has a writer, which may be asking for a password. */
function nextPiece(file: number): Buffer {
  for (;;) {
    try {
      return Buffer.from(scratch.subarray(0, readSync(file, scratch)))
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'EAGAIN') throw error
      pause()
    }
  }
}

function pause(): void {
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, POLL_MS)
}

/** Lines end in \n, whatever the file has. Throws like readBytes. */
export function readText(path: string, maxBytes = TEXT_MAX_BYTES): string {
  return decodeText(readBytes(path, maxBytes), path)
}

/** Like readText, but bytes of another encoding become U+FFFD, so that the rest can be used. */
export function readTextLossily(path: string): string {
  const bytes = readBytes(path, TEXT_MAX_BYTES)
  return decoderFor(bytes, { fatal: false }).decode(bytes).replaceAll(lineEnd, '\n')
}

/** The caller checks the shape. Throws like readBytes. */
export function readJson(path: string): unknown {
  const text = readText(path)
  if (nestsDeeperThan(text, JSON_DEPTH_MAX)) {
    throw new RefusedFile(`${path} is nested deeper than the limit of ${JSON_DEPTH_MAX} levels.`)
  }
  const value = jsonIn(text)
  // Not with the message of the parser, which quotes the text, and so perhaps a secret.
  if (value === undefined) throw new RefusedFile(`${path} is not JSON.`)
  return value
}

/** Like readText; `-` is standard input. */
export async function readTextOrInput(path: string): Promise<string> {
  if (path !== '-') return readText(path)
  const pieces: Buffer[] = []
  let sizeBytes = 0
  // Not through its file descriptor, which fails if the input has not arrived yet.
  for await (const piece of process.stdin as AsyncIterable<Buffer>) {
    sizeBytes += piece.length
    if (sizeBytes > TEXT_MAX_BYTES) throw tooLarge('Standard input', TEXT_MAX_BYTES)
    pieces.push(piece)
  }
  return decodeText(Buffer.concat(pieces), 'Standard input')
}

/** The lines of a script on standard input, each as soon as it has arrived. */
export async function* inputLines(): AsyncGenerator<string> {
  let decoder: TextDecoder | undefined
  let rest = ''
  for await (const part of process.stdin as AsyncIterable<Buffer>) {
    decoder ??= decoderFor(part)
    rest += decode(decoder, 'Standard input', part, { stream: true })
    const lines = rest.split(lineEnd)
    rest = lines.pop() ?? ''
    yield* lines
    if (rest.length > TEXT_MAX_BYTES) throw tooLarge('A line of standard input', TEXT_MAX_BYTES)
  }
  if (decoder !== undefined) rest += decode(decoder, 'Standard input')
  if (rest !== '') yield rest
}

function decodeText(bytes: Buffer, source: string): string {
  return decode(decoderFor(bytes), source, bytes).replaceAll(lineEnd, '\n')
}

/** It also removes the byte order mark. */
function decoderFor(start: Buffer, options = { fatal: true }): TextDecoder {
  // Two bytes are enough for the mark of UTF-16, and too few for a guess from the text.
  return new TextDecoder(unicodeFormOf(start.subarray(0, 2)) ?? 'UTF-8', options)
}

/** Does not guess other encodings: that could store a password that nobody can type. */
function decode(
  decoder: TextDecoder,
  source: string,
  bytes?: Buffer,
  options?: { readonly stream: boolean },
): string {
  try {
    const text = decoder.decode(bytes, options)
    // UTF-16 without a byte order mark has zero bytes.
    if (!text.includes('\0')) return text
  } catch {
    // Reported below.
  }
  throw new EncodingError(source)
}
