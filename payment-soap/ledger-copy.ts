/**
 * The ledger over HTTP, for operators and backups: every payment as in the WSDL, and all that
 * has happened to it.
 */
import { pipeline } from 'node:stream/promises'
import { setImmediate } from 'node:timers/promises'
import type { RequestHandler } from 'express'
import { z } from 'zod'
import { AppError } from '../common/errors.ts'
import type { DeclineReason } from './card.ts'
import { paymentElement } from './operations.ts'
import type { Payments } from './payments.ts'
import type { LedgerRecord, Payment } from './records.ts'

/** Written at once. Other requests are answered in between. */
const PAYMENTS_AT_ONCE = 500

const time = z.number().int().nullable()
export const listedPayment = z.strictObject({
  reference: z.string().min(1),
  status: z.enum(['AUTHORIZED', 'APPROVED', 'DECLINED', 'VOIDED']),
  reason: z.string().optional(),
  authorizationId: z.string().optional(),
  amount: z.number().int().optional(),
  currency: z.string().optional(),
  last4: z.string().optional(),
  refunded: z.int().optional(),
  chargedAtMs: time,
  voidedAtMs: time,
  /** What was held, if it was a payment in two steps. */
  authorized: z.int().optional(),
  capturedAtMs: z.int().optional(),
  refunds: z
    .array(
      z.strictObject({
        refundReference: z.string().min(1),
        amount: z.int(),
        approved: z.boolean(),
        atMs: z.int(),
      }),
    )
    .optional(),
})
export type ListedPayment = z.infer<typeof listedPayment>

export function listed(payment: Payment) {
  const { charge, capture, refunds, voidedAtMs } = payment
  return {
    ...paymentElement(payment),
    chargedAtMs: charge?.atMs ?? null,
    voidedAtMs: voidedAtMs ?? null,
    authorized: charge?.isHold && charge.amount,
    capturedAtMs: capture?.atMs,
    refunds: refunds?.map(({ type: _, reference: __, ...refund }) => refund),
  }
}

/** Sends the headers as soon as it is fixed which payments follow. Backups rely on that. */
export function serveLedger(payments: Payments): RequestHandler {
  return async (_request, response) => {
    const { payments: all, records } = await payments.all()
    response.type('json').set('agora-records', String(records)).flushHeaders()
    // It fails only if the caller has left.
    await pipeline(asJson(all), response).catch(() => undefined)
  }
}

async function* asJson(all: readonly Payment[]): AsyncGenerator<string> {
  yield '{"payments":['
  for (let from = 0; from < all.length; from += PAYMENTS_AT_ONCE) {
    const some = all.slice(from, from + PAYMENTS_AT_ONCE).map(listed)
    yield `${from === 0 ? '' : ','}${JSON.stringify(some).slice(1, -1)}`
    await setImmediate()
  }
  yield ']}'
}

/** Takes payments in the same form, from a backup. */
export function addToLedger(payments: Payments): RequestHandler {
  const body = z.strictObject({ payments: z.array(listedPayment) })
  return async (request, response) => {
    const parsed = body.safeParse(request.body)
    if (!parsed.success) {
      throw new AppError('INVALID_ARGUMENT', { message: z.prettifyError(parsed.error) })
    }
    await payments.restore(parsed.data.payments.flatMap(recordsOf))
    response.status(204).end()
  }
}

function recordsOf(payment: ListedPayment): LedgerRecord[] {
  const { reference, reason, authorizationId, chargedAtMs, voidedAtMs } = payment
  const { amount = 0, currency = '', last4 = '', authorized, capturedAtMs, refunds = [] } = payment
  const records: LedgerRecord[] = []
  if (chargedAtMs !== null) {
    const decision =
      authorizationId === undefined
        ? { approved: false as const, reason: reason as DeclineReason }
        : { approved: true as const, authorizationId }
    const charge = { type: 'charge', reference, decision, amount, currency, last4 } as const
    const hold = authorized === undefined ? {} : ({ amount: authorized, isHold: true } as const)
    records.push({ ...charge, ...hold, atMs: chargedAtMs })
  }
  if (capturedAtMs !== undefined) {
    records.push({ type: 'capture', reference, amount, atMs: capturedAtMs })
  }
  const voids = voidedAtMs === null ? [] : [{ type: 'void', reference, atMs: voidedAtMs } as const]
  const given = refunds.map((refund) => ({ type: 'refund', reference, ...refund }) as const)
  // A void ends a payment, unless there is nothing else to it.
  records.push(...(chargedAtMs === null ? [...voids, ...given] : [...given, ...voids]))
  return records
}
