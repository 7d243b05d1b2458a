/** The methods of a buyer's client for the cart. Each resolves with the cart as it is then. */
import type { WriteOptions } from '../../roles/api/account-client.ts'
import { type ApiClient, pathWithQuery } from '../../roles/api/http-client.ts'
import type { CartBody } from './bodies.ts'

/** The cart that the buyer has seen: any answer of the cart's operations. */
export type SeenCart = Pick<CartBody, 'version' | 'pricesVersion'>

export function cartMethods(api: ApiClient) {
  return {
    cart: (): Promise<CartBody> => api.get('/v1/cart'),
    /** OUT_OF_STOCK when the line would have more units than are for sale. */
    addToCart: (itemId: string, quantity: number, options?: WriteOptions): Promise<CartBody> =>
      api.call({ method: 'post', path: '/v1/cart/items', body: { itemId, quantity }, ...options }),
    /** Without a quantity it removes the whole line. NOT_IN_CART. */
    removeFromCart(itemId: string, quantity?: number, options?: WriteOptions): Promise<CartBody> {
      const path = pathWithQuery(`/v1/cart/items/${encodeURIComponent(itemId)}`, { quantity })
      return api.call({ method: 'delete', path, ...options })
    },
    clearCart: (options?: WriteOptions): Promise<CartBody> =>
      api.call({ method: 'delete', path: '/v1/cart', ...options }),
    saveCart: (options?: WriteOptions): Promise<CartBody> =>
      api.call({ method: 'post', path: '/v1/cart/save', ...options }),
    /** Accepts the current prices of the seen cart. CART_CHANGED when it has others now. */
    acceptPrices(seen: SeenCart, options?: WriteOptions): Promise<CartBody> {
      const body = { pricesVersion: seen.pricesVersion }
      return api.call({ method: 'post', path: '/v1/cart/prices', body, ...options })
    },
  }
}
