/** `./agora overview`, `find`, `unpaid`, `record`, `tier` and `receipt`. */
import type { Tier } from '../../common/fair-queue.ts'
import { formatMoney } from '../../common/money.ts'
import type { OverviewBody } from '../../office/api/marketplace-bodies.ts'
import {
  actionColumns,
  foundAccountColumns,
  itemColumns,
  orderColumns,
  purchaseColumns,
} from '../../office/cli/columns.ts'
import type { Connection } from '../../office/cli/connection.ts'
import {
  type ListFlags,
  printList,
  readList,
  sayLeftOut,
  sayMissing,
  section,
  tableOf,
} from '../../office/cli/print.ts'
import { setTier } from '../../office/work/account-changes.ts'
import { accountNamed, readAccount } from '../../office/work/accounts.ts'
import { listActions } from '../../office/work/actions.ts'
import { findTyped } from '../../office/work/find.ts'
import { checked } from '../../office/work/office.ts'
import { getReceipt } from '../../office/work/orders.ts'
import { overview } from '../../office/work/overview.ts'
import { listPurchases } from '../../office/work/purchases.ts'
import { formatTable } from '../../platform/terminal/table.ts'
import { wholeReceipt } from '../../roles/api/order-client.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { describeReceipt } from '../../roles/cli/orders/receipt.ts'
import { figure, moneyColumn, printResult, say, type ShownColumn } from '../../roles/cli/output.ts'

const dayColumns: readonly ShownColumn<OverviewBody['days'][number]>[] = [
  { title: 'day', value: ({ date }) => date },
  figure('purchases', ({ purchases }) => purchases),
  moneyColumn('sales', ({ amount }) => amount),
  moneyColumn('refunded', ({ refunded }) => refunded),
]

export async function showOverview(
  connection: Connection,
  flags: { readonly days: string; readonly timeZone?: string },
): Promise<void> {
  // Node knows no zone if TZ is not valid.
  const { days, timeZone = new Intl.DateTimeFormat().resolvedOptions().timeZone } = flags
  const query = checked(overview.query, { days, timeZone })
  const found = await overview.run(connection.call(), query)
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
  const found = await findTyped(connection, text)
  const sections = [
    ...section(connection, 'Accounts', found.accounts, foundAccountColumns(found.accounts)),
    ...section(connection, 'Items', found.items, itemColumns),
    ...section(connection, 'Purchases', found.purchases, purchaseColumns),
    ...section(connection, 'Orders', found.orders, orderColumns),
  ]
  if (sections.length > 0 || connection.json) printResult(connection, found, sections.join('\n\n'))
  else say('Nothing was found. A hidden item is found only by its id.')
  sayLeftOut(found)
}

export async function unpaid(connection: Connection, flags: ListFlags): Promise<void> {
  const list = await readList(flags, (page) =>
    listPurchases.perform(connection.call(), { ...page, which: 'unpaid' }),
  )
  printList(connection, list, purchaseColumns, 'No purchase waits for its payment.')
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
    listActions.perform(connection.call(), { ...page, role: key?.role, accountId: key?.id }),
  )
  printList(connection, list, actionColumns, 'Nothing is recorded yet.')
}

export async function receipt(connection: Connection, orderId: number): Promise<void> {
  const found = await wholeReceipt(({ skipNotes = 0 }) =>
    getReceipt.run(connection.call(), { id: orderId, skipNotes }),
  )
  printResult(connection, found, describeReceipt(found, connection.currencyDecimals))
}

/** Without a tier, it shows the present one. */
export async function tier(
  connection: Connection,
  { username, tier }: { readonly username: string; readonly tier: Tier | undefined },
): Promise<void> {
  const key = await accountNamed(connection.call(), { role: 'buyer', username })
  const account = await (tier
    ? setTier.perform(connection.call(), { id: key.id, tier })
    : readAccount(connection.call(), key))
  const result = { id: key.id, username: account.username, tier: account.tier }
  printResult(
    connection,
    result,
    `${result.username} is ${tier ? 'now ' : ''}a ${result.tier} buyer.`,
  )
}
