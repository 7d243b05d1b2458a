/**
 * The methods of a buyer's client that find and show items, sellers and shops. They need no
 * account.
 */
import type { AnswerOf, QueryOf } from '../../platform/http/operation.ts'
import type { ItemBody, PageBody, PageQuery } from '../../roles/api/bodies.ts'
import type { ApiClient, ReadOptions } from '../../roles/api/http-client.ts'
import type { ShippingTermsBody } from '../../roles/api/orders.ts'
import type { ShopBody } from '../../roles/api/shops.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as shops from '../operations/shops.ts'
import type { FoundItemBody, SellerRatingBody } from './bodies.ts'
import type * as catalog from '../operations/catalog.ts'
import type * as search from '../operations/search.ts'

type Found = PageBody<FoundItemBody> & Omit<AnswerOf<typeof search.searchItems>, 'items' | 'next'>

type Search = QueryOf<typeof search.searchItems>

export type SearchQuery = Omit<Search, 'keyword' | 'cursor'> & {
  readonly keywords?: Search['keyword']
}

type ShopsQuery = {
  /** Words of the name, or their beginnings. */
  readonly keyword?: string | undefined
  /** Instead of a search: the shops of these 1 to 100 sellers, on one page. */
  readonly ids?: readonly number[] | undefined
  readonly limit?: number | undefined
  readonly cursor?: string | undefined
}

export function catalogMethods(api: ApiClient) {
  const { call } = typedCalls<typeof search | typeof catalog | typeof shops>(api)
  return {
    search: ({ keywords, ...query }: SearchQuery = {}, options?: ReadOptions): Promise<Found> =>
      call('GET /v1/items', { ...query, keyword: keywords }, options),
    /** What has sold most lately. */
    bestsellers: async (query?: PageQuery, options?: ReadOptions): Promise<readonly ItemBody[]> =>
      (await call('GET /v1/bestsellers', query, options)).items,
    /** New listings of several shops. */
    newArrivals: async (
      query?: PageQuery,
      options?: ReadOptions,
    ): Promise<readonly FoundItemBody[]> =>
      (await call('GET /v1/new-arrivals', query, options)).items,
    /** Up to three other items that most buyers have bought with these. */
    boughtTogether: async (
      itemIds: readonly string[],
      options?: ReadOptions,
    ): Promise<readonly ItemBody[]> =>
      (await call('GET /v1/bought-together', { item: itemIds }, options)).items,
    /** ITEM_NOT_FOUND */
    getItem: (id: string, options?: ReadOptions): Promise<ItemBody> =>
      call('GET /v1/items/{id}', id, undefined, options),
    /** ACCOUNT_NOT_FOUND */
    sellerRating: (id: number, options?: ReadOptions): Promise<SellerRatingBody> =>
      call('GET /v1/sellers/{id}/rating', id, undefined, options),
    /** With the stores at which buyers can collect. */
    sellerShipping: (id: number, options?: ReadOptions): Promise<ShippingTermsBody> =>
      call('GET /v1/sellers/{id}/shipping', id, undefined, options),
    /** ACCOUNT_NOT_FOUND, also if the seller is suspended, not approved yet or deleted. */
    shop: (id: number, options?: ReadOptions): Promise<ShopBody> =>
      call('GET /v1/shops/{id}', id, undefined, options),
    /** Without a query: the directory, by name. */
    async shops(
      { ids, keyword, ...page }: ShopsQuery = {},
      options?: ReadOptions,
    ): Promise<PageBody<ShopBody> & { readonly incomplete?: true | undefined }> {
      // Without any `id`, the server would answer with the directory.
      if (ids?.length === 0) return { items: [], next: null }
      const words = keyword === undefined ? undefined : [keyword]
      const query = { ...page, keyword: words, id: ids }
      return await call('GET /v1/shops', query, options)
    },
  }
}
