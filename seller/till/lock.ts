/**
 * A lock between the processes of one machine, for work that takes a millisecond. It is a symbolic
 * link that names its holder. So it appears in one step, and is taken over at once if the holder
 * has died. Lock libraries wait for seconds before they believe that.
 */
import { createHash } from 'node:crypto'
import { readlinkSync, symlinkSync, unlinkSync } from 'node:fs'
import { AppError } from '../../common/errors.ts'
import { processIdentity } from '../../platform/postgres/processes.ts'

const PATIENCE_MS = 10_000
const self = processIdentity(process.pid) ?? String(process.pid)
const sleeper = new Int32Array(new SharedArrayBuffer(4))

/** Blocks this process until it has the lock. UNAVAILABLE if another one keeps it. */
export function withLock<T>(path: string, work: () => T): T {
  const giveUpAtMs = performance.now() + PATIENCE_MS
  while (!tryToTake(path)) {
    const holder = holderOf(path)
    if (holder === undefined) continue
    const pid = Number.parseInt(holder, 10)
    if (!(pid > 0) || processIdentity(pid) !== holder) takeFrom(holder, path)
    else if (performance.now() < giveUpAtMs) Atomics.wait(sleeper, 0, 0, 1)
    else {
      const message = `Process ${pid} is using this till, and does not go on. Resume it or end it`
      throw new AppError('UNAVAILABLE', { message })
    }
  }
  try {
    return work()
  } finally {
    unlinkSync(path)
  }
}

/** Under a second lock, or two could find the holder dead and remove each other's lock. */
function takeFrom(holder: string, path: string): void {
  withLock(`${path}.${createHash('sha256').update(holder).digest('hex').slice(0, 8)}`, () => {
    if (holderOf(path) === holder) unlinkSync(path)
  })
}

function tryToTake(path: string): boolean {
  try {
    symlinkSync(self, path)
    return true
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error
    return false
  }
}

/** Undefined: it is free again. */
function holderOf(path: string): string | undefined {
  try {
    return readlinkSync(path)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ENOENT') throw error
    return undefined
  }
}
