/** Where backups are kept: a bucket or a folder. names.ts finds the backups among its files. */
import type { Chunks } from '../checksums.ts'
import type { StoredFile } from './names.ts'

/** All methods reject with an AppError whose message names the place, and says what is wrong. */
export type BackupStore = {
  /** For messages: `the bucket …` or `the folder …`. */
  readonly place: string
  /**
   * The files whose names begin with `prefix` (default: `agora-`) and sort after `after`, in the
   * order of their names.
   */
  list(prefix?: string, after?: string): Promise<StoredFile[]>
  read(name: string): Chunks
  /**
   * The file gets its name only when it is whole, and the stored checksum is then compared. An error
   * of `chunks` is passed on as it is. `aboutBytes` may be off by a few percent. A file of up
   * to 5 MiB takes one request.
   */
  write(name: string, chunks: Chunks, aboutBytes: number): Promise<void>
  remove(name: string): Promise<void>
  /** Frees what the unfinished writes of files with such names take. */
  removeUnfinished(isAbandoned: (name: string) => boolean): Promise<void>
}
