/**
 * The exports that this replica offers to other members. They are made one at a time, shared by
 * all members that can use the same one, and deleted when nobody fetches from them any more.
 */
import { randomBytes } from 'node:crypto'
import { mkdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import { AppError, messageOf } from '../../common/errors.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { identityIn } from '../identity/stamp.ts'
import type { FetchSnapshot } from '../protocol.ts'
import type { LogIndex, Position } from '../replicated-log.ts'
import {
  type ChunkChecksum,
  chunksOf,
  CorruptChunk,
  encodeManifest,
  type Manifest,
  readChunk,
  totalBytes,
} from './export-files.ts'

/** Writes an export into `directory`. Rejects soon after `signal` is aborted. */
export type MakeExport = (job: {
  readonly exportId: string
  readonly directory: string
  readonly signal: AbortSignal
  readonly onSnapshot: (position: Position) => void
  readonly onWritten: (sizeBytes: number) => void
}) => Promise<Manifest>

/** Its state is fixed, and its files are still being written. */
export type BegunExport = { readonly exportId: string; readonly index: LogIndex }

export type ExportsOptions = {
  /** For these exports only. Its content is deleted at start. */
  readonly directory: string
  readonly make: MakeExport
  /** What the database has applied. */
  readonly position: () => Promise<Position>
  readonly logger: Logger
  readonly nowMs?: () => number
}

/** `resume`: the id of an export that the caller has fetched in part; empty: none. */
export type ExportRequest = Omit<FetchSnapshot, 'from'> & { readonly resume: string }
export type ExportOffer =
  | { readonly kind: 'ready'; readonly manifest: Uint8Array }
  | { readonly kind: 'preparing'; readonly sizeBytes: number }

export type ExportProgress =
  | { readonly kind: 'preparing'; readonly sizeBytes: number }
  | {
      readonly kind: 'ready'
      readonly index: LogIndex
      readonly sizeBytes: number
      /** Since the last fetch. */
      readonly idleMs: number
    }

/** The most exports at a time, including the one that is being made. */
const exportsMax = 2
/**
 * An export younger than this is shared. An older one would leave the receiver much to catch up
 * with.
 */
const freshMs = 60_000
/** An export that was fetched from within this time is not replaced by a new one. */
const busyMs = 30_000
const idleMaxMs = 5 * 60_000
/**
 * For this long, receivers are told why the last export failed. They ask several times a second.
 */
const failureShownMs = 3_000
const progressLogIntervalMs = 5_000

type StoredExport = {
  readonly manifest: Manifest
  readonly encodedManifest: Uint8Array
  readonly chunks: readonly ChunkChecksum[]
  readonly directory: string
  readonly madeAtMs: number
  usedAtMs: number
}

type Making = {
  readonly exportId: string
  readonly abort: AbortController
  /** Rejects if the export fails before. */
  readonly begun: Promise<BegunExport>
  readonly ended: Promise<void>
  writtenBytes: number
}

export class Exports {
  readonly #options: ExportsOptions
  readonly #nowMs: () => number
  readonly #expiry: NodeJS.Timeout
  /** Newest last. */
  #stored: StoredExport[] = []
  #making: Making | undefined
  #failure:
    | { readonly exportId: string; readonly error: unknown; readonly atMs: number }
    | undefined
  /** Why nothing is offered at the moment. */
  #suspended: string | undefined

  private constructor(options: ExportsOptions) {
    this.#options = options
    this.#nowMs = options.nowMs ?? (() => performance.now())
    this.#expiry = setInterval(() => this.deleteIdle(), idleMaxMs / 10)
    this.#expiry.unref()
  }

  static async open(options: ExportsOptions): Promise<Exports> {
    await rm(options.directory, { recursive: true, force: true })
    await mkdir(options.directory, { recursive: true, mode: 0o700 })
    return new Exports(options)
  }

  /**
   * Returns an export that suits the caller. If there is none, starts to make one and returns how
   * far it is. Throws AppError UNAVAILABLE when this replica cannot export that state now.
   */
  async offer(request: ExportRequest): Promise<ExportOffer> {
    this.#requireNotSuspended()
    // A backup waits for its own export, even if an earlier one has the same state.
    const found = this.#making?.exportId === request.resume ? undefined : this.#find(request)
    if (found !== undefined) {
      found.usedAtMs = this.#nowMs()
      return { kind: 'ready', manifest: found.encodedManifest }
    }
    if (this.#making === undefined) {
      this.#throwFailure(request)
      await this.#requireApplied(request)
      this.#requireNotSuspended()
      this.#making ??= this.#start()
    }
    return { kind: 'preparing', sizeBytes: this.#making.writtenBytes }
  }

  /**
   * Makes an export of the state as it is now, for a backup. Resolves as soon as its snapshot is
   * taken. When it is ready, offer() returns it to callers that `resume` it.
   */
  async begin(): Promise<BegunExport> {
    this.#requireNotSuspended()
    while (this.#making !== undefined) {
      // Whoever waits for this one gets the new one.
      this.#making.abort.abort(new AppError('UNAVAILABLE', { message: 'a later export has begun' }))
      await this.#making.ended
    }
    this.#making = this.#start()
    return await this.#making.begun
  }

  /** Undefined when there is no such export, or no longer. */
  async chunk(exportId: string, number: number): Promise<Buffer | undefined> {
    const stored = this.#stored.find(({ manifest }) => manifest.exportId === exportId)
    if (stored === undefined) return undefined
    stored.usedAtMs = this.#nowMs()
    const expected = stored.chunks[number]
    if (expected === undefined) {
      const message = `export ${exportId} has no chunk ${number}`
      throw new AppError('INVALID_ARGUMENT', { message })
    }
    try {
      return await readChunk(stored.directory, number, expected)
    } catch (error) {
      if (!(error instanceof CorruptChunk)) throw error
      // Unless it was deleted in the meantime, the disk is at fault, and a new export may help.
      if (this.#stored.includes(stored)) {
        this.#options.logger.error({ err: error, exportId }, 'deleting a damaged export')
        this.#delete(stored)
      }
      return undefined
    }
  }

  /** Deletes all exports, stops the one being made, and offers nothing until resume(). */
  async suspend(reason: string): Promise<void> {
    this.#suspended = reason
    this.#making?.abort.abort(new AppError('UNAVAILABLE', { message: reason }))
    await this.#making?.ended
    for (const stored of this.#stored) this.#delete(stored)
  }

  resume(): void {
    this.#suspended = undefined
  }

  async close(): Promise<void> {
    clearInterval(this.#expiry)
    await this.suspend('this replica is stopping')
    await rm(this.#options.directory, { recursive: true, force: true, maxRetries: 3 })
  }

  /** Deletes the exports that nobody has fetched from for a while. */
  deleteIdle(): void {
    const idleSinceMs = this.#nowMs() - idleMaxMs
    for (const stored of this.#stored) {
      if (stored.usedAtMs < idleSinceMs) this.#delete(stored)
    }
  }

  progress(): readonly ExportProgress[] {
    const nowMs = this.#nowMs()
    const ready = this.#stored.map(({ manifest, usedAtMs }) => ({
      kind: 'ready' as const,
      index: manifest.position.index,
      sizeBytes: totalBytes(manifest),
      idleMs: Math.round(nowMs - usedAtMs),
    }))
    if (this.#making === undefined) return ready
    return [...ready, { kind: 'preparing', sizeBytes: this.#making.writtenBytes }]
  }

  #find({ atLeast, resume, identity }: ExportRequest): StoredExport | undefined {
    const recent = this.#stored.filter(
      ({ manifest: { position } }) => position.index >= atLeast && isOfGroup(position, identity),
    )
    const begun = recent.find(({ manifest }) => manifest.exportId === resume)
    const newest = recent.at(-1)
    if (begun !== undefined || newest === undefined) return begun
    const nowMs = this.#nowMs()
    const areAllBusy =
      this.#stored.length >= exportsMax &&
      this.#stored.every(({ usedAtMs }) => nowMs - usedAtMs < busyMs)
    return nowMs - newest.madeAtMs <= freshMs || areAllBusy ? newest : undefined
  }

  #start(): Making {
    const byUse = [...this.#stored].sort((a, b) => b.usedAtMs - a.usedAtMs)
    for (const leastUsed of byUse.slice(exportsMax - 1)) this.#delete(leastUsed)
    let ended = Promise.resolve()
    const begun = new Promise<BegunExport>((resolve, reject) => {
      // Deferred, so that `#making` is set before #make() clears it.
      ended = ended.then(() => this.#make(making, { resolve, reject }))
    })
    // Not everybody waits for it.
    begun.catch(() => undefined)
    const exportId = randomBytes(8).toString('hex')
    const making: Making = { exportId, abort: new AbortController(), writtenBytes: 0, begun, ended }
    return making
  }

  /** Never rejects. The next caller of offer() is told about a failure. */
  async #make(
    making: Making,
    begun: {
      readonly resolve: (begun: BegunExport) => void
      readonly reject: (error: unknown) => void
    },
  ): Promise<void> {
    const { logger, make } = this.#options
    const { exportId } = making
    const directory = join(this.#options.directory, exportId)
    const startedMs = this.#nowMs()
    const { signal } = making.abort
    logger.info({ exportId }, 'exporting the state')
    try {
      await mkdir(directory, { mode: 0o700 })
      signal.throwIfAborted()
      const onWritten = (sizeBytes: number): void => {
        making.writtenBytes += sizeBytes
      }
      const progress = () => ({ kind: 'exporting', writtenBytes: making.writtenBytes })
      const manifest = await logProgress(logger, progress, () =>
        make({
          exportId,
          directory,
          signal,
          onSnapshot: ({ index }) => begun.resolve({ exportId, index }),
          onWritten,
        }),
      )
      signal.throwIfAborted()
      const nowMs = this.#nowMs()
      this.#stored.push({
        manifest,
        encodedManifest: encodeManifest(manifest),
        chunks: chunksOf(manifest),
        directory,
        madeAtMs: nowMs,
        usedAtMs: nowMs,
      })
      this.#failure = undefined
      const { index } = manifest.position
      const durationMs = Math.round(nowMs - startedMs)
      const sizeBytes = making.writtenBytes
      logger.info({ exportId, index, sizeBytes, durationMs }, 'the state is exported')
    } catch (error) {
      begun.reject(error)
      if (!signal.aborted) {
        this.#failure = { exportId, error, atMs: this.#nowMs() }
        logger.error({ err: error, exportId }, 'the state could not be exported')
      }
      await this.#deleteFiles(directory)
    } finally {
      this.#making = undefined
    }
  }

  #delete(stored: StoredExport): void {
    this.#stored = this.#stored.filter((other) => other !== stored)
    void this.#deleteFiles(stored.directory)
  }

  async #deleteFiles(directory: string): Promise<void> {
    try {
      await rm(directory, { recursive: true, force: true })
    } catch (error) {
      this.#options.logger.warn({ err: error, directory }, 'an export could not be deleted')
    }
  }

  #requireNotSuspended(): void {
    if (this.#suspended === undefined) return
    throw new AppError('UNAVAILABLE', { message: this.#suspended })
  }

  /** A backup that waits for the failed export is told however late it asks. */
  #throwFailure({ resume }: ExportRequest): void {
    if (this.#failure === undefined) return
    const { exportId, error, atMs } = this.#failure
    if (exportId !== resume && this.#nowMs() - atMs > failureShownMs) return
    const message = `this replica could not export its state: ${messageOf(error)}`
    throw new AppError('UNAVAILABLE', { message, cause: error })
  }

  async #requireApplied({ atLeast, identity }: ExportRequest): Promise<void> {
    const position = await this.#options.position()
    if (!isOfGroup(position, identity)) {
      const message = 'the state of this replica does not have the identity that is wanted'
      throw new AppError('UNAVAILABLE', { message })
    }
    const { index } = position
    if (index >= atLeast) return
    const message = `this replica has applied index ${index}, but the state of ${atLeast} is wanted`
    throw new AppError('UNAVAILABLE', { message })
  }
}

/** Logs every few seconds how far `work` is. */
export async function logProgress<T>(
  logger: Logger,
  progress: () => object | undefined,
  work: () => Promise<T>,
): Promise<T> {
  const log = (): void => logger.info({ ...progress() }, 'state transfer')
  const timer = setInterval(log, progressLogIntervalMs)
  try {
    return await work()
  } finally {
    clearInterval(timer)
  }
}

/** Without an identity, the caller decides: it may be a backup, which takes the state of any. */
function isOfGroup({ context }: Position, identity: ExportRequest['identity']): boolean {
  return identity === undefined || identityIn(context)?.identity === identity
}
