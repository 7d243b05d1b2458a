/** The commands that list a seller's ledger and payouts, and write a month's statement. */
import type { Command } from 'commander'
import { monthPattern } from '../../../common/trades.ts'
import { saveFileFrom } from '../../../platform/atomic-file.ts'
import { outputClosed } from '../../../platform/terminal/output-end.ts'
import { writeFileContent } from '../../../platform/terminal/style.ts'
import type { CliContext } from '../../../roles/cli/context.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { limitOption } from '../../../roles/cli/lists.ts'
import {
  moneyColumn,
  pagePrinter,
  printResult,
  type ShownColumn,
  shownTime,
} from '../../../roles/cli/output.ts'
import { examples } from '../../../roles/cli/program.ts'
import { entryWords, payoutWords } from '../../api/money-words.ts'
import type { LedgerEntryBody, SellerClient, SellerPayoutBody } from '../../api.ts'

type Context = CliContext<SellerClient>

export const entryColumns: readonly ShownColumn<LedgerEntryBody>[] = [
  { title: 'at', value: ({ at }) => shownTime(at) },
  { title: 'what', value: ({ kind }) => entryWords[kind] ?? kind },
  { title: 'order', value: ({ orderId }) => String(orderId ?? ''), align: 'right', mayDrop: true },
  { title: 'reference', value: ({ reference }) => reference, mayDrop: true },
  { title: 'note', value: ({ note }) => note, mayCut: true },
  moneyColumn('amount', ({ amount }) => amount),
  moneyColumn('balance', ({ balance }) => balance),
]

const payoutColumns: readonly ShownColumn<SellerPayoutBody>[] = [
  { title: 'payout', value: ({ id }) => id },
  { title: 'made at', value: ({ madeAt }) => shownTime(madeAt) },
  moneyColumn('amount', ({ amount }) => amount),
  { title: 'state', value: ({ state }) => payoutWords[state] ?? state },
  { title: 'to', value: ({ accountEnding: end }) => end && `…${end}`, mayDrop: true },
  { title: 'remark', value: ({ reference, reason }) => reason || reference, mayCut: true },
]

export const printEntries = pagePrinter(entryColumns)
export const printPayouts = pagePrinter(payoutColumns)

export function addLedgerCommands(program: Command, context: () => Context): void {
  program
    .command('ledger')
    .description('list what has changed your balance, newest first')
    .addOption(limitOption())
    .action(async ({ limit }) => {
      const page = await context().client.listLedger({ limit })
      printEntries(context(), page, 'Your ledger has no entry yet.')
    })

  program
    .command('statement')
    .argument('<month>', 'in UTC, as in 2026-03')
    .argument('[file]', 'default: standard output')
    .description('write the entries of a month to a CSV file')
    .addHelpText('after', examples('statement 2026-03 march.csv'))
    .action((month: string, file: string | undefined) =>
      writeStatement(month, file ?? '-', context()),
    )

  program
    .command('payouts')
    .description('list your payouts, newest first')
    .addOption(limitOption())
    .action(async ({ limit }) => {
      const page = await context().client.listPayouts({ limit })
      printPayouts(context(), page, 'You have had no payout yet.')
    })
}

async function writeStatement(month: string, file: string, context: Context): Promise<void> {
  if (!monthPattern.test(month)) throw new UsageError('Give the month as in 2026-03.')
  if (file === '-' && context.json) {
    throw new UsageError('A statement is CSV. With --json, name a file for it, or use: ledger')
  }
  const pieces = context.client.streamStatement(month)
  if (file === '-') return await printPieces(pieces)
  await saveFileFrom(file, pieces)
  printResult(context, { month, file }, `Wrote the statement of ${month} to ${file}.`)
}

/** Takes the next piece only when the reader of standard output has taken this one. */
export async function printPieces(pieces: AsyncIterable<string>): Promise<void> {
  const { stdout } = process
  for await (const piece of pieces) {
    writeFileContent(piece)
    if (stdout.writableNeedDrain) await new Promise((resolve) => stdout.write('', resolve))
    if (outputClosed.aborted) return
  }
}
