/** The methods of a buyer's client that find and show items and sellers. They need no account. */
import type { ItemBody, PageBody, PageQuery } from '../../roles/api/bodies.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import type { FoundItemBody, SearchQuery, SellerRatingBody } from './bodies.ts'

type Found = PageBody<FoundItemBody> & { readonly partial?: true; readonly incomplete?: true }

export const itemPath = (itemId: string): string => `/v1/items/${encodeURIComponent(itemId)}`

export function catalogMethods(api: ApiClient) {
  return {
    search({ keywords, ...query }: SearchQuery = {}): Promise<Found> {
      return api.get('/v1/items', { ...query, keyword: keywords })
    },
    /** What has sold most lately. */
    bestsellers: async (query?: PageQuery): Promise<readonly ItemBody[]> =>
      (await api.get<{ items: ItemBody[] }>('/v1/bestsellers', query)).items,
    /** Up to three other items that most buyers have bought with these. */
    boughtTogether: async (itemIds: readonly string[]): Promise<readonly ItemBody[]> =>
      (await api.get<{ items: ItemBody[] }>('/v1/bought-together', { item: itemIds })).items,
    /** ITEM_NOT_FOUND */
    getItem: (itemId: string): Promise<ItemBody> => api.get(itemPath(itemId)),
    /** ACCOUNT_NOT_FOUND */
    sellerRating: (sellerId: number): Promise<SellerRatingBody> =>
      api.get(`/v1/sellers/${sellerId}/rating`),
  }
}
