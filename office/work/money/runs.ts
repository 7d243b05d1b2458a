/** Runs of payouts. Each products group makes its own part, so a run can be interrupted. */
import { createHash } from 'node:crypto'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import type { PayoutState } from '../../../common/ledger/payouts.ts'
import { formatMoney } from '../../../common/money.ts'
import type { PayoutRun__Output } from '../../../db-products/api.ts'
import { PAGE_LIMIT_MAX } from '../../../roles/api/fields.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { printTable, say } from '../../../roles/cli/output.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'
import { timeOf } from '../../../roles/server/wire.ts'
import * as body from '../../api/money/bodies.ts'
import { newRun, runKey } from '../../api/money/requests.ts'
import * as requests from '../../api/requests.ts'
import type { Connection } from '../../cli/connection.ts'
import { finishText, printMade, runColumns, stateOf } from '../../cli/payouts.ts'
import { amountIn } from '../../cli/terms.ts'
import { finishing, withAuditLog } from '../audit-log.ts'
import { operationsOf } from '../define.ts'
import { commandLineCall, type OfficeCall, Parts } from '../office.ts'
import { keepTestMoneyOut } from './going-live.ts'
import { noteDisputes } from './problems.ts'
import { findLeftOut, moneyAt, readSums } from './sums.ts'

const define = operationsOf('Payouts')

export const lockReason =
  'Payouts are locked, because the marketplace was restored from a backup. It does not know of ' +
  'payouts that were made after the backup, and would pay them again. Enter them, then unlock.'

/** PAYOUTS_LOCKED if any group is. */
export async function requireUnlocked(call: OfficeCall): Promise<void> {
  if ((await readSums(call)).isLocked) throw new AppError('PAYOUTS_LOCKED', { message: lockReason })
}

export function runBody(call: OfficeCall, run: PayoutRun__Output): body.RunBody {
  const { id, isComplete, isBeforeRestore } = run
  const money = moneyAt(call)
  const count = (only?: PayoutState): body.RunBody['total'] => {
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
export async function readRun(call: OfficeCall, id: string): Promise<PayoutRun__Output> {
  const [run] = await findRuns(call, [id])
  if (run !== undefined) return run
  throw new AppError('PAYOUT_NOT_FOUND', { message: `There is no run ${id}.` })
}

export const listRuns = define({
  route: 'GET /v1/payout-runs',
  summary: 'List the newest runs',
  query: requests.page.pick({ limit: true }),
  answer: z.object({ items: z.array(body.run).meta({ description: 'Newest first.' }) }),
  async run(call, query) {
    const request = { context: {}, ...query }
    const { runs } = await call.office.products.listRuns(request, call.withDeadline())
    return { items: runs.map((run) => runBody(call, run)) }
  },
  command: {
    name: 'runs',
    description: 'list the newest runs',
    flags: { limit: { help: 'how many to show at most, up to 100', default: 20 } },
    print(found, connection) {
      printTable(connection, found, found.items, runColumns, 'There has been no run yet.')
      for (const run of found.items) if (stateOf(run) === 'interrupted') say(finishText(run.id))
    },
  },
})

/** Without I, L, O and U, which people misread. */
const alphabet = '0123456789ABCDEFGHJKMNPQRSTVWXYZ'

/** The same for every repeat. It begins with a letter, so no spreadsheet takes it for a number. */
function runIdOf({ idempotency }: OfficeCall): string {
  const bytes = createHash('sha256').update(idempotency.requestIdFor('run')).digest()
  return `R${[...bytes.subarray(0, 9)].map((byte) => alphabet[byte % alphabet.length]).join('')}`
}

export const makeRun = define({
  route: 'POST /v1/payout-runs',
  summary: 'Move what sellers have available into payouts',
  description: 'The Idempotency-Key decides the id of the run, so a repeat finishes the same one.',
  body: newRun,
  answer: body.runMade,
  problems: ['PAYOUTS_LOCKED', 'PAYOUT_REFUSED'],
  async run(call, { minimum }) {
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
  },
  command: {
    name: 'run',
    description: 'move what sellers have available into payouts',
    flags: {
      minimum: {
        as: '--minimum <amount>',
        help: 'leave smaller balances for a later run, as in 10.00',
        parse: String,
      },
      key: { as: '--key <text>', help: 'for scripts: the same key always means the same run' },
    },
    action: make,
  },
})

export const finishRun = define({
  route: 'POST /v1/payout-runs/{id}/finish',
  summary: 'Finish a run that was interrupted',
  params: runKey,
  answer: body.runMade,
  problems: ['PAYOUT_NOT_FOUND', 'PAYOUT_REFUSED', 'PAYOUTS_LOCKED'],
  async run(call, { id }) {
    const run = await readRun(call, id)
    if (!run.isComplete) {
      const entry = { action: 'finish run', subject: `run ${run.id}` }
      await withAuditLog(call, entry, async () => {
        await noteDisputes(call)
        await advance(call, run)
      })
    }
    return await outcomeOf(call, run.id)
  },
  command: {
    name: 'finish',
    description: 'finish a run that was interrupted',
    arguments: { id: { as: '<run>' } },
    print: printMade,
  },
})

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

function outcomeOf(call: OfficeCall, id: string): Promise<body.RunMadeBody> {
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

function whyEmpty(leftOut: readonly body.LeftOutBody[] | undefined): string {
  if (leftOut === undefined) return 'No seller could be paid.'
  if (leftOut.length > 0) return 'Every seller who has money available was left out.'
  return (
    'No seller has money available. It is pending until the goods have left and the holding ' +
    'time has passed, or it is in another run.'
  )
}

type RunFlags = { readonly minimum?: string; readonly key?: string }

async function make(connection: Connection, { minimum, key }: RunFlags): Promise<void> {
  // In a script, a variable without a value. All its runs would be the same one.
  if (key === '') throw new UsageError('--key is empty.')
  const request =
    minimum === undefined ? {} : { minimum: amountIn(minimum, '--minimum', connection) }
  const hashed = key && createHash('sha256').update(`run ${key}`).digest('base64url')
  printMade(
    await makeRun.perform(commandLineCall(connection.call().office, hashed), request),
    connection,
  )
}
