/**
 * `./agora after-restore`: does what `restore` does at its end, for data that other tools have put
 * back: a copy of the data directory, of your own PostgreSQL, or of both.
 */
import type { Cluster } from '../cluster/cluster.ts'
import { reachedAfterRestore } from '../cluster/directory/copy.ts'
import { isCopy, originalOf, takePlace } from '../cluster/directory/place.ts'
import { refuseUnfinishedRestore } from '../cluster/directory/unfinished-restore.ts'
import { replicaGroups } from '../cluster/plan.ts'
import { type DatabaseConfig, sharingGroups } from '../cluster/preflight/database-problems.ts'
import { AppError, messageOf } from '../../common/errors.ts'
import { UnusableDatabase } from '../../platform/postgres/errors.ts'
import { openSharedPostgres, type SharedPostgres } from '../../platform/postgres/shared-postgres.ts'
import { noteRestoredCopy } from '../../replication/replica/restored-copy.ts'
import { lastGroupTime, noteRestore } from '../../replication/shared-database/restored.ts'
import { forgetNotedTime, usedNotePath } from '../../replication/shared-database/used.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { gapSince } from '../backup/lost-time.ts'
import { confirmStopped } from './before.ts'
import { refuseRehearsal, refuseRunning } from './copied.ts'

const connectTimeoutMs = 20_000

type Options = { readonly gap?: number | undefined; readonly isConfirmed: boolean }

/** The groups carry it out at their next start. Throws UsageError or AppError. */
export async function afterRestore(cluster: Cluster, { gap, isConfirmed }: Options): Promise<void> {
  const { config, directory } = cluster
  const sharing = sharingGroups(config)
  if (sharing.length === 0 && directory.replicaFolders().length === 0 && !isCopy(directory)) {
    throw new UsageError(`${directory.path} has no data. Put it back first.`)
  }
  refuseRehearsal(directory)
  refuseUnfinishedRestore(directory)
  for (const one of [directory, originalOf(directory)]) if (one) refuseRunning(one)
  const reached = reachedAfterRestore(config)
  if (reached.length > 0 && !isConfirmed) await confirmStopped(reached)
  if (sharing.length > 0) await noteInDatabases(config, gap)
  for (const group of sharing) forgetNotedTime(usedNotePath(directory.path, group))
  for (const { name: groupName, kind } of replicaGroups(config)) {
    // On a machine without its replicas, the note would wait for a member that is added later.
    const isHere = directory.replicaFolders().some((name) => name.startsWith(`${groupName}-`))
    if (isHere && config.engines[kind] === 'replicas') {
      noteRestoredCopy({ dataDir: directory.path, groupName }, gap)
    }
  }
  if (directory.exists()) takePlace(directory)
}

/** Resolves with the gap. Throws UsageError, or AppError if PostgreSQL does not answer. */
export async function noteInDatabases(config: DatabaseConfig, given?: number): Promise<number> {
  const groups = sharingGroups(config)
  if (config.databaseUrl === undefined) {
    throw new UsageError('The engine postgres needs DATABASE_URL, and nothing was changed.')
  }
  const opened: SharedPostgres[] = []
  try {
    for (const group of groups) opened.push(await openAlone(config.databaseUrl, group))
    const times = await Promise.all(opened.map(({ writer }) => lastGroupTime(writer)))
    const known = times.filter((time) => time !== undefined)
    if (known.length === 0)
      throw new UsageError('DATABASE_URL has no marketplace. Restore it first.')
    const gap = given ?? gapSince(Math.min(...known))
    for (const { writer } of opened) await noteRestore(writer, gap)
    return gap
  } finally {
    for (const one of opened) one.close(new Error('the command is over'))
  }
}

async function openAlone(url: string, group: string): Promise<SharedPostgres> {
  const prepare = async (_: unknown, isAlone: boolean): Promise<boolean> => {
    if (isAlone) return true
    throw new UsageError(
      `The ${group} group is running, and nothing was changed. If it has started since the ` +
        'restore, stop Agora, restore again, and run this before you start it.',
    )
  }
  const signal = AbortSignal.timeout(connectTimeoutMs)
  const reads = { size: 1, settings: {} }
  try {
    return await openSharedPostgres({ url, group, runtimeName: 'restore', signal, prepare, reads })
  } catch (cause) {
    if (cause instanceof UsageError) throw cause
    if (cause instanceof UnusableDatabase) throw new UsageError(cause.message)
    throw new AppError('UNAVAILABLE', { message: messageOf(cause), cause })
  }
}
