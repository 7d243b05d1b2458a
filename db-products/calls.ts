/**
 * All calls of the group's three services. Each is declared in the folder of its capability. The
 * services, the dispatch of commands, the router and the upgrade gate follow from these tables.
 */
import type { CommandOf } from '../replication/replica/declarations.ts'
import { bindingCalls } from './binding.ts'
import { findingQueries } from './browsing/finding/calls.ts'
import { itemQueries } from './browsing/queries.ts'
import { renewalQueries } from './browsing/renewal.ts'
import { sitemapQueries } from './browsing/sitemap.ts'
import { buyingCalls } from './consortium/buying.ts'
import { offerCalls } from './consortium/offers.ts'
import { copyCalls } from './consortium/orders/copy.ts'
import { sharedOrderCalls } from './consortium/orders/owner.ts'
import { sharedOrderQueries } from './consortium/orders/queries.ts'
import { consortiumQueries } from './consortium/queries.ts'
import { tradedRefundCalls } from './consortium/refunds.ts'
import { rosterCalls } from './consortium/roster.ts'
import { sellingCalls } from './consortium/selling.ts'
import { deletionCalls } from './deletion/calls.ts'
import { creationCalls } from './editing/create.ts'
import { editCalls } from './editing/edit.ts'
import { orderCalls } from './fulfilment/calls.ts'
import { cancelCalls } from './fulfilment/cancel.ts'
import { endingCalls } from './fulfilment/endings.ts'
import { goingLiveCalls } from './fulfilment/going-live.ts'
import { balanceQueries } from './ledger/balances.ts'
import { feeCalls } from './ledger/fees.ts'
import { partnerPaymentCalls } from './ledger/partners.ts'
import { payeeCalls } from './ledger/payees.ts'
import { payoutCalls } from './ledger/payouts.ts'
import { receiptQueries } from './ledger/receipts.ts'
import { runQueries } from './ledger/runs.ts'
import { yearQueries } from './ledger/years.ts'
import { mailCalls } from './mail.ts'
import { hidingCalls } from './office/calls.ts'
import { managedItemQueries } from './office/items.ts'
import { managedOrderQueries } from './office/orders.ts'
import { orderSearchQueries } from './office/search.ts'
import { orderQueries } from './orders/queries.ts'
import { oldPictureCalls } from './office/old-pictures.ts'
import { pictureBackupCalls } from './pictures/backup-calls.ts'
import { bucketCalls } from './pictures/bucket-calls.ts'
import { pictureCalls } from './pictures/calls.ts'
import { assignCalls } from './portals/assign.ts'
import { bookmarkCalls } from './portals/bookmarks.ts'
import { clientCalls } from './portals/clients.ts'
import { orderCalls as portalOrderCalls } from './portals/orders.ts'
import { partCalls } from './portals/parts.ts'
import { productCalls } from './portals/products.ts'
import { revisionCalls } from './portals/revisions.ts'
import { countingCalls } from './refunds/count.ts'
import { refundingCalls } from './refunds/decide.ts'
import { disputeCalls } from './refunds/disputes.ts'
import { failureCalls } from './refunds/failed.ts'
import { saleRefundCalls } from './refunds/of-sales.ts'
import { returnCalls } from './refunds/returns.ts'
import { withdrawFromOrder } from './refunds/withdrawal.ts'
import { reservationCalls } from './reservations/calls.ts'
import { lostCreditCalls } from './reservations/lost-credits.ts'
import { lostUnitsCalls } from './reservations/lost-units.ts'
import type { Routes, Unrouted } from './route.ts'
import { saleQueries } from './sales/queries.ts'
import { rankingQueries } from './sales/rankings.ts'
import { searchCalls } from './search/calls.ts'
import { setupCalls } from './setup/calls.ts'
import { shippingCalls } from './shipping/calls.ts'
import { sellerCalls } from './shops/calls.ts'
import { sellingQueries } from './shops/selling.ts'
import { storeQueries } from './stores/queries.ts'
import { storeCalls } from './stores/stores.ts'
import { tillQueries } from './tills/queries.ts'
import { reportCalls } from './tills/reports.ts'
import { voteCalls } from './votes/calls.ts'
import { voteQueries } from './votes/list.ts'

/** products.proto */
export const productsCalls = {
  ...creationCalls,
  ...editCalls,
  ...itemQueries,
  ...findingQueries,
  ...renewalQueries,
  ...sitemapQueries,
  ...pictureCalls,
  ...oldPictureCalls,
  ...bucketCalls,
  ...pictureBackupCalls,
  ...searchCalls,
  ...reservationCalls,
  ...lostCreditCalls,
  ...lostUnitsCalls,
  ...saleQueries,
  ...rankingQueries,
  ...shippingCalls,
  ...setupCalls,
  ...orderCalls,
  ...returnCalls,
  withdrawFromOrder,
  ...cancelCalls,
  ...refundingCalls,
  ...saleRefundCalls,
  ...disputeCalls,
  ...countingCalls,
  ...failureCalls,
  ...orderQueries,
  ...sharedOrderCalls,
  ...copyCalls,
  ...sharedOrderQueries,
  ...tradedRefundCalls,
  ...balanceQueries,
  ...receiptQueries,
  ...yearQueries,
  ...payeeCalls,
  ...payoutCalls,
  ...runQueries,
  ...goingLiveCalls,
  ...partnerPaymentCalls,
  ...feeCalls,
  ...mailCalls,
  ...deletionCalls,
  ...voteCalls,
  ...voteQueries,
  ...sellerCalls,
  ...sellingQueries,
  ...storeCalls,
  ...reportCalls,
  ...endingCalls,
  ...tillQueries,
  ...storeQueries,
  ...hidingCalls,
  ...managedItemQueries,
  ...managedOrderQueries,
  ...orderSearchQueries,
  ...bindingCalls,
} satisfies Routes

/** portals/partners.proto. Its callers have a client for each group. */
export const portalCalls = {
  ...assignCalls,
  ...clientCalls,
  ...productCalls,
  ...portalOrderCalls,
  ...revisionCalls,
  ...partCalls,
  ...bookmarkCalls,
} satisfies Unrouted

/** consortium/consortium.proto. Its callers have a client for each group. */
export const consortiumCalls = {
  ...offerCalls,
  ...buyingCalls,
  ...sellingCalls,
  ...rosterCalls,
  ...consortiumQueries,
} satisfies Unrouted

export const services = [productsCalls, portalCalls, consortiumCalls]

type AllCalls = typeof productsCalls & typeof portalCalls & typeof consortiumCalls

/** Every command of the group, as it stands in the log. */
export type ProductsCommand = CommandOf<AllCalls[keyof AllCalls]>

export type CommandNamed<Type extends ProductsCommand['type']> = Extract<
  ProductsCommand,
  { readonly type: Type }
>
