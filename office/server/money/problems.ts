/** The routes about refunds and disputes at Stripe. */
import * as operations from '../../api/operations/problems.ts'
import * as work from '../../work/money/problems.ts'
import type { Routes } from '../routes.ts'

export function addProblemRoutes(route: Routes): void {
  route(operations.listPaymentProblems, work.listPaymentProblems)
  route(operations.payRefundAgain, async (call, { params }) => {
    await work.payRefundAgain(call, params.id)
  })
  route(operations.dismissPaymentProblem, (call, { params, body }) =>
    work.dismissPaymentProblem(call, params.id, body),
  )
}
