/** Finds and reads shops, for their operations and for the shop's pages. */
import type { Deadline } from '../../common/deadline.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import type { FindShopsRequest } from '../../db-customers/api.ts'
import type { ShopBody } from '../../roles/api/shops.ts'
import type { Customers, Groups } from '../../roles/server/groups.ts'
import { shopBody } from '../../roles/server/shops.ts'

export type Found = {
  readonly shops: ShopBody[]
  readonly nextCursor: string
  readonly lacksGroups?: boolean
}

/** The products groups know who has something on sale, and the customers group knows the names. */
export async function findShops(
  { customers, products }: Groups,
  request: Omit<FindShopsRequest, 'selling'>,
  deadline: Deadline,
): Promise<Found> {
  const sellers = await products.listSellingSellers({ context: {} }, { deadline })
  const found = await customers.findShops({ ...request, selling: sellers.blocks }, { deadline })
  return {
    shops: found.shops.map(shopBody),
    nextCursor: found.nextCursor,
    lacksGroups: sellers.lacksGroups,
  }
}

/** In the order of `ids`, without those that the public must not see. */
export async function readShops(
  customers: Customers,
  ids: readonly number[],
  deadline: Deadline,
): Promise<ShopBody[]> {
  const sellerIds = [...new Set(ids)].filter((id) => id !== HOUSE_SELLER)
  const { shops } = await customers.getShops({ context: {}, sellerIds }, { deadline })
  return shops.map(shopBody)
}
