/** The operations of payment.wsdl: from the fields of a request to the elements of its answer. */
import { unreachable } from '../common/assert.ts'
import { SLOW_ANSWER_MS, testCards } from './card.ts'
import type { PaymentMessage } from './envelope.ts'
import type { Payments } from './payments.ts'
import { amountOf, type Payment, type PaymentStatus, refundedOf, statusOf } from './records.ts'

/** The elements of a payment, in the order of the WSDL. */
export type PaymentElement = {
  readonly reference: string
  readonly status: PaymentStatus | 'UNKNOWN'
  readonly reason?: string | undefined
  readonly authorizationId?: string | undefined
  readonly amount?: number
  readonly currency?: string
  readonly last4?: string
  readonly refunded?: number | undefined
}

type RefundElement = {
  readonly reference: string
  readonly paymentReference: string
  readonly status: 'REFUNDED' | 'DECLINED'
  readonly amount: number
  readonly currency: string
}

export async function perform(
  payments: Payments,
  message: PaymentMessage,
): Promise<PaymentElement | RefundElement> {
  const { reference } = message.fields
  const shown = (payment: Payment | undefined): PaymentElement =>
    payment ? paymentElement(payment) : { reference, status: 'UNKNOWN' }
  switch (message.operation) {
    case 'ProcessPayment':
    case 'AuthorizePayment': {
      const request = withAmount(message.fields)
      const isHold = message.operation === 'AuthorizePayment'
      const { payment, first } = await payments[isHold ? 'authorize' : 'process'](request)
      if (first) await delayAnswer(request.number)
      return shown(payment)
    }
    case 'CapturePayment':
      return shown(await payments.capture(withAmount(message.fields)))
    case 'RefundPayment': {
      const { paymentReference, currency } = message.fields
      const { approved, amount } = await payments.refund(withAmount(message.fields))
      const status = approved ? 'REFUNDED' : 'DECLINED'
      return { reference, paymentReference, status, amount, currency }
    }
    case 'GetPayment':
      return shown(await payments.get(reference))
    case 'VoidPayment':
      return shown(await payments.void(reference))
    default:
      return unreachable(message)
  }
}

export function paymentElement(payment: Payment): PaymentElement {
  const { reference, charge } = payment
  const status = statusOf(payment)
  if (charge === undefined) return { reference, status }
  const { decision, currency, last4 } = charge
  return {
    reference,
    status,
    reason: decision.approved ? undefined : decision.reason,
    authorizationId: decision.approved ? decision.authorizationId : undefined,
    amount: amountOf(payment),
    currency,
    last4,
    refunded: refundedOf(payment) || undefined,
  }
}

/** With two of the test cards the charge is made, but its answer is late or lost. */
async function delayAnswer(number: string): Promise<void> {
  const behaviour = testCards.get(number)
  if (behaviour?.kind === 'approve slowly') {
    await new Promise((resolve) => setTimeout(resolve, SLOW_ANSWER_MS))
  }
  if (behaviour?.kind === 'approve silently') await new Promise<never>(() => {})
}

function withAmount<Fields extends { readonly amount: string }>(fields: Fields) {
  const { amount, ...rest } = fields
  // An xsd:long may have white space around it, a sign and leading zeros. Number() also accepts ''
  // and '1e3'.
  const digits = /^\s*\+?(\d{1,18})\s*$/.exec(amount)?.[1]
  return { ...rest, amount: digits === undefined ? Number.NaN : Number(digits) }
}
