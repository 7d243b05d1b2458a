/** Adds to the state of the buyer servers how many purchases each drives, and how many wait. */
import { AppError } from '../../common/errors.ts'
import { createCustomersClient } from '../../db-customers/api.ts'
import { createLogger } from '../../platform/observability/log.ts'
import type { Cluster } from '../cluster.ts'
import type { ProcessStatus } from './status.ts'

const timeoutMs = 2_000

/** The customers group knows it, so it is also shown for a server that is down. */
export async function withPurchases(
  processes: readonly ProcessStatus[],
  { config }: Cluster,
): Promise<readonly ProcessStatus[]> {
  const canTell = ({ group, replication }: ProcessStatus) =>
    group === 'customers' && replication?.writable
  if (!processes.some(canTell)) return processes
  const customers = createCustomersClient({
    members: config.customerDbs,
    secret: config.clusterSecret,
    logger: createLogger({ name: 'status', level: 'silent' }),
  })
  try {
    const deadline = { atUnixMs: Date.now() + timeoutMs }
    const { driven, ...waiting } = await customers.countOpenPurchases({ context: {} }, { deadline })
    return processes.map((process) => {
      if (process.group !== 'buyers') return process
      const drives = driven.find(({ server }) => server === process.name)?.purchases ?? 0
      return { ...process, purchases: { drives, waiting } }
    })
  } catch (error) {
    // The lines of the replicas say what is wrong.
    if (error instanceof AppError) return processes
    throw error
  } finally {
    customers.close()
  }
}
