/**
 * What the process on duty knows about the automatic backups, for `status` on the same machine. That
 * command must be quick, so it does not ask the repository.
 */
import { join } from 'node:path'
import { z } from 'zod'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { makePrivateFolder } from '../../../platform/private-folder.ts'
import { readJson } from '../../../platform/text-file.ts'
import { isOnDuty } from '../duties.ts'

const version = 1

const stateSchema = z.object({
  configuredMs: z.number(),
  /** These two are as in `Turn`. */
  intervalMs: z.number(),
  tookMs: z.number(),
  /** The folder of the backups would be lost together with the data. */
  isOnDataDisk: z.boolean(),
  /** What has gone wrong at the last try, in sentences. */
  problem: z.string().optional(),
  /** Why the last changes could not be sent, in sentences. */
  changesProblem: z.string().optional(),
  /** The same for the pictures of a bucket, and how many of them the repository lacks. */
  picturesProblem: z.string().optional(),
  picturesWaiting: z.number().optional(),
})

export type BackupsState = z.infer<typeof stateSchema>

/** The `changesProblem` of a process that has stopped before it could send all. */
export const unsentAtStop =
  'The last changes have not reached the store of backups. They follow at the next start. ' +
  'Until then, a restore lacks them, so keep this data.'

/** It also holds a backup until that is in the repository. */
export const workFolderIn = (dataDir: string): string => join(dataDir, 'automatic-backups')

export const backupsStatePath = (dataDir: string): string =>
  join(workFolderIn(dataDir), 'state.json')

/** Undefined: this machine takes no backups, or a later version has written the file. */
export function readBackupsState(dataDir: string): BackupsState | undefined {
  return isOnDuty(dataDir, 'backups') ? lastBackupsState(dataDir) : undefined
}

/** Also of a process that has ended. */
export function lastBackupsState(dataDir: string): BackupsState | undefined {
  try {
    return stateSchema
      .extend({ version: z.literal(version) })
      .parse(readJson(backupsStatePath(dataDir)))
  } catch {
    return undefined
  }
}

/** Never throws: on a full disk, `status` still warns of the disk, and of the backup's age. */
export function saveBackupsState(dataDir: string, state: BackupsState): void {
  try {
    makePrivateFolder(workFolderIn(dataDir))
    // Without `sendsChanges`, the `status` of 0.6.0 would warn that this process is not upgraded.
    const stored = { version, ...state, sendsChanges: true }
    writeFileAtomically(backupsStatePath(dataDir), `${JSON.stringify(stored)}\n`)
  } catch {
    // The next try writes it again.
  }
}

/** A backup, or a machine's note, that is older than this should have been followed by another. */
export function overdueAfterMs(intervalMs: number): number {
  return intervalMs + Math.min(intervalMs, 2 * 3_600_000) + 10 * 60_000
}
