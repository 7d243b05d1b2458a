/**
 * How far a repository was when a restore looked at it. The restore sees nothing that has arrived
 * later, so it comes to the same result when it is repeated after an interruption.
 */
import {
  backupsAmong,
  listPieces,
  type StoredFile,
  serialOfPiece,
} from '../backup/repository/names.ts'
import type { BackupRepository } from '../backup/repository/repository.ts'

/** For each marketplace, the highest serial of its backups and pieces. */
export type Horizon = Readonly<Record<string, number>>

type Named = { readonly marketplace: string; readonly serial: number }

/** `known`: a backup that may be outside the repository. Rejects with an AppError. */
export async function readHorizon(repository: BackupRepository, known?: Named): Promise<Horizon> {
  const horizon: Record<string, number> = {}
  for (const { marketplace, serial } of [
    ...backupsAmong(await repository.list()),
    ...[known ?? []].flat(),
  ]) {
    horizon[marketplace] = Math.max(horizon[marketplace] ?? 0, serial)
  }
  for (const [marketplace, serial] of Object.entries(horizon)) {
    horizon[marketplace] =
      (await listPieces(repository, marketplace, serial)).at(-1)?.serial ?? serial
  }
  return horizon
}

/** The repository without the backups and pieces beyond the horizon, or of other marketplaces. */
export function repositoryUpTo(repository: BackupRepository, horizon: Horizon): BackupRepository {
  const isWithin = (file: StoredFile): boolean => {
    const [backup] = backupsAmong([file])
    return Object.entries(horizon).some(([marketplace, last]) => {
      const serial =
        backup?.marketplace === marketplace ? backup.serial : serialOfPiece(marketplace, file.name)
      return serial !== undefined && serial <= last
    })
  }
  return {
    place: repository.place,
    list: async (prefix, after) => (await repository.list(prefix, after)).filter(isWithin),
    read: (name) => repository.read(name),
    write: (name, chunks, aboutBytes) => repository.write(name, chunks, aboutBytes),
    remove: (name) => repository.remove(name),
    removeUnfinished: (isAbandoned) => repository.removeUnfinished(isAbandoned),
  }
}
