/** Gives a seller a long ledger. Each entry is an adjustment: one ordered command of the group. */
import type { Cluster } from '../../../operations/cluster/cluster.ts'
import { createProductsClient, type ProductsClient } from '../../../db-products/api.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'

const AT_ONCE = 64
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

/** Each adds one minor unit. Its note is as long as that of an order with a few lines. */
export async function fillLedger(
  products: ProductsClient,
  { sellerId, entries }: { readonly sellerId: number; readonly entries: number },
  signal: AbortSignal,
): Promise<void> {
  let begun = 0
  const adjust = async (): Promise<void> => {
    while (begun < entries) {
      signal.throwIfAborted()
      begun += 1
      const note = `Entry ${begun}: 2 × Linen Shirt, M / Blue, 1 × Trail Shoe, 42 / Red, 3 × Mug`
      const context = unkeyedContext()
      await products.adjustBalance({ context, sellerId, amount: 1, note }, inTime())
    }
  }
  await Promise.all(Array.from({ length: AT_ONCE }, adjust))
}
