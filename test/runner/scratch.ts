/**
 * Tests make, sync and delete a thousand files for each database. In memory that costs less, and no
 * busy disk stalls them. Tests of full disks and power cuts mount file systems of their own.
 */
import { statfsSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { readOrEmpty } from '../../platform/missing-files.ts'

const folder = '/dev/shm'
const bytesPerWorker = 1024 ** 3

/** Undefined if this machine has none with enough room, or if programs cannot run from there. */
export function folderInMemory(workers: number): string | undefined {
  const mounts = readOrEmpty('/proc/mounts').split('\n')
  const mount = mounts.findLast((line) => line.includes(` ${folder} `)) ?? ''
  if (!mount.includes(' tmpfs rw') || mount.includes('noexec')) return undefined
  const isForEverybody = (statSync(folder).mode & 0o007) === 0o007
  const { bavail, bsize } = statfsSync(folder)
  // The other half of the memory is for the processes.
  const roomBytes = Math.min(bavail * bsize, process.availableMemory() / 2)
  return isForEverybody && roomBytes >= workers * bytesPerWorker ? folder : undefined
}

/** For tills, which warn of a folder in memory, and for tests in which a sync must take time. */
export const folderOnDisk = (): string => (tmpdir() === folder ? '/var/tmp' : tmpdir())
