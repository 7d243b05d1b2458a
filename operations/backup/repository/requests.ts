/** Sends the requests to a bucket of backups: each with a limit on its time, and again if it fails. */
import type { S3mini } from 's3mini'
import { backoff } from '../../../common/backoff.ts'
import { AppError } from '../../../common/errors.ts'
import { anySignal, pause } from '../../../platform/abort.ts'
import { describeFailure } from '../../../platform/s3/check.ts'
import { type BucketConfig, s3Clients } from '../../../platform/s3/s3-client.ts'

export type RequestOptions = {
  readonly signal?: AbortSignal | undefined
  /** The wait before a request is repeated. It doubles each time. */
  readonly retryMs?: number
  readonly limits?: Limit
}

/** A request may take `waitMs`, and as long as its bytes take at that speed. */
type Limit = { readonly waitMs: number; readonly bytesPerSecond: number }

/** What the keys must be allowed, with the names that S3's policies use. */
export const rights = {
  list: { to: 'list files', name: 's3:ListBucket' },
  read: { to: 'read files', name: 's3:GetObject' },
  write: { to: 'write files', name: 's3:PutObject' },
  remove: { to: 'delete files', name: 's3:DeleteObject' },
  listUploads: { to: 'list unfinished uploads', name: 's3:ListBucketMultipartUploads' },
  abortUpload: { to: 'end unfinished uploads', name: 's3:AbortMultipartUpload' },
  listVersions: { to: 'list old versions', name: 's3:ListBucketVersions' },
  readVersion: { to: 'read old versions', name: 's3:GetObjectVersion' },
} as const

type About = {
  /** How much the request sends or fetches. */
  readonly sizeBytes?: number
  /** Changes wait for it, so its first attempts are given up sooner. */
  readonly isUrgent?: boolean
}

/** Rejects with an AppError for the operator, whose cause is the error of s3mini. */
export type Call = <Result>(
  right: keyof typeof rights,
  request: (s3: S3mini) => Promise<Result>,
  about?: About,
) => Promise<Result>

/** S3 wants at least 5 MiB in each part but the last. */
export const PART_BYTES = 5 * 2 ** 20
const ATTEMPTS = 4
/** 80 kbit/s. */
const usualLimits: Limit = { waitMs: 20_000, bytesPerSecond: 10_000 }
/** For the first attempt of an urgent request. It triples with each further one. */
const urgentLimits: Limit = { waitMs: 4_000, bytesPerSecond: 500_000 }

/** A request throws this if the S3 server has only said 404. */
export const noSuchBucket = (): Error =>
  Object.assign(new Error('no such bucket'), { status: 404, serviceCode: 'NoSuchBucket' })

/** The error of s3mini behind the rejection of a Call. */
export const causeOf = (error: unknown): { status?: number; serviceCode?: string } =>
  Object(Object(error).cause)

export function callsTo(config: BucketConfig, options: RequestOptions): Call {
  const { signal = new AbortController().signal, retryMs = 500, limits = usualLimits } = options
  const clientFor = s3Clients(config, { answerMaxBytes: 2 * PART_BYTES })

  function limitMs(attempt: number, { sizeBytes = 0, isUrgent = false }: About): number {
    const msAt = (limit: Limit): number =>
      Math.round(limit.waitMs + (1_000 * sizeBytes) / limit.bytesPerSecond)
    if (!isUrgent || attempt === ATTEMPTS) return msAt(limits)
    return Math.min(msAt(limits), msAt(urgentLimits) * 3 ** (attempt - 1))
  }

  function failure(cause: unknown, right: keyof typeof rights): AppError {
    const attempt = { variables: 'BACKUP_S3', access: 'use', right: rights[right] } as const
    const { found, advice } = describeFailure(cause, { ...config, ...attempt })
    const message = `Cannot use the store of backups: ${found}; ${advice}`
    return new AppError('UNAVAILABLE', { message, cause })
  }

  return async (right, request, about = {}) => {
    for (let attempt = 1; ; attempt += 1) {
      const ending = anySignal(signal, AbortSignal.timeout(limitMs(attempt, about)))
      try {
        return await request(clientFor(ending))
      } catch (error) {
        if (!mayPass(error) || attempt === ATTEMPTS || signal.aborted) {
          throw failure(ending.aborted ? new Error('no answer in time') : error, right)
        }
      }
      await pause(backoff(attempt - 1, { first: retryMs, max: Infinity }), signal)
    }
  }
}

/** An error without a status is of the network. `BadDigest`: the bytes were damaged on their way. */
function mayPass(error: unknown): boolean {
  const { status = 500, serviceCode } = Object(error)
  const isOfServer = status >= 500 && status !== 501
  return isOfServer || status === 429 || ['RequestTimeout', 'BadDigest'].includes(serviceCode)
}
