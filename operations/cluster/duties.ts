/**
 * Work in the background that needs the whole secret, such as backups. Of the processes on a machine
 * that have it (`up`, `start-server-group` and `office`) and whose settings ask for a duty, one does
 * it, and the others wait to take its place.
 */
import { linkSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { messageOf } from '../../common/errors.ts'
import { anySignal, pause } from '../../platform/abort.ts'
import { writeFileAtomically } from '../../platform/atomic-file.ts'
import { readOrEmpty } from '../../platform/missing-files.ts'
import { processIdentity } from '../../platform/postgres/processes.ts'
import { parsePart } from '../../platform/secrets/cluster-key.ts'
import { say } from '../../roles/cli/output.ts'
import type { Cluster } from './cluster.ts'

type DutyName = 'backups' | 'notices' | 'opening'

export type Duty = {
  readonly name: DutyName
  isWanted(cluster: Cluster): boolean
  /** Runs until `signal` is aborted, and then ends at once. `cluster` gives the present settings. */
  run(cluster: () => Cluster, signal: AbortSignal): Promise<void>
}

const POLL_MS = 2_000
const RESTART_AFTER_MS = 60_000

const lockOf = (dataDir: string, name: DutyName): string => join(dataDir, `${name}.lock`)

/** Resolves when `signal` is aborted and all duties have ended. Never rejects. */
export async function runDuties(
  duties: readonly Duty[],
  cluster: () => Cluster,
  signal: AbortSignal,
): Promise<void> {
  const { config, directory } = cluster()
  if (parsePart(config.clusterSecret) !== undefined) return
  const takeTurns = async (duty: Duty): Promise<void> => {
    for (; !signal.aborted; await pause(POLL_MS, signal)) {
      if (!duty.isWanted(cluster()) || !takeLock(directory.path, duty.name)) continue
      await doWhileWanted(duty, cluster, signal)
      removeQuietly(lockOf(directory.path, duty.name))
    }
  }
  await Promise.all(duties.map(takeTurns))
}

async function doWhileWanted(duty: Duty, cluster: () => Cluster, stop: AbortSignal): Promise<void> {
  const unwanted = new AbortController()
  const watch = setInterval(() => duty.isWanted(cluster()) || unwanted.abort(), POLL_MS)
  const signal = anySignal(stop, unwanted.signal)
  try {
    await duty.run(cluster, signal)
  } catch (error) {
    // A bug in a duty must not close the marketplace.
    if (!signal.aborted) say(`Work in the background has failed: ${messageOf(error)}`)
    await pause(RESTART_AFTER_MS, signal)
  } finally {
    clearInterval(watch)
  }
}

/** Whether a process on this machine does that duty. */
export function isOnDuty(dataDir: string, name: DutyName): boolean {
  const holder = readOrEmpty(lockOf(dataDir, name))
  return holder !== '' && holder === processIdentity(Number.parseInt(holder, 10))
}

/** The lock names its holder, and so ends with that process. */
function takeLock(dataDir: string, name: DutyName): boolean {
  const lock = lockOf(dataDir, name)
  const own = `${lock}.${process.pid}`
  try {
    if (isOnDuty(dataDir, name)) return false
    rmSync(lock, { force: true })
    writeFileAtomically(own, processIdentity(process.pid) ?? '')
    // Unlike a rename, this fails if another process was faster.
    linkSync(own, lock)
    return true
  } catch (error) {
    // A full disk must not keep the operator from hearing of it.
    return Object(error).code !== 'EEXIST'
  } finally {
    removeQuietly(own)
  }
}

function removeQuietly(path: string): void {
  try {
    rmSync(path, { force: true })
  } catch {
    // The disk fails, and the duties are what tells the operator.
  }
}
