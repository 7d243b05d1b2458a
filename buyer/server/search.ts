/** `GET /v1/items`: searches the items for sale. It needs no account. */
import type { Item__Output, SearchRequest } from '../../db-products/api.ts'
import type { Api } from '../../platform/http/api.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import type { RouteInput } from '../../platform/http/route.ts'
import { conditions, given, itemBody, moneyOf, pageBody } from '../../roles/server/wire.ts'
import type { FoundItemBody } from '../api/bodies.ts'
import * as operations from '../operations/catalog.ts'
import { browse } from './catalog.ts'
import type { BuyerOptions } from './options.ts'

const wireSorts = {
  best: 'BEST',
  newest: 'NEWEST',
  oldest: 'OLDEST',
  priceAsc: 'PRICE_ASC',
  priceDesc: 'PRICE_DESC',
} as const

export function addSearch(api: Api, { groups, sessions }: BuyerOptions): void {
  api.operation(operations.searchItems, async ({ request, query, deadline }) => {
    const search = searchRequest(query)
    const address = clientAddressOf(request)
    const found = await browse(sessions, { request, deadline }, (accountId) =>
      groups.products.search({ ...search, context: { address, accountId } }, { deadline }),
    )
    const page = pageBody(request, found.items.map(foundItemBody), found.nextCursor)
    const notes = {
      ...(found.partial && { partial: true as const }),
      ...(found.lacksGroups && { incomplete: true as const }),
    }
    return { body: { ...page, ...notes } }
  })
}

function searchRequest(query: RouteInput<typeof operations.searchItems>['query']): SearchRequest {
  const { category, keyword = [], condition, minPrice, maxPrice, seller, cursor = '' } = query
  return {
    keywords: keyword,
    cursor,
    limit: query.limit,
    sort: wireSorts[query.sort],
    grouped: query.variants === 'grouped',
    ...given({ category, minPrice, maxPrice, sellerId: seller }),
    ...(condition && { condition: conditions[condition] }),
  }
}

export function foundItemBody(item: Item__Output): FoundItemBody {
  if (!item.offered) return itemBody(item)
  const { variants, minPrice, maxPrice } = item.offered
  const offered = { variants, minPrice: moneyOf(minPrice), maxPrice: moneyOf(maxPrice) }
  return { ...itemBody(item), offered }
}
