/** Refunds and disputes at Stripe that need the operator. Only Stripe has them, so it is asked. */
import { setTimeout as sleep } from 'node:timers/promises'
import { noteDispute } from '../../../buyer/purchase/disputes.ts'
import { AppError, messageOf } from '../../../common/errors.ts'
import { DAY_MS } from '../../../common/time.ts'
import { isTestKey } from '../../../payment-stripe/config.ts'
import type { StripeProblem } from '../../../payment-stripe/problems.ts'
import type { StripeRecords } from '../../../payment-stripe/records.ts'
import { timeOf } from '../../../roles/server/wire.ts'
import type { PaymentProblemBody, PaymentProblemsBody } from '../../api/money/bodies.ts'
import * as requests from '../../api/money/requests.ts'
import { PROBLEM_DAYS } from '../../api/money/words.ts'
import { type NoteRequest, withNote } from '../../api/requests.ts'
import { checked, type Office, type OfficeCall, unlessNotUpgraded } from '../office.ts'
import { withAuditLog } from '../audit-log.ts'

/** Below the time after which the office's client gives up an attempt. */
const STRIPE_WITHIN_MS = 15_000
const COUNT_EVERY_MS = 60_000
const COUNT_WAIT_MS = 1_500

const inTime = () => ({ atUnixMs: Date.now() + STRIPE_WITHIN_MS })

/** `finished` resolves with Stripe's answer, or when it has taken too long. */
type Count = { readonly askedAtMs: number; readonly finished: Promise<void>; found: number | null }

const counts = new WeakMap<Office, Count>()

function readProblems(stripe: StripeRecords): Promise<StripeProblem[]> {
  return stripe.problems({ sinceUnixMs: Date.now() - PROBLEM_DAYS * DAY_MS }, inTime())
}

/**
 * For the overview. Stripe is asked once a minute at most, and awaited only for a moment. Null: it
 * has not answered. It never rejects.
 */
export async function countProblems(office: Office): Promise<number | null> {
  const { stripe, logger } = office
  if (stripe === undefined) return 0
  const earlier = counts.get(office)
  if (earlier === undefined || performance.now() - earlier.askedAtMs > COUNT_EVERY_MS) {
    const note = (found: number | null): void => void Object.assign(count, { found })
    const counting = readProblems(stripe).then(
      ({ length }) => note(length),
      (error) => {
        logger.warn({ reason: messageOf(error) }, 'cannot ask Stripe for refunds and disputes')
        note(null)
      },
    )
    const finished = Promise.race([counting, sleep(COUNT_WAIT_MS, undefined, { ref: false })])
    const count: Count = { askedAtMs: performance.now(), finished, found: earlier?.found ?? null }
    counts.set(office, count)
  }
  const count = counts.get(office)
  await count?.finished
  return count?.found ?? null
}

/** Before money is paid out: the buyer servers may be a minute behind. PAYMENT_UNAVAILABLE. */
export async function noteDisputes(call: OfficeCall): Promise<void> {
  for (const dispute of (await call.office.stripe?.listDisputes(inTime())) ?? []) {
    await noteDispute(dispute, call.office, call.withDeadline().deadline).catch(unlessNotUpgraded)
  }
}

const kinds = {
  'refund-pending': 'refund_pending',
  'refund-failed': 'refund_failed',
  'refund-foreign': 'refund_foreign',
  'refund-repeated': 'refund_repeated',
  dispute: 'dispute',
} as const satisfies Record<StripeProblem['kind'], PaymentProblemBody['kind']>

/** Newest first. PAYMENT_UNAVAILABLE. */
export async function listPaymentProblems({ office }: OfficeCall): Promise<PaymentProblemsBody> {
  const { paymentProvider: provider, stripe: settings } = office.config
  if (office.stripe === undefined || settings === undefined) return { provider, items: [] }
  const problems = await readProblems(office.stripe)
  const found = problems.length
  counts.set(office, { askedAtMs: performance.now(), finished: Promise.resolve(), found })
  const search = `https://dashboard.stripe.com/${isTestKey(settings.secretKey) ? 'test/' : ''}search`
  const items = problems.map(({ id, purchaseId, amount, status, reason, dueAtUnixMs, ...one }) => ({
    id,
    kind: kinds[one.kind],
    purchaseId,
    amount,
    at: timeOf(one.atUnixMs),
    detail: reason === undefined ? status : `${status}: ${reason}`,
    dueAt: dueAtUnixMs === undefined ? null : timeOf(dueAtUnixMs),
    advice: one.sentence,
    url: `${search}?${new URLSearchParams({ query: id })}`,
  }))
  return { provider, items }
}

type Remedy<Result> = {
  readonly action: string
  readonly note: string
  readonly work: (stripe: StripeRecords, id: string) => Promise<Result>
}

async function remedy<Result>(
  call: OfficeCall,
  given: string,
  { action, note, work }: Remedy<Result>,
): Promise<Result> {
  const { id } = checked(requests.problemKey, { id: given })
  const { office } = call
  const { stripe } = office
  if (stripe === undefined) {
    throw new AppError('REFUND_NOT_FOUND', { message: 'This marketplace does not use Stripe.' })
  }
  const entry = { action, subject: `Stripe ${id}`, note }
  const result = await withAuditLog(call, entry, () => work(stripe, id))
  counts.delete(office)
  return result
}

/** Once for each failed refund. False: that was done before. REFUND_NOT_FOUND, NOT_REFUNDABLE. */
export function payRefundAgain(call: OfficeCall, id: string): Promise<boolean> {
  return remedy(call, id, {
    action: 'pay refund again',
    note: '',
    work: (stripe, id) => stripe.payAgain(id, inTime()),
  })
}

/** It is listed again only if its status changes. REFUND_NOT_FOUND. */
export async function dismissPaymentProblem(
  call: OfficeCall,
  id: string,
  request: NoteRequest = {},
): Promise<void> {
  const { note } = checked(withNote, request)
  await remedy(call, id, {
    action: 'dismiss payment problem',
    note,
    work: (stripe, id) => stripe.dismiss(id, inTime()),
  })
}
