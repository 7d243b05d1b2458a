/** What `import … from 'agora'` gives: the clients for buyers and sellers (docs/integrating/clients.md). */
export * from './buyer/api.ts'
export type { FoundItemBody, SellerRatingBody } from './buyer/api/bodies.ts'
export type { Card } from './common/card.ts'
export type { ErrorCode } from './common/errors.ts'
export type { Money } from './common/money.ts'
export type { Address } from './common/orders/address.ts'
export * from './seller/api.ts'
export type {
  AccountDataBody,
  DeletionBody,
  EmailBody,
} from './roles/api/account-bodies.ts'
export type {
  EmailRequest,
  ResetRequest,
  SessionRequest,
  WriteOptions,
} from './roles/api/account-client.ts'
export { ApiProblem, type ProblemBody } from './roles/api/api-problem.ts'
export type { CategoryBody, ItemBody, PageBody, PageQuery, RefundBody } from './roles/api/bodies.ts'
export type { ClientOptions, ServerChange } from './roles/api/http-client.ts'
export type { CancellationRequest, OrderQuery } from './roles/api/order-client.ts'
export type { OrderBody, ShippingTermsBody } from './roles/api/orders.ts'
export type { OrderReceiptBody } from './roles/api/receipts.ts'
export type { ShopBody } from './roles/api/shops.ts'
