/**
 * Keeps backups in an S3-compatible bucket. They go there in parts and come back in ranges, so they
 * may have any size, and a failed request costs only its part.
 */
import { createHash } from 'node:crypto'
import type { S3mini } from 's3mini'
import { AppError } from '../../../common/errors.ts'
import { putWhole } from '../../../platform/s3/bucket.ts'
import type { BucketConfig } from '../../../platform/s3/s3-client.ts'
import { type Chunks, hashing, sha256Of } from '../checksums.ts'
import type { StoredFile } from './names.ts'
import { type Call, callsTo, noSuchBucket, PART_BYTES, type RequestOptions } from './requests.ts'
import type { BackupRepository } from './repository.ts'
import { removeUploads, uploadParts } from './uploads.ts'

/** S3 allows 10,000. The rest is for a size that was guessed too low. */
const PARTS_MAX = 9_000
/** Whoever wants only the manifest of a backup need not wait for more. */
const FIRST_RANGE_BYTES = 2 ** 18
const PAGE_NAMES = 1_000

export function openBucketRepository(
  config: BucketConfig,
  options: RequestOptions,
): BackupRepository {
  const call = callsTo(config, options)
  const place = `the bucket ${config.url}`

  async function list(prefix = 'agora-', after = ''): Promise<StoredFile[]> {
    const files: StoredFile[] = []
    for (;;) {
      const last = files.at(-1)?.name ?? after
      const page = await call('list', (s3) => listPage(s3, prefix, last))
      files.push(...page)
      if (page.length < PAGE_NAMES) return files
    }
  }

  async function write(name: string, chunks: Chunks, aboutBytes: number): Promise<void> {
    const hash = createHash('sha256')
    const partBytes = Math.max(PART_BYTES, Math.ceil(aboutBytes / PARTS_MAX))
    const parts = inParts(hashing(hash, chunks), partBytes)
    try {
      const first = (await parts.next()).value as Part
      if (first.isLast) {
        const about = { sizeBytes: first.bytes.length, isUrgent: true }
        return await call('write', (s3) => putWhole(s3, name, first.bytes), about)
      }
      const etag = await uploadParts(call, name, bytesOf(first, parts))
      await verify(name, etag, hash.digest('hex'))
    } finally {
      // After a failure, this lets the source of the chunks close its file.
      await parts.return()
    }
  }

  async function verify(name: string, etag: string, sha256: string): Promise<void> {
    const stored = await call('read', (s3) => s3.getEtag(name))
    if (stored === etag) return
    if (stored === null) {
      throw new AppError('UNAVAILABLE', { message: `${name} is not in ${place} after its upload` })
    }
    // S3 servers that encrypt with keys of their own have other ETags.
    if ((await sha256Of(readObject(call, name))) === sha256) return
    await remove(name).catch(() => undefined)
    const message = `${name} has other bytes in ${place} than were sent`
    throw new AppError('UNAVAILABLE', { message })
  }

  async function remove(name: string): Promise<void> {
    await call('remove', (s3) => s3.deleteObject(name))
  }

  return {
    place,
    list,
    read: (name) => readObject(call, name),
    write,
    remove,
    removeUnfinished: (isAbandoned) => removeUploads(call, isAbandoned),
  }
}

async function listPage(s3: S3mini, prefix: string, after: string): Promise<StoredFile[]> {
  const start = after === '' ? {} : { 'start-after': after }
  const page = await s3.listObjects('/', prefix, PAGE_NAMES, start)
  // Some S3 servers list a missing bucket as an empty one.
  if (page === null || (page.length === 0 && after === '' && !(await s3.bucketExists()))) {
    throw noSuchBucket()
  }
  return page.map(({ Key: name, Size: sizeBytes }) => ({ name, sizeBytes }))
}

/** Without `versionId`, it reads the current version. */
export async function* readObject(call: Call, name: string, versionId?: string): Chunks {
  const right = versionId === undefined ? 'read' : 'readVersion'
  const query = versionId === undefined ? {} : { versionId }
  for (let from = 0, length = FIRST_RANGE_BYTES; ; from += length, length = PART_BYTES) {
    const request = (s3: S3mini) =>
      bytesIn(s3.getObjectRaw(name, false, from, from + length, query))
    const range = await call(right, request, { sizeBytes: length })
    yield range
    if (range.length !== length) return
  }
}

/** A range that begins at the end of the object is empty. */
async function bytesIn(answer: Promise<Response>): Promise<Uint8Array> {
  try {
    return new Uint8Array(await (await answer).arrayBuffer())
  } catch (error) {
    if (Object(error).status === 416) return new Uint8Array()
    throw error
  }
}

type Part = { readonly bytes: Buffer; readonly isLast: boolean }

/** There is at least one. All share one buffer, so each is valid only until the next is asked for. */
async function* inParts(chunks: Chunks, partBytes: number): AsyncGenerator<Part, void> {
  const part = Buffer.allocUnsafe(partBytes)
  let filled = 0
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length;) {
      if (filled === partBytes) {
        yield { bytes: part, isLast: false }
        filled = 0
      }
      const piece = chunk.subarray(at, at + partBytes - filled)
      part.set(piece, filled)
      filled += piece.length
      at += piece.length
    }
  }
  yield { bytes: part.subarray(0, filled), isLast: true }
}

async function* bytesOf(first: Part, others: AsyncIterable<Part>): Chunks {
  yield first.bytes
  for await (const { bytes } of others) yield bytes
}
