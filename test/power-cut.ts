/** A disk whose power fails: an ext4 file system in a file, which only root can mount. */
import { spawnSync } from 'node:child_process'
import { copyFileSync, mkdirSync, mkdtempSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { TestContext } from 'vitest'

export type FailingDisk = {
  readonly path: string
  /** Returns where the disk is mounted as a power cut at this moment would leave it. */
  cutPower(): string
  unmount(): void
}

const sizeBytes = 64 * 2 ** 20

/** A disk until the end of the test, which is skipped where none can be mounted. */
export function failingDiskFor({ skip, onTestFinished }: TestContext): FailingDisk {
  const disk = mountFailingDisk()
  if (disk === undefined) return skip('needs root and a loop device')
  onTestFinished(disk.unmount)
  return disk
}

/** Undefined where this process cannot mount one. */
export function mountFailingDisk(): FailingDisk | undefined {
  const root = mkdtempSync(join(tmpdir(), 'agora-power-'))
  const image = join(root, 'image')
  const mounted: string[] = []
  const mount = (file: string): string | undefined => {
    const path = `${file}.mounted`
    mkdirSync(path)
    if (spawnSync('mount', ['-o', 'loop', file, path]).status !== 0) return undefined
    mounted.push(path)
    return path
  }
  const unmount = (): void => {
    for (const path of mounted) spawnSync('umount', ['-l', path])
    rmSync(root, { recursive: true })
  }
  writeFileSync(image, '')
  truncateSync(image, sizeBytes)
  const isFormatted = spawnSync('mkfs.ext4', ['-q', image]).status === 0
  const path = isFormatted ? mount(image) : undefined
  if (path === undefined) {
    unmount()
    return undefined
  }
  const cutPower = (): string => {
    // Makes the names of all files durable, as any program does that writes to the same disk. What
    // is in the files need not be.
    writeFileSync(join(path, 'other'), '', { flush: true })
    const after = `${image}.after`
    copyFileSync(image, after)
    const found = mount(after)
    if (found === undefined) throw new Error('the disk cannot be mounted after the power cut')
    return found
  }
  return { path, cutPower, unmount }
}
