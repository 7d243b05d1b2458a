/**
 * Applies the changes that follow a backup in the repository to that backup. The result is a plain
 * backup like any other, so a restore needs to know nothing of changes.
 */
import { rename } from 'node:fs/promises'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { unlessAborted } from '../../../platform/abort.ts'
import { progress } from '../../../platform/terminal/progress.ts'
import { BackupWriter, type Totals } from '../file.ts'
import { readHeader } from '../read.ts'
import type { Manifest } from '../sealed/archive.ts'
import type { OperatorKey } from '../sealed/keys.ts'
import { listPieces, type StoredPiece } from '../repository/names.ts'
import type { BackupRepository } from '../repository/repository.ts'
import { fetchPieces } from './replay/fetch.ts'
import { follow } from './replay/follow.ts'
import { replayInto } from './replay/replay.ts'
import { Scratch } from './replay/scratch.ts'
import { Spool } from './replay/spool.ts'

export { DamagedChanges } from './replay/follow.ts'

export type RollOptions = {
  readonly found: { readonly name: string; readonly manifest: Manifest }
  readonly repository: BackupRepository
  readonly key: OperatorKey
  /** Holds the decrypted backup of `found`. */
  readonly path: string
  /** For temporary files. It is on the file system of `path`, and nobody else rolls forward in it. */
  readonly workFolder: string
  /** Unix ms. It stops before the first cut that is later. */
  readonly untilMs?: number | undefined
  readonly signal?: AbortSignal | undefined
}

export type Rolled = {
  /** The time of the cut that was reached, and never before that of the backup. */
  readonly reachedAtMs: number
  /** Of the last piece that was used, or of the backup. */
  readonly serial: number
  /** How many pieces were used. */
  readonly pieces: number
  readonly totals: Totals
  /** The name of a later backup, if the changes end early because a new stream began with it. */
  readonly laterBackup?: string | undefined
}

type Job = RollOptions & {
  readonly signal: AbortSignal
  readonly scratch: Scratch
  readonly show: (doing: string) => void
}

/**
 * Replaces the file at `path` by a plain backup of the last cut. Leaves it alone if nothing follows,
 * or if it throws. The same input gives a file with the same id and the same lines of rows.
 *
 * Throws DamagedChanges, NewerData, UsageError, AppError, DiskFull, or the reason of `signal`.
 */
export async function rollForward(options: RollOptions): Promise<Rolled> {
  const { found, repository, workFolder, signal = new AbortController().signal } = options
  const { marketplace, serial, takenAt, totals } = found.manifest
  let doing = 'Looking for changes after the backup'
  const show = (text: string): void => {
    doing = text
  }
  const done = progress.begin(() => doing)
  let scratch: Scratch | undefined
  // Rows live for a batch, too long for the young generation. Left to itself, V8 lets the heap grow
  // to four times what is in use before it frees them. 0 gives the choice back to it.
  setFlagsFromString('--heap-growing-percent=30')
  try {
    const stored = await unlessAborted(listPieces(repository, marketplace, serial), signal)
    if (stored.length === 0) return { reachedAtMs: Date.parse(takenAt), serial, pieces: 0, totals }
    scratch = await Scratch.createIn(workFolder)
    return await rollThrough(stored, { ...options, signal, scratch, show })
  } catch (error) {
    throw (await scratch?.explain(error)) ?? error
  } finally {
    setFlagsFromString('--heap-growing-percent=0')
    done()
    await scratch?.remove()
  }
}

async function rollThrough(stored: readonly StoredPiece[], job: Job): Promise<Rolled> {
  const { found, path, repository, scratch, signal, untilMs = Number.POSITIVE_INFINITY } = job
  const header = await readHeader(path)
  const spool = new Spool(scratch.folder)
  let passed = 0
  const onPassed = (): void => {
    passed += 1
    job.show(`Fetching the changes: piece ${passed} of ${stored.length}`)
  }
  const fetched = fetchPieces(stored, { ...job, folder: scratch.folder, onPassed })
  const positions = header.positions ?? {}
  const backup = found.manifest
  const reached = await follow(fetched, { backup, positions, repository, untilMs, spool })
  const { atMs: reachedAtMs, serial, pieces, laterBackup } = reached
  const rolled = { reachedAtMs, serial, pieces, laterBackup }
  if (pieces === 0) return { ...rolled, totals: backup.totals }

  const result = join(scratch.folder, 'rolled.gz')
  const writer = await BackupWriter.open(result)
  try {
    await unlessAborted(replayInto(writer, { ...job, header, spool, reached }), signal)
    const { totals } = await writer.finish()
    await rename(result, path)
    return { ...rolled, totals }
  } catch (error) {
    await writer.discard()
    throw error
  }
}
