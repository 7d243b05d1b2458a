/**
 * How far a store was when a restore looked at it. The restore sees nothing that has arrived later,
 * so it comes to the same result when it is repeated after an interruption.
 */
import { backupsAmong, listPieces, type StoredFile, serialOfPiece } from '../backup/store/names.ts'
import type { BackupStore } from '../backup/store/store.ts'

/** For each marketplace, the highest serial of its backups and pieces. */
export type Horizon = Readonly<Record<string, number>>

type Named = { readonly marketplace: string; readonly serial: number }

/** `known`: a backup that may be outside the store. Rejects with an AppError. */
export async function readHorizon(store: BackupStore, known?: Named): Promise<Horizon> {
  const horizon: Record<string, number> = {}
  for (const { marketplace, serial } of [
    ...backupsAmong(await store.list()),
    ...[known ?? []].flat(),
  ]) {
    horizon[marketplace] = Math.max(horizon[marketplace] ?? 0, serial)
  }
  for (const [marketplace, serial] of Object.entries(horizon)) {
    horizon[marketplace] = (await listPieces(store, marketplace, serial)).at(-1)?.serial ?? serial
  }
  return horizon
}

/** The store without the backups and pieces beyond the horizon, or of other marketplaces. */
export function storeUpTo(store: BackupStore, horizon: Horizon): BackupStore {
  const isWithin = (file: StoredFile): boolean => {
    const [backup] = backupsAmong([file])
    return Object.entries(horizon).some(([marketplace, last]) => {
      const serial =
        backup?.marketplace === marketplace ? backup.serial : serialOfPiece(marketplace, file.name)
      return serial !== undefined && serial <= last
    })
  }
  return {
    place: store.place,
    list: async (prefix, after) => (await store.list(prefix, after)).filter(isWithin),
    read: (name) => store.read(name),
    write: (name, chunks, aboutBytes) => store.write(name, chunks, aboutBytes),
    remove: (name) => store.remove(name),
    removeUnfinished: (isAbandoned) => store.removeUnfinished(isAbandoned),
  }
}
