/** Refuses a start with a DATABASE_URL on which the replicas would fail, or could lose writes. */
import { messageOf } from '../../../common/errors.ts'
import { productGroupName } from '../../../common/product-groups.ts'
import { UnusableDatabase } from '../../../platform/postgres/errors.ts'
import { inspectOwn, inspectShared } from '../../../platform/postgres/external/inspect.ts'
import { readUrl } from '../../../platform/postgres/external/parameters.ts'
import { refusalOfLoss } from '../../../platform/postgres/external/standbys.ts'
import { waitFor } from '../../../platform/postgres/processes.ts'
import { say } from '../../../roles/cli/output.ts'
import type { ClusterConfig } from '../config.ts'

export type DatabaseConfig = Pick<ClusterConfig, 'engines' | 'databaseUrl' | 'productGroups'> &
  Partial<Pick<ClusterConfig, 'databaseMayLoseWrites'>>

/** The names of the groups that have the engine `postgres`. */
export function sharingGroups({ engines, productGroups }: DatabaseConfig): string[] {
  const products = productGroups.map((_, place) => productGroupName(place + 1))
  return [
    ...(engines.customers === 'postgres' ? ['customers'] : []),
    ...(engines.products === 'postgres' ? products : []),
  ]
}

/** A sentence that names them. Undefined if there are none. */
export function unusedParameters(url: string): string | undefined {
  const { unused } = readUrl(url)
  if (unused.length === 0) return undefined
  return `These parameters of DATABASE_URL have no effect: ${unused.join(', ')}`
}

const timeoutMs = 5_000
/** After a failover, a manager needs a moment to make a standby synchronous. Patroni looks every 10 s. */
const synchronousWithinMs = 15_000

/**
 * Without `mustAnswer`, a server that does not answer is no reason to refuse: it may be starting,
 * or failing over.
 */
export async function databaseProblems(
  config: DatabaseConfig,
  { mustAnswer = false, patienceMs = synchronousWithinMs } = {},
): Promise<string[]> {
  const { databaseUrl } = config
  if (databaseUrl === undefined) return []
  const unused = unusedParameters(databaseUrl)
  if (unused !== undefined) say(unused)
  const groups = sharingGroups(config)
  const isSafe = async (): Promise<boolean> => {
    const { replication } = await inspectShared(databaseUrl, groups, AbortSignal.timeout(timeoutMs))
    return replication !== 'asynchronous' || config.databaseMayLoseWrites === true
  }
  try {
    if (groups.length === 0) await inspectOwn(databaseUrl)
    else if (!(await waitFor(isSafe, { timeoutMs: patienceMs, pollMs: 1_000 })))
      return [refusalOfLoss]
  } catch (error) {
    if (error instanceof UnusableDatabase) return [`PostgreSQL cannot be used. ${error.message}`]
    if (mustAnswer) return [`DATABASE_URL does not work: ${messageOf(error)}`]
    say(`PostgreSQL does not answer yet: ${messageOf(error)}`)
  }
  return []
}
