/**
 * The HTTP client of the buyer servers, with a method for each operation. If a server fails, it
 * continues with another one. Methods throw ApiProblem, whose `code` is from common/errors.ts.
 */
import { type AccountClient, createAccountClient } from '../roles/api/account-client.ts'
import { type ClientOptions, createApiClient } from '../roles/api/http-client.ts'
import { type MarketplaceClient, marketplaceMethods } from '../roles/api/marketplace-client.ts'
import type { BuyerBody } from './api/bodies.ts'
import { cartMethods } from './api/cart.ts'
import { catalogMethods } from './api/catalog.ts'
import { feedbackMethods } from './api/feedback.ts'
import { buyerOrderMethods } from './api/orders.ts'
import { purchaseMethods } from './api/purchases.ts'

export type { ReadOptions } from '../roles/api/http-client.ts'
export type { BuyerBody, CartBody, CartLineBody, PurchaseBody } from './api/bodies.ts'
export type { DeliveryRequest, SeenCart } from './api/cart.ts'
export type { SearchQuery } from './api/catalog.ts'
export type { RememberedAddressBody } from './api/delivery-bodies.ts'
export type { ReturnRequest } from './api/orders.ts'

export type BuyerClient = AccountClient<BuyerBody> &
  MarketplaceClient &
  ReturnType<typeof catalogMethods> &
  ReturnType<typeof feedbackMethods> &
  ReturnType<typeof cartMethods> &
  ReturnType<typeof purchaseMethods> &
  ReturnType<typeof buyerOrderMethods>

export function createBuyerClient(options: ClientOptions): BuyerClient {
  const api = createApiClient(options)
  // Assigned, because spreading would copy the values of `token` and `server`.
  return Object.assign(createAccountClient<BuyerBody>(api), {
    ...marketplaceMethods(api),
    ...feedbackMethods(api),
    ...cartMethods(api),
    ...purchaseMethods(api),
    ...buyerOrderMethods(api),
    ...catalogMethods(api),
  })
}
