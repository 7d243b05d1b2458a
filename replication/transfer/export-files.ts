/**
 * The files of an export: numbered chunks, and a manifest that lists them. The manifest is the
 * same bytes on disk and on the wire: a SHA-256 in hexadecimal, a newline, JSON.
 */
import { createHash } from 'node:crypto'
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { crc32 } from 'node:zlib'
import { z } from 'zod'
import { CodecError } from '../../common/bytes.ts'
import { AppError } from '../../common/errors.ts'
import { jsonIn } from '../../common/json.ts'
import { type MemberId, memberId } from '../../common/member.ts'
import { freeBytes } from '../../platform/postgres/disk-space.ts'
import type { LogIndex, Position } from '../replicated-log.ts'

export type Manifest = {
  /** Random, and unique among the exports of all replicas. */
  readonly exportId: string
  readonly group: string
  readonly source: MemberId
  /** The log position that the exported state belongs to. */
  readonly position: Position
  readonly tables: readonly ExportedTable[]
}

export type ExportedTable = TableShape & {
  readonly rows: number
  /** Concatenated, they are the output of COPY. A row may lie across two chunks. */
  readonly chunks: readonly ChunkChecksum[]
}

/** Columns are matched by name: their order may differ between replicas. */
export type TableShape = { readonly name: string; readonly columns: readonly ColumnShape[] }
export type ColumnShape = { readonly name: string; readonly type: string }
export type ChunkChecksum = { readonly sizeBytes: number; readonly crc32: number }

/** The chunks of all tables. A chunk's number is its index in this list. */
export function chunksOf({ tables }: Manifest): readonly ChunkChecksum[] {
  return tables.flatMap(({ chunks }) => chunks)
}

export function totalBytes(manifest: Manifest): number {
  return chunksOf(manifest).reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)
}

const version = 1
const count = z.number().int().min(0).max(Number.MAX_SAFE_INTEGER)
const column = z.tuple([z.string(), z.string()]).transform(([name, type]) => ({ name, type }))
const chunk = z
  .tuple([count, count.max(0xffff_ffff)])
  .transform(([sizeBytes, crc]) => ({ sizeBytes, crc32: crc }))
const manifestSchema = z.strictObject({
  version: z.literal(version),
  /** Also the name of a directory. */
  exportId: z.string().regex(/^[0-9a-f]{16}$/),
  group: z.string().min(1),
  source: count.transform(memberId),
  index: count.transform((index) => index as LogIndex),
  context: z.base64().nullable(),
  tables: z.array(
    z.strictObject({
      name: z.string().min(1),
      columns: z.array(column),
      rows: count,
      chunks: z.array(chunk),
    }),
  ),
})

export function encodeManifest({ position, tables, ...manifest }: Manifest): Buffer {
  const { index, context } = position
  const json = JSON.stringify({
    version,
    ...manifest,
    index,
    context: context === undefined ? null : Buffer.from(context).toString('base64'),
    tables: tables.map((table) => ({
      ...table,
      columns: table.columns.map(({ name, type }) => [name, type]),
      chunks: table.chunks.map((one) => [one.sizeBytes, one.crc32]),
    })),
  })
  return Buffer.from(`${sha256(json)}\n${json}`)
}

/** Throws CodecError when the bytes are damaged or have another format. */
export function decodeManifest(bytes: Uint8Array): Manifest {
  const text = Buffer.from(bytes).toString('utf8')
  const end = text.indexOf('\n')
  const json = text.slice(end + 1)
  if (end < 0 || text.slice(0, end) !== sha256(json)) {
    throw new CodecError('the manifest of an export does not match its checksum')
  }
  const parsed = manifestSchema.safeParse(jsonIn(json))
  if (!parsed.success) {
    throw new CodecError(`the manifest of an export has another format: ${parsed.error.message}`)
  }
  const { exportId, group, source, index, context, tables } = parsed.data
  const position = {
    index,
    context: context === null ? undefined : new Uint8Array(Buffer.from(context, 'base64')),
  }
  return { exportId, group, source, position, tables }
}

function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex')
}

/** A chunk is missing or differs from the manifest: fetch it again, or make a new export. */
export class CorruptChunk extends Error {
  override readonly name = 'CorruptChunk'
}

export function checksumOf(content: Uint8Array): ChunkChecksum {
  return { sizeBytes: content.length, crc32: crc32(content) }
}

/** Throws CorruptChunk unless `content` is what the manifest lists as chunk `number`. */
export function verifyChunk(number: number, content: Uint8Array, expected: ChunkChecksum): void {
  if (content.length !== expected.sizeBytes) {
    const sizes = `${content.length} bytes instead of ${expected.sizeBytes}`
    throw new CorruptChunk(`chunk ${number} has ${sizes}`)
  }
  if (crc32(content) !== expected.crc32) {
    throw new CorruptChunk(`chunk ${number} does not match its checksum`)
  }
}

/** With `flush` the content is on disk when this resolves. */
export function writeChunk(
  directory: string,
  number: number,
  content: Uint8Array,
  { flush }: { readonly flush: boolean },
): Promise<void> {
  return writeFile(chunkPath(directory, number), content, { mode: 0o600, flush })
}

/** Throws CorruptChunk when the file is missing, torn or changed. */
export async function readChunk(
  directory: string,
  number: number,
  expected: ChunkChecksum,
): Promise<Buffer> {
  const content = await readFileIfPresent(chunkPath(directory, number))
  if (content === undefined) throw new CorruptChunk(`chunk ${number} is missing in ${directory}`)
  verifyChunk(number, content, expected)
  return content
}

function chunkPath(directory: string, number: number): string {
  return join(directory, `${String(number).padStart(6, '0')}.chunk`)
}

export async function readFileIfPresent(path: string): Promise<Buffer | undefined> {
  try {
    return await readFile(path)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
    return undefined
  }
}

/** Space that stays free for PostgreSQL and everything else on the same disk. */
export const reserveBytes = 256 * 1024 * 1024

/** Throws AppError UNAVAILABLE when the disk has no room for `sizeBytes` and the reserve. */
export async function requireDiskSpace(directory: string, sizeBytes: number): Promise<void> {
  const [free, needed] = [await freeBytes(directory), sizeBytes + reserveBytes]
  if (free >= needed) return
  const [freeMiB, neededMiB] = [free, needed].map((bytes) => Math.ceil(bytes / 2 ** 20))
  const message = `${directory} needs ${neededMiB} MiB of disk space, and ${freeMiB} MiB are free`
  throw new AppError('UNAVAILABLE', { message: `${message}: free some space there` })
}
