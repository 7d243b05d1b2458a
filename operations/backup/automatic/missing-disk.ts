/**
 * Notices that the disk of BACKUP_DIR is not mounted. The folder is then an empty one on another
 * disk, where nobody would look for backups. So the data directory remembers the store that is in
 * use, and such a folder is refused if it has lost its files or its mount.
 */
import { existsSync } from 'node:fs'
import { realpath, stat } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { makePrivateFolder } from '../../../platform/private-folder.ts'
import { readJson } from '../../../platform/text-file.ts'
import type { BackupsConfig } from '../../cluster/config/backups.ts'
import { backupsStatePath, workFolderIn } from '../../cluster/status/backups-state.ts'
import type { StoredFile } from '../store/names.ts'
import type { BackupStore } from '../store/store.ts'

const version = 1

const memorySchema = z.object({
  version: z.literal(version),
  place: z.string(),
  /** It has had a backup, or the note of this machine. */
  isUsed: z.boolean(),
  /** Where the disk of a folder was mounted then. */
  mountPoint: z.string().optional(),
})

type Memory = z.infer<typeof memorySchema>

export type StoreOfMachine = {
  readonly cluster: { readonly directory: { readonly path: string } }
  readonly config: Pick<BackupsConfig, 'store'>
  readonly store: BackupStore
}

export class MissingDisk extends AppError {}

/** Like `store.list()`, but rejects with MissingDisk. */
export async function listUnlessMissing(own: StoreOfMachine): Promise<StoredFile[]> {
  const { config, store } = own
  const { isUsed, mountPoint } = recall(own)
  if (config.store.kind !== 'folder' || !isUsed) return await store.list()
  const refuse = (reason: string): never => {
    const message =
      `Cannot use ${store.place}: ${reason}. Mount its disk, and backups go on by themselves. ` +
      'If you have put in a new disk, make that folder on it, and run ./agora backup --now --new-disk'
    throw new MissingDisk('UNAVAILABLE', { message })
  }
  const { path } = config.store
  if (await isAbsent(path)) refuse('it does not exist')
  const files = await store.list()
  if (files.length === 0) refuse('its backups are gone')
  // An earlier mishap may have left backups in the folder that the disk covers.
  const isUnmounted = mountPoint !== undefined && !isWithin(await mountPointOf(path), mountPoint)
  if (isUnmounted) refuse(`no disk is mounted at ${mountPoint}`)
  return files
}

/** Call it when the store has files, and listUnlessMissing() or the operator has accepted it. */
export async function rememberAsUsed(own: StoreOfMachine): Promise<void> {
  const { store } = own.config
  const mountPoint = store.kind === 'folder' ? await mountPointOf(store.path) : undefined
  save(own, { version, place: own.store.place, isUsed: true, mountPoint })
}

/** Call it before the first saveBackupsState(), whose file would make any store count as used. */
export function beginRemembering(own: StoreOfMachine): void {
  save(own, recall(own))
}

const pathIn = (dataDir: string): string => join(workFolderIn(dataDir), 'store.json')

function recall({ cluster, store: { place } }: StoreOfMachine): Memory {
  const dataDir = cluster.directory.path
  try {
    const memory = memorySchema.parse(readJson(pathIn(dataDir)))
    return memory.place === place ? memory : { version, place, isUsed: false }
  } catch {
    // A data directory of 0.5.0 has only the other file, if its machine has taken backups.
    return { version, place, isUsed: existsSync(backupsStatePath(dataDir)) }
  }
}

/** Never throws, because a full disk has its own warning. */
function save({ cluster }: StoreOfMachine, memory: Memory): void {
  const dataDir = cluster.directory.path
  try {
    makePrivateFolder(workFolderIn(dataDir))
    writeFileAtomically(pathIn(dataDir), `${JSON.stringify(memory)}\n`)
  } catch {
    // The next backup writes it again.
  }
}

const isWithin = (path: string, folder: string): boolean => !relative(folder, path).startsWith('..')

const isAbsent = (path: string): Promise<boolean> =>
  stat(path).then(
    () => false,
    ({ code }) => code === 'ENOENT',
  )

/** The highest folder above `path` that is on the same file system. */
async function mountPointOf(path: string): Promise<string> {
  let folder = await realpath(path)
  const { dev } = await stat(folder)
  while (folder !== dirname(folder) && (await stat(dirname(folder))).dev === dev) {
    folder = dirname(folder)
  }
  return folder
}
