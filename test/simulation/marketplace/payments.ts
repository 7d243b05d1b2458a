/**
 * A model of the payment service: one decision per reference, holds that can be captured, refunds,
 * and voids that refuse later charges.
 */
import type { Payments } from '../../../purchases/ports.ts'
import type { Deadline } from '../../../common/deadline.ts'
import type { Money } from '../../../common/money.ts'
import type { PaymentResult, RefundRequest } from '../../../payment-soap/client.ts'

export type PaymentsBug =
  | 'voiding an unknown payment has no effect'
  | 'a repeated charge charges again'
  | 'a voided authorization can be captured'
  | 'a repeated refund refunds again'

/** What happened to one reference. `amount` is 0 when it was voided before it was charged. */
export type LedgerEntry = { readonly amount: number; readonly payment: PaymentResult }
export type PaymentsModel = ReturnType<typeof createPaymentsModel>

/** What a provider says about the money, whichever it is. */
export type Takings = {
  /** By purchase. */
  readonly ledger: ReadonlyMap<string, LedgerEntry>
  readonly repaid: readonly RefundRequest[]
  approvals(): number
}

export type PaymentsOptions = {
  readonly isCardGood: (reference: string) => boolean
  readonly isRefundGood?: (reference: string) => boolean
  /** Called at the moment when money is taken. */
  readonly onApproved?: (reference: string, amount: Money) => void
  readonly bug?: PaymentsBug | undefined
}

export function createPaymentsModel(options: PaymentsOptions) {
  const { isCardGood, isRefundGood = () => true, onApproved, bug } = options
  const ledger = new Map<string, LedgerEntry>()
  /** Each time that money went back. */
  const repaid: RefundRequest[] = []
  let approvals = 0

  const get = (reference: string): PaymentResult =>
    ledger.get(reference)?.payment ?? { status: 'UNKNOWN' }

  function decide(reference: string, amount: Money, status: 'APPROVED' | 'AUTHORIZED') {
    const charged = { amount, last4: '4242' }
    const payment: PaymentResult = isCardGood(reference)
      ? { status, authorizationId: `a-${reference}`, charged }
      : { status: 'DECLINED', reason: 'INSUFFICIENT_FUNDS', charged }
    if (payment.status === 'APPROVED') {
      approvals += 1
      onApproved?.(reference, amount)
    }
    ledger.set(reference, { amount: amount.amount, payment })
    return payment
  }

  function use(reference: string, amount: Money, wanted: 'APPROVED' | 'AUTHORIZED') {
    const { status } = get(reference)
    const isAgain = status === 'APPROVED' && bug === 'a repeated charge charges again'
    return status === 'UNKNOWN' || isAgain ? decide(reference, amount, wanted) : get(reference)
  }

  function capture(reference: string, amount: Money): PaymentResult {
    const { status } = get(reference)
    const isRevived = status === 'VOIDED' && bug === 'a voided authorization can be captured'
    if (status !== 'AUTHORIZED' && !isRevived) return get(reference)
    if (amount.amount > (ledger.get(reference)?.amount ?? 0)) throw new Error('more than is held')
    return decide(reference, amount, 'APPROVED')
  }

  function refund(request: RefundRequest): 'REFUNDED' | 'DECLINED' {
    if (!isRefundGood(request.reference)) return 'DECLINED'
    const isRepeat = repaid.some(({ reference }) => reference === request.reference)
    if (!isRepeat || bug === 'a repeated refund refunds again') repaid.push(request)
    return 'REFUNDED'
  }

  function reverse(reference: string): PaymentResult {
    const known = ledger.get(reference)
    if (known?.payment.status === 'DECLINED') return known.payment
    const payment: PaymentResult = { status: 'VOIDED' }
    const isForgotten = known === undefined && bug === 'voiding an unknown payment has no effect'
    if (!isForgotten) ledger.set(reference, { amount: known?.amount ?? 0, payment })
    return payment
  }

  type Carry = <T>(deadline: Deadline | undefined, effect: () => T) => Promise<T>
  return {
    ledger,
    repaid,
    /** How often a card was charged. */
    approvals: () => approvals,
    clientOver: (carry: Carry): Payments => ({
      processPayment: ({ reference, amount }, by) =>
        carry(by, () => use(reference, amount, 'APPROVED')),
      authorizePayment: ({ reference, amount }, by) =>
        carry(by, () => use(reference, amount, 'AUTHORIZED')),
      capturePayment: ({ reference, amount }, by) => carry(by, () => capture(reference, amount)),
      refundPayment: (request, by) => carry(by, () => refund(request)),
      getPayment: (reference, by) => carry(by, () => get(reference)),
      voidPayment: (reference, by) => carry(by, () => reverse(reference)),
    }),
  }
}
