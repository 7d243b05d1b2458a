/**
 * A replica's way to the pictures: in the rows, or in the bucket. It works before a command is
 * ordered and in queries. Applying a command never touches the bucket.
 */
import { createHash, randomBytes, randomUUID } from 'node:crypto'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { PICTURES_MAX } from '../../common/listings.ts'
import { isPictureHash, PICTURE_MAX_BYTES, type PictureType } from '../../common/pictures.ts'
import {
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { type Bucket, bucketError, type Urgency } from '../../platform/s3/bucket.ts'
import { type Client, CostlyCalls } from '../../replication/replica/costly-calls.ts'
import type { Submission } from '../../replication/replica/declarations.ts'
import type { ServiceContext } from '../../replication/replica/plan.ts'
import { contextOfCommand, resultOf } from '../../replication/replica/requests.ts'
import type { AppliedResult, RequestContext } from '../../replication/state-machine/application.ts'
import { resultsTable } from '../../replication/state-machine/state-tables.ts'
import { belongsTo, type OwnItem } from '../items/rows.ts'
import { items } from '../items/tables.ts'
import { sellers } from '../sellers/tables.ts'
import { type Download, Downloads } from './downloads.ts'
import {
  generationPattern,
  NO_OBJECT,
  type ObjectName,
  type Opening,
  objectKey,
} from './generations.ts'
import { pictureObjects, pictures } from './tables.ts'
import { type NewPicture, sizeOfUpload, type Uploader } from './uses.ts'
import { isWithheld, type Viewer } from './withheld.ts'

export const sha256 = (data: Uint8Array | string): string =>
  createHash('sha256').update(data).digest('hex')

export const newOwner = (): string => randomBytes(8).toString('hex')

type Picture = { readonly type: PictureType; readonly bytes: Uint8Array }

/** The operator's has no seller. `bucketMaxBytes` replaces the seller's limit, and is not ordered. */
type Upload = { readonly picture: NewPicture; readonly bucketMaxBytes?: number | undefined } & (
  | (OwnItem & Uploader)
  | { readonly hash: string }
)

type Service = ServiceContext<{ readonly type: 'openPictureGeneration' } & Opening>

type Replica = Pick<Service, 'groupTimeMs' | 'requestLog' | 'reads' | 'databaseWatch'> & {
  readonly log: Pick<Service['log'], 'submit'>
}

type Options = {
  readonly bucket: Bucket | undefined
  /** Such as `products2`. */
  readonly groupName: string
  readonly costlyReads: CostlyCalls
}

export type WithPictures = { readonly pictures: PictureStorage }

export class PictureStorage {
  /** Of the keys of this group. */
  readonly prefix: string
  readonly #replica: Replica
  readonly #options: Options
  /** Apart from `costlyReads`, so that a slow store holds up no search. */
  readonly #bucketReads = new CostlyCalls({ runningMax: 32, waitMaxMs: 500 })
  readonly #downloads = new Downloads()
  /** It may have ended. The next upload finds that out. */
  #generation: string | undefined

  constructor(replica: Replica, options: Options) {
    this.#replica = replica
    this.#options = options
    this.prefix = `${options.groupName}/`
  }

  /** Throws if this replica has none. */
  get bucket(): Bucket {
    if (this.#options.bucket !== undefined) return this.#options.bucket
    throw bucketError(
      'This needs the bucket of the pictures, but a products replica has no PICTURES_S3_URL. ' +
        'Set it and its keys for all of them, and restart them',
    )
  }

  keyOf(name: ObjectName): string {
    return objectKey(this.#options.groupName, name)
  }

  /** Undefined for a key that Agora has not made. */
  nameIn(key: string): ObjectName | undefined {
    const [hash = '', generation = ''] = key.slice(this.prefix.length).split('.')
    const isValid = isPictureHash(hash) && generationPattern.test(generation)
    return isValid && this.keyOf({ hash, generation }) === key ? { hash, generation } : undefined
  }

  /**
   * Puts the command's picture into the bucket, and submits the command without its bytes. If the
   * generation ends in between, that refusal is stored for the request id. So each further try has
   * an id that follows from the last. A repeated request walks the same ids, and ends at the same
   * result.
   *
   * An upload that may be refused is first submitted without an object. It gets its stored result,
   * or its refusal, or else the same refusal as for an ended generation.
   */
  async upload({ request, body, deadline, submit }: Submission<Upload>): Promise<AppliedResult> {
    const { bucketMaxBytes, ...given } = body
    const isForBucket = this.#options.bucket !== undefined
    const command =
      isForBucket && bucketMaxBytes ? { ...given, picturesMaxBytes: bucketMaxBytes } : given
    let writes = isForBucket && (await this.#seemsAcceptable(request, command))
    for (let next = request; ; next = following(next)) {
      const picture = isForBucket
        ? await this.#warning(deadline, () => this.#placed(body.picture, writes, deadline))
        : body.picture
      const result = await submit(next, { ...command, picture })
      if (result.outcome.ok || result.outcome.details?.generationEnded !== true) return result
      if (writes) this.#generation = undefined
      writes = true
    }
  }

  async #seemsAcceptable({ requestId }: RequestContext, upload: Upload): Promise<boolean> {
    if (!('sellerId' in upload)) return true
    const { databaseWatch, reads } = this.#replica
    const sizeBytes = sizeOfUpload(upload.picture)
    const guess = () => seemsAcceptable({ ...upload, requestId, sizeBytes }, reads)
    // If the rows cannot be read, the log still has the answer.
    return await databaseWatch.answer(guess).catch(() => false)
  }

  async #placed(picture: NewPicture, writes: boolean, deadline: Deadline): Promise<NewPicture> {
    if (!('base64' in picture)) return picture
    const { hash, type, base64 } = picture
    const bytes = Buffer.from(base64, 'base64')
    if (!writes) return { hash, type, sizeBytes: bytes.length, generation: NO_OBJECT }
    const generation = this.#generation ?? (await this.#askGeneration(deadline))
    await this.bucket.put(this.keyOf({ hash, generation }), bytes)
    return { hash, type, sizeBytes: bytes.length, generation }
  }

  async #askGeneration(deadline: Deadline): Promise<string> {
    const once = { requestId: randomUUID(), fingerprint: '', keepForADay: false }
    const request = contextOfCommand(once, this.#replica.groupTimeMs())
    const opening = { owner: newOwner(), raises: false, takesOver: false }
    const body = { type: 'openPictureGeneration', ...opening } as const
    const result = await this.#replica.log.submit({ request, body }, deadline)
    this.#generation = resultOf<{ generation: string }>(result).value.generation
    return this.#generation
  }

  /** It is costly if many items have the picture. */
  isWithheld(hash: string, viewer: Viewer, client: Client, source: ReadSource): Promise<boolean> {
    return this.#options.costlyReads.run(client, noDeadline, () => isWithheld(hash, viewer, source))
  }

  /** It reads no bytes, from the rows or from the bucket. Null if no item has it. */
  findType(hash: string, client: Client, source: ReadSource): Promise<PictureType | null> {
    return this.#options.costlyReads.run(client, noDeadline, async () => {
      const text = 'SELECT type FROM state.pictures WHERE hash = $1'
      const [inRows] = await selectRows<Pick<Picture, 'type'>>(source.pool, 'picture type', text, [
        hash,
      ])
      return (inRows ?? (await findRows(source, pictureObjects, [{ hash }]))[0])?.type ?? null
    })
  }

  #findRow(hash: string, client: Client, source: ReadSource) {
    return this.#options.costlyReads.run(client, noDeadline, async () => {
      // A picture that is being moved leaves the first table for the second.
      const [inRows] = await findRows(source, pictures, [{ hash }])
      return inRows ?? (await findRows(source, pictureObjects, [{ hash }]))[0]
    })
  }

  /** Null if no item has it, or if the bucket has lost it. */
  async find(hash: string, client: Client, source: ReadSource): Promise<Picture | null> {
    const row = await this.#findRow(hash, client, source)
    if (row === undefined || 'bytes' in row) return row ?? null
    const key = this.keyOf(row)
    const download = () => this.#downloads.get(key, () => this.read(row, { isUrgent: true }))
    // Only a new download needs a turn, so nobody waits for the turn of another client.
    const inTurn = () => this.#bucketReads.run(client, noDeadline, download).catch(asBucketError)
    const bytes = await this.#warning(noDeadline, async () => this.#downloads.find(key) ?? inTurn())
    if (typeof bytes !== 'string') return { type: row.type, bytes }
    const text = `a picture is ${bytes} in the bucket: run ./agora items check-pictures`
    this.#replica.requestLog.warnings.warn(`picture ${bytes}`, { key }, text)
    return null
  }

  /** From the bucket itself, never from the cache. */
  async read(name: ObjectName, urgency?: Urgency): Promise<Download> {
    const bytes = await this.bucket.read(this.keyOf(name), PICTURE_MAX_BYTES, urgency)
    if (bytes === undefined) return 'missing'
    return sha256(bytes) === name.hash ? bytes : 'damaged'
  }

  /** Strangers are not told the reason, so the log has it. */
  async #warning<Result>({ requestId }: Deadline, work: () => Promise<Result>): Promise<Result> {
    try {
      return await work()
    } catch (error) {
      if (error instanceof AppError && error.details.pictureStore === true) {
        const details = { requestId, reason: error.message }
        this.#replica.requestLog.warnings.warn('bucket', details, 'pictures are not available')
      }
      throw error
    }
  }
}

/** The queues have their own limits. */
const noDeadline = { atUnixMs: Number.POSITIVE_INFINITY }

function following(request: RequestContext): RequestContext {
  return { ...request, requestId: `again/${sha256(request.requestId)}`, formerRequestId: undefined }
}

/** For a read that got no turn. */
function asBucketError(error: unknown): never {
  if (!(error instanceof AppError) || error.details.pictureStore === true) throw error
  throw bucketError('The object store is too slow for all the pictures that are asked for', error)
}

// Guesses from a replica's own rows whether an upload will be accepted.

type UploadSummary = OwnItem & Uploader & { readonly requestId: string; readonly sizeBytes: number }

/** False in any doubt, and for a repeated request. The rows may be stale, so this decides nothing. */
async function seemsAcceptable(upload: UploadSummary, source: ReadSource): Promise<boolean> {
  const { sellerId, ifVersion, picturesMaxBytes } = upload
  const [[item], [seller], [result]] = await Promise.all([
    findRows(source, items, [{ serial: upload.item.serial }]),
    findRows(source, sellers, [{ seller_id: sellerId }]),
    findRows(source, resultsTable, [{ request_id: upload.requestId }]),
  ])
  const bytes = (seller?.picture_bytes ?? 0) + upload.sizeBytes
  return (
    result === undefined &&
    belongsTo(item, sellerId) &&
    item.category === upload.item.category &&
    (ifVersion === 0 || ifVersion === item.version) &&
    item.pictures.length < PICTURES_MAX &&
    (picturesMaxBytes === 0 || bytes <= picturesMaxBytes)
  )
}
