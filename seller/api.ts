/**
 * The HTTP client for sellers, with one method for each operation. When a server fails, it uses
 * another one. Methods throw ApiProblem, whose `code` is one of common/errors.ts.
 */
import { type AccountClient, createAccountClient } from '../roles/api/account-client.ts'
import { type ClientOptions, createApiClient } from '../roles/api/http-client.ts'
import { type MarketplaceClient, marketplaceMethods } from '../roles/api/marketplace-client.ts'
import type { SellerBody } from './api/bodies.ts'
import { itemMethods } from './api/items.ts'
import { moneyMethods } from './api/money.ts'
import { sellerOrderMethods } from './api/orders.ts'
import { saleMethods } from './api/sales.ts'
import { shipmentMethods } from './api/shipments.ts'
import { shopMethods } from './api/shop.ts'
import { storeMethods } from './api/stores.ts'

export type { CatalogueItem, SaleBody, SellerBody } from './api/bodies.ts'
export type { BatchEdit, ItemEdit, ItemRequest } from './api/item-requests.ts'
export type { EditOptions, ItemVersion } from './api/items.ts'
export type {
  AmountsBody,
  BalanceBody,
  BalanceDayBody,
  BankAccountBody,
  LedgerEntryBody,
  LegalDetailsBody,
  SellerPayoutBody,
} from './api/money-bodies.ts'
export type { BankAccountRequest, LegalDetailsRequest } from './api/money.ts'
export type { ReturnDecision, ShipmentRequest, ShippingRequest } from './api/orders.ts'
export type { ChangesQuery, RefundRequest } from './api/sales.ts'
export type { ShopChange } from './api/shop.ts'

export type SellerClient = AccountClient<SellerBody> &
  MarketplaceClient &
  ReturnType<typeof itemMethods> &
  ReturnType<typeof saleMethods> &
  ReturnType<typeof sellerOrderMethods> &
  ReturnType<typeof shipmentMethods> &
  ReturnType<typeof moneyMethods> &
  ReturnType<typeof shopMethods> &
  ReturnType<typeof storeMethods>

export function createSellerClient(options: ClientOptions): SellerClient {
  const api = createApiClient(options)
  // Assigned, because spreading would copy the values of `token` and `server`.
  return Object.assign(createAccountClient<SellerBody>(api), {
    ...marketplaceMethods(api),
    ...itemMethods(api),
    ...saleMethods(api),
    ...sellerOrderMethods(api),
    ...shipmentMethods(api),
    ...moneyMethods(api),
    ...shopMethods(api),
    ...storeMethods(api),
  })
}
