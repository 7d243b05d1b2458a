/** The commands of `./agora go-live`. */
import type { Mode } from '../../../common/ledger/modes.ts'
import { counted } from '../../../common/plural.ts'
import * as work from '../../../office/work/money/going-live.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { moneyColumn, printResult, type ShownColumn, shownTime } from '../../../roles/cli/output.ts'
import { wordsColumn } from '../../../office/cli/columns.ts'
import type { Connection } from '../connection.ts'
import { section } from '../../../office/cli/print.ts'
import { moneyText, payeeColumn } from '../../../office/cli/terms.ts'

const unclearColumns: readonly ShownColumn<work.Unclear>[] = [
  { title: 'id', value: ({ id }) => id },
  payeeColumn,
  moneyColumn('amount', ({ amount }) => amount),
  { title: 'time', value: ({ at }) => shownTime(at), mayDrop: true },
  wordsColumn('about', ({ about }) => about),
]

const howToDecide = `Runs leave these sellers out until you have said what each was:
  Real money:  ./agora go-live real ID…
  A test:      ./agora go-live test ID…
An adjustment that took test money out was a test. For many at once, give --partner NAME or --all.`

function printReport(connection: Connection, report: work.LiveReport): void {
  const { setAside, unclear, hasMoreUnclear } = report
  const { orders, cancelled, amount } = setAside
  const done =
    orders === 0
      ? 'It has no test orders.'
      : `Set aside: ${counted(orders, 'test order')}. Cancelled, because they were open: ${cancelled}.\n` +
        `Test earnings taken back, after refunds and commission: ${moneyText(connection, amount)}.`
  const title = hasMoreUnclear ? 'The first that are unclear' : 'Unclear'
  const sections = [
    `The marketplace is live. ${done}`,
    ...section(connection, title, unclear, unclearColumns),
    ...(unclear.length > 0 ? [howToDecide] : []),
  ]
  printResult(connection, report, sections.join('\n\n'))
}

export async function goLive(connection: Connection): Promise<void> {
  printReport(connection, await work.goLive(connection.call()))
}

type Choice = { readonly ids: readonly string[]; readonly partner?: string; readonly all?: boolean }

export async function decide(
  connection: Connection,
  { ids, partner, all }: Choice,
  mode: Mode,
): Promise<void> {
  if ([ids.length > 0, partner, all].filter(Boolean).length !== 1) {
    throw new UsageError('Give either ids, --partner or --all.')
  }
  const chosen = all ? 'all' : partner ? { partner } : { ids }
  printReport(connection, await work.decideUnclear(connection.call(), chosen, mode))
}
