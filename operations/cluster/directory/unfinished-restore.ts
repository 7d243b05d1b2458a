/**
 * The mark that `./agora restore --key` keeps in a data directory until the data is whole. It keeps
 * other commands out, and tells a repeated restore which moment to go on with.
 */
import { existsSync, rmSync } from 'node:fs'
import { z } from 'zod'
import { refuseNewer } from '../../../common/newer-data.ts'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { processIdentity } from '../../../platform/postgres/processes.ts'
import { makePrivateFolder } from '../../../platform/private-folder.ts'
import { readJson, RefusedFile } from '../../../platform/text-file.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import type { ClusterDirectory } from '../directory.ts'

const version = 2

const decidedShape = z.object({
  /** Of the plain file that fills the groups. */
  fileId: z.string().optional(),
  /** See restore/horizon.ts. None: it is exactly the backup, without its changes. */
  horizon: z.record(z.string(), z.int()).optional(),
  untilMs: z.int().optional(),
  undelete: z.boolean(),
})

const markShape = z.object({
  /** The name of the backup in its bucket or folder, or the absolute path of a file. */
  backup: z.string(),
  /** Tells the backup from every other one, also after it has been copied or renamed. */
  backupId: z.string(),
  /** Null until the questions are answered. Stored data: version 1 lacks it, and has no changes. */
  decided: decidedShape.nullable().default({ undelete: false }),
  pid: z.int(),
  identity: z.string().optional(),
})

export type UnfinishedRestore = z.output<typeof markShape>

/** Undefined: there is none. Throws NewerData or RefusedFile. */
export function unfinishedRestore(directory: ClusterDirectory): UnfinishedRestore | undefined {
  const path = directory.restoreMark
  if (!existsSync(path)) return undefined
  const stored = Object(readJson(path))
  refuseNewer(path, { found: stored.version, known: version })
  const { data } = markShape.safeParse(stored)
  if (data === undefined) throw new RefusedFile(`${path} is not what a restore writes.`)
  return data
}

/** Whether the command that has written the mark still runs. */
export function isRestoring({ pid, identity }: UnfinishedRestore): boolean {
  return identity !== undefined && identity === processIdentity(pid)
}

export function markRestore(
  directory: ClusterDirectory,
  about: Pick<UnfinishedRestore, 'backup' | 'backupId' | 'decided'>,
): void {
  const mark = { version, ...about, pid: process.pid, identity: processIdentity(process.pid) }
  makePrivateFolder(directory.runningSettings)
  writeFileAtomically(directory.restoreMark, `${JSON.stringify(mark)}\n`)
}

export function unmarkRestore(directory: ClusterDirectory): void {
  rmSync(directory.restoreMark, { force: true })
}

/** Throws UsageError. */
export function refuseUnfinishedRestore(directory: ClusterDirectory): void {
  const mark = unfinishedRestore(directory)
  if (mark === undefined) return
  if (isRestoring(mark)) {
    throw new UsageError(
      `A restore is filling ${directory.path} (process ${mark.pid}). Wait until it has ended.`,
    )
  }
  throw new UsageError(`${directory.path} is half restored from ${mark.backup}, so it is not used.
  To finish the restore: repeat ./agora restore --key KEYFILE as you typed it
  To give it up:         ./agora down --purge --data-dir ${directory.path}`)
}
