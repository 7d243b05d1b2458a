/**
 * The mock payment service runs only once, and moves no money. So a marketplace that has real sales
 * is backed up also while the mock is down.
 */
import { AppError } from '../../common/errors.ts'
import { createProductsClient, eachGroup } from '../../db-products/api.ts'
import { connectToLedger } from '../../payment-soap/ledger-client.ts'
import { closing, closingAll } from '../../platform/closing.ts'
import { within } from '../../roles/parts/parts.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { asOperator } from '../cluster/operator.ts'
import { replicaGroups } from '../cluster/plan.ts'

const timeoutMs = 10_000

/** Whether `error` is the silence of the mock, and the marketplace can do without its ledger. */
export async function canDoWithoutMock({ config }: Cluster, error: unknown): Promise<boolean> {
  if (!(error instanceof AppError && error.code === 'PAYMENT_UNAVAILABLE')) return false
  const [, ...groups] = replicaGroups(config).map(({ members }) => members)
  using products = closingAll(
    eachGroup({ groups, ...asOperator(config) }).map(createProductsClient),
  )
  const deadline = within(timeoutMs)
  const sums = await Promise.allSettled(
    products.map((group) => group.getLedgerSums({ context: {} }, { deadline })),
  )
  return sums.some((one) => one.status === 'fulfilled' && one.value.isLive)
}

/** Asks the mock, for a backup that has no place in a repository. */
export async function mustLeaveOutLedger(cluster: Cluster): Promise<boolean> {
  using ledger = closing(connectToLedger(cluster.config))
  try {
    await ledger.read(within(timeoutMs))
    return false
  } catch (error) {
    return await canDoWithoutMock(cluster, error)
  }
}
