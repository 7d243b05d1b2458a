/** Applies the changes that follow a backup in the store to that backup. */
import type { Totals } from '../file.ts'
import type { Manifest } from '../sealed/archive.ts'
import { DamagedBackup } from '../sealed/encrypted-tar.ts'
import type { OperatorKey } from '../sealed/keys.ts'
import type { BackupStore } from '../store/store.ts'

export type RollOptions = {
  readonly found: { readonly name: string; readonly manifest: Manifest }
  readonly store: BackupStore
  readonly key: OperatorKey
  /** Holds the decrypted backup of `found`. */
  readonly path: string
  /** A private folder for temporary files. */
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
}

/** A piece is missing, cut, forged or swapped. */
export class DamagedChanges extends DamagedBackup {
  /** Rolling forward with this as `untilMs` does not need that piece. */
  readonly soundUntilMs: number

  constructor(message: string, soundUntilMs: number) {
    super(message)
    this.soundUntilMs = soundUntilMs
  }
}

/**
 * Replaces the file at `path` by a plain backup of the last cut. Leaves it alone if nothing follows.
 * The same input gives a file with the same id. Throws DamagedChanges.
 */
export async function rollForward({ found: { manifest } }: RollOptions): Promise<Rolled> {
  const { takenAt, serial, totals } = manifest
  return { reachedAtMs: Date.parse(takenAt), serial, pieces: 0, totals }
}
