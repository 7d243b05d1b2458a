/**
 * The lines of the ledger, and the payment that they add up to.
 *
 *                 authorize                 capture
 *   (unknown) ───────────────▶ AUTHORIZED ───────────▶ APPROVED ──▶ any number of refunds
 *       └───────────────────── process ──────────────────▲
 *
 * A card may be DECLINED instead. Everything but a decline can be VOIDED.
 */
import { z } from 'zod'
import { assert } from '../common/assert.ts'
import { marketplacePattern } from '../common/binding.ts'
import type { DeclineReason } from './card.ts'

/** `reference` is that of the payment. Amounts are in minor units. */
type Line<Type> = { readonly type: Type; readonly reference: string; readonly atMs: number }

/** It has the last four digits of the card, never the whole number or the code. */
export type ChargeRecord = Line<'charge'> & {
  readonly decision:
    | { readonly approved: true; readonly authorizationId: string }
    | { readonly approved: false; readonly reason: DeclineReason }
  readonly amount: number
  readonly currency: string
  readonly last4: string
  /** The amount is only held on the card. A capture takes it. */
  readonly isHold?: true
}

export type CaptureRecord = Line<'capture'> & { readonly amount: number }

/** One that is declined is kept, too, so that a repeat gets the same answer. */
export type RefundRecord = Line<'refund'> & {
  readonly refundReference: string
  readonly amount: number
  readonly approved: boolean
}

/** Reverses a payment. Without a charge, it refuses any later one. */
export type VoidRecord = Line<'void'>

export type LedgerRecord = ChargeRecord | CaptureRecord | RefundRecord | VoidRecord

/** Whose ledger this is (common/binding.ts). The last such line counts. */
export type BindingRecord = {
  readonly type: 'binding'
  readonly marketplace: string
  /** The progress of the customers group. */
  readonly customers: number
  /** The ledger's own progress is this much more than the number of its other records. */
  readonly skipped: number
}

const bindingShape = z.object({
  type: z.literal('binding'),
  marketplace: z.string().regex(marketplacePattern),
  customers: z.int(),
  skipped: z.int(),
})

const line = z.object({ reference: z.string(), atMs: z.number() })
const amount = z.int()
const recordShape = z.discriminatedUnion('type', [
  line.extend({
    type: z.literal('charge'),
    decision: z.object({ approved: z.boolean() }),
    amount,
    currency: z.string(),
    last4: z.string(),
  }),
  line.extend({ type: z.literal('capture'), amount }),
  line.extend({
    type: z.literal('refund'),
    refundReference: z.string(),
    amount,
    approved: z.boolean(),
  }),
  line.extend({ type: z.literal('void') }),
])

function isLedgerRecord(value: unknown): value is LedgerRecord {
  return recordShape.safeParse(value).success
}

export type Payment = {
  readonly reference: string
  /** Undefined when it was voided before anybody charged it. */
  readonly charge?: ChargeRecord
  readonly capture?: CaptureRecord
  readonly refunds?: readonly RefundRecord[]
  readonly voidedAtMs?: number
}

export type PaymentStatus = 'AUTHORIZED' | 'APPROVED' | 'DECLINED' | 'VOIDED'

export function statusOf({ charge, capture, voidedAtMs }: Payment): PaymentStatus {
  if (voidedAtMs !== undefined) return 'VOIDED'
  assert(charge !== undefined, 'a payment was charged or voided')
  if (!charge.decision.approved) return 'DECLINED'
  return charge.isHold && capture === undefined ? 'AUTHORIZED' : 'APPROVED'
}

/** What was captured, or else what the first request asked for. */
export function amountOf({ charge, capture }: Payment): number {
  return (capture ?? charge)?.amount ?? 0
}

export function refundedOf({ refunds = [] }: Payment): number {
  return refunds.reduce((sum, { amount, approved }) => sum + (approved ? amount : 0), 0)
}

export function findRefund(payment: Payment | undefined, wanted: string): RefundRecord | undefined {
  return payment?.refunds?.find(({ refundReference }) => refundReference === wanted)
}

/** Whether `record` may be the next line of this payment. */
export function canFollow(payment: Payment | undefined, record: LedgerRecord): boolean {
  const status = payment && statusOf(payment)
  switch (record.type) {
    case 'charge':
      return payment === undefined
    case 'capture':
      return status === 'AUTHORIZED'
    case 'refund':
      if (payment === undefined || findRefund(payment, record.refundReference)) return false
      if (!record.approved) return true
      return status === 'APPROVED' && refundedOf(payment) + record.amount <= amountOf(payment)
    case 'void':
      return status !== 'DECLINED' && status !== 'VOIDED'
  }
}

export function withRecord(before: Payment | undefined, record: LedgerRecord): Payment {
  const { type, reference } = record
  assert(canFollow(before, record), `this ${type} fits the payment: ${reference}`)
  const payment = before ?? { reference }
  switch (record.type) {
    case 'charge':
      return { ...payment, charge: record }
    case 'capture':
      return { ...payment, capture: record }
    case 'refund':
      return { ...payment, refunds: [...(payment.refunds ?? []), record] }
    case 'void':
      return { ...payment, voidedAtMs: record.atMs }
  }
}

/** What the lines of a ledger add up to. */
export class Contents {
  readonly payments: Map<string, Payment> = new Map()
  /** For each record of a payment, that payment as it was afterwards. */
  readonly history: Payment[] = []
  binding: BindingRecord | undefined

  /** Those of payments. */
  get records(): number {
    return this.history.length
  }

  /** Adds the next line of a file, unless it cannot be that. */
  readonly accepts = (record: unknown): boolean => {
    if (isLedgerRecord(record)) {
      const fits = canFollow(this.payments.get(record.reference), record)
      if (fits) this.add(record)
      return fits
    }
    const { data } = bindingShape.safeParse(record)
    this.binding = data ?? this.binding
    return data !== undefined
  }

  add(record: LedgerRecord): Payment {
    const payment = withRecord(this.payments.get(record.reference), record)
    this.payments.set(record.reference, payment)
    this.history.push(payment)
    return payment
  }
}
