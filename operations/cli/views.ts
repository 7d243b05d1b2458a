/** `./agora overview`, `find`, `unpaid` and `record`. */
import { formatMoney } from '../../common/money.ts'
import type { OverviewBody } from '../../office/api/marketplace-bodies.ts'
import * as requests from '../../office/api/requests.ts'
import { accountNamed } from '../../office/work/accounts.ts'
import { find as findAnything } from '../../office/work/find.ts'
import { checked } from '../../office/work/office.ts'
import { overview as readOverview } from '../../office/work/overview.ts'
import { listPurchases } from '../../office/work/purchases.ts'
import { listActions } from '../../office/work/audit-log.ts'
import { formatTable } from '../../platform/terminal/table.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { figure, moneyColumn, printResult, type ShownColumn, say } from '../../roles/cli/output.ts'
import type { ListFlags } from './flags.ts'
import type { Connection } from './connection.ts'
import * as columns from '../../office/cli/columns.ts'
import { printList, readList, sayLeftOut, sayMissing, section, tableOf } from '../../office/cli/print.ts'

const dayColumns: readonly ShownColumn<OverviewBody['days'][number]>[] = [
  { title: 'day', value: ({ date }) => date },
  figure('purchases', ({ purchases }) => purchases),
  moneyColumn('sales', ({ amount }) => amount),
  moneyColumn('refunded', ({ refunded }) => refunded),
]

export async function overview(
  connection: Connection,
  flags: { readonly days: string; readonly timeZone?: string },
): Promise<void> {
  // Node knows no zone if TZ is not valid.
  const { days, timeZone = new Intl.DateTimeFormat().resolvedOptions().timeZone } = flags
  const query = checked(requests.overview, { days, timeZone })
  const found = await readOverview(connection.call(), query)
  const sales = tableOf(connection, [...found.days, { date: 'total', ...found.total }], dayColumns)
  const { payable } = found.waiting
  const shown = formatMoney(payable, connection.currencyDecimals)
  const toPay = payable.amount > 0 ? `\n${shown} can be paid out: ./agora payouts run` : ''
  printResult(
    connection,
    found,
    `${waitingText(found)}${toPay}\n\nSales (${found.timeZone}):\n${sales}`,
  )
  if (found.waiting.paymentProblems === null) {
    say('Stripe has not answered in time. To wait for it: ./agora payment-problems')
  }
  sayMissing(found)
}

function waitingText({ waiting }: OverviewBody): string {
  const all: readonly (readonly [what: string, count: number, command: string])[] = [
    ['purchases under review', waiting.reviews, 'screening list'],
    ['late orders', waiting.lateOrders, 'decide list'],
    ['returns', waiting.claims, 'decide list'],
    ['unpaid refunds', waiting.failedRefunds, 'decide list'],
    ['lost disputes', waiting.lostDisputes, 'decide list'],
    ['reports about items', waiting.reports, 'items reports'],
    ['look-alike shop names', waiting.lookAlikes, 'accounts look-alikes'],
    ['new sellers', waiting.unapprovedSellers, 'accounts waiting'],
    ['emails that are stuck', waiting.mailsStuck, 'mail due'],
    ['emails that were given up', waiting.mailsGivenUp, 'mail outbox'],
    ['payouts are locked', Number(waiting.payoutsLocked), 'payouts lock'],
    ['interrupted runs', waiting.interruptedRuns, 'payouts runs'],
    ['open payouts', waiting.openPayouts, 'payouts list --state open'],
    ['lost payments', waiting.lostPayments, 'lost-payments'],
    ['problems at Stripe', waiting.paymentProblems ?? 0, 'payment-problems'],
    ['purchases that are not paid yet', waiting.unpaid, 'unpaid'],
    ['paused partners', waiting.pausedPartners.length, 'consortium'],
  ]
  const some = all.filter(([, count]) => count > 0)
  if (some.length === 0) return 'Nothing waits for a decision.'
  return formatTable(some, [
    { title: 'waiting', value: ([what]) => what },
    figure('count', ([, count]) => count),
    { title: 'see', value: ([, , command]) => `./agora ${command}` },
  ])
}

export async function find(connection: Connection, text: string): Promise<void> {
  const found = await findAnything(connection.call(), text)
  const sections = [
    ...section(connection, 'Accounts', found.accounts, columns.foundAccountColumns(found.accounts)),
    ...section(connection, 'Items', found.items, columns.itemColumns),
    ...section(connection, 'Purchases', found.purchases, columns.purchaseColumns),
    ...section(connection, 'Orders', found.orders, columns.orderColumns),
  ]
  if (sections.length > 0 || connection.json) printResult(connection, found, sections.join('\n\n'))
  else say('Nothing was found. A hidden item is found only by its id.')
  sayLeftOut(found)
}

export async function unpaid(connection: Connection, flags: ListFlags): Promise<void> {
  const list = await readList(flags, (page) =>
    listPurchases(connection.call(), { ...page, which: 'unpaid' }),
  )
  printList(connection, list, columns.purchaseColumns, 'No purchase waits for its payment.')
}

export async function record(
  connection: Connection,
  { role, username }: { readonly role: string | undefined; readonly username: string | undefined },
  flags: ListFlags,
): Promise<void> {
  if (role !== undefined && username === undefined) {
    throw new UsageError(`Name the ${role}, as in: ./agora record ${role} ada`)
  }
  const key =
    role && username ? await accountNamed(connection.call(), { role, username }) : undefined
  const list = await readList(flags, (page) =>
    listActions(connection.call(), { ...page, role: key?.role, accountId: key?.id }),
  )
  printList(connection, list, columns.actionColumns, 'Nothing is recorded yet.')
}
