/**
 * Encodes the log entries of one row. Each has a checksum, which covers its index, too. So an
 * entry that is damaged or in the wrong place is noticed when it is read.
 *
 *   row    = version:u8  count:u32  entry*
 *   entry  = length:u32  crc32(index:u64 bytes):u32  bytes
 *   meta   = crc32(bytes):u32  bytes
 *
 * Later versions must keep the first two fields of a row: they tell a newer row from a damaged one.
 */
import { crc32 } from 'node:zlib'
import { assert } from '../../common/assert.ts'
import { refuseNewer } from '../../common/newer-data.ts'
import type { StoredEntry } from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'

/** What was read is not what was written. The replica must not use it. */
export class LogCorruption extends Error {
  override readonly name = 'LogCorruption'
}

const version = 1
const rowHeaderBytes = 5
const entryHeaderBytes = 8

export function encodeEntries(entries: readonly StoredEntry[]): Buffer {
  let sizeBytes = rowHeaderBytes
  for (const { bytes } of entries) sizeBytes += entryHeaderBytes + bytes.length
  const row = Buffer.allocUnsafe(sizeBytes)
  row.writeUInt8(version, 0)
  row.writeUInt32BE(entries.length, 1)
  let at = rowHeaderBytes
  for (const { index, bytes } of entries) {
    row.writeUInt32BE(bytes.length, at)
    row.writeUInt32BE(checksum(index, bytes), at + 4)
    row.set(bytes, at + entryHeaderBytes)
    at += entryHeaderBytes + bytes.length
  }
  assert(at === sizeBytes, 'the size of a row was computed correctly')
  return row
}

/** Throws NewerData, or LogCorruption unless `row` has exactly the entries `first` to `last`. */
export function decodeEntries(row: Buffer, first: number, last: number): StoredEntry[] {
  const where = `entries ${first} to ${last}`
  if (row.length < rowHeaderBytes) throw new LogCorruption(`${where}: the row is too short`)
  const [found, count] = [row.readUInt8(0), row.readUInt32BE(1)]
  if (count !== last - first + 1) throw new LogCorruption(`${where}: the row has ${count} entries`)
  refuseNewer('The log', { found, known: version })
  if (found !== version) throw new LogCorruption(`${where}: unknown version ${found}`)
  const entries: StoredEntry[] = []
  let at = rowHeaderBytes
  for (let index = first; index <= last; index += 1) {
    const bytesAt = at + entryHeaderBytes
    const length = bytesAt <= row.length ? row.readUInt32BE(at) : Number.POSITIVE_INFINITY
    if (bytesAt + length > row.length) throw new LogCorruption(`entry ${index} is cut off`)
    // A copy, because a slice would keep the whole row in memory.
    const bytes = new Uint8Array(row.subarray(bytesAt, bytesAt + length))
    if (row.readUInt32BE(at + 4) !== checksum(index, bytes)) {
      throw new LogCorruption(`entry ${index} does not match its checksum`)
    }
    entries.push({ index: index as LogIndex, bytes })
    at = bytesAt + length
  }
  if (at !== row.length) throw new LogCorruption(`${where}: there are bytes after the last entry`)
  return entries
}

export function encodeMeta(bytes: Uint8Array): Buffer {
  const meta = Buffer.allocUnsafe(4 + bytes.length)
  meta.writeUInt32BE(crc32(bytes), 0)
  meta.set(bytes, 4)
  return meta
}

/** Throws LogCorruption if `meta` was not written by encodeMeta. */
export function decodeMeta(meta: Buffer): Uint8Array {
  const bytes = new Uint8Array(meta.subarray(4))
  if (meta.length < 4 || meta.readUInt32BE(0) !== crc32(bytes)) {
    throw new LogCorruption("the protocol's durable values do not match their checksum")
  }
  return bytes
}

const indexBytes = Buffer.alloc(8)

function checksum(index: number, bytes: Uint8Array): number {
  indexBytes.writeBigUInt64BE(BigInt(index))
  return crc32(bytes, crc32(indexBytes))
}
