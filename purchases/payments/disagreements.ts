/**
 * What people are told when the payment service does not have what Agora expects. Buyers and sellers
 * get a sentence without internals or amounts. The operator gets the details, in the log.
 */
import type { AppError } from '../../common/errors.ts'
import { formatMoney, type Money } from '../../common/money.ts'
import type { Charged } from '../../payment-soap/client.ts'
import type { PaymentState, Purchase } from '../ports.ts'

const sameMoney = (one: Money, other: Money): boolean =>
  one.amount === other.amount && one.currency === other.currency

/** A hold or a decline may be of the cart's total, which is higher if prices have fallen since. */
const covers = ({ amount }: Charged, total: Money): boolean =>
  amount.currency === total.currency && amount.amount >= total.amount

const otherPayment =
  'The payment service has another amount on record for this purchase, so it was given up. ' +
  'Whatever was charged or held for it goes back to the card.'

/** For the buyer: why the purchase cannot go on with this payment. Undefined if they agree. */
export function purchaseDisagreement(
  { total, cardLast4, authorizationId, checkout }: Purchase,
  payment: PaymentState,
): string | undefined {
  switch (payment.status) {
    case 'APPROVED':
      if (!sameMoney(payment.charged.amount, total)) return otherPayment
      if (payment.charged.refunded === undefined) return undefined
      return (
        'The payment was refunded at the payment service, at least in part, so the purchase was ' +
        'given up. Whatever is left of it goes back to the card.'
      )
    case 'UNPAID':
      return undefined
    case 'AUTHORIZED': {
      // A page is opened for the final total.
      const fits = checkout
        ? sameMoney(payment.charged.amount, total)
        : covers(payment.charged, total)
      return fits ? undefined : otherPayment
    }
    case 'DECLINED':
      if (covers(payment.charged, total) && payment.charged.last4 === cardLast4) return undefined
      return (
        'The payment service has answered for an earlier payment, and has not tried your card. ' +
        'Nothing was charged. Buy the cart again.'
      )
    case 'VOIDED':
      if (checkout) {
        return (
          'The hold on your card has lapsed or was cancelled, so the purchase was given up. You pay ' +
          'nothing for it, and can buy again.'
        )
      }
      return (
        'The payment was cancelled at the payment service, so the purchase was given up. Your card ' +
        'was not declined, and you pay nothing for this purchase.'
      )
    case 'UNKNOWN':
      if (authorizationId === undefined && !checkout) return undefined
      return (
        'The payment service no longer knows the authorization of your card, so the purchase was ' +
        'given up. Your card was not declined, and you pay nothing for this purchase.'
      )
  }
}

const cardFields: Readonly<Record<string, string>> = {
  name: 'name',
  number: 'number',
  expiration: 'expiration',
  securityCode: 'security code',
}

/** For the buyer, if the fault is about nothing but the card. */
export function cardProblem({ fields }: AppError): string | undefined {
  if (fields.length === 0 || !fields.every(({ path }) => path in cardFields)) return undefined
  const problems = fields.map(({ path, message }) => `its ${cardFields[path]} ${message}`)
  return `The payment service does not accept the card: ${problems.join('; ')}. Nothing was charged.`
}

/** For seller and buyer: why a refund of this purchase was declined. */
export function refundDisagreement(
  payment: PaymentState,
  { total, checkout }: Pick<Purchase, 'total' | 'checkout'>,
): string {
  // A refund voids a payment that is unknown.
  if (!('charged' in payment) || payment.charged === undefined) {
    return "The payment service has no record of the payment. Ask the marketplace's operator."
  }
  if (payment.status === 'VOIDED') {
    return 'The payment was cancelled at the payment service, so the money has gone back already.'
  }
  if (payment.status !== 'APPROVED') {
    return 'The payment service says that the payment was never collected.'
  }
  if (!sameMoney(payment.charged.amount, total)) {
    return "The payment service has another amount on record. Ask the marketplace's operator."
  }
  if (checkout) {
    return 'Stripe has declined it. The payment may be disputed, or refunded at Stripe already.'
  }
  return payment.charged.refunded === undefined
    ? 'The payment service has declined it, and gives no reason.'
    : 'The payment service has already refunded some or all of the payment, and too little is left.'
}

/** For the operator. A foreign payment need not have the marketplace's decimals. */
export const describeMoney = (money: Money): string => formatMoney(money, undefined)

/** For the operator: `APPROVED, 20.00 USD, card …4242, 5.00 USD refunded`. */
export function describePayment(payment: PaymentState): string {
  if (!('charged' in payment) || payment.charged === undefined) {
    return `no charge (${payment.status})`
  }
  const { amount, last4, refunded } = payment.charged
  const back = refunded ? `, ${describeMoney({ ...amount, amount: refunded })} refunded` : ''
  return `${payment.status}, ${describeMoney(amount)}, card …${last4}${back}`
}
