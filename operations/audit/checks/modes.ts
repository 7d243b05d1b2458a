/** Test money and real money stay apart: E9. */
import { isTestMoney, modeOfPayment } from '../../../common/ledger/modes.ts'
import type { PurchaseState } from '../../../common/purchase-states.ts'
import type { AuditedPurchase, AuditedRefund } from '../../../db-customers/api.ts'
import type { ProductsRecords } from '../../../db-products/api.ts'
import type { AuditedPayment } from '../../../payment-soap/ledger-pages.ts'
import type { Differences } from '../difference.ts'
import { type Denomination, movesMoney, ordersIn, type PurchaseBooks, shown } from './books.ts'

export function* modesFitPayment(books: PurchaseBooks): Differences {
  const paidIn = books.purchase && modeOfPayment(books.purchase.checkout)
  for (const { id, mode } of ordersIn(books)) {
    if (paidIn === 'test' ? mode !== 'live' : !(paidIn === 'live' && isTestMoney(mode))) continue
    const [counted, paid] = paidIn === 'test' ? ['real', 'test'] : ['test', 'real']
    yield {
      kind: 'order-mode',
      subject: books.id,
      part: String(id),
      facts: { mode, paidIn: paidIn ?? null },
      sentence: `Order ${id} of ${books.id} counts as ${counted} money, but was paid with ${paid} money.`,
    }
  }
}

type Ledger = ProductsRecords['ledgers']

export const isOverdrawn = ({ latest }: Ledger): boolean => (latest?.available ?? 0) < 0

/** Setting it aside has taken it from the balance, so later sales or an adjustment make up for it. */
export function* testMoneyPaid(seller: number, ledger: Ledger, money: Denomination): Differences {
  const { test_money_paid: amount, latest } = ledger
  if (!amount) return
  const now = isOverdrawn(ledger)
    ? `The balance is ${shown(-(latest?.available ?? 0), money)} short.`
    : 'The balance has made up for it.'
  yield {
    kind: 'test-money-paid',
    subject: String(seller),
    facts: { amount },
    sentence: `Payouts to seller ${seller} have had ${shown(amount, money)} of test orders. ${now}`,
  }
}

const statusIn: Partial<Record<PurchaseState, AuditedPayment['status']>> = {
  review: 'AUTHORIZED',
  approved: 'AUTHORIZED',
  paid: 'APPROVED',
  completed: 'APPROVED',
}

/**
 * A live key cannot read a test payment. No money depends on that, so the records stand in for it,
 * and the purchase's units, orders and refunds are still checked.
 */
export function paymentAsRecorded(
  { state, total }: AuditedPurchase,
  refunds: readonly AuditedRefund[],
): AuditedPayment | null {
  const status = statusIn[state]
  if (status === undefined) return null
  const repaid = refunds.filter(
    (one) => movesMoney(one) && (one.state === 'repaid' || one.state === 'completed'),
  )
  return {
    status,
    ...total,
    refunds: repaid.map((one) => ({ reference: one.id, amount: one.total.amount })),
  }
}
