/** The state of all processes with their warnings, as `./agora status` shows it. */
import type { Deadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { type HostPort, parseHostPort } from '../../../common/host-port.ts'
import { lostTotalText } from '../../../common/lost-payments.ts'
import { productGroupName } from '../../../common/product-groups.ts'
import { createCustomersClient, type CustomersClient } from '../../../db-customers/api.ts'
import { createProductsClient } from '../../../db-products/api.ts'
import { countLost } from '../../../office/work/money/lost/records.ts'
import { closing, closingAll } from '../../../platform/closing.ts'
import type { Cluster } from '../cluster.ts'
import { silentLogger } from '../operator.ts'
import { serviceOf } from '../plan.ts'
import { staleSettings } from '../settings/stale.ts'
import { withMisfits } from './misfits.ts'
import { withOtherGroups } from './other-group.ts'
import { type ProcessStatus, readStatus, type Warning } from './status.ts'
import { situationOf, withStaleSettings, withWarnings } from './warnings.ts'

const timeoutMs = 2_000

export const lostPaymentsAdvice = 'keep or refund each: ./agora lost-payments'

/** `seen`: what readStatus() has just returned. */
export async function warnedStatus(
  cluster: Cluster,
  seen?: readonly ProcessStatus[],
): Promise<ProcessStatus[]> {
  const processes = await withPurchases(seen ?? (await readStatus(cluster)), cluster)
  const warned = await withOtherGroups(withWarnings(processes, situationOf(cluster)), cluster)
  const all = await withMisfits(await withLostPayments(warned, cluster), cluster)
  return withStaleSettings(all, staleSettings(cluster.directory))
}

/**
 * Adds to each buyer server how many purchases it drives, and how many wait. The customers group
 * knows it, so it is also shown for a server that is down.
 */
export async function withPurchases(
  processes: readonly ProcessStatus[],
  { config }: Cluster,
): Promise<readonly ProcessStatus[]> {
  // The lists of this machine may be out of date.
  const ableIn = (group: string): HostPort[] =>
    processes
      .filter((one) => serviceOf(one) === group && one.replication?.writable)
      .flatMap(({ address }) => parseHostPort(address) ?? [])
  if (ableIn('customers').length === 0) return processes
  const shared = { secret: config.clusterSecret, logger: silentLogger() }
  const customers = createCustomersClient({ members: ableIn('customers'), ...shared })
  const products = config.productGroups
    .map((_, place) => ableIn(productGroupName(place + 1)))
    .filter((members) => members.length > 0)
    .map((members) => createProductsClient({ members, ...shared }))
  using _clients = closingAll([customers, ...products])
  try {
    const deadline = { atUnixMs: Date.now() + timeoutMs }
    const { driven, ...open } = await customers.countOpenPurchases({ context: {} }, { deadline })
    const due = await Promise.all(products.map((group) => countDue(group, customers, deadline)))
    const waiting = { ...open, refunds: due.reduce((sum, count) => sum + count, open.refunds) }
    return processes.map((process) => {
      if (process.group !== 'buyers') return process
      const drives = driven.find(({ server }) => server === process.name)?.purchases ?? 0
      return { ...process, purchases: { drives, waiting } }
    })
  } catch (error) {
    // The lines of the replicas say what is wrong.
    if (error instanceof AppError) return processes
    throw error
  }
}

/** The refunds of orders that no buyer server has opened yet, up to 100. */
async function countDue(
  group: ReturnType<typeof createProductsClient>,
  customers: CustomersClient,
  deadline: Deadline,
): Promise<number> {
  const context = { local: true }
  const isUnknown = ({ id: refundId }: { readonly id: string }): Promise<boolean> =>
    customers.getRefund({ context, refundId }, { deadline }).then(
      () => false,
      (error: unknown) => error instanceof AppError && error.code === 'REFUND_NOT_FOUND',
    )
  try {
    const { refunds } = await group.listOrdersToRefund({ context, limit: 100 }, { deadline })
    return (await Promise.all(refunds.map(isUnknown))).filter(Boolean).length
  } catch (error) {
    if (error instanceof AppError) return 0
    throw error
  }
}

/**
 * Warns of the lost payments that wait for the operator, with their count and their sum. Call it
 * after withWarnings(). The warning is with the customers group, which has the list.
 */
async function withLostPayments(
  processes: readonly ProcessStatus[],
  { config }: Cluster,
): Promise<readonly ProcessStatus[]> {
  const able = processes.filter((one) => one.group === 'customers' && one.replication?.writable)
  if (able.length === 0) return processes
  const members = able.flatMap(({ address }) => parseHostPort(address) ?? [])
  using customers = closing(
    createCustomersClient({ members, secret: config.clusterSecret, logger: silentLogger() }),
  )
  try {
    const withDeadline = () => ({ deadline: { atUnixMs: Date.now() + timeoutMs } })
    const { count, amount } = await countLost({ office: { customers }, withDeadline })
    if (count === 0) return processes
    const total = { count, amount: { amount, currency: config.currency } }
    const found = lostTotalText(total, config.currencyDecimals)
    const warning: Warning = { kind: 'payments', found, advice: lostPaymentsAdvice }
    return processes.map((one) =>
      able.includes(one) ? { ...one, warnings: [...(one.warnings ?? []), warning] } : one,
    )
  } catch (error) {
    // The lines of the replicas say what is wrong.
    if (error instanceof AppError) return processes
    throw error
  }
}
