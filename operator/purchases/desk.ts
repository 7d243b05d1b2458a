/** What the operator's commands about purchases share: both groups, and how errors are told. */
import { randomUUID } from 'node:crypto'
import type { Purchase } from '../../buyer/purchase/ports.ts'
import { purchaseOf } from '../../buyer/purchase/services.ts'
import { AppError, errorTable, isRetryable } from '../../common/errors.ts'
import type { Currency } from '../../common/money.ts'
import { type BrowsePurchasesRequest, createCustomersClient } from '../../db-customers/api.ts'
import { connectToProductGroups } from '../../db-products/api.ts'
import { createLogger } from '../../platform/observability/log.ts'
import { exitCodeOfStatus, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import type { Groups } from '../../roles/server/groups.ts'
import { type Cluster, operatorCluster } from '../../cluster/cluster.ts'

export type Desk = Groups & Currency & { readonly json: boolean; readonly cluster: Cluster }

const timeoutMs = 10_000

/** The options of a call to a group. */
export const soon = () => ({ deadline: { atUnixMs: Date.now() + timeoutMs } })

export const newWrite = () => ({ requestId: randomUUID(), fingerprint: '', keepForADay: false })

/** Resolves with the exit code. */
export async function withDesk(
  { dataDir, json = false }: { readonly dataDir?: string; readonly json?: boolean },
  work: (desk: Desk) => Promise<void>,
): Promise<number> {
  const cluster = operatorCluster(dataDir)
  const { config } = cluster
  const logger = createLogger({ name: 'operator', level: 'silent' })
  const shared = { secret: config.clusterSecret, logger }
  const customers = createCustomersClient({ members: config.customerDbs, ...shared })
  const products = connectToProductGroups({ groups: config.productGroups, ...shared })
  try {
    const { currency, currencyDecimals } = config
    await work({ customers, products: products.all, json, cluster, currency, currencyDecimals })
    return exitCodes.ok
  } catch (error) {
    if (error instanceof UsageError) {
      say(error.message)
      return exitCodes.usage
    }
    if (!(error instanceof AppError || error instanceof ApiProblem)) throw error
    say(error.message)
    if (error instanceof ApiProblem) return exitCodeOfStatus(error.status)
    if (!error.definite) say('It may still take effect, so look before you repeat it.')
    if (isRetryable(error)) say('Check the cluster: ./agora status')
    return exitCodeOfStatus(errorTable[error.code].http)
  } finally {
    customers.close()
    products.close()
  }
}

/** At most `limit` purchases of all buyers. */
export async function* browse(
  { customers }: Desk,
  which: NonNullable<BrowsePurchasesRequest['which']>,
  limit: number,
): AsyncGenerator<Purchase> {
  for (let cursor = '', left = limit; left > 0; ) {
    const asked = { context: {}, which, cursor, limit: Math.min(left, 100) }
    const { purchases, nextCursor } = await customers.browsePurchases(asked, soon())
    yield* purchases.map(purchaseOf)
    left = nextCursor === '' ? 0 : left - purchases.length
    cursor = nextCursor
  }
}
