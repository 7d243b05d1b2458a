/** Checks the PostgreSQL of DATABASE_URL: the engine of a group, or the database of one replica. */
import { messageOf } from '../../common/errors.ts'
import { UnusableDatabase } from '../../platform/postgres/errors.ts'
import {
  type Inspected,
  inspectOwn,
  inspectShared,
} from '../../platform/postgres/external/inspect.ts'
import { readUrl } from '../../platform/postgres/external/parameters.ts'
import { canLoseWrites } from '../../platform/postgres/external/standbys.ts'
import {
  type DatabaseConfig,
  sharingGroups,
  unusedParameters,
} from '../cluster/preflight/database-problems.ts'
import { error, type Finding, ok, warning } from '../cluster/preflight/finding.ts'

const name = 'database'
const page = 'docs/operating/own-postgresql.md'

/** It looks for a primary until `timeoutMs` have passed. */
export async function checkSharedDatabase(
  config: DatabaseConfig,
  timeoutMs = 5_000,
): Promise<Finding[]> {
  const { databaseUrl } = config
  const groups = sharingGroups(config)
  if (databaseUrl === undefined) {
    if (groups.length === 0) return []
    return [error(name, 'DATABASE_URL is not set', 'name the PostgreSQL of the engine `postgres`')]
  }
  const unused = unusedParameters(databaseUrl)
  const findings = unused === undefined ? [] : [warning(name, unused, `see ${page}`)]
  try {
    if (groups.length > 0) {
      return [...(await checkEngine(databaseUrl, config, timeoutMs)), ...findings]
    }
    return [ok(name, `${await inspectOwn(databaseUrl)} can hold one replica`), ...findings]
  } catch (reason) {
    const isUnusable = reason instanceof UnusableDatabase
    const advice = isUnusable ? `see ${page}` : 'start it, or correct DATABASE_URL'
    return [error(name, messageOf(reason), advice), ...findings]
  }
}

function checkReplication({ host, replication }: Inspected, config: DatabaseConfig): Finding {
  if (replication === 'synchronous')
    return ok(name, `${host} is the primary, and waits for a standby`)
  if (replication === 'lone') {
    const advice = `add a synchronous one, unless its storage is replicated (${page})`
    return warning(name, `${host} has no standby: it has the only copy of new writes`, advice)
  }
  const found = `${host} ${canLoseWrites.found}`
  if (!config.databaseMayLoseWrites) return error(name, found, canLoseWrites.advice)
  return warning(name, found, 'DATABASE_MAY_LOSE_WRITES=yes accepts that')
}

async function checkEngine(
  url: string,
  config: DatabaseConfig,
  timeoutMs: number,
): Promise<Finding[]> {
  const signal = AbortSignal.timeout(timeoutMs)
  const inspected = await inspectShared(url, sharingGroups(config), signal)
  const { host, hasTimeline } = inspected
  const replication = checkReplication(inspected, config)
  if (hasTimeline || readUrl(url).hosts.length === 1) return [replication]
  const found = `${host} does not tell its timeline, so a replaced primary may go unnoticed`
  const grant = 'if you can, let the user execute pg_current_wal_lsn() and pg_walfile_name()'
  return [replication, warning(name, found, grant)]
}
