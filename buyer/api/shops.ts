/** The methods of a buyer's client that find and show shops. They need no account. */
import type { PageBody } from '../../roles/api/bodies.ts'
import type { ApiClient, ReadOptions } from '../../roles/api/http-client.ts'
import type { ShopBody } from '../../roles/api/shops.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as operations from '../operations/shops.ts'

type ShopsQuery = {
  /** Words of the name, or their beginnings. */
  readonly keyword?: string | undefined
  /** Instead of a search: the shops of these 1 to 100 sellers, on one page. */
  readonly ids?: readonly number[] | undefined
  readonly limit?: number | undefined
  readonly cursor?: string | undefined
}

export function shopMethods(api: ApiClient) {
  const { call } = typedCalls<typeof operations>(api)
  return {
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
