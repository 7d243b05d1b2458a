/** Calls the products group directly, with the commands of operators. */
import type { Cluster } from '../../../operations/cluster/cluster.ts'
import { createProductsClient, type ProductsClient } from '../../../db-products/api.ts'
import { createLogger } from '../../../platform/observability/log.ts'

const CALL_TIMEOUT_MS = 60_000

export const inTime = () => ({ deadline: { atUnixMs: Date.now() + CALL_TIMEOUT_MS } })

/** For a marketplace with one products group. `work` may use the commands of operators. */
export async function asOperator<T>(
  { config }: Pick<Cluster, 'config'>,
  work: (products: ProductsClient) => Promise<T>,
): Promise<T> {
  const products = createProductsClient({
    members: config.productGroups[0] ?? [],
    secret: config.clusterSecret,
    logger: createLogger({ name: 'operator', level: 'silent' }),
  })
  try {
    return await work(products)
  } finally {
    products.close()
  }
}
