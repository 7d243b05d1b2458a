/** The first page: what waits for a decision, and the sales per day. */
import { z } from 'zod'
import type { SalesOfPeriod__Output } from '../../db-customers/api.ts'
import * as field from '../../roles/api/fields.ts'
import * as body from '../api/marketplace-bodies.ts'
import * as requests from '../api/requests.ts'
import { lastDays } from './days.ts'
import { operationsOf } from './define.ts'
import { readLookAlikes } from './look-alikes.ts'
import { isStuck, readDueMails } from './mails.ts'
import { countLost } from './money/lost/records.ts'
import { countProblems } from './money/problems.ts'
import { findRuns, runBody } from './money/runs.ts'
import { readSums } from './money/sums.ts'
import { type OfficeCall, Parts } from './office.ts'

const define = operationsOf('Overview and mail')

function isTimeZone(timeZone: string): boolean {
  try {
    return lastDays(1, timeZone, Date.now()).length > 0
  } catch {
    return false
  }
}

const periods = [7, 30, 90, 365] as const

export const overview = define({
  route: 'GET /v1/overview',
  summary: 'Show what waits for a decision, and the sales per day',
  query: z.strictObject({
    days: z
      .preprocess(requests.asNumber, z.literal(periods, { error: 'must be 7, 30, 90 or 365' }))
      .default(30)
      // The document would name only the first.
      .meta({ enum: [...periods] }),
    timeZone: z
      .string(field.notText)
      .refine(isTimeZone, { error: 'must be a time zone such as Europe/Berlin' })
      .default('UTC'),
  }),
  answer: body.overview,
  async run(call, { days: count, timeZone }) {
    const { office } = call
    const days = lastDays(count, timeZone, Date.now())
    const startsMs = days.map(({ startMs }) => startMs)
    const parts = new Parts(call)
    const [{ sales, ...waiting }, { mails }, home, money, orders, names] = await Promise.all([
      office.customers.getOverview({ context: {}, startsMs }, call.withDeadline()),
      readDueMails(call, parts),
      parts.read('Paused partners', (part) => office.home(part.withDeadline().deadline)),
      waitingMoney(call, parts),
      parts.read('Orders that wait', (part) =>
        office.products.countWaitingOrders({ context: {} }, part.withDeadline()),
      ),
      parts.read('Look-alike names', (part) => readLookAlikes(part, { cursor: '', limit: 1 })),
    ])
    const { currency } = office.config
    const salesOf = (some: readonly SalesOfPeriod__Output[]): body.OverviewBody['total'] => {
      const sum = (name: keyof SalesOfPeriod__Output): number =>
        some.reduce((before, day) => before + day[name], 0)
      return {
        purchases: sum('purchases'),
        amount: { amount: sum('amount'), currency },
        // A late win takes back refunds that may be of an earlier day.
        refunded: { amount: Math.max(0, sum('refunded')), currency },
      }
    }
    return {
      waiting: {
        ...waiting,
        ...money,
        lookAlikes: names?.count ?? 0,
        lateOrders: orders?.late ?? 0,
        claims: orders?.claim ?? 0,
        failedRefunds: orders?.refund ?? 0,
        lostDisputes: orders?.dispute ?? 0,
        mailsStuck: mails.filter(isStuck).length,
        pausedPartners: (home?.paused ?? []).map(({ name }) => name),
      },
      timeZone,
      days: days.map(({ date }, place) => ({ date, ...salesOf(sales.slice(place, place + 1)) })),
      total: salesOf(sales),
      missing: parts.missing,
    }
  },
})

type Waiting = body.OverviewBody['waiting']
type OfPayouts = Pick<Waiting, 'openPayouts' | 'interruptedRuns' | 'payoutsLocked' | 'payable'>

const NEWEST_RUNS = 10

async function waitingMoney(
  call: OfficeCall,
  parts: Parts,
): Promise<OfPayouts & Pick<Waiting, 'paymentProblems' | 'lostPayments' | 'lostAmount'>> {
  const [payouts, paymentProblems, lost] = await Promise.all([
    parts.read('Payouts', (part) => waitingPayouts(part)),
    countProblems(call.office),
    countLost(call),
  ])
  const payable = { amount: 0, currency: call.office.config.currency }
  const none = { openPayouts: 0, interruptedRuns: 0, payoutsLocked: false, payable }
  const lostAmount = { ...payable, amount: lost.amount }
  return { ...none, ...payouts, paymentProblems, lostPayments: lost.count, lostAmount }
}

async function waitingPayouts(call: OfficeCall): Promise<OfPayouts> {
  const { products } = call.office
  const [{ isLocked, payable }, newest, { payouts }] = await Promise.all([
    readSums(call),
    products.listRuns({ context: {}, limit: NEWEST_RUNS }, call.withDeadline()),
    products.listPayouts(
      { context: {}, state: 'open', limit: field.PAGE_LIMIT_MAX },
      call.withDeadline(),
    ),
  ])
  const listed = new Set(newest.runs.map(({ id }) => id))
  const older = new Set(payouts.map(({ runId }) => runId).filter((id) => !listed.has(id)))
  const runs = [...newest.runs, ...(await findRuns(call, [...older]))]
  return {
    openPayouts: runs.reduce((sum, run) => sum + runBody(call, run).counts.open.payouts, 0),
    interruptedRuns: runs.filter((run) => !run.isComplete && !run.isBeforeRestore).length,
    payoutsLocked: isLocked,
    payable: { amount: payable, currency: call.office.config.currency },
  }
}
