/** `./agora after-restore`: does for a copy of your own PostgreSQL what `restore` does at its end. */
import { type DatabaseConfig, sharingGroups } from '../cluster/preflight/database-problems.ts'
import { AppError, messageOf } from '../../common/errors.ts'
import { UnusableDatabase } from '../../platform/postgres/errors.ts'
import { openSharedPostgres, type SharedPostgres } from '../../platform/postgres/shared-postgres.ts'
import { lastGroupTime, noteRestore } from '../../replication/shared-database/restored.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { gapSince } from '../backup/lost-time.ts'

const connectTimeoutMs = 20_000

/** Resolves with the gap. Throws UsageError, or AppError if PostgreSQL does not answer. */
export async function afterRestore(config: DatabaseConfig, given?: number): Promise<number> {
  const groups = sharingGroups(config)
  if (groups.length === 0 || config.databaseUrl === undefined) {
    throw new UsageError(
      'This is for the engine postgres, and needs DATABASE_URL. ./agora restore does the same for ' +
        'replicas.',
    )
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
