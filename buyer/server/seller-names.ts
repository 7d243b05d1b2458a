/** The names of sellers, for carts and orders. Each is kept for a short while. */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { LruMap } from '../../common/lru-map.ts'
import type { Customers } from '../../roles/server/groups.ts'

type Seller = { readonly sellerId: number; readonly soldBy?: string | undefined }

/** It does not fail: without a name, it says the seller's number. */
export type SellerName = (seller: Seller, deadline: Deadline) => Promise<string>

const NAMES_MAX = 10_000
/** For so long, a server may go on showing the name of a shop that is renamed or deleted. */
const KEEP_MS = 5_000

export function sellerNames(
  customers: Customers,
  steadyMs: () => number = () => performance.now(),
): SellerName {
  const names = new LruMap<number, { readonly name: string; readonly untilMs: number }>(NAMES_MAX)
  const kept = (id: number): string | undefined => {
    const found = names.get(id)
    return found && steadyMs() < found.untilMs ? found.name : undefined
  }
  const read = async (id: number, deadline: Deadline): Promise<string | undefined> => {
    try {
      const { account } = await customers.getAccount(
        { context: {}, role: 'SELLER', id },
        { deadline },
      )
      if (account !== null) names.set(id, { name: account.name, untilMs: steadyMs() + KEEP_MS })
      return account?.name
    } catch (error) {
      if (error instanceof AppError) return undefined
      throw error
    }
  }
  return async ({ sellerId, soldBy }, deadline) => {
    if (soldBy) return soldBy
    if (sellerId === HOUSE_SELLER) return 'The marketplace'
    return (kept(sellerId) ?? (await read(sellerId, deadline))) || 'A seller'
  }
}
