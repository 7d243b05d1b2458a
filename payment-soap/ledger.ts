/** An append-only file of lines (ledger-lines.ts). A record counts once it is on the disk. */
import { createHash } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { type FileHandle, open } from 'node:fs/promises'
import { dirname } from 'node:path'
import { AppError } from '../common/errors.ts'
import { makePrivateFolder } from '../platform/private-folder.ts'
import { RefusedFile } from '../platform/text-file.ts'
import { isVersionLine, type Parsing, readLines, recordLine, versionLine } from './ledger-lines.ts'

/** Records that wait for the disk. Further ones are refused. */
const PENDING_MAX = 10_000

type Waiting = {
  readonly line: string
  readonly resolve: () => void
  readonly reject: (error: Error) => void
}

export class Ledger<LineRecord> {
  readonly #file: FileHandle
  readonly #failed: (error: Error) => void
  /** Of the last line. */
  #version: number
  #pending: Waiting[] = []
  #writing: Promise<void> | undefined
  #lastAppend: Promise<void> = Promise.resolve()
  #failure: Error | undefined
  /** Of all that this process has read from the file, and written to it. */
  readonly #hash = createHash('sha256')
  #sizeBytes = 0

  private constructor(file: FileHandle, version: number, failed: (error: Error) => void) {
    this.#file = file
    this.#version = version
    this.#failed = failed
  }

  /**
   * Opens or creates the file and reads its records. An incomplete last line was never
   * acknowledged, so it is cut off; any other damage is an error. `failed` is called once, when a
   * write fails. Then it is unknown what is on the disk, and the process has to stop.
   * `accepts` sees the records in their order. Throws NewerData or RefusedFile.
   */
  static async open<LineRecord>(
    path: string,
    failed: (error: Error) => void,
    accepts: (record: unknown) => boolean = () => true,
  ): Promise<{ readonly ledger: Ledger<LineRecord>; readonly records: LineRecord[] }> {
    makePrivateFolder(dirname(path))
    const file = await open(path, 'a+', 0o600)
    try {
      const { size } = await file.stat()
      const { records, version, soundBytes } = parseLines<LineRecord>(file, { path, size, accepts })
      if (soundBytes < size) await file.truncate(soundBytes)
      // The last process may have died before its fsync. We are about to answer from its records.
      await file.sync()
      await syncDirectory(dirname(path))
      const ledger = new Ledger<LineRecord>(file, version, failed)
      for await (const bytes of createReadStream(path)) ledger.#count(bytes)
      return { ledger, records }
    } catch (error) {
      await file.close()
      throw error
    }
  }

  /**
   * Resolves when the record is durable. Records are written in the order of the calls. `version`
   * is the first version that has such a record. The file moves to it only now, so that the previous
   * release can still open it during a rolling upgrade.
   */
  append(record: LineRecord, version = 2): Promise<void> {
    if (this.#failure !== undefined) return Promise.reject(this.#failure)
    const raise = version > this.#version ? versionLine(version) : ''
    this.#version = Math.max(version, this.#version)
    const line = raise + recordLine(record, this.#version)
    this.#lastAppend = new Promise((resolve, reject) => {
      this.#pending.push({ line, resolve, reject })
      this.#writing ??= this.#writeAll()
    })
    return this.#lastAppend
  }

  /** Throws OVERLOADED while too many records wait. Call it before deciding what to append. */
  assertRoom(): void {
    if (this.#pending.length >= PENDING_MAX) throw new AppError('OVERLOADED', { definite: true })
  }

  /** Resolves when all earlier records are durable. */
  flushed(): Promise<void> {
    return this.#lastAppend
  }

  /** False if somebody else has changed, replaced or removed the file since it was opened. */
  async isStoredAt(path: string): Promise<boolean> {
    const [expected, sizeBytes] = [this.#hash.copy().digest('hex'), this.#sizeBytes]
    const found = createHash('sha256')
    let foundBytes = 0
    try {
      for await (const chunk of createReadStream(path) as AsyncIterable<Buffer>) {
        found.update(chunk.subarray(0, Math.max(0, sizeBytes - foundBytes)))
        foundBytes += chunk.length
      }
    } catch (error) {
      if (Object(error).code === 'ENOENT') return false
      throw error
    }
    // Further lines may be our own. If not, they spoil the hash once we have written behind them.
    const hasWritten = this.#writing !== undefined || this.#sizeBytes > sizeBytes
    return found.digest('hex') === expected && (hasWritten || foundBytes === sizeBytes)
  }

  #count(bytes: Buffer): void {
    this.#hash.update(bytes)
    this.#sizeBytes += bytes.length
  }

  async close(): Promise<void> {
    // This never rejects: `failed` and the callers of append get the error.
    await this.#writing
    await this.#file.close()
  }

  /** Writes all waiting records with one fsync, and repeats that until none is left. */
  async #writeAll(): Promise<void> {
    let batch: Waiting[] = []
    try {
      while (this.#pending.length > 0) {
        batch = this.#pending
        this.#pending = []
        const bytes = Buffer.from(batch.map(({ line }) => line).join(''))
        await this.#file.appendFile(bytes)
        this.#count(bytes)
        await this.#file.datasync()
        for (const { resolve } of batch) resolve()
      }
    } catch (error) {
      this.#fail(error instanceof Error ? error : new Error(String(error)), batch)
    } finally {
      this.#writing = undefined
    }
  }

  /** There is no retry: after a failed fsync it is unknown what the disk holds. */
  #fail(error: Error, batch: readonly Waiting[]): void {
    this.#failure = error
    const waiting = [...batch, ...this.#pending]
    this.#pending = []
    for (const { reject } of waiting) reject(error)
    this.#failed(error)
  }
}

function parseLines<LineRecord>({ fd }: FileHandle, parsing: Parsing) {
  const records: LineRecord[] = []
  let version = 1
  let soundBytes = 0
  for (const { record, number, end, isSound } of readLines(fd, parsing)) {
    if (!isSound) {
      throw new RefusedFile(
        `${parsing.path}, line ${number}: not a record, or a damaged one. Put a whole copy of the file back, or go on ` +
          'without that line: ./agora replace-ledger',
      )
    }
    if (isVersionLine(record)) version = record.version
    else records.push(record as LineRecord)
    soundBytes = end
  }
  return { records, version, soundBytes }
}

/** Makes the name of a new file durable. */
async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path, 'r')
  try {
    await directory.sync()
  } finally {
    await directory.close()
  }
}
