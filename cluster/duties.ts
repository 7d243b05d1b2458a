/**
 * Work in the background that needs the whole secret, such as backups. Of the processes on a machine
 * that have it (`up`, `start-server-group` and `office`), one does the work, and the others wait to
 * take its place.
 */
import { linkSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { messageOf } from '../common/errors.ts'
import { pause } from '../platform/abort.ts'
import { writeFileAtomically } from '../platform/atomic-file.ts'
import { readOrEmpty } from '../platform/missing-files.ts'
import { processIdentity } from '../platform/postgres/processes.ts'
import { parsePart } from '../platform/secrets/cluster-key.ts'
import { say } from '../roles/cli/output.ts'
import type { Cluster } from './cluster.ts'

/** Runs until `signal` is aborted, and then ends at once. `cluster` gives the present settings. */
export type Duty = (cluster: () => Cluster, signal: AbortSignal) => Promise<void>

const LOCK_POLL_MS = 5_000
const RESTART_AFTER_MS = 60_000

const lockIn = (dataDir: string): string => join(dataDir, 'duties.lock')

/** Resolves when `signal` is aborted and all duties have ended. Never rejects. */
export async function runDuties(
  duties: readonly Duty[],
  cluster: () => Cluster,
  signal: AbortSignal,
): Promise<void> {
  const { config, directory } = cluster()
  if (duties.length === 0 || parsePart(config.clusterSecret) !== undefined) return
  while (!signal.aborted && !takeLock(directory.path)) await pause(LOCK_POLL_MS, signal)
  const keepDoing = async (duty: Duty): Promise<void> => {
    while (!signal.aborted) {
      // A bug in a duty must not close the marketplace.
      await duty(cluster, signal).catch((error) => {
        if (!signal.aborted) say(`Work in the background has failed: ${messageOf(error)}`)
      })
      await pause(RESTART_AFTER_MS, signal)
    }
  }
  if (signal.aborted) return
  await Promise.all(duties.map(keepDoing))
  rmSync(lockIn(directory.path), { force: true })
}

/** Whether a process on this machine does the duties. */
function isOnDuty(dataDir: string): boolean {
  const holder = readOrEmpty(lockIn(dataDir))
  return holder !== '' && holder === processIdentity(Number.parseInt(holder, 10))
}

/** The lock names its holder, and so ends with that process. */
function takeLock(dataDir: string): boolean {
  const lock = lockIn(dataDir)
  const own = `${lock}.${process.pid}`
  try {
    if (isOnDuty(dataDir)) return false
    rmSync(lock, { force: true })
    writeFileAtomically(own, processIdentity(process.pid) ?? '')
    // Unlike a rename, this fails if another process was faster.
    linkSync(own, lock)
    return true
  } catch (error) {
    // A full disk must not keep the operator from hearing of it.
    return Object(error).code !== 'EEXIST'
  } finally {
    rmSync(own, { force: true })
  }
}
