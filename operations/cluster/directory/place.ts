/**
 * Tells a data directory from its copies (decision 0080). Each start writes a new file, and into it
 * the file's own inode, time of birth and machine. A copy gets the text, but is another file.
 */
import { createHash } from 'node:crypto'
import { existsSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { z } from 'zod'
import { jsonIn } from '../../../common/json.ts'
import { refuseNewer } from '../../../common/newer-data.ts'
import { readOrEmpty } from '../../../platform/missing-files.ts'
import { makePrivateFolder } from '../../../platform/private-folder.ts'
import { ClusterDirectory } from '../directory.ts'

const version = 1

const markShape = z.object({
  /** Where the marketplace itself has last been started. */
  path: z.string(),
  /** See fingerprintOf(). Empty: this directory is known to be a copy. */
  fingerprint: z.string(),
})

type Mark = z.output<typeof markShape>

const markPath = ({ runningSettings }: ClusterDirectory): string =>
  join(runningSettings, 'place.json')

/** It leaves out the device, whose number can change at a boot. */
function fingerprintOf(file: string): string {
  const { ino, birthtimeNs } = statSync(file, { bigint: true })
  const machine = readOrEmpty('/etc/machine-id').trim()
  return createHash('sha256').update(`${machine} ${ino} ${birthtimeNs}`).digest('hex').slice(0, 32)
}

/** Undefined: there is none that this user can read. Throws NewerData. */
function readMark(directory: ClusterDirectory): Mark | undefined {
  const path = markPath(directory)
  const text = readOrEmpty(path)
  if (text === '') return undefined
  const stored = Object(jsonIn(text))
  refuseNewer(path, { found: stored.version ?? version, known: version })
  // A damaged mark proves nothing.
  return markShape.safeParse(stored).data ?? { path: directory.path, fingerprint: '' }
}

function isSameFolder(one: ClusterDirectory, other: ClusterDirectory): boolean {
  if (!existsSync(one.path) || !existsSync(other.path)) return false
  const [first, second] = [one, other].map(({ path }) => statSync(path, { bigint: true }))
  return first?.dev === second?.dev && first?.ino === second?.ino
}

/** Stored data: a directory of 0.5.0 has no mark, but the record of its last start names the path. */
function lastPlace(directory: ClusterDirectory): ClusterDirectory {
  const path = readMark(directory)?.path ?? directory.recordedEnvironment().DATA_DIR
  return path ? new ClusterDirectory(path) : directory
}

/** The directory of which this one is a copy, if that is still there. */
export function originalOf(directory: ClusterDirectory): ClusterDirectory | undefined {
  const last = lastPlace(directory)
  if (!last.exists() || isSameFolder(last, directory)) return undefined
  // Another marketplace may have been made at the old path.
  return last.isPrivate() || last.readSecret() !== directory.readSecret() ? undefined : last
}

/** True also after a move to another disk or machine, but not after a rename. Throws NewerData. */
export function isCopy(directory: ClusterDirectory): boolean {
  const mark = readMark(directory)
  if (mark === undefined) {
    const last = lastPlace(directory)
    return last.path !== directory.path && !isSameFolder(last, directory)
  }
  if (mark.fingerprint !== fingerprintOf(markPath(directory))) {
    // Another group of this machine may have started, and replaced the mark, since it was read.
    return readMark(directory)?.fingerprint === mark.fingerprint || isCopy(directory)
  }
  // A snapshot of a file system keeps inodes and times.
  return originalOf(directory) !== undefined
}

/** Whether no process has started or stopped in one of the two since they were the same. */
export function areAlike(one: ClusterDirectory, other: ClusterDirectory): boolean {
  const recordsOf = (directory: ClusterDirectory): string =>
    JSON.stringify(directory.parts().map((part) => part.readRecord()))
  return recordsOf(one) === recordsOf(other)
}

function writeMark(directory: ClusterDirectory, markFor: (file: string) => Mark): void {
  const draft = `${markPath(directory)}.${process.pid}.json`
  makePrivateFolder(directory.runningSettings)
  try {
    writeFileSync(draft, '', { mode: 0o600 })
    writeFileSync(draft, `${JSON.stringify({ version, ...markFor(draft) })}\n`, { flush: true })
    renameSync(draft, markPath(directory))
  } finally {
    rmSync(draft, { force: true })
  }
}

function markAsOriginal(directory: ClusterDirectory): void {
  writeMark(directory, (file) => ({ path: directory.path, fingerprint: fingerprintOf(file) }))
}

function markAsCopy(directory: ClusterDirectory, of: ClusterDirectory): void {
  writeMark(directory, () => ({ path: of.path, fingerprint: '' }))
}

/** From now on the marketplace is here, and the directory that it has come from is a copy. */
export function takePlace(directory: ClusterDirectory): void {
  const original = originalOf(directory)
  try {
    if (original !== undefined) markAsCopy(original, directory)
  } catch {
    // Its disk may be read-only or failing, which is why the data has left it.
  }
  markAsOriginal(directory)
}

/**
 * For each start. With a new mark, an earlier copy is also noticed if it is copied back over these
 * files. A copy stays a copy. Throws NewerData.
 */
export function renewPlace(directory: ClusterDirectory): void {
  const original = isCopy(directory) ? lastPlace(directory) : undefined
  try {
    if (original === undefined) markAsOriginal(directory)
    else markAsCopy(directory, original)
  } catch {
    // A full disk must not prevent the start. The earlier mark still holds.
  }
}
