/** The routes about refunds and disputes at Stripe. */
import { paymentProblems } from '../../api/money/bodies.ts'
import { problemKey } from '../../api/money/requests.ts'
import { PROBLEM_DAYS } from '../../api/money/words.ts'
import { withNote } from '../../api/requests.ts'
import * as work from '../../work/money/problems.ts'
import type { Routes } from '../routes.ts'

export function addProblemRoutes(route: Routes): void {
  route(
    {
      method: 'get',
      path: '/v1/payment-problems',
      id: 'listPaymentProblems',
      summary: 'List disputes, and refunds that are pending, have failed or were made at Stripe',
      description: `Those of the last ${PROBLEM_DAYS} days, as Stripe tells them now.`,
      answer: paymentProblems,
      problems: ['PAYMENT_UNAVAILABLE'],
    },
    work.listPaymentProblems,
  )
  route(
    {
      method: 'post',
      path: '/v1/payment-problems/{id}/pay-again',
      id: 'payRefundAgain',
      summary: 'Pay a refund again that has failed',
      params: problemKey,
      problems: ['REFUND_NOT_FOUND', 'NOT_REFUNDABLE', 'PAYMENT_UNAVAILABLE'],
    },
    async (call, { params }) => {
      await work.payRefundAgain(call, params.id)
    },
  )
  route(
    {
      method: 'post',
      path: '/v1/payment-problems/{id}/dismiss',
      id: 'dismissPaymentProblem',
      summary: 'Take a problem off the list, until its status changes',
      params: problemKey,
      body: withNote,
      problems: ['REFUND_NOT_FOUND', 'PAYMENT_UNAVAILABLE'],
    },
    (call, { params, body }) => work.dismissPaymentProblem(call, params.id, body),
  )
}
