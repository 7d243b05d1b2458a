/** How the operator's commands show runs and payouts. */
import { AppError } from '../../common/errors.ts'
import { counted } from '../../common/plural.ts'
import { readBytes } from '../../platform/text-file.ts'
import {
  figure,
  moneyColumn,
  printResult,
  say,
  type ShownColumn,
  shownTime,
} from '../../roles/cli/output.ts'
import type {
  BankWarningBody,
  LockBody,
  ManagedPayoutBody,
  PayoutMarkedBody,
  PayoutsEnteredBody,
  RunBody,
  RunMadeBody,
} from '../api/money/bodies.ts'
import { BANK_FILE_MAX_BYTES, warningTexts } from '../api/money/words.ts'
import { timeColumn, whoText, wordsColumn } from './columns.ts'
import type { Connection } from './connection.ts'
import { sayMissing, section } from './print.ts'
import { leftOutColumns, moneyText, payeeColumn, payeeText } from './terms.ts'

export function stateOf({ isComplete, isBeforeRestore, counts, total }: RunBody): string {
  if (isBeforeRestore && counts.open.payouts > 0) return 'in doubt since a restore'
  if (!isComplete && !isBeforeRestore) return 'interrupted'
  if (total.payouts === 0) return 'nothing to pay'
  return counts.open.payouts > 0 ? 'open' : 'settled'
}

export const runColumns: readonly ShownColumn<RunBody>[] = [
  { title: 'run', value: ({ id }) => id },
  { title: 'made at', value: ({ madeAt }) => shownTime(madeAt) },
  figure('payouts', ({ total }) => total.payouts),
  moneyColumn('amount', ({ total }) => total.amount),
  figure('open', ({ counts }) => counts.open.payouts),
  { title: 'state', value: stateOf },
]

export const countText = (connection: Connection, { payouts, amount }: RunBody['total']): string =>
  `${counted(payouts, 'payout')} ${payouts === 1 ? 'of' : 'totalling'} ${moneyText(connection, amount)}`

export const finishText = (id: string): string =>
  `To finish run ${id}: ./agora payouts finish ${id}`

export function printMade(made: RunMadeBody, connection: Connection): void {
  const { run, nothingToPay, leftOut } = made
  const what = nothingToPay
    ? `nothing to pay. ${nothingToPay}`
    : `${countText(connection, run.total)}.`
  const sections = section(connection, 'Left out', leftOut, leftOutColumns)
  printResult(connection, made, [`Run ${run.id} has ${what}`, ...sections].join('\n\n'))
  sayMissing(made)
  if (leftOut.some(({ why }) => why === 'unclear')) say('To decide what was real: ./agora go-live')
  if (stateOf(run) === 'open') say(`For the bank: ./agora payouts file ${run.id}`)
}

export function sayWarnings(warnings: readonly BankWarningBody[]): void {
  for (const { payoutId, seller, why } of warnings) {
    say(`Check payout ${payoutId} to ${whoText(seller)}. ${warningTexts[why]}`)
  }
}

export const payoutColumns: readonly ShownColumn<ManagedPayoutBody>[] = [
  { title: 'payout', value: ({ id }) => id },
  timeColumn('made at', ({ madeAt }) => madeAt),
  payeeColumn,
  moneyColumn('amount', ({ amount }) => amount),
  { title: 'state', value: ({ state }) => state },
  { title: 'to', value: ({ bank }) => (bank ? `…${bank.number.slice(-4)}` : ''), mayDrop: true },
  { title: 'file', value: ({ file }) => file ?? '', mayDrop: true },
  wordsColumn('remark', ({ reference, reason }) => reason || reference),
]

export function printMarked(connection: Connection, marked: PayoutMarkedBody): void {
  const { payout, isChanged } = marked
  const what = `Payout ${payout.id} of ${moneyText(connection, payout.amount)} to ${payeeText(payout)}`
  const state = isChanged ? `is marked as ${payout.state}` : `was marked as ${payout.state} already`
  printResult(connection, marked, `${what} ${state}.`)
}

/** For `catch`: names the flag, if the refusal has this detail. */
export function namingFlag(detail: string, flag: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof AppError && error.details[detail])) throw error
    throw new AppError(error.code, { message: `${error.message}\nTo confirm, add: ${flag}` })
  }
}

const lockSteps = `Enter all that the bank has got, paid or not. Destroy unsent files, also those of colleagues.
  What Agora knows:      ./agora payouts list
  For each file:         ./agora payouts enter-file FILE --total AMOUNT --reference TEXT
  Or for each payout:    ./agora payouts enter PAYOUT AMOUNT --reference TEXT
  When none is missing:  ./agora payouts unlock --yes`

export function printLock(lock: LockBody, connection: Connection): void {
  const { reason, runsInDoubt, advice } = lock
  const sections = [
    ...(reason === null ? ['Payouts are not locked.'] : [reason, lockSteps]),
    ...section(connection, 'Runs in doubt', runsInDoubt, runColumns),
    ...(advice === null ? [] : [`${advice}\nTo see them: ./agora payouts list RUN --state open`]),
  ]
  printResult(connection, lock, sections.join('\n\n'))
}

/** As bytes, because spreadsheets also save as Windows-1252, and as workbooks. */
export const loadBankFile = (path: string): Buffer => readBytes(path, BANK_FILE_MAX_BYTES)

export const problemColumns: readonly ShownColumn<PayoutsEnteredBody['problems'][number]>[] = [
  figure('line', ({ line }) => line),
  { title: 'payout', value: ({ payoutId }) => payoutId },
  wordsColumn('why', ({ problem }) => problem),
]
