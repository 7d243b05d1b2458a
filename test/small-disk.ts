/**
 * A small disk for tests that fill it: a tmpfs, which only root can mount. Without root, the test
 * file runs again in a namespace where it may mount one.
 */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  chmodSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  realpathSync,
  rmSync,
  statfsSync,
  writeFileSync,
} from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, it } from 'vitest'
import { need, needs } from '../platform/testing/needs.ts'

export type SmallDisk = {
  readonly path: string
  /** Fills the disk until only so much room is left. */
  fill(leaveKb: number): void
  /** Frees that room again. */
  free(): void
  /** Deletes everything on the disk. */
  clear(): void
  unmount(): void
}

const sizeMb = 192
const rootMode = 0o711
/** This variable is set in the namespace: where the disk is mounted. */
const mountedAt = 'AGORA_TEST_SMALL_DISK'

/** Undefined where this process cannot mount one; see testInNamespace. */
export function mountSmallDisk(): SmallDisk | undefined {
  const given = process.env[mountedAt]
  if (given !== undefined) return smallDisk(given, () => undefined)
  if (process.getuid?.() !== 0) return undefined
  const root = newRoot()
  const path = join(root, 'disk')
  mkdirSync(path)
  const mount = spawnSync('mount', ['-t', 'tmpfs', '-o', `size=${sizeMb}m,mode=755`, 'tmpfs', path])
  if (mount.status !== 0) {
    rmSync(root, { recursive: true })
    return undefined
  }
  return smallDisk(path, () => {
    // Lazily, because a process may still have a file open.
    spawnSync('umount', ['-l', path])
    rmSync(root, { recursive: true })
  })
}

/** PostgreSQL runs as another user and must be able to enter. */
function newRoot(): string {
  const root = mkdtempSync(join(realpathSync(tmpdir()), 'agora-disk-'))
  chmodSync(root, rootMode)
  return root
}

function smallDisk(path: string, unmount: () => void): SmallDisk {
  const ballast = join(path, 'ballast')
  return {
    path,
    fill: (leaveKb) => {
      rmSync(ballast, { force: true })
      const { bavail, bsize } = statfsSync(path)
      const sizeBytes = Math.floor((bavail * bsize - leaveKb * 1024) / bsize) * bsize
      writeFileSync(ballast, Buffer.alloc(Math.max(0, sizeBytes)))
    },
    free: () => rmSync(ballast, { force: true }),
    clear: () => {
      for (const name of readdirSync(path)) rmSync(join(path, name), { recursive: true })
    },
    unmount,
  }
}

/** Adds a test that runs the whole file again in a namespace, if there is no disk here. */
export function testInNamespace(disk: SmallDisk | undefined, project: string, file: string): void {
  if (disk !== undefined) return
  // The mount covers this folder only in the namespace.
  const isPossible = spawnSync('unshare', inNamespace(tmpdir(), ['true'])).status === 0
  const needed = needs(need('root or user namespaces', isPossible))
  it('the same in a namespace with a small disk', needed, async ({ onTestFinished }) => {
    const path = newRoot()
    onTestFinished(() => rmSync(path, { recursive: true, force: true }))
    const vitest = [process.execPath, 'node_modules/vitest/vitest.mjs', 'run', '--project', project]
    const child = spawn('unshare', inNamespace(path, [...vitest, file]), {
      env: { ...process.env, [mountedAt]: path },
      stdio: ['ignore', 'pipe', 'pipe'],
    })
    const [stdout, stderr] = [text(child.stdout), text(child.stderr)]
    const [exitCode] = await once(child, 'close')
    expect(exitCode, (await stdout) + (await stderr)).toBe(0)
  })
}

/**
 * The arguments of unshare(1) that run `command` with a small disk at `path`. The root of a first
 * namespace mounts it; a second namespace inside has the present user again.
 */
function inNamespace(path: string, command: readonly string[]): string[] {
  const [uid, gid] = [process.getuid?.() ?? -1, process.getgid?.() ?? -1]
  const mount = `mount -t tmpfs -o size=${sizeMb}m,mode=755 tmpfs "$0"`
  const again = `exec unshare -U --map-user=${uid} --map-group=${gid} "$@"`
  return ['-rm', 'sh', '-c', `${mount} && ${again}`, path, ...command]
}
