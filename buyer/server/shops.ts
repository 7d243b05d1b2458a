/** Handles the operations that show and find shops. They need no account. */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { SHOP_SEARCH_LENGTH_MAX } from '../../common/shops.ts'
import type { FindShopsRequest } from '../../db-customers/api.ts'
import type { Api } from '../../platform/http/api.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import type { ShopBody } from '../../roles/api/shops.ts'
import type { Customers, Groups } from '../../roles/server/groups.ts'
import { shopBody } from '../../roles/server/shops.ts'
import { pageBody } from '../../roles/server/wire.ts'
import * as operations from '../operations/shops.ts'
import { browse } from './catalog.ts'
import type { BuyerOptions } from './options.ts'

export function addShops(api: Api, { groups, sessions }: BuyerOptions): void {
  api.operation(operations.showShop, async ({ request, params: { id }, deadline }) => {
    const [shop] = await browse(sessions, { request, deadline }, () =>
      readShops(groups.customers, [id], deadline),
    )
    if (shop !== undefined) return { body: shop }
    throw new AppError('ACCOUNT_NOT_FOUND', { message: `There is no shop ${id}.` })
  })

  api.operation(operations.listShops, async ({ request, query, deadline }) => {
    const { id: ids, keyword: texts = [], cursor = '', limit } = query
    const keyword = texts.join(' ').trim().slice(0, SHOP_SEARCH_LENGTH_MAX)
    const address = clientAddressOf(request)
    const found = await browse<Found>(sessions, { request, deadline }, async (accountId) =>
      ids === undefined
        ? findShops(groups, { context: { address, accountId }, keyword, cursor, limit }, deadline)
        : { shops: await readShops(groups.customers, ids, deadline), nextCursor: '' },
    )
    const page = pageBody(request, found.shops, found.nextCursor)
    return { body: { ...page, ...(found.lacksGroups && { incomplete: true as const }) } }
  })
}

type Found = {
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
