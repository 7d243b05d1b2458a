/** What the overview says about money. A part that does not answer holds up no other. */
import { PAGE_LIMIT_MAX } from '../../../roles/api/fields.ts'
import type { OverviewBody } from '../../api/marketplace-bodies.ts'
import type { OfficeCall, Parts } from '../office.ts'
import { countLost } from './lost/records.ts'
import { countProblems } from './problems.ts'
import { findRuns, runBody } from './runs.ts'
import { readSums } from './sums.ts'

type Waiting = OverviewBody['waiting']
type OfPayouts = Pick<Waiting, 'openPayouts' | 'interruptedRuns' | 'payoutsLocked' | 'payable'>

const NEWEST_RUNS = 10

export async function waitingMoney(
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
      { context: {}, state: 'open', limit: PAGE_LIMIT_MAX },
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
