/** The ledger in small parts, for `./agora audit`. */
import { type RequestHandler, Router } from 'express'
import { z } from 'zod'
import { AppError } from '../common/errors.ts'
import type { Payments } from './payments.ts'
import { amountOf, type Payment, type PaymentStatus, statusOf } from './records.ts'

const PAGE_MAX = 1_000

export type AuditedPayment = {
  readonly status: PaymentStatus
  /** What was taken, or is held. Minor units. */
  readonly amount: number
  /** Null if the card was never used. */
  readonly currency: string | null
  /** Only the mock tells it. */
  readonly chargedAtMs?: number | undefined
  /** Only those that were approved. */
  readonly refunds: readonly { readonly reference: string; readonly amount: number }[]
}

export function auditedPayment(payment: Payment): AuditedPayment {
  const approved = payment.refunds?.filter((refund) => refund.approved) ?? []
  return {
    status: statusOf(payment),
    amount: amountOf(payment),
    currency: payment.charge?.currency ?? null,
    chargedAtMs: payment.charge?.atMs,
    refunds: approved.map(({ refundReference, amount }) => ({
      reference: refundReference,
      amount,
    })),
  }
}

/** Its paths lie below that of the ledger. Each answers a POST of JSON. */
export function ledgerPages(payments: Payments): Router {
  const page = z.object({ from: z.int().min(0), limit: z.int().min(1).max(PAGE_MAX) })
  const wanted = z.object({ references: z.array(z.string()).max(PAGE_MAX) })
  const references = answering(page, async ({ from, limit }) => payments.references(from, limit))
  const found = answering(wanted, async ({ references }) =>
    (await payments.find(references)).map((payment) => payment && auditedPayment(payment)),
  )
  const file = answering(z.object({}), () => payments.checkFile())
  return Router().post('/references', references).post('/payments', found).post('/file', file)
}

export function answering<Body>(
  shape: z.ZodType<Body>,
  answer: (body: Body) => Promise<unknown>,
): RequestHandler {
  return async (request, response) => {
    const parsed = shape.safeParse(request.body)
    if (!parsed.success) {
      throw new AppError('INVALID_ARGUMENT', { message: z.prettifyError(parsed.error) })
    }
    response.json(await answer(parsed.data))
  }
}
