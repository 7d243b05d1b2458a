/** Runs of payouts. Each products group makes its own part, so a run can be interrupted. */
import { createHash } from 'node:crypto'
import { AppError } from '../../../common/errors.ts'
import type { PayoutState } from '../../../common/ledger/payouts.ts'
import { formatMoney } from '../../../common/money.ts'
import type { PayoutRun__Output } from '../../../db-products/api.ts'
import { PAGE_LIMIT_MAX } from '../../../roles/api/fields.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'
import { timeOf } from '../../../roles/server/wire.ts'
import type { LeftOutBody, RunBody, RunMadeBody } from '../../api/money/bodies.ts'
import * as requests from '../../api/money/requests.ts'
import { checked, type OfficeCall, Parts } from '../office.ts'
import { finishing, withAuditLog } from '../audit-log.ts'
import { keepTestMoneyOut } from './going-live.ts'
import { noteDisputes } from './problems.ts'
import { findLeftOut, moneyAt, readSums } from './sums.ts'

export const lockReason =
  'Payouts are locked, because the marketplace was restored from a backup. It does not know of ' +
  'payouts that were made after the backup, and would pay them again. Enter them, then unlock.'

/** PAYOUTS_LOCKED if any group is. */
export async function requireUnlocked(call: OfficeCall): Promise<void> {
  if ((await readSums(call)).isLocked) throw new AppError('PAYOUTS_LOCKED', { message: lockReason })
}

export function runBody(call: OfficeCall, run: PayoutRun__Output): RunBody {
  const { id, isComplete, isBeforeRestore } = run
  const money = moneyAt(call)
  const count = (only?: PayoutState): RunBody['total'] => {
    const some = run.counts.filter(({ state }) => state === (only ?? state))
    return {
      payouts: some.reduce((sum, { payouts }) => sum + payouts, 0),
      amount: money(some.reduce((sum, { amount }) => sum + amount, 0)),
    }
  }
  return {
    id,
    madeAt: timeOf(run.madeAtMs),
    minimum: money(run.minimum),
    isComplete,
    isBeforeRestore,
    total: count(),
    counts: {
      open: count('open'),
      paid: count('paid'),
      bounced: count('bounced'),
      cancelled: count('cancelled'),
    },
  }
}

export async function findRuns(call: OfficeCall, runIds: string[]): Promise<PayoutRun__Output[]> {
  const runs: PayoutRun__Output[] = []
  for (let at = 0; at < runIds.length; at += PAGE_LIMIT_MAX) {
    const request = { context: {}, runIds: runIds.slice(at, at + PAGE_LIMIT_MAX) }
    runs.push(...(await call.office.products.listRuns(request, call.withDeadline())).runs)
  }
  return runs
}

/** PAYOUT_NOT_FOUND */
export async function readRun(call: OfficeCall, given: string): Promise<PayoutRun__Output> {
  const { id } = checked(requests.runKey, { id: given })
  const [run] = await findRuns(call, [id])
  if (run !== undefined) return run
  throw new AppError('PAYOUT_NOT_FOUND', { message: `There is no run ${id}.` })
}

/** Newest first. */
export async function listRuns(
  call: OfficeCall,
  query: requests.RunsQuery = {},
): Promise<{ readonly items: RunBody[] }> {
  const request = { context: {}, ...checked(requests.runs, query) }
  const { runs } = await call.office.products.listRuns(request, call.withDeadline())
  return { items: runs.map((run) => runBody(call, run)) }
}

/** Without I, L, O and U, which people misread. */
const alphabet = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/** The same for every repeat. It begins with a letter, so no spreadsheet takes it for a number. */
function runIdOf({ idempotency }: OfficeCall): string {
  const bytes = createHash('sha256').update(idempotency.requestIdFor('run')).digest()
  return `R${[...bytes.subarray(0, 9)].map((byte) => alphabet[byte % alphabet.length]).join('')}`
}

/** Moves what is available into payouts. PAYOUTS_LOCKED, PAYOUT_REFUSED. */
export async function makeRun(
  call: OfficeCall,
  request: requests.NewRunRequest = {},
): Promise<RunMadeBody> {
  const { minimum } = checked(requests.newRun, request)
  const { productGroups, config } = call.office
  const id = runIdOf(call)
  const least = formatMoney(moneyAt(call)(minimum), config.currencyDecimals)
  const entry = {
    action: 'make run',
    subject: `run ${id}`,
    note: minimum > 1 ? `from ${least}` : '',
  }
  await withAuditLog(call, entry, async () => {
    const [begun] = await findRuns(call, [id])
    if (!begun?.isComplete) await noteDisputes(call)
    await advance(call, begun ?? { id, minimum, groups: productGroups.length })
  })
  return await outcomeOf(call, id)
}

/** For a run that was interrupted. PAYOUT_NOT_FOUND, PAYOUT_REFUSED, PAYOUTS_LOCKED. */
export async function finishRun(call: OfficeCall, id: string): Promise<RunMadeBody> {
  const run = await readRun(call, id)
  if (!run.isComplete) {
    const entry = { action: 'finish run', subject: `run ${run.id}` }
    await withAuditLog(call, entry, async () => {
      await noteDisputes(call)
      await advance(call, run)
    })
  }
  return await outcomeOf(call, run.id)
}

type Plan = Pick<PayoutRun__Output, 'id' | 'minimum' | 'groups'> & Partial<PayoutRun__Output>

/** A group knows how far its part is. So any number of callers can do this, at any time. */
async function advance(call: OfficeCall, plan: Plan): Promise<void> {
  const { id: runId, minimum, groups } = plan
  if (plan.isComplete) return
  if (plan.isBeforeRestore) {
    const message = `Run ${runId} is from before a restore, and cannot be finished. Make a new one.`
    throw new AppError('PAYOUT_REFUSED', { message })
  }
  await requireUnlocked(call)
  await keepTestMoneyOut(call)
  await finishing(`Run ${runId} was interrupted. If it is in the list, finish it.`, async () => {
    for (const group of call.office.productGroups.slice(0, groups)) {
      for (let isComplete = false; !isComplete;) {
        const step = { context: unkeyedContext(), runId, minimum, groups }
        isComplete = (await group.advanceRun(step, call.withDeadline())).isComplete
      }
    }
  })
}

function outcomeOf(call: OfficeCall, id: string): Promise<RunMadeBody> {
  return finishing(`Run ${id} is made.`, async () => {
    const run = runBody(call, await readRun(call, id))
    const parts = new Parts(call)
    const leftOut = await parts.read('Who was left out', (part) =>
      findLeftOut(part, run.minimum.amount),
    )
    const nothingToPay = run.total.payouts > 0 ? null : whyEmpty(leftOut)
    return { run, nothingToPay, leftOut: leftOut ?? [], missing: parts.missing }
  })
}

function whyEmpty(leftOut: readonly LeftOutBody[] | undefined): string {
  if (leftOut === undefined) return 'No seller could be paid.'
  if (leftOut.length > 0) return 'Every seller who has money available was left out.'
  return (
    'No seller has money available. It is pending until the goods have left and the holding ' +
    'time has passed, or it is in another run.'
  )
}
