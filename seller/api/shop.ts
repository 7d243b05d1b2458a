/** The methods of a seller's client that show and change the shop's public page. */
import { stripBase64 } from '../../common/metadata/strip.ts'
import type { BodyOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import type { ShopBody } from '../../roles/api/shops.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type * as operations from '../operations/shop.ts'

/** What is left out stays. An empty text removes a field. */
export type ShopChange = BodyOf<typeof operations.changeShop>

export type NameCheckBody = operations.NameCheckBody

export function shopMethods(api: ApiClient) {
  const { call } = typedCalls<typeof operations>(api)
  return {
    shop: (): Promise<ShopBody> => call('GET /v1/shop'),
    /** All of it is public. QUANTITY_LIMIT for a shop that was renamed too often. */
    changeShop: (fields: ShopChange, options?: WriteOptions): Promise<ShopBody> =>
      call('PATCH /v1/shop', fields, options),
    /** Whether it looks like the name of another shop, or of the marketplace. Default: your own. */
    checkShopName: (name?: string): Promise<NameCheckBody> =>
      call('GET /v1/shop/name-check', { name }),
    /** `base64`: JPEG, PNG or WebP of at most 64 KiB. It is sent without its metadata. */
    setShopLogo: (base64: string, options?: WriteOptions): Promise<ShopBody> =>
      call('PUT /v1/shop/logo', { base64: stripBase64(base64) }, options),
    removeShopLogo: (options?: WriteOptions): Promise<ShopBody> =>
      call('DELETE /v1/shop/logo', undefined, options),
  }
}
