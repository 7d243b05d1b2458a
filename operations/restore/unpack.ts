/** Turns an encrypted backup, and the changes that follow it, into a plain file. */
import { dirname } from 'node:path'
import { makePrivateFolder } from '../../platform/private-folder.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { type Rolled, rollForward } from '../backup/changes/roll-forward.ts'
import { unseal } from '../backup/sealed/archive.ts'
import { DamagedBackup } from '../backup/sealed/encrypted-tar.ts'
import type { OperatorKey } from '../backup/sealed/keys.ts'
import type { BackupRepository } from '../backup/repository/repository.ts'
import type { Found } from './find.ts'

export type Unpacking = {
  readonly key: OperatorKey
  /** Where the changes are. Undefined: it is to be exactly the backup. */
  readonly repository: BackupRepository | undefined
  /** Its folder also takes the temporary files. */
  readonly path: string
  readonly untilMs?: number | undefined
  readonly signal: AbortSignal
}

/** Throws DamagedBackup, DamagedChanges, AppError, or the error of the file system. */
export async function unpack(found: Found, options: Unpacking): Promise<Rolled> {
  const { key, repository, path, untilMs, signal } = options
  const workFolder = dirname(path)
  let doing = 'Decrypting the backup'
  using _progress = progress.during(() => doing)
  makePrivateFolder(workFolder)
  const { sha256, takenAt, serial, totals } = await unseal(found.open(), key, path)
  if (sha256 !== found.manifest.sha256) {
    throw new DamagedBackup(`${found.name} was replaced while it was read.`)
  }
  signal.throwIfAborted()
  if (repository === undefined)
    return { reachedAtMs: Date.parse(takenAt), serial, pieces: 0, totals }
  doing = 'Applying the changes since the backup'
  return await rollForward({ found, repository, key, path, workFolder, untilMs, signal })
}
