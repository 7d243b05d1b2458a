/** The routes about payments and refunds whose records a restore has lost. */
import * as operations from '../../api/operations/lost-payments.ts'
import * as decisions from '../../work/money/lost/decide.ts'
import { listLostPayments } from '../../work/money/lost/list.ts'
import type { Routes } from '../routes.ts'

export function addLostPaymentRoutes(route: Routes): void {
  route(operations.listLostPayments, (call, { query }) => listLostPayments(call, query))
  route(operations.refundLostPayment, (call, { params, body }) =>
    decisions.refundLostPayment(call, params.id, body),
  )
  route(operations.keepLostPayment, (call, { params, body }) =>
    decisions.keepLostPayment(call, params.id, body),
  )
  route(operations.writeOffLostRefund, (call, { params, body }) =>
    decisions.writeOffLostRefund(call, params.id, body),
  )
}
