/** Refuses a start with a DATABASE_URL on which the replicas would fail again and again. */
import { messageOf } from '../../../common/errors.ts'
import { productGroupName } from '../../../common/product-groups.ts'
import { UnusableDatabase } from '../../../platform/postgres/errors.ts'
import { inspectOwn, inspectShared } from '../../../platform/postgres/external/inspect.ts'
import { readUrl } from '../../../platform/postgres/external/parameters.ts'
import { say } from '../../../roles/cli/output.ts'
import type { ClusterConfig } from '../config.ts'

export type DatabaseConfig = Pick<ClusterConfig, 'engines' | 'databaseUrl' | 'productGroups'>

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

/**
 * Without `mustAnswer`, a server that does not answer is no reason to refuse: it may be starting,
 * or failing over.
 */
export async function databaseProblems(
  config: DatabaseConfig,
  { mustAnswer = false } = {},
): Promise<string[]> {
  const { databaseUrl } = config
  if (databaseUrl === undefined) return []
  const unused = unusedParameters(databaseUrl)
  if (unused !== undefined) say(unused)
  const groups = sharingGroups(config)
  try {
    if (groups.length === 0) await inspectOwn(databaseUrl)
    else await inspectShared(databaseUrl, groups, AbortSignal.timeout(timeoutMs))
  } catch (error) {
    if (error instanceof UnusableDatabase) return [`PostgreSQL cannot be used. ${error.message}`]
    if (mustAnswer) return [`DATABASE_URL does not work: ${messageOf(error)}`]
    say(`PostgreSQL does not answer yet: ${messageOf(error)}`)
  }
  return []
}
