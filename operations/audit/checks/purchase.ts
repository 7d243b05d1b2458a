/** All checks of what is recorded under the id of a purchase. A new one is a line in this list. */
import type { Difference, Differences } from '../difference.ts'
import type { PurchaseBooks } from './books.ts'
import { linesRepayTheirCost, refundedHasReachedBuyer } from './lines.ts'
import { isDecided } from './lost.ts'
import { modesFitPayment } from './modes.ts'
import { booksFitOrders, purchaseIsExplained } from './money.ts'
import {
  amountsFitRefunds,
  noRefundStaysDue,
  ordersAreRefunded,
  refundedUnitsHaveEnded,
} from './order-refunds.ts'
import {
  refundsFitStoreOrders,
  storeOrdersFitSales,
  tradesFitReservations,
  undeliveredIsRefunded,
} from './orders.ts'
import {
  nothingIsStuck,
  paymentFitsPurchase,
  paymentHasPurchase,
  purchaseAddsUp,
  refundsFitPurchase,
  repaymentsFitRefunds,
} from './payments.ts'
import { postageFitsOrders, postageFitsReservations, postageGoesBackOnce } from './postage.ts'
import {
  portalOrderFitsReservation,
  reservationsFitPurchase,
  salesFitRefunds,
  salesFitReservations,
} from './reservations.ts'
import {
  isLostButEnded,
  openOrdersHaveAddresses,
  ordersAddUp,
  ordersFitSales,
  pickupsArePaidOnce,
} from './seller-orders.ts'

const checks: readonly ((books: PurchaseBooks) => Differences)[] = [
  paymentHasPurchase,
  paymentFitsPurchase,
  purchaseAddsUp,
  refundsFitPurchase,
  repaymentsFitRefunds,
  nothingIsStuck,
  reservationsFitPurchase,
  salesFitReservations,
  salesFitRefunds,
  ordersFitSales,
  ordersAddUp,
  booksFitOrders,
  modesFitPayment,
  pickupsArePaidOnce,
  openOrdersHaveAddresses,
  ordersAreRefunded,
  amountsFitRefunds,
  linesRepayTheirCost,
  refundedHasReachedBuyer,
  refundedUnitsHaveEnded,
  noRefundStaysDue,
  postageFitsReservations,
  postageFitsOrders,
  postageGoesBackOnce,
  storeOrdersFitSales,
  undeliveredIsRefunded,
  refundsFitStoreOrders,
  portalOrderFitsReservation,
  tradesFitReservations,
]

/** Finds nothing in sound books of one moment, whatever is under way then. */
export function checkPurchase(books: PurchaseBooks): Difference[] {
  const found = checks
    .flatMap((check) => [...check(books)])
    .filter((one) => !isDecided(one, books) && !isLostButEnded(one, books))
  // Any other difference says more exactly what is wrong with the money.
  return found.length > 0 ? found : [...purchaseIsExplained(books)]
}
