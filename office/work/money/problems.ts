/** Refunds and disputes at Stripe that need the operator. Only Stripe has them, so it is asked. */
import { setTimeout as sleep } from 'node:timers/promises'
import { z } from 'zod'
import { AppError, messageOf } from '../../../common/errors.ts'
import type { Mode } from '../../../common/ledger/modes.ts'
import { orderLimits } from '../../../common/orders/orders.ts'
import { DAY_MS } from '../../../common/time.ts'
import type { ProblemWatch } from '../../../integrations/stripe/problem-watch.ts'
import type { StripeProblem } from '../../../integrations/stripe/problems.ts'
import type { StripeRecords } from '../../../integrations/stripe/records.ts'
import { modeOfKey } from '../../../purchases/payments/other-mode.ts'
import { noteBounce, type Remedy as Ending } from '../../../purchases/reconcile/bounces.ts'
import { noteDispute } from '../../../purchases/reconcile/disputes.ts'
import { optionalFormText } from '../../../roles/api/order-fields.ts'
import { printResult } from '../../../roles/cli/output.ts'
import { timeOf } from '../../../roles/server/wire.ts'
import {
  type PaymentProblemBody,
  paymentProblems,
  type PaymentProblemsBody,
} from '../../api/money/bodies.ts'
import { PROBLEM_DAYS } from '../../api/money/words.ts'
import * as requests from '../../api/requests.ts'
import { withAuditLog } from '../audit-log.ts'
import { operationsOf } from '../define.ts'
import type { Office, OfficeCall } from '../office.ts'

const define = operationsOf('Problems at Stripe')

/** Below the time after which the office's client gives up an attempt. */
const STRIPE_WITHIN_MS = 15_000
/** Stripe allows a small account 10,000 reads a month. This takes 2,880, or twice that. */
const COUNT_EVERY_MS = 15 * 60_000
const COUNT_WAIT_MS = 1_500
const REFUNDS_WAIT_MS = 4_000
/** Reading all refunds can take minutes, and the buyer servers have told of older ones. */
const UNTOLD_MS = 7 * DAY_MS

const inTime = () => ({ atUnixMs: Date.now() + STRIPE_WITHIN_MS })

const atMost = (waitMs: number, work: Promise<void>): Promise<void> =>
  Promise.race([work, sleep(waitMs, undefined, { ref: false })])

type Watched = {
  readonly watch: ProblemWatch
  askedAtMs: number
  /** Resolves once the last count has Stripe's answer, or has waited long enough for it. */
  counted: Promise<void>
  hasFailed: boolean
}

const watches = new WeakMap<Office, Watched>()

function watchedBy(office: Office, stripe: StripeRecords): Watched {
  const watched = watches.get(office) ?? {
    watch: stripe.watchProblems(PROBLEM_DAYS * DAY_MS),
    askedAtMs: -Infinity,
    counted: Promise.resolve(),
    hasFailed: false,
  }
  watches.set(office, watched)
  return watched
}

async function look(watched: Watched): Promise<void> {
  watched.askedAtMs = performance.now()
  try {
    await watched.watch.look(inTime())
    watched.hasFailed = false
  } catch (error) {
    watched.hasFailed = true
    throw error
  }
}

const warnAt =
  ({ logger }: Office) =>
  (error: unknown): void =>
    logger.warn({ reason: messageOf(error) }, 'cannot ask Stripe for refunds and disputes')

/**
 * For the overview, which an open page loads again and again. So Stripe is seldom asked, and
 * awaited only for a moment. Null: it has not answered. It never rejects.
 */
export async function countProblems(office: Office): Promise<number | null> {
  if (office.stripe === undefined) return 0
  const watched = watchedBy(office, office.stripe)
  const { watch } = watched
  if (performance.now() - watched.askedAtMs >= COUNT_EVERY_MS) {
    const reading = look(watched).then(() => watch.readRefunds())
    watched.counted = atMost(COUNT_WAIT_MS, reading.catch(warnAt(office)))
  }
  await watched.counted
  const { problems, isComplete } = watch.seen()
  return watched.hasFailed || (problems.length === 0 && !isComplete) ? null : problems.length
}

/** Before money is paid out: the buyer servers ask only now and then. PAYMENT_UNAVAILABLE. */
export async function noteDisputes(call: OfficeCall): Promise<void> {
  const { stripe } = call.office
  if (stripe === undefined) return
  const disputes = await stripe.listDisputes(inTime())
  const refunds = await stripe.listForeignRefunds(Date.now() - UNTOLD_MS, inTime())
  for (const dispute of [...disputes, ...refunds]) {
    await noteDispute(dispute, call.office, call.withDeadline().deadline)
  }
}

/** Where Stripe's Dashboard shows the object with this id. */
export function dashboardUrl(mode: Mode, id: string): string {
  const search = `https://dashboard.stripe.com/${mode === 'test' ? 'test/' : ''}search`
  return `${search}?${new URLSearchParams({ query: id })}`
}

const kinds = {
  'refund-pending': 'refund_pending',
  'refund-failed': 'refund_failed',
  'refund-foreign': 'refund_foreign',
  'refund-repeated': 'refund_repeated',
  dispute: 'dispute',
} as const satisfies Record<StripeProblem['kind'], PaymentProblemBody['kind']>

/** Newest first, with all disputes. It waits only briefly for the refunds. */
export const listPaymentProblems = define({
  route: 'GET /v1/payment-problems',
  summary: 'List disputes, and refunds that are pending, have failed or were made at Stripe',
  description: `Those of the last ${PROBLEM_DAYS} days, as Stripe tells them now. Disputes never wait for refunds.`,
  answer: paymentProblems,
  problems: ['PAYMENT_UNAVAILABLE'],
  run({ office }) {
    return list(office, (reading) => atMost(REFUNDS_WAIT_MS, reading.catch(warnAt(office))))
  },
})

/** For a command, which has no later chance: it waits for all refunds. PAYMENT_UNAVAILABLE. */
export function awaitPaymentProblems({ office }: OfficeCall): Promise<PaymentProblemsBody> {
  return list(office, (reading) => reading)
}

async function list(
  office: Office,
  awaitRefunds: (reading: Promise<void>) => Promise<void>,
): Promise<PaymentProblemsBody> {
  const { paymentProvider: provider, stripe: settings } = office.config
  if (office.stripe === undefined || settings === undefined) return { provider, items: [] }
  const watched = watchedBy(office, office.stripe)
  await look(watched)
  await awaitRefunds(watched.watch.readRefunds())
  const { problems, isComplete } = watched.watch.seen()
  const items = problems.map(({ id, purchaseId, amount, status, reason, dueAtUnixMs, ...one }) => ({
    id,
    kind: kinds[one.kind],
    purchaseId,
    amount,
    at: timeOf(one.atUnixMs),
    detail: reason === undefined ? status : `${status}: ${reason}`,
    dueAt: dueAtUnixMs === undefined ? null : timeOf(dueAtUnixMs),
    advice: one.sentence,
    url: dashboardUrl(modeOfKey(settings), id),
  }))
  return { provider, items, ...(!isComplete && { refundsMissing: true }) }
}

type Remedy<Result> = {
  readonly action: string
  readonly note: string
  /** What the order says, if the problem is a failed refund. Undefined: it is still to be paid. */
  readonly ending: Ending | undefined
  readonly work: (stripe: StripeRecords, id: string) => Promise<Result>
}

async function remedy<Result>(
  call: OfficeCall,
  id: string,
  { action, note, ending, work }: Remedy<Result>,
): Promise<Result> {
  const { office } = call
  const { stripe } = office
  if (stripe === undefined) {
    throw new AppError('REFUND_NOT_FOUND', { message: 'This marketplace does not use Stripe.' })
  }
  const entry = { action, subject: `Stripe ${id}`, note }
  const result = await withAuditLog(call, entry, async () => {
    const done = await work(stripe, id)
    const bounce = await stripe.findBounce(id, inTime())
    const told = { ...call.withDeadline(), ...(ending && { remedy: ending }) }
    if (bounce) await noteBounce(bounce, office, told)
    return done
  })
  const watched = watchedBy(office, stripe)
  watched.watch.recheck(id)
  watched.askedAtMs = -Infinity
  return result
}

/** Once for each failed refund. False: that was done before. REFUND_NOT_FOUND, NOT_REFUNDABLE. */
export function beginSecondRefund(call: OfficeCall, id: string): Promise<boolean> {
  return remedy(call, id, {
    action: 'pay refund again',
    note: '',
    ending: { outcome: 'repeated', text: '' },
    work: (stripe, id) => stripe.payAgain(id, inTime()),
  })
}

const problemKey = z.strictObject({
  id: z.string().regex(/^\w{1,150}$/, { error: 'must be an id of Stripe, such as re_1Nv0' }),
})

export const dismissPaymentProblem = define({
  route: 'POST /v1/payment-problems/{id}/dismiss',
  summary: 'Take a problem off the list, until its status changes',
  description: 'The order of a failed refund then says that it was paid in another way.',
  params: problemKey,
  body: requests.withNote.extend({
    reference: optionalFormText(orderLimits.reference, 'Bank transfer 2027-0142').meta({
      description:
        'For a failed refund: that of the other payment. The buyer and the seller see it.',
    }),
  }),
  problems: ['REFUND_NOT_FOUND', 'PAYMENT_UNAVAILABLE'],
  async run(call, { id, note, reference }) {
    await remedy(call, id, {
      action: 'dismiss payment problem',
      note,
      ending: reference ? { outcome: 'recorded', text: reference } : undefined,
      work: (stripe, id) => stripe.dismiss(id, inTime()),
    })
  },
  command: {
    name: 'dismiss',
    description: 'take one off the list, until its status changes',
    arguments: { id: '' },
    flags: {
      note: { help: 'what you have done; only for the record', default: '' },
      reference: 'for a failed refund: that of your own payment; the buyer sees it',
    },
    print: (_, connection, { id }) =>
      printResult(connection, { id }, `${id} is off the list, until its status changes.`),
  },
})

export const payRefundAgain = define({
  route: 'POST /v1/payment-problems/{id}/pay-again',
  summary: 'Pay a refund again that has failed',
  description: 'This only begins the refund. If it fails, too, it is listed as another problem.',
  params: problemKey,
  problems: ['REFUND_NOT_FOUND', 'NOT_REFUNDABLE', 'PAYMENT_UNAVAILABLE'],
  async run(call, { id }) {
    await beginSecondRefund(call, id)
  },
})
