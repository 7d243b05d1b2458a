/** After a restore: entering the payouts of the lost time, and unlocking. */
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { formatMoney } from '../../../common/money.ts'
import { counted } from '../../../common/plural.ts'
import type { PayoutReply__Output } from '../../../db-products/api.ts'
import { oneLine } from '../../../platform/terminal/style.ts'
import * as field from '../../../roles/api/fields.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { printResult } from '../../../roles/cli/output.ts'
import { unkeyedContext } from '../../../roles/server/groups.ts'
import * as body from '../../api/money/bodies.ts'
import { amount, payoutId, reference } from '../../api/money/requests.ts'
import type { Connection } from '../../cli/connection.ts'
import {
  countText,
  loadBankFile,
  printLock,
  printMarked,
  problemColumns,
} from '../../cli/payouts.ts'
import { section } from '../../cli/print.ts'
import { amountIn, referenceHelp } from '../../cli/terms.ts'
import { finishing, withAuditLog } from '../audit-log.ts'
import { operationsOf } from '../define.ts'
import { sellerOf } from '../names.ts'
import type { OfficeCall } from '../office.ts'
import { getBalance } from './balances.ts'
import { keyOfPayout, markedBody, openPayouts } from './payouts.ts'
import { readBankFile, type SentPayout } from './read-bank-file.ts'
import { findRuns, lockReason, runBody } from './runs.ts'
import { moneyAt, readSums } from './sums.ts'

const define = operationsOf('Payouts after a restore')

const advice =
  'Some payouts were open when the backup was taken. Look each up at the bank. Mark it as paid or ' +
  'as bounced. If the bank never got it, destroy every copy of its file, and then cancel it.'

export const getPayoutLock = define({
  route: 'GET /v1/payout-lock',
  summary: 'Show whether a restore has locked payouts, and which runs are in doubt',
  answer: body.lock,
  async run(call) {
    const runIds = new Set<string>()
    for await (const page of openPayouts(call)) for (const { runId } of page) runIds.add(runId)
    const [{ isLocked }, runs] = await Promise.all([readSums(call), findRuns(call, [...runIds])])
    const runsInDoubt = runs.filter((run) => run.isBeforeRestore).map((run) => runBody(call, run))
    return {
      isLocked,
      reason: isLocked ? lockReason : null,
      runsInDoubt,
      advice: runsInDoubt.length > 0 ? advice : null,
    }
  },
  command: {
    name: 'lock',
    description: 'show whether payouts are locked, and what to do',
    print: printLock,
  },
})

export const unlockPayouts = define({
  route: 'POST /v1/payout-lock/unlock',
  summary: 'Confirm that no payout is missing, and unlock',
  body: z.strictObject({
    isConfirmed: z.literal(true, { error: 'must be true' }).meta({
      description: 'All that the bank has got is entered, paid or not. Unsent files are destroyed.',
    }),
  }),
  answer: body.lock,
  async run(call) {
    if ((await readSums(call)).isLocked) {
      await withAuditLog(call, { action: 'unlock payouts', subject: 'payouts' }, () =>
        finishing('Payouts may still be locked. Unlock them again.', async () => {
          for (const group of call.office.productGroups) {
            await group.unlockPayouts({ context: unkeyedContext() }, call.withDeadline())
          }
        }),
      )
    }
    return await finishing('Payouts are unlocked.', () => getPayoutLock.perform(call))
  },
  command: {
    name: 'unlock',
    description: 'allow runs again',
    flags: {
      yes: 'confirm that all that the bank has got is entered, and that unsent files are destroyed',
    },
    input({ yes }: { readonly yes?: boolean }) {
      if (yes) return { isConfirmed: true } as const
      throw new UsageError(
        'Confirm that every payout that the bank has got is entered, and that unsent files are ' +
          'destroyed. Afterwards none can be entered, and a run pays a missing one again.\n' +
          'To confirm, add: --yes',
      )
    },
    print: printLock,
  },
})

/** It counts once for its id. ACCOUNT_NOT_FOUND, PAYOUT_REFUSED. */
async function enter(
  call: OfficeCall,
  { id, runId, sellerId, amount }: Omit<SentPayout, 'line'>,
  reference: string,
): Promise<PayoutReply__Output> {
  await getBalance.perform(call, { id: sellerId }).catch((error) => {
    if (!(error instanceof AppError && error.code === 'ACCOUNT_NOT_FOUND')) throw error
    const message = `There is no seller ${sellerId}. If the restore has lost it, nothing needs to be entered.`
    throw new AppError('ACCOUNT_NOT_FOUND', { message })
  })
  const lost = { context: unkeyedContext(), runId, sellerId, amount, reference }
  const reply = await call.office.products.enterPayout(lost, call.withDeadline())
  if (reply.payout?.state !== 'cancelled') return reply
  const message = `Payout ${id} is marked as cancelled. If the bank has got it, adjust the balance.`
  throw new AppError('PAYOUT_REFUSED', { message })
}

export const enterPayout = define({
  route: 'POST /v1/payout-lock/payouts',
  summary: 'Enter a payout that the bank has got after the backup, paid or not',
  description: 'It counts once for its id.',
  body: z.strictObject({ id: payoutId, amount, reference }),
  answer: body.payoutMarked,
  problems: ['ACCOUNT_NOT_FOUND', 'PAYOUT_REFUSED'],
  async run(call, { id, amount, reference }) {
    const key = keyOfPayout(id)
    const sum = formatMoney(moneyAt(call)(amount), call.office.config.currencyDecimals)
    const entry = {
      action: 'enter payout',
      subject: `payout ${id}`,
      note: `${sum}: ${reference}`,
      account: sellerOf(key),
    }
    const reply = await withAuditLog(call, entry, () => enter(call, { ...key, amount }, reference))
    return await markedBody(call, reply)
  },
  command: {
    name: 'enter',
    description: 'enter one payout that the bank has got',
    arguments: { id: { as: '<payout>' }, amount: { parse: String } },
    flags: { reference: referenceHelp },
    input: ({ amount }: { readonly amount: string }, connection) => ({
      amount: amountIn(amount, 'The amount', connection),
    }),
    explain: adviseIfUnlocked,
    print: (marked, connection) => printMarked(connection, marked),
  },
})

/** PAYOUT_REFUSED unless payouts are locked. */
export const enterBankFile = define({
  route: 'POST /v1/payout-lock/files',
  summary: 'Enter all payouts of a file that went to the bank after the backup',
  description:
    'If a line cannot be read, or the total differs, nothing is entered. Each payout counts once.',
  body: z.strictObject({
    base64: z.base64({ error: 'must be the bytes of the file, in Base64' }),
    total: field.integer(1, Number.MAX_SAFE_INTEGER).meta({
      description:
        'Of the file, as the bank has it, in minor units. A spreadsheet may change amounts.',
    }),
    reference,
  }),
  answer: body.payoutsEntered,
  problems: ['PAYOUT_REFUSED'],
  async run(call, { base64, total, reference }) {
    const { currency, currencyDecimals } = call.office.config
    const { payouts, ignoredColumns } = await readBankFile(Buffer.from(base64, 'base64'), {
      total,
      currency,
      currencyDecimals,
    })
    if (!(await readSums(call)).isLocked) {
      const message = 'Payouts can only be entered while they are locked.'
      throw new AppError('PAYOUT_REFUSED', { message })
    }
    const subject = `run ${payouts[0]?.runId}`
    const note = `${payouts.length} in the file: ${reference}`
    const done = await withAuditLog(call, { action: 'enter file of payouts', subject, note }, () =>
      finishing('Some payouts may be missing. Enter the file again.', () =>
        enterAll(call, payouts, reference),
      ),
    )
    return { ...done, ignoredColumns }
  },
  command: {
    name: 'enter-file',
    description: 'enter the payouts of a file that the bank has got',
    afterHelp: '\nExit code: 5 if some of its payouts were not entered.',
    arguments: { file: '' },
    flags: {
      total: { as: '--total <amount>', help: 'its sum, as the bank has it', parse: String },
      reference: referenceHelp,
    },
    input: (
      { file, total }: { readonly file: string; readonly total: string },
      connection: Connection,
    ) => ({
      total: amountIn(total, '--total', connection),
      base64: loadBankFile(file).toString('base64'),
    }),
    explain: adviseIfUnlocked,
    print(done, connection) {
      const { entered, known, problems, ignoredColumns } = done
      const sentences = `Entered ${countText(connection, entered)}. Known already: ${known}.`
      const sections = section(connection, 'Not entered', problems, problemColumns)
      const ignored =
        ignoredColumns.length > 0 ? [oneLine(`Ignored columns: ${ignoredColumns.join(', ')}.`)] : []
      printResult(connection, done, [sentences, ...ignored, ...sections].join('\n\n'))
      if (problems.length === 0) return
      const message = `Look at the ${counted(problems.length, 'line')} left over before you unlock.`
      throw new AppError('PAYOUT_REFUSED', { message })
    },
  },
})

const ENTERED_AT_ONCE = 100

async function enterAll(
  call: OfficeCall,
  payouts: readonly SentPayout[],
  reference: string,
): Promise<Omit<body.PayoutsEnteredBody, 'ignoredColumns'>> {
  const amounts: number[] = []
  const problems: body.PayoutsEnteredBody['problems'] = []
  const enterOne = async (payout: SentPayout): Promise<void> => {
    try {
      if ((await enter(call, payout, reference)).isChanged) amounts.push(payout.amount)
    } catch (error) {
      const refusals = ['ACCOUNT_NOT_FOUND', 'PAYOUT_REFUSED']
      if (!(error instanceof AppError && refusals.includes(error.code))) throw error
      problems.push({ line: payout.line, payoutId: payout.id, problem: error.message })
    }
  }
  for (let at = 0; at < payouts.length; at += ENTERED_AT_ONCE) {
    await Promise.all(payouts.slice(at, at + ENTERED_AT_ONCE).map(enterOne))
  }
  const sum = amounts.reduce((before, amount) => before + amount, 0)
  return {
    entered: { payouts: amounts.length, amount: moneyAt(call)(sum) },
    known: payouts.length - amounts.length - problems.length,
    problems: problems.sort((a, b) => a.line - b.line),
  }
}

const afterUnlocking = `Payouts are not locked. Before the next run, look for each one in ./agora payouts list.
  If it is open:     ./agora payouts paid PAYOUT --reference TEXT
  If it is missing:  ./agora balances adjust SELLER --take AMOUNT --reason TEXT
Otherwise the next run pays a missing one again.`

/** Says what takes the place of entering, if it is too late for that. */
async function adviseIfUnlocked(error: unknown, connection: Connection): Promise<never> {
  if (!(error instanceof AppError && error.code === 'PAYOUT_REFUSED')) throw error
  const lock = await getPayoutLock.perform(connection.call()).catch(() => undefined)
  if (lock?.isLocked !== false) throw error
  throw new AppError(error.code, { message: `${error.message}\n${afterUnlocking}` })
}
