/**
 * A bucket of an S3-compatible store. It calls only the given URL, with the given keys, and follows
 * no redirect. Each call has a bound on its time and on the bytes of its answer.
 */
import { createHash } from 'node:crypto'
import type { S3mini } from 's3mini'
import { AppError, messageOf } from '../../common/errors.ts'
import type { BucketConfig } from './s3-client.ts'

export type ListedObject = {
  readonly key: string
  readonly sizeBytes: number
  /** By the clock of the S3 server. */
  readonly writtenAtMs: number
}

/** `isUrgent`: fail at once while the S3 server seems to hang. */
export type Urgency = { readonly isUrgent?: boolean }

/** All methods reject with a `bucketError`. */
export type Bucket = {
  put(key: string, bytes: Buffer): Promise<void>
  /** Its first `bytesMax` bytes. Undefined: the bucket has no such object. */
  read(key: string, bytesMax: number, options?: Urgency): Promise<Buffer | undefined>
  /** The next keys after `after`, in their order. Fewer than `limit` are the last. */
  list(prefix: string, after: string, limit: number): Promise<ListedObject[]>
  remove(key: string): Promise<void>
}

/** Not UNAVAILABLE, because callers would then take the replica for dead, also for purchases. */
export function bucketError(message: string, cause?: unknown): AppError {
  return new AppError('OVERLOADED', { message, cause, details: { pictureStore: true } })
}

/** For a call that has waited in vain. Its caller does not wait again at another replica. */
export function bucketTimeout(message: string, cause?: unknown): AppError {
  const details = { pictureStore: true, storeTimedOut: true }
  return new AppError('OVERLOADED', { message, cause, details })
}

/** Less than callers wait for a replica. */
export const BUCKET_TIMEOUT_MS = 2_000

/** After so many timeouts in a row, one call at a time finds out whether the S3 server is back. */
const TIMEOUTS_MAX = 3
/** An older timeout says little about the S3 server. */
const TIMEOUT_COUNTS_MS = 30_000

type Work<Result> = (client: S3mini) => Promise<Result>

export function openBucket(config: BucketConfig, timeoutMs = BUCKET_TIMEOUT_MS): Bucket {
  const loading = import('./s3-client.ts').then(({ s3Clients }) => s3Clients(config))
  const server = `The object store at ${new URL(config.url).host}`
  const silence = `${server} has not answered within ${timeoutMs} ms`
  let running = 0
  let timeouts = 0
  let timedOutAtMs = 0

  async function call<Result>(work: Work<Result>, { isUrgent }: Urgency = {}): Promise<Result> {
    const clientFor = await loading
    if (timeouts < TIMEOUTS_MAX) return await attempt(clientFor, work)
    if (running > 0) throw bucketError(silence)
    const probe = attempt(clientFor, work)
    if (!isUrgent || performance.now() > timedOutAtMs + TIMEOUT_COUNTS_MS) return await probe
    // It goes on, and only its effect on `timeouts` matters.
    probe.catch(() => undefined)
    throw bucketError(silence)
  }

  async function attempt<Result>(
    clientFor: Awaited<typeof loading>,
    work: Work<Result>,
  ): Promise<Result> {
    const signal = AbortSignal.timeout(timeoutMs)
    running += 1
    try {
      return await work(clientFor(signal))
    } catch (error) {
      if (signal.aborted) throw bucketTimeout(silence, error)
      throw bucketError(`${server} has failed: ${messageOf(error).slice(0, 200)}`, error)
    } finally {
      running -= 1
      timeouts = signal.aborted ? timeouts + 1 : 0
      if (signal.aborted) timedOutAtMs = performance.now()
    }
  }

  return {
    put: (key, bytes) => call((s3) => putWhole(s3, key, bytes)),
    read: (key, bytesMax, options) => call((s3) => readStart(s3, key, bytesMax), options),
    list: (prefix, after, limit) =>
      call(async (s3) => {
        const found = await s3.listObjects(
          '/',
          prefix,
          limit,
          after ? { 'start-after': after } : {},
        )
        if (found === null) throw new Error('there is no such bucket')
        return found.map(({ Key: key, Size: sizeBytes, LastModified: at }) => ({
          key,
          sizeBytes,
          writtenAtMs: at.getTime(),
        }))
      }),
    remove: (key) => call(async (s3) => void (await s3.deleteObject(key))),
  }
}

export const md5Of = (bytes: Uint8Array): Buffer => createHash('md5').update(bytes).digest()

/** The S3 server compares it with what arrives. Under a default retention, S3 demands it. */
export const checksumHeader = (md5: Buffer): object => ({ 'content-md5': md5.toString('base64') })

/** Writes an object in one request. Rejects with the errors of s3mini. */
export async function putWhole(
  s3: S3mini,
  key: string,
  bytes: Uint8Array,
  md5: Buffer = md5Of(bytes),
): Promise<void> {
  await s3.putObject(key, bytes, undefined, undefined, { ...checksumHeader(md5) })
}

/** Undefined: the bucket has no such object. Rejects with the errors of s3mini. */
export async function readStart(
  s3: S3mini,
  key: string,
  bytesMax: number,
): Promise<Buffer | undefined> {
  try {
    const response = await s3.getObjectRaw(key, false, 0, bytesMax)
    return Buffer.from(await response.arrayBuffer()).subarray(0, bytesMax)
  } catch (error) {
    // The status would not do: a missing bucket is 404, too.
    const { serviceCode } = Object(error)
    if (serviceCode === 'NoSuchKey') return undefined
    if (serviceCode === 'InvalidRange') return Buffer.alloc(0)
    throw error
  }
}
