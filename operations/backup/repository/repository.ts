/** Where backups are kept: a bucket or a folder. names.ts finds the backups among its files. */
import type { Chunks } from '../checksums.ts'
import type { StoredFile } from './names.ts'

/** All methods reject with an AppError whose message names the place, and says what is wrong. */
export type BackupRepository = {
  /** For messages: `the bucket …` or `the folder …`. */
  readonly place: string
  /**
   * The files whose names begin with `prefix` (default: `agora-`) and sort after `after`, in the
   * order of their names.
   */
  list(prefix?: string, after?: string): Promise<StoredFile[]>
  read(name: string): Chunks
  /**
   * The file gets its name only when it is whole, and its checksum is compared. An error
   * of `chunks` is passed on as it is. `aboutBytes` may be off by a few percent. A file of up
   * to 5 MiB takes one request.
   */
  write(name: string, chunks: Chunks, aboutBytes: number): Promise<void>
  remove(name: string): Promise<void>
  /** Frees what unfinished writes take: those of files with such names, and forgotten ones. */
  removeUnfinished(isAbandoned: (name: string) => boolean): Promise<void>
}

/** Of backups and notes, of pieces, and of the copies of pictures. */
export const ownPrefixes: readonly string[] = ['agora-', 'changes-', 'picture-']

const FORGOTTEN_AFTER_MS = 7 * 86_400_000

/**
 * Whether nobody can still be at an unfinished write, of whichever marketplace. A machine that dies
 * during a backup leaves one, and its restored marketplace has another id.
 */
export function isForgotten(name: string, sinceMs: number): boolean {
  const isOwn = ownPrefixes.some((prefix) => name.startsWith(prefix))
  return isOwn && sinceMs < Date.now() - FORGOTTEN_AFTER_MS
}
