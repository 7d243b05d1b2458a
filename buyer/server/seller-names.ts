/** The names of sellers, for carts and orders. They never change, so each is read once. */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { LruMap } from '../../common/lru-map.ts'
import type { Customers } from '../../roles/server/groups.ts'

type Seller = { readonly sellerId: number; readonly soldBy?: string | undefined }

/** It does not fail: without a name, it says the seller's number. */
export type SellerName = (seller: Seller, deadline: Deadline) => Promise<string>

const NAMES_MAX = 10_000

export function sellerNames(customers: Customers): SellerName {
  const names = new LruMap<number, string>(NAMES_MAX)
  const read = async (id: number, deadline: Deadline): Promise<string | undefined> => {
    try {
      const { account } = await customers.getAccount(
        { context: {}, role: 'SELLER', id },
        { deadline },
      )
      if (account !== null) names.set(id, account.name)
      return account?.name
    } catch (error) {
      if (error instanceof AppError) return undefined
      throw error
    }
  }
  return async ({ sellerId, soldBy }, deadline) => {
    if (soldBy) return soldBy
    if (sellerId === HOUSE_SELLER) return 'The marketplace'
    return (names.get(sellerId) ?? (await read(sellerId, deadline))) || `Seller ${sellerId}`
  }
}
