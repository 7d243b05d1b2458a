/**
 * The log of a process, which holds the file open for as long as it runs. So a long log is copied
 * and emptied, not renamed. The file has a second name, by which it is found if it was deleted.
 */
import {
  copyFileSync,
  existsSync,
  linkSync,
  openSync,
  renameSync,
  rmSync,
  statSync,
  truncateSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { postgresLogPath } from '../../../platform/postgres/embedded/postmaster.ts'
import { makePrivateFolder } from '../../../platform/private-folder.ts'
import type { ClusterDirectory } from '../directory.ts'

const logMaxBytes = 8 * 1024 * 1024
/** How many are kept of each log. */
const olderParts = 4

/** Returns a file descriptor for the output of a process. */
export function openLog(directory: ClusterDirectory, name: string): number {
  const path = directory.logPath(name)
  const second = directory.openLogPath(name)
  const log = openSync(path, 'a', 0o640)
  try {
    rmSync(second, { force: true })
    linkSync(path, second)
  } catch {
    // Not every file system has second names. Then a deleted log returns when the process restarts.
  }
  return log
}

/**
 * Keeps the log of a process short, and that of its PostgreSQL. Call it again and again. Only lines
 * that are written at the same moment can get lost.
 */
export function tendLogs(directory: ClusterDirectory, name: string): void {
  const path = directory.logPath(name)
  if (existsSync(path)) rotate(path)
  else restore(path, directory.openLogPath(name))
  rotate(postgresLogPath({ dataDir: join(directory.path, name) }))
}

/** Moves a long log to NAME.log.1, that one to NAME.log.2, and so on. */
function rotate(path: string): void {
  const size = statSync(path, { throwIfNoEntry: false })?.size ?? 0
  if (size < logMaxBytes) return
  for (let age = olderParts; age > 1; age -= 1) {
    const younger = `${path}.${age - 1}`
    if (existsSync(younger)) renameSync(younger, `${path}.${age}`)
  }
  const latest = `${path}.1`
  try {
    copyFileSync(path, latest)
  } catch {
    // A full disk needs the room more than old lines.
    rmSync(latest, { force: true })
  }
  truncateSync(path)
}

/** Frees the space of a deleted log, and lets it begin again. */
function restore(path: string, second: string): void {
  // If there is a third name, the log was moved, and somebody wants to keep it.
  if (statSync(second, { throwIfNoEntry: false })?.nlink !== 1) return
  truncateSync(second)
  makePrivateFolder(dirname(path))
  linkSync(second, path)
}
