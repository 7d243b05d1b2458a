/** Where the drill keeps its backups. */
import { mkdirSync } from 'node:fs'
import { settingsFor } from '../../../platform/s3/local-server.ts'
import { localS3Servers } from '../../../platform/s3/local-servers.ts'
import { firstPort } from '../../../platform/port-block.ts'
import type { Settings } from '../../system/faults/machines.ts'

export type RepositoryKind = 'folder' | keyof typeof localS3Servers

export const repositoryKinds = ['folder', ...Object.keys(localS3Servers)]

/** Resolves with the variables that name it. */
export async function openRepository(
  kind: RepositoryKind,
  folder: string,
  stops: AsyncDisposableStack,
): Promise<Settings> {
  mkdirSync(folder)
  if (kind === 'folder') return { BACKUP_DIR: folder }
  const server = await localS3Servers[kind].start(folder, firstPort + 1_900)
  stops.defer(server.stop)
  return settingsFor('BACKUP_S3', await server.addBucket('backups'))
}
