/** The methods of a buyer's client for the cart. Each resolves with the cart as it is then. */
import type { BodyOf } from '../../platform/http/operation.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import type { CartBody, OtherPurchaseBody } from './bodies.ts'
import type * as cart from '../operations/cart.ts'
import type * as delivery from '../operations/delivery.ts'

/** A new address or a remembered one, stores for pickup, or both. */
export type DeliveryRequest = BodyOf<typeof delivery.setDelivery>

/** The cart that the buyer has seen: any answer of the cart's operations. */
export type SeenCart = Pick<CartBody, 'version' | 'pricesVersion'>

export function cartMethods(api: ApiClient) {
  const { call } = typedCalls<typeof cart | typeof delivery>(api)
  return {
    cart: (): Promise<CartBody> => call('GET /v1/cart'),
    /** OUT_OF_STOCK when the line would have more units than are for sale. */
    addToCart: (itemId: string, quantity: number, options?: WriteOptions): Promise<CartBody> =>
      call('POST /v1/cart/items', { itemId, quantity }, options),
    /** Without a quantity it removes the whole line. NOT_IN_CART. */
    removeFromCart: (
      itemId: string,
      quantity?: number,
      options?: WriteOptions,
    ): Promise<CartBody> =>
      call('DELETE /v1/cart/items/{id}', itemId, undefined, { query: { quantity }, ...options }),
    clearCart: (options?: WriteOptions): Promise<CartBody> =>
      call('DELETE /v1/cart', undefined, options),
    saveCart: (options?: WriteOptions): Promise<CartBody> =>
      call('POST /v1/cart/save', undefined, options),
    /** Saves this session's changes, and takes over those that other sessions have saved. */
    mergeCart: (options?: WriteOptions): Promise<CartBody> =>
      call('POST /v1/cart/merge', undefined, options),
    /** A seller who does not deliver there is named in `problems`. */
    setDelivery: (body: DeliveryRequest, options?: WriteOptions): Promise<CartBody> =>
      call('PUT /v1/cart/delivery', body, options),
    clearDelivery: (options?: WriteOptions): Promise<CartBody> =>
      call('DELETE /v1/cart/delivery', undefined, options),
    /** Accepts the current prices and postage of the seen cart. CART_CHANGED when it has others now. */
    acceptPrices: ({ pricesVersion }: SeenCart, options?: WriteOptions): Promise<CartBody> =>
      call('POST /v1/cart/prices', { pricesVersion }, options),
  }
}

/** `Red shoe is already being bought`, with the names that the cart has for the items. */
export function alreadyBoughtText(
  { completed, itemIds }: OtherPurchaseBody,
  { lines }: CartBody,
  quoted: (name: string) => string,
): string {
  const names = lines.filter(({ itemId }) => itemIds.includes(itemId)).map(({ name }) => name)
  const isAll = names.length > 1 && names.length === lines.length
  const what = isAll ? 'This cart' : new Intl.ListFormat('en-GB').format(names.map(quoted))
  const [is, was] = isAll || names.length === 1 ? ['is', 'was'] : ['are', 'were']
  return `${what} ${completed ? `${was} already bought` : `${is} already being bought`}`
}
