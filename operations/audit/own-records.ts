/** Opens what Stripe has on record about this marketplace, without others that have its name. */
import { createCustomersClient, type CustomersClient } from '../../db-customers/api.ts'
import { openStripeRecords, type StripeRecords } from '../../integrations/stripe/records.ts'
import { lineageIn } from '../../purchases/payments/lineage.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { asOperator } from '../cluster/operator.ts'

const timeoutMs = 30_000

export function openCustomers({ config }: Pick<Cluster, 'config'>): CustomersClient {
  return createCustomersClient({ members: config.customerDbs, ...asOperator(config) })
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
