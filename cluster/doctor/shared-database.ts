/** Checks the PostgreSQL that is the engine of a group. */
import { messageOf } from '../../common/errors.ts'
import { readReplication } from '../../platform/postgres/primary.ts'
import type { ClusterConfig } from '../config.ts'
import { error, type Finding, ok, warning } from './finding.ts'

/** It looks for a primary until `timeoutMs` have passed. */
export async function checkSharedDatabase(
  { engines, databaseUrl }: Pick<ClusterConfig, 'engines' | 'databaseUrl'>,
  timeoutMs = 5_000,
): Promise<Finding[]> {
  if (!Object.values(engines).includes('postgres')) return []
  const name = 'database'
  if (databaseUrl === undefined) {
    return [error(name, 'DATABASE_URL is not set', 'name the PostgreSQL of the engine `postgres`')]
  }
  try {
    const signal = AbortSignal.timeout(timeoutMs)
    const { host, isSynchronous } = await readReplication(databaseUrl, signal)
    if (isSynchronous) return [ok(name, `${host} is the primary, and waits for a standby`)]
    const advice = 'let it replicate synchronously (docs/operating/own-postgresql.md)'
    return [warning(name, `${host} waits for no standby: a failover can lose writes`, advice)]
  } catch (reason) {
    return [error(name, messageOf(reason), 'start it, or correct DATABASE_URL')]
  }
}
