/**
 * The disk of a machine: an ext4 file system in a file. It can fill up, and it can lose power, and
 * with that whatever was not made durable.
 */
import { execFile, spawnSync } from 'node:child_process'
import { mkdirSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'

/** The file takes only as much room as is written. */
const sizeBytes = 4 * 2 ** 30

/** EXT4_IOC_SHUTDOWN with NOLOGFLUSH: from now on, nothing reaches the device. */
const shutDown = `import fcntl, os, struct, sys
fcntl.ioctl(os.open(sys.argv[1], os.O_RDONLY), 0x8004587D, struct.pack("I", 2))`

const run = (program: string, ...words: string[]) => promisify(execFile)(program, words)

export class Disk {
  readonly path: string
  readonly #image: string
  readonly #ballast: string
  #isMounted = false

  constructor(path: string) {
    this.path = path
    this.#image = `${path}.ext4`
    this.#ballast = join(path, 'ballast')
    mkdirSync(path)
  }

  get isMounted(): boolean {
    return this.#isMounted
  }

  /** Only while it is not mounted. */
  async format(): Promise<void> {
    rmSync(this.#image, { force: true })
    writeFileSync(this.#image, '')
    truncateSync(this.#image, sizeBytes)
    const quickly = 'lazy_itable_init=1,lazy_journal_init=1,nodiscard'
    await run('mkfs.ext4', '-q', '-m', '0', '-E', quickly, this.#image)
  }

  /** A disk that was full has room again. */
  async mount(): Promise<void> {
    await run('mount', '-o', 'loop,noinit_itable', this.#image, this.path)
    this.#isMounted = true
    this.free()
  }

  /** `stopUsers` must end all processes that have files open. It is called until they have. */
  async losePower(stopUsers: () => Promise<void>): Promise<void> {
    if (!this.#isMounted) return
    this.#isMounted = false
    await run('python3', '-c', shutDown, this.path)
    for (let triesLeft = 1_000; ; triesLeft -= 1) {
      try {
        await run('umount', this.path)
        return
      } catch (error) {
        if (triesLeft === 0) throw error
        await stopUsers()
      }
    }
  }

  fill(): void {
    // It takes what there is, and then fails.
    if (this.#isMounted) spawnSync('fallocate', ['--length', String(sizeBytes), this.#ballast])
  }

  free(): void {
    if (this.#isMounted) rmSync(this.#ballast, { force: true })
  }
}
