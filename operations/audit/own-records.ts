/** Opens what Stripe has on record about this marketplace, without others that have its name. */
import { lineageIn } from '../../purchases/payments/lineage.ts'
import { createCustomersClient, type CustomersClient } from '../../db-customers/api.ts'
import { openStripeRecords, type StripeRecords } from '../../integrations/stripe/records.ts'
import { createLogger } from '../../platform/observability/log.ts'
import type { Cluster } from '../cluster/cluster.ts'

const timeoutMs = 30_000

export function openCustomers({ config }: Pick<Cluster, 'config'>): CustomersClient {
  const { customerDbs: members, clusterSecret: secret, dataDir } = config
  const logger = createLogger({ name: 'operator', level: 'silent' })
  return createCustomersClient({ members, secret, dataDir, logger })
}

/** Undefined without a key. */
export function openOwnRecords({ config }: Pick<Cluster, 'config'>): StripeRecords | undefined {
  const { stripe } = config
  if (stripe === undefined) return undefined
  const customers = openCustomers({ config })
  const records = openStripeRecords({ ...stripe, timeoutMs, readLineage: lineageIn(customers) })
  return {
    ...records,
    close() {
      records.close()
      customers.close()
    },
  }
}
