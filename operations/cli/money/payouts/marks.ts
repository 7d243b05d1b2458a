/** The commands of `./agora payouts` that list payouts, and say what has become of them. */
import { basename } from 'node:path'
import { AppError } from '../../../../common/errors.ts'
import type { PayoutState } from '../../../../common/ledger/payouts.ts'
import { counted } from '../../../../common/plural.ts'
import type { ManagedPayoutBody, PayoutMarkedBody } from '../../../../office/api/money/bodies.ts'
import { getRun } from '../../../../office/work/money/bank-file.ts'
import * as work from '../../../../office/work/money/payouts.ts'
import { UsageError } from '../../../../roles/cli/failures.ts'
import { moneyColumn, printResult, type ShownColumn, say } from '../../../../roles/cli/output.ts'
import type { ListFlags } from '../../flags.ts'
import { timeColumn, wordsColumn } from '../../../../office/cli/columns.ts'
import { printList, readList } from '../../../../office/cli/print.ts'
import type { Connection } from '../../connection.ts'
import { moneyText, payeeColumn, payeeText, sellerIdOf } from '../../../../office/cli/terms.ts'
import { countText, sayOpen } from './runs.ts'

const payoutColumns: readonly ShownColumn<ManagedPayoutBody>[] = [
  { title: 'payout', value: ({ id }) => id },
  timeColumn('made at', ({ madeAt }) => madeAt),
  payeeColumn,
  moneyColumn('amount', ({ amount }) => amount),
  { title: 'state', value: ({ state }) => state },
  { title: 'to', value: ({ bank }) => (bank ? `…${bank.number.slice(-4)}` : ''), mayDrop: true },
  { title: 'file', value: ({ file }) => file ?? '', mayDrop: true },
  wordsColumn('remark', ({ reference, reason }) => reason || reference),
]

type Filters = {
  readonly runId: string | undefined
  readonly state?: PayoutState
  readonly seller?: string
}

export async function list(connection: Connection, flags: ListFlags & Filters): Promise<void> {
  const { runId, state, seller } = flags
  const sellerId = seller === undefined ? undefined : await sellerIdOf(connection, { seller })
  const found = await readList(flags, (page) =>
    work.listPayouts(connection.call(), { ...page, runId, state, sellerId }),
  )
  printList(connection, found, payoutColumns, 'There is no such payout.')
}

export function printMarked(connection: Connection, marked: PayoutMarkedBody): void {
  const { payout, isChanged } = marked
  const what = `Payout ${payout.id} of ${moneyText(connection, payout.amount)} to ${payeeText(payout)}`
  const state = isChanged ? `is marked as ${payout.state}` : `was marked as ${payout.state} already`
  printResult(connection, marked, `${what} ${state}.`)
}

/** For `catch`: names the flag, if the refusal has this detail. */
function namingFlag(detail: string, flag: string): (error: unknown) => never {
  return (error) => {
    if (!(error instanceof AppError && error.details[detail])) throw error
    throw new AppError(error.code, { message: `${error.message}\nTo confirm, add: ${flag}` })
  }
}

type PaidFlags = {
  readonly reference: string
  readonly withoutFile?: boolean
  readonly file?: readonly string[]
}

/** `id` is that of a payout or of a run. */
export async function paid(connection: Connection, id: string, flags: PaidFlags): Promise<void> {
  const request = { reference: flags.reference, withoutFile: flags.withoutFile }
  const refused = namingFlag('lacksFetch', '--without-file')
  if (id.includes('-')) {
    if (flags.file) throw new UsageError('--file goes with a run, not with a single payout.')
    return printMarked(
      connection,
      await work.markPaid(connection.call(), id, request).catch(refused),
    )
  }
  const files = flags.file?.map((path) => basename(path))
  const done = await work
    .markRunPaid(connection.call(), id, { ...request, files })
    .catch(refused)
    .catch(namingFlag('files', '--file NAME'))
  const { run, marked } = done
  const all = `Run ${run.id} has paid ${countText(connection, run.counts.paid)}.`
  printResult(connection, done, `Marked ${counted(marked, 'payout')} as paid. ${all}`)
  if (run.counts.open.payouts > 0) sayOpen(connection, await getRun(connection.call(), run.id))
}

export async function bounced(connection: Connection, id: string, reason: string): Promise<void> {
  const marked = await work.markBounced(connection.call(), id, { reason })
  printMarked(connection, marked)
  if (marked.isChanged) say('It is available again. No run pays it to the same bank account.')
}

type CancelFlags = { readonly reason: string; readonly unsent?: boolean }

export async function cancel(
  connection: Connection,
  id: string,
  flags: CancelFlags,
): Promise<void> {
  const request = { reason: flags.reason, isUnsent: flags.unsent === true }
  const marked = await work
    .cancelPayout(connection.call(), id, request)
    .catch(namingFlag('mayBeSent', '--unsent'))
  printMarked(connection, marked)
  if (marked.isChanged) say('It is available again, so the next run pays it.')
}
