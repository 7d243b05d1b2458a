/**
 * Keeps backups in an S3-compatible bucket. They go there in parts and come back in ranges, so they
 * may have any size, and a failed request costs only its part.
 */
import { createHash } from 'node:crypto'
import type { S3mini } from 's3mini'
import { backoff } from '../../../common/backoff.ts'
import { AppError } from '../../../common/errors.ts'
import { anySignal, pause } from '../../../platform/abort.ts'
import { describeFailure } from '../../../platform/object-store/check.ts'
import { type BucketConfig, s3Clients } from '../../../platform/object-store/s3-client.ts'
import { type Chunks, hashing, sha256Of } from '../checksums.ts'
import type { StoredFile } from './names.ts'
import type { BackupStore } from './store.ts'

export type BucketStoreOptions = {
  readonly signal?: AbortSignal | undefined
  /** The wait before a request is repeated. It doubles each time. */
  readonly retryMs?: number
  readonly limits?: typeof usualLimits
}

/** S3 wants at least 5 MiB in each part but the last. */
const PART_BYTES = 5 * 2 ** 20
/** S3 allows 10,000. The rest is for a size that was guessed too low. */
const PARTS_MAX = 9_000
/** Whoever wants only the manifest of a backup need not wait for more. */
const FIRST_RANGE_BYTES = 2 ** 18
/** A request may take 20 s, and as long as its bytes take at 80 kbit/s. */
const usualLimits = { waitMs: 20_000, bytesPerSecond: 10_000 }
const ATTEMPTS = 4
const PAGE_NAMES = 1_000

export function openBucketStore(config: BucketConfig, options: BucketStoreOptions): BackupStore {
  const { signal = new AbortController().signal, retryMs = 500, limits = usualLimits } = options
  const clientFor = s3Clients(config, { answerMaxBytes: 2 * PART_BYTES })
  const place = `the bucket ${config.url}`
  const failure = (cause: unknown): AppError => {
    const { found, advice } = describeFailure(cause, {
      ...config,
      variables: 'BACKUP_S3',
      access: 'use',
    })
    return new AppError('UNAVAILABLE', {
      message: `Cannot use the store of backups: ${found}; ${advice}`,
      cause,
    })
  }

  /** Repeats a request that may work the next time. `sizeBytes`: how much it sends or fetches. */
  async function call<Result>(
    request: (s3: S3mini) => Promise<Result>,
    sizeBytes = 0,
  ): Promise<Result> {
    const limitMs = Math.round(limits.waitMs + (1_000 * sizeBytes) / limits.bytesPerSecond)
    for (let attempt = 1; ; attempt += 1) {
      const ending = anySignal(signal, AbortSignal.timeout(limitMs))
      try {
        return await request(clientFor(ending))
      } catch (error) {
        const { status = 500, serviceCode } = Object(error)
        const isPassing = status >= 500 || status === 429 || serviceCode === 'RequestTimeout'
        if (!isPassing || attempt === ATTEMPTS || signal.aborted) {
          throw failure(ending.aborted ? new Error('no answer in time') : error)
        }
      }
      await pause(backoff(attempt - 1, { first: retryMs, max: Infinity }), signal)
    }
  }

  async function list(prefix = 'agora-', after = ''): Promise<StoredFile[]> {
    const files: StoredFile[] = []
    for (;;) {
      const last = files.at(-1)?.name ?? after
      const start = last === '' ? {} : { 'start-after': last }
      const page = await call((s3) => s3.listObjects('/', prefix, PAGE_NAMES, start))
      if (page === null) throw failure({ status: 404, serviceCode: 'NoSuchBucket' })
      files.push(...page.map(({ Key: name, Size: sizeBytes }) => ({ name, sizeBytes })))
      if (page.length < PAGE_NAMES) break
    }
    // Some stores list a missing bucket as an empty one.
    if (files.length === 0 && !(await call((s3) => s3.bucketExists()))) {
      throw failure({ status: 404, serviceCode: 'NoSuchBucket' })
    }
    return files
  }

  async function* read(name: string): AsyncGenerator<Uint8Array> {
    for (let from = 0, length = FIRST_RANGE_BYTES; ; from += length, length = PART_BYTES) {
      const range = await call((s3) => readRange(s3, name, from, length), length)
      yield range
      if (range.length !== length) return
    }
  }

  async function write(name: string, chunks: Chunks, aboutBytes: number): Promise<void> {
    const hash = createHash('sha256')
    const partBytes = Math.max(PART_BYTES, Math.ceil(aboutBytes / PARTS_MAX))
    const parts = inParts(hashing(hash, chunks), partBytes)
    const { value: first } = await parts.next()
    if (first?.isLast) {
      const headers = { 'content-md5': createHash('md5').update(first.bytes).digest('base64') }
      const put = (s3: S3mini) =>
        s3.putObject(name, first.bytes, undefined, undefined, headers as never)
      return void (await call(put, first.bytes.length))
    }
    async function* all(): Chunks {
      if (first) yield first.bytes
      for await (const { bytes } of parts) yield bytes
    }
    const etag = await upload(name, all())
    if ((await call((s3) => s3.getEtag(name))) === etag) return
    // Stores that encrypt with keys of their own have other ETags.
    if ((await sha256Of(read(name))) === hash.digest('hex')) return
    await call((s3) => s3.deleteObject(name)).catch(() => undefined)
    const message = `${name} has other bytes in ${place} than were sent`
    throw new AppError('UNAVAILABLE', { message })
  }

  /** Resolves with the ETag that S3 gives to these parts: the MD5 of their MD5s, and their count. */
  async function upload(name: string, contents: Chunks): Promise<string> {
    const id = await call((s3) => s3.getMultipartUploadId(name))
    try {
      const parts: { partNumber: number; etag: string }[] = []
      const ofAll = createHash('md5')
      for await (const content of contents) {
        const md5 = createHash('md5').update(content).digest()
        // A bucket with an object lock takes no part without it.
        const headers = { 'content-md5': md5.toString('base64') } as never
        const number = parts.length + 1
        parts.push(
          await call(
            (s3) => s3.uploadPart(name, id, content, number, {}, undefined, headers),
            content.length,
          ),
        )
        ofAll.update(md5)
      }
      // Some stores take minutes to join the parts of a large object.
      await call((s3) => s3.completeMultipartUpload(name, id, parts), PART_BYTES)
      return `${ofAll.digest('hex')}-${parts.length}`
    } catch (error) {
      // If this fails too, removeUnfinished() frees the parts later.
      await call((s3) => s3.abortMultipartUpload(name, id)).catch(() => undefined)
      throw error
    }
  }

  const removeUnfinished: BackupStore['removeUnfinished'] = async (isAbandoned) => {
    const listed = await call((s3) => s3.listMultipartUploads('/', '', 'GET'))
    const { Upload = [] } = Object(Object(listed).ListMultipartUploadsResult ?? listed)
    for (const { Key, UploadId } of [Upload].flat()) {
      if (isAbandoned(Key)) await call((s3) => s3.abortMultipartUpload(Key, UploadId))
    }
  }

  const remove = async (name: string): Promise<void> =>
    void (await call((s3) => s3.deleteObject(name)))
  return { place, list, read, write, remove, removeUnfinished }
}

/** Shorter than `length` at the end of the object. */
async function readRange(s3: S3mini, name: string, from: number, length: number) {
  try {
    const response = await s3.getObjectRaw(name, false, from, from + length)
    return new Uint8Array(await response.arrayBuffer())
  } catch (error) {
    if (Object(error).status === 416) return new Uint8Array()
    throw error
  }
}

/** All parts share one buffer, so each is valid only until the next is asked for. */
async function* inParts(
  chunks: Chunks,
  partBytes: number,
): AsyncGenerator<{ bytes: Buffer; isLast: boolean }, void> {
  const part = Buffer.allocUnsafe(partBytes)
  let filled = 0
  for await (const chunk of chunks) {
    for (let at = 0; at < chunk.length; ) {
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
