/** Where the drill keeps its backups. */
import { mkdirSync } from 'node:fs'
import { settingsFor } from '../../../platform/object-store/local-store.ts'
import { localStores } from '../../../platform/object-store/local-stores.ts'
import { firstPort } from '../../../platform/port-block.ts'
import type { Settings } from '../../system/faults/machines.ts'

export type StoreKind = 'folder' | keyof typeof localStores

export const storeKinds = ['folder', ...Object.keys(localStores)]

/** Resolves with the variables that name it. */
export async function openStore(
  kind: StoreKind,
  folder: string,
  stops: AsyncDisposableStack,
): Promise<Settings> {
  mkdirSync(folder)
  if (kind === 'folder') return { BACKUP_DIR: folder }
  const store = await localStores[kind].start(folder, firstPort + 1_900)
  stops.defer(store.stop)
  return settingsFor('BACKUP_S3', await store.addBucket('backups'))
}
