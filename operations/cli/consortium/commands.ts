/** `./agora consortium` and its commands. Each sets the exit code. */
import { AppError, errorTable, isRetryable } from '../../../common/errors.ts'
import { formatMoney } from '../../../common/money.ts'
import type { Home } from '../../../integrations/consortium/link.ts'
import * as operator from '../../../integrations/consortium/operator.ts'
import { statedSigner } from '../../../integrations/consortium/signatures.ts'
import {
  balanceText,
  catalogueText,
  debtAdvice,
  debtText,
  overruledText,
  type Overview,
  type PaidStatement,
  paidText,
  type PartnerView,
  postageText,
  revokedText,
  type Statement,
} from '../../../integrations/consortium/views.ts'
import { partnerPayment } from '../../../office/api/money/requests.ts'
import type { Connection } from '../../../office/cli/connection.ts'
import { amountIn, moneyText } from '../../../office/cli/terms.ts'
import { bookPartnerPayment, readPaidStatement } from '../../../office/work/money/statements.ts'
import { checked, commandLineCall, type OfficeCall } from '../../../office/work/office.ts'
import { revokePartner } from '../../../office/work/partners.ts'
import { exitCodeOfStatus, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { oneLine, terminalWidth } from '../../../platform/terminal/style.ts'
import { type Column, formatTable } from '../../../platform/terminal/table.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { printResult, say, shownTime } from '../../../roles/cli/output.ts'
import * as field from '../../../seller/api/money-fields.ts'
import { operatorCluster } from '../../cluster/cluster.ts'
import { withOffice } from '../../cluster/office/calls.ts'

export type Flags = { readonly dataDir?: string; readonly json?: boolean }

const unchecked = 'cannot be checked: no partner has this key any more'

export const print = ({ json = false }: Flags, result: unknown, text: string): void =>
  printResult({ json }, result, text)

const table = <Row>(rows: readonly Row[], columns: readonly Column<Row>[]): string =>
  formatTable(rows, columns, { width: terminalWidth() })

export async function atHome(
  { dataDir }: Flags,
  work: (home: Home, call: OfficeCall) => Promise<number>,
): Promise<void> {
  try {
    process.exitCode = await withOffice(operatorCluster(dataDir), async (office) =>
      work(await office.home(), commandLineCall(office)),
    )
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    say(error.message)
    if (isRetryable(error)) say('Check the cluster: ./agora status')
    process.exitCode = exitCodeOfStatus(errorTable[error.code].http)
  }
}

export function show(flags: Flags): Promise<void> {
  return atHome(flags, async (home) => {
    const overview = await operator.readOverview(home)
    const notes = overview.overruled.map(overruledText)
    print(flags, overview, [overviewText(overview), ...notes].join('\n'))
    return overview.partners.every(
      ({ name, isReachable }) => isReachable || home.former?.includes(name),
    )
      ? exitCodes.ok
      : exitCodes.error
  })
}

function overviewText({ name, month, currency, currencyDecimals, partners }: Overview): string {
  if (partners.length === 0) {
    return `This marketplace has no partners.
  To try three that trade with each other:  ./agora up --consortium 3
  To add one:                               ./agora consortium add --help
  For the portals, where businesses order:  ./agora portal`
  }
  const money = (amount: number) => formatMoney({ amount, currency }, currencyDecimals)
  const columns: Column<PartnerView>[] = [
    { title: 'partner', value: (one) => one.name },
    { title: 'reachable', value: (one) => (one.isReachable ? 'yes' : 'no') },
    { title: 'catalogue', value: catalogueText },
    { title: 'items', value: (one) => String(one.items), align: 'right' },
    { title: 'units held', value: (one) => `${one.unitsHeld} of ${one.unitsMax}`, align: 'right' },
    { title: 'we owe', value: (one) => money(one.weOwe), align: 'right' },
    { title: 'it owes', value: (one) => money(one.theyOwe), align: 'right' },
  ]
  const problems = partners.flatMap((one) => (one.problem ? `${one.name}: ${one.problem}` : []))
  const debts = partners
    .filter(({ debtMax }) => debtMax !== null)
    .flatMap((one) => [
      `Unpaid debt of ${one.name}: ${debtText(one, money)}.`,
      debtAdvice(one) ?? [],
    ])
  return [
    table(partners, columns),
    '',
    `This is ${name}. The amounts are those of ${month}.`,
    ...debts.flat(),
    ...problems,
  ].join('\n')
}

export function statement(
  name: string,
  flags: Flags & { readonly month: string; readonly list?: boolean },
): Promise<void> {
  return atHome(flags, async (_, call) => {
    const found = await readPaidStatement(call, { name, month: flags.month })
    const list = flags.list ? `${table(found.purchases, purchaseColumns(name))}\n\n` : ''
    print(flags, found, list + statementText(found))
    if (found.theirs === null) return exitCodes.unavailable
    return found.differences.length > 0 ? exitCodes.conflict : exitCodes.ok
  })
}

const purchaseColumns = (partner: string): Column<Statement['purchases'][number]>[] => [
  { title: 'purchase', value: (one) => one.purchaseId },
  { title: 'owner', value: (one) => (one.side === 'buying' ? partner : 'we') },
  { title: 'our list', value: (one) => one.ours },
]

function statementText(statement: PaidStatement): string {
  const { partner, month, currency, currencyDecimals, ours, theirs, problem, differences } =
    statement
  const money = (amount: number) => formatMoney({ amount, currency }, currencyDecimals)
  const totals = table(['buying', 'selling'] as const, [
    {
      title: month,
      value: (side) => (side === 'buying' ? `we owe ${partner}` : `${partner} owes us`),
    },
    { title: 'purchases', value: (side) => String(ours[side].purchases), align: 'right' },
    { title: 'units', value: (side) => String(ours[side].units), align: 'right' },
    { title: 'our list', value: (side) => money(ours[side].amount), align: 'right' },
    {
      title: 'its list',
      value: (side) => (theirs ? money(theirs[side].amount) : '?'),
      align: 'right',
    },
  ])
  const lines = [
    totals,
    '',
    postageText(statement, money) ?? [],
    balanceText(statement, money),
    ...statement.payments.map(({ recordedAt, amount, reference }) => {
      const what = `${amount < 0 ? 'received' : 'paid'} ${money(Math.abs(amount))}`
      return `  ${shownTime(recordedAt)}  ${what}: ${oneLine(reference)}`
    }),
    paidText(statement, money) ?? [],
  ].flat()
  if (problem !== null) return [...lines, `The lists were not compared: ${problem}`].join('\n')
  if (differences.length === 0)
    return [...lines, 'Both lists agree, purchase by purchase.'].join('\n')
  const named = table(differences, [
    ...purchaseColumns(partner),
    { title: 'its list', value: (one) => one.theirs },
  ])
  const hint = `Items have the ids of their owner.
A purchase of the last seconds may still be on its way.
To see what ${partner} has signed: ./agora consortium evidence ${partner} PURCHASE`
  return [...lines, 'The lists differ:', '', named, '', hint].join('\n')
}

export function evidence(name: string, purchaseId: string, flags: Flags): Promise<void> {
  return atHome(flags, async (home) => {
    const all = await operator.readEvidence(home, name, purchaseId.replace(`${name}/`, ''))
    const texts = all.messages.map(({ request, answer, isSigned }) => {
      const at = new Date(
        statedSigner({ request, ...(answer && { answer }) })?.atMs ?? 0,
      ).toISOString()
      return [
        `${at}  ${isSigned ? `signed by ${name}` : unchecked}`,
        `  ${answer ? 'we' : name} sent: ${request.method} ${request.target} ${request.body}`,
        ...(answer ? [`  ${name} answered: ${answer.body}`] : []),
      ]
        .map((line, place) => (place === 0 ? line : `  ${oneLine(line).trim()}`))
        .join('\n')
    })
    const state = `Its state in our books: ${all.states.join(', ')}.`
    const said = texts.length > 0 ? texts : [`${name} has signed nothing about this purchase.`]
    print(flags, all, [...said, state].join('\n\n'))
    return exitCodes.ok
  })
}

export function revoke(name: string, flags: Flags & { readonly force?: boolean }): Promise<void> {
  return atHome(flags, async (_, call) => {
    const freed = await revokePartner(call, name, { force: flags.force === true })
    print(flags, freed, revokedText(name, freed))
    return exitCodes.ok
  })
}

const monthsPayment = partnerPayment.extend({ month: field.month })

type PaymentFlags = {
  readonly month: string
  readonly paid?: string
  readonly received?: string
  readonly reference: string
}

export async function payment(
  connection: Connection,
  name: string,
  flags: PaymentFlags,
): Promise<void> {
  const { month, reference } = flags
  const direction = flags.paid === undefined ? 'received' : 'paid'
  const typed = flags[direction]
  if (typed === undefined) throw new UsageError('Give --paid or --received.')
  const amount = amountIn(typed, `--${direction}`, connection)
  const request = checked(monthsPayment, { direction, amount, reference, month })
  const recorded = await bookPartnerPayment(connection.call(), { name, ...request })
  const sum = moneyText(connection, { amount, currency: connection.currency })
  const who = direction === 'paid' ? `We have paid ${name}` : `${name} has paid us`
  printResult(connection, recorded, `${who} ${sum} for ${month}.`)
  say(`To see what is left: ./agora consortium statement ${name} --month ${month}`)
}
