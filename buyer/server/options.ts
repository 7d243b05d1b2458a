/** What the operations for buyers work with. */
import type { QuoteAtPartner } from '../../integrations/consortium/consortium.ts'
import type { SendCode } from '../../roles/server/accounts/codes.ts'
import type { ProcessConfig } from '../../platform/config.ts'
import type { Metrics } from '../../platform/observability/metrics.ts'
import type { RoleServer } from '../../roles/server/add-operations.ts'
import type { RoleOptions } from '../../roles/server/process.ts'
import type { ReceiptAtPartner } from '../../roles/server/receipts.ts'
import type { BuyerConfig } from '../config.ts'
import type { Buy } from '../../purchases/request/buy.ts'
import type { Cancel } from '../../purchases/hosted/cancel.ts'
import type { AwaitOutcome } from '../../purchases/request/outcomes.ts'
import type { AnswerCache } from './browsing/cache.ts'
import type { SellerName } from './seller-names.ts'

export type BuyerOptions = RoleOptions<ProcessConfig & BuyerConfig> & {
  readonly buy: Buy
  readonly cancel: Cancel
  readonly awaitOutcome: AwaitOutcome
  readonly sellerName: SellerName
  /** Undefined: there is no mail server. */
  readonly sendCode?: SendCode | undefined
  readonly metrics?: Metrics
  /** Default: one of their own. */
  readonly cache?: AnswerCache
  /** Without it, the postage of partners cannot be had. */
  readonly quoteAt?: QuoteAtPartner
  readonly receiptAt?: ReceiptAtPartner
}

/** What their handlers get. */
export type BuyerServer = BuyerOptions & RoleServer
