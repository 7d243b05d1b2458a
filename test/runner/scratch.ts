/**
 * Tests make, sync and delete a thousand files for each database. In memory that costs less, and no
 * busy disk stalls them. Tests of full disks and power cuts mount file systems of their own.
 */
import { statfsSync } from 'node:fs'
import { readOrEmpty } from '../../platform/missing-files.ts'

const folder = '/dev/shm'
/** For the files and for the processes, each. */
const bytesPerWorker = 1024 ** 3

/** Undefined if this machine has none with enough room, or if programs cannot run from there. */
export function folderInMemory(workers: number): string | undefined {
  const mounts = readOrEmpty('/proc/mounts').split('\n')
  const mount = mounts.findLast((line) => line.includes(` ${folder} tmpfs rw`))
  if (mount === undefined || mount.includes('noexec')) return undefined
  const { bavail, bsize } = statfsSync(folder)
  const roomBytes = Math.min(bavail * bsize, process.availableMemory() / 2)
  return roomBytes >= workers * bytesPerWorker ? folder : undefined
}
