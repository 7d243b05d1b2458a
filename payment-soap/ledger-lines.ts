/**
 * The lines of the ledger's file. Each is JSON. `{"type":"version","version":2}` gives the version
 * of all that follow, and before any, it is 1. From version 3 on, a record ends with a checksum.
 */
import { crc32 } from 'node:zlib'
import { shallowJsonIn } from '../common/json.ts'
import { refuseNewer } from '../common/newer-data.ts'
import { fileLines } from '../platform/file-lines.ts'

/** Of the file and of its records (records.ts). */
export const ledgerVersion = 3
const checksumSinceVersion = 3

/** A record has a few hundred bytes. But a power cut can turn all that waited into one line. */
const LINE_MAX_BYTES = 16 * 2 ** 20

type VersionLine = { readonly type: 'version'; readonly version: number }

export function isVersionLine(line: unknown): line is VersionLine {
  const { type, version } = Object(line)
  return type === 'version' && Number.isInteger(version)
}

export const versionLine = (version: number): string =>
  `${JSON.stringify({ type: 'version', version })}\n`

export function recordLine(record: unknown, version: number): string {
  const json = JSON.stringify(record)
  if (version < checksumSinceVersion) return `${json}\n`
  return `${json.slice(0, -1)},"crc":${crc32(json)}}\n`
}

export type Parsing = {
  readonly path: string
  readonly size: number
  /** Sees the records in their order, and says whether each can follow the others. */
  readonly accepts: (record: unknown) => boolean
}

type ReadLine = {
  readonly text: string
  /** Without its checksum. */
  readonly record: unknown
  /** From 1 on. */
  readonly number: number
  /** The place of the next line, in bytes. */
  readonly end: number
  readonly isSound: boolean
}

/**
 * Whether the last line is from a write that was incomplete, and not damaged later. Blocks can reach
 * the disk in any order, and those that are missing read as zeros.
 */
function isTorn(text: string, isEnded: boolean): boolean {
  const hasChangedNewline = /,"crc":\d+\}.$/s.test(text)
  return text.includes('\0') || (!isEnded && !hasChangedNewline)
}

/** Leaves out an incomplete last line. Throws NewerData or RefusedFile. */
export function* readLines(fd: number, { path, size, accepts }: Parsing): Generator<ReadLine> {
  let [number, version] = [0, 1]
  for (const { text, end, isEnded } of fileLines(fd, { path, lineMaxBytes: LINE_MAX_BYTES })) {
    number += 1
    const [, start, crc] = /^(.*),"crc":(\d+)\}$/s.exec(text) ?? []
    const json = start === undefined ? text : `${start}}`
    const record = shallowJsonIn(json)
    if (end === size && isTorn(text, isEnded)) return
    if (isVersionLine(record)) {
      version = record.version
      refuseNewer(path, { found: version, known: ledgerVersion })
    }
    const isUnchanged =
      crc === undefined ? version < checksumSinceVersion : Number(crc) === crc32(json)
    const isSound =
      isVersionLine(record) || (isUnchanged && record !== undefined && accepts(record))
    yield { text, record, number, end, isSound }
  }
}
