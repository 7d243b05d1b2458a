/**
 * The marketplaces that this one was restored from, whose files are still in the repository. A
 * machine cannot decrypt those, so the restore leaves their ids in the data directory. Each backup
 * repeats them in its manifest, for the next restore.
 */
import { join } from 'node:path'
import { z } from 'zod'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import { makePrivateFolder } from '../../../platform/private-folder.ts'
import { readJson } from '../../../platform/text-file.ts'
import { workFolderIn } from '../../cluster/status/backups-state.ts'
import type { StoredBackup } from './names.ts'

const version = 1

/** How far a predecessor had come in the repository when the restore ended. */
export const predecessorSchema = z.object({
  /** As in the names of its files. */
  marketplace: z.string(),
  /** The highest of its backups and pieces. */
  serial: z.int().min(0),
  /** The highest of its backups. It matters for those that have no serial. */
  takenAtMs: z.int(),
})

export type Predecessor = z.infer<typeof predecessorSchema>

const fileSchema = z.object({
  version: z.literal(version),
  predecessors: z.array(predecessorSchema),
})

const pathIn = (dataDir: string): string => join(workFolderIn(dataDir), 'predecessors.json')

/** The latest first. None if the file is missing or damaged, so that nothing is deleted. */
export function readPredecessors(dataDir: string): Predecessor[] {
  try {
    return fileSchema.parse(readJson(pathIn(dataDir))).predecessors
  } catch {
    return []
  }
}

/** Throws the error of the file system. */
export function savePredecessors(dataDir: string, predecessors: readonly Predecessor[]): void {
  makePrivateFolder(workFolderIn(dataDir))
  writeFileAtomically(pathIn(dataDir), `${JSON.stringify({ version, predecessors })}\n`)
}

/** Whether it has stored one of these backups since the restore. Then it has not been replaced. */
export function hasGoneOn(predecessor: Predecessor, backups: readonly StoredBackup[]): boolean {
  return backups.some(
    ({ marketplace, serial, takenAtMs }) =>
      marketplace === predecessor.marketplace &&
      (serial === 0 ? takenAtMs > predecessor.takenAtMs : serial > predecessor.serial),
  )
}

/** The ids of those that have not gone on, and whose files may therefore be deleted. */
export function replacedAmong(
  predecessors: readonly Predecessor[],
  backups: readonly StoredBackup[],
): string[] {
  return predecessors.filter((one) => !hasGoneOn(one, backups)).map((one) => one.marketplace)
}
