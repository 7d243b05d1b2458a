/** The commands of `./agora go-live`. */
import type { Command } from 'commander'
import type { Mode } from '../../../common/ledger/modes.ts'
import { counted } from '../../../common/plural.ts'
import { wordsColumn } from '../../../office/cli/columns.ts'
import type { Connection } from '../../../office/cli/connection.ts'
import { section } from '../../../office/cli/print.ts'
import { moneyText, payeeColumn } from '../../../office/cli/terms.ts'
import {
  decideUnclear,
  goLive,
  type LiveReport,
  type Unclear,
} from '../../../office/work/money/going-live.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { moneyColumn, printResult, type ShownColumn, shownTime } from '../../../roles/cli/output.ts'
import { addOfficeCommand, connected, runConnected } from '../flags.ts'

export function addCommands(group: Command): void {
  addOfficeCommand(group, 'now', 'end open test orders, and set test money aside', {
    isDefault: true,
  }).action(connected(now))
  for (const [name, mode, description] of [
    ['real', 'live', 'count unclear orders, adjustments or payouts as real money'],
    ['test', 'test', 'set unclear orders, adjustments or payouts aside as tests'],
  ] as const) {
    addOfficeCommand(group, `${name} [ids...]`, description)
      .option('--partner <name>', 'all unclear sales to the buyers of this partner')
      .option('--all', 'all that is unclear')
      .action((ids: string[], flags) =>
        runConnected(flags, (connection) => decide(connection, { ids, ...flags }, mode)),
      )
  }
}

const unclearColumns: readonly ShownColumn<Unclear>[] = [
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

function printReport(connection: Connection, report: LiveReport): void {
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

async function now(connection: Connection): Promise<void> {
  printReport(connection, await goLive(connection.call()))
}

type Choice = { readonly ids: readonly string[]; readonly partner?: string; readonly all?: boolean }

async function decide(
  connection: Connection,
  { ids, partner, all }: Choice,
  mode: Mode,
): Promise<void> {
  if ([ids.length > 0, partner, all].filter(Boolean).length !== 1) {
    throw new UsageError('Give either ids, --partner or --all.')
  }
  const chosen = all ? 'all' : partner ? { partner } : { ids }
  printReport(connection, await decideUnclear(connection.call(), chosen, mode))
}
