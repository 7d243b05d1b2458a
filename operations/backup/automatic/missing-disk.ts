/**
 * Notices that the disk of BACKUP_DIR is not mounted. The folder is then an empty one on another
 * disk, where nobody would look for backups. So the data directory remembers the repository that is
 * in use, and such a folder is refused if it has lost its files or its mount.
 */
import { existsSync } from 'node:fs'
import { opendir, realpath, stat } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { makePrivateFolder } from '../../../platform/private-folder.ts'
import { readJson } from '../../../platform/text-file.ts'
import type { BackupsConfig } from '../../cluster/config/backups.ts'
import { backupsStatePath, workFolderIn } from '../../cluster/status/backups-state.ts'
import type { StoredFile } from '../repository/names.ts'
import type { BackupRepository } from '../repository/repository.ts'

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

export type RepositoryOfMachine = {
  readonly cluster: { readonly directory: { readonly path: string } }
  readonly config: Pick<BackupsConfig, 'repository'>
  readonly repository: BackupRepository
}

export class MissingDisk extends AppError {}

/** Like `repository.list()`, but rejects with MissingDisk. */
export async function listUnlessMissing(own: RepositoryOfMachine): Promise<StoredFile[]> {
  await requireDisk(own)
  const files = await own.repository.list()
  if (files.length === 0 && usedFolder(own) !== undefined) refuse(own, 'its backups are gone')
  return files
}

/** Rejects with MissingDisk. It is quick, however many files the folder has. */
export async function requireDisk(own: RepositoryOfMachine): Promise<void> {
  const { path, mountPoint } = usedFolder(own) ?? {}
  if (path === undefined) return
  if (await isAbsent(path)) refuse(own, 'it does not exist')
  if (await isEmpty(path)) refuse(own, 'its backups are gone')
  // An earlier mishap may have left backups in the folder that the disk covers.
  const isUnmounted = mountPoint !== undefined && !isWithin(await mountPointOf(path), mountPoint)
  if (isUnmounted) refuse(own, `no disk is mounted at ${mountPoint}`)
}

function usedFolder(own: RepositoryOfMachine): (Memory & { readonly path: string }) | undefined {
  const { repository } = own.config
  if (repository.kind !== 'folder') return undefined
  const memory = recall(own)
  return memory.isUsed ? { ...memory, path: repository.path } : undefined
}

function refuse({ repository }: RepositoryOfMachine, reason: string): never {
  const message =
    `Cannot use ${repository.place}: ${reason}. Mount its disk, and backups go on by themselves. ` +
    'If you have put in a new disk, make that folder on it, and run ./agora backup --now --new-disk'
  throw new MissingDisk('UNAVAILABLE', { message })
}

/**
 * Call it when the repository has files, and listUnlessMissing() or the operator has accepted it.
 */
export async function rememberAsUsed(own: RepositoryOfMachine): Promise<void> {
  const { repository } = own.config
  const mountPoint = repository.kind === 'folder' ? await mountPointOf(repository.path) : undefined
  save(own, { version, place: own.repository.place, isUsed: true, mountPoint })
}

/**
 * Call it before the first saveBackupsState(), whose file would make any repository count as used.
 */
export function beginRemembering(own: RepositoryOfMachine): void {
  save(own, recall(own))
}

const pathIn = (dataDir: string): string => join(workFolderIn(dataDir), 'store.json')

function recall({ cluster, repository: { place } }: RepositoryOfMachine): Memory {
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
function save({ cluster }: RepositoryOfMachine, memory: Memory): void {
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

/** False if it cannot be read: whoever uses it then says why. */
async function isEmpty(path: string): Promise<boolean> {
  const folder = await opendir(path).catch(() => undefined)
  return (await folder?.read().finally(() => folder.close())) === null
}

/** The highest folder above `path` that is on the same file system. */
async function mountPointOf(path: string): Promise<string> {
  let folder = await realpath(path)
  const { dev } = await stat(folder)
  while (folder !== dirname(folder) && (await stat(dirname(folder))).dev === dev) {
    folder = dirname(folder)
  }
  return folder
}
