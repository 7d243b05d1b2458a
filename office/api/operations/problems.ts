/** The office's operations for refunds and disputes at Stripe. */
import { paymentProblems } from '../money/bodies.ts'
import { dismissal, problemKey } from '../money/requests.ts'
import { PROBLEM_DAYS } from '../money/words.ts'
import { operationsOf } from './define.ts'

const define = operationsOf('Problems at Stripe')

export const listPaymentProblems = define({
  method: 'get',
  path: '/v1/payment-problems',
  id: 'listPaymentProblems',
  summary: 'List disputes, and refunds that are pending, have failed or were made at Stripe',
  description: `Those of the last ${PROBLEM_DAYS} days, as Stripe tells them now. Disputes never wait for refunds.`,
  answer: paymentProblems,
  problems: ['PAYMENT_UNAVAILABLE'],
})

export const payRefundAgain = define({
  method: 'post',
  path: '/v1/payment-problems/{id}/pay-again',
  id: 'payRefundAgain',
  summary: 'Pay a refund again that has failed',
  description: 'This only begins the refund. If it fails, too, it is listed as another problem.',
  params: problemKey,
  problems: ['REFUND_NOT_FOUND', 'NOT_REFUNDABLE', 'PAYMENT_UNAVAILABLE'],
})

export const dismissPaymentProblem = define({
  method: 'post',
  path: '/v1/payment-problems/{id}/dismiss',
  id: 'dismissPaymentProblem',
  summary: 'Take a problem off the list, until its status changes',
  description: 'The order of a failed refund then says that it was paid in another way.',
  params: problemKey,
  body: dismissal,
  problems: ['REFUND_NOT_FOUND', 'PAYMENT_UNAVAILABLE'],
})
