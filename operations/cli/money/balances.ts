/** The commands of `./agora balances`. */
import { counted } from '../../../common/plural.ts'
import type { ManagedBalanceBody } from '../../../office/api/money/bodies.ts'
import { owedToSellers } from '../../../office/api/money/owed.ts'
import type { BankAccountRequest } from '../../../office/api/money/requests.ts'
import { leftOutTexts, missingFeesText } from '../../../office/api/money/words.ts'
import * as work from '../../../office/work/money/balances.ts'
import * as debts from '../../../office/work/money/debts.ts'
import { getSums } from '../../../office/work/money/sums.ts'
import { yearlyReport, yearlySales } from '../../../office/work/money/years.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import {
  describeFields,
  figure,
  moneyColumn,
  printResult,
  type ShownColumn,
  say,
  shownTime,
} from '../../../roles/cli/output.ts'
import { entryColumns, writeCsv } from '../../../seller/cli/money/lists.ts'
import type { ListFlags } from '../flags.ts'
import { wordsColumn } from '../../../office/cli/columns.ts'
import { printList, readList, sayMissing, section } from '../../../office/cli/print.ts'
import type { Connection } from '../connection.ts'
import {
  amountIn,
  leftOutColumns,
  moneyText,
  payeeColumn,
  payeeText,
  type SellerFlags,
  sellerIdOf,
} from '../../../office/cli/terms.ts'

const balanceColumns: readonly ShownColumn<ManagedBalanceBody>[] = [
  figure('id', ({ sellerId }) => sellerId),
  payeeColumn,
  moneyColumn('pending', ({ pending }) => pending),
  moneyColumn('available', ({ available }) => available),
  moneyColumn('in transit', ({ inTransit }) => inTransit),
  { ...moneyColumn('paid out', ({ paidOut }) => paidOut), mayDrop: true },
  wordsColumn('left out of runs', ({ obstacle }) => (obstacle ? leftOutTexts[obstacle] : '')),
]

export async function sums(connection: Connection): Promise<void> {
  const found = await getSums(connection.call())
  const { sellers, payable, payableSellers } = found
  const { owed, pending, available, inTransit } = owedToSellers(found)
  const money = moneyText.bind(undefined, connection)
  const fields = describeFields({
    'owed to sellers': [
      money(owed),
      `${money(pending)} pending, ${money(available)} available, ${money(inTransit)} in transit`,
    ],
    'payable now': `${money(payable)} to ${counted(payableSellers, 'seller')}`,
    ...(found.debtors > 0 && {
      'owed to you': `${money(found.debts)} by ${counted(found.debtors, 'seller')}`,
    }),
    'paid out': money(sellers.paidOut),
    'commission earned': money(sellers.commission),
    ...((found.fees.amount !== 0 || found.ordersWithoutFee > 0) && {
      "Stripe's fees": [money(found.fees), ...missingFeesText(found)],
    }),
    'adjustments given': money(sellers.adjusted),
    'own items sold': money(found.house),
  })
  const leftOut = section(connection, 'A run would leave out', found.leftOut, leftOutColumns)
  printResult(connection, found, [fields, ...leftOut].join('\n\n'))
  if (found.isLocked) say('Payouts are locked since a restore: ./agora payouts lock')
  sayMissing(found)
}

export async function list(connection: Connection, flags: ListFlags): Promise<void> {
  const found = await readList(flags, (page) => work.listBalances(connection.call(), page))
  printList(connection, found, balanceColumns, 'No seller has a balance yet.')
}

export async function show(connection: Connection, flags: SellerFlags): Promise<void> {
  const balance = await work.getBalance(connection.call(), await sellerIdOf(connection, flags))
  const { bank, obstacle, payoutsWaitUntil } = balance
  const money = moneyText.bind(undefined, connection)
  const fields = describeFields({
    seller: `${payeeText(balance)} (id ${balance.sellerId})`,
    pending: money(balance.pending),
    available: money(balance.available),
    'in transit': money(balance.inTransit),
    'paid out': money(balance.paidOut),
    ...(balance.atPickup.amount !== 0 && { 'taken at pickups': money(balance.atPickup) }),
    ...(balance.paidIn.amount !== 0 && { 'paid to you': money(balance.paidIn) }),
    commission: `${money(balance.commission)} so far, and now ${balance.commissionPercent} %`,
    'bank account': bank
      ? [bank.holder, `${bank.number} ${bank.bankCode}`.trim(), `since ${shownTime(bank.setAt)}`]
      : 'none',
    ...(obstacle && { 'left out of runs': leftOutTexts[obstacle] }),
    ...(payoutsWaitUntil && { 'payouts wait until': shownTime(payoutsWaitUntil) }),
  })
  printResult(connection, balance, fields)
}

export async function ledger(
  connection: Connection,
  flags: SellerFlags & ListFlags,
): Promise<void> {
  const id = await sellerIdOf(connection, flags)
  const found = await readList(flags, (page) => work.listEntries(connection.call(), id, page))
  printList(connection, found, entryColumns, 'This ledger has no entry yet.')
}

export async function statement(
  connection: Connection,
  { month, file, ...flags }: SellerFlags & { readonly month: string; readonly file: string },
): Promise<void> {
  const id = await sellerIdOf(connection, flags)
  const pieces = work.sellerStatement(connection.call(), { id, month })
  await writeCsv(connection, pieces, {
    about: `the statement of ${month}`,
    result: { month, file },
  })
}

type YearFlags = { readonly year: number; readonly file: string }

export async function sales(
  connection: Connection,
  { year, file, ...flags }: SellerFlags & YearFlags,
): Promise<void> {
  const key = { id: await sellerIdOf(connection, flags), year: String(year) }
  const pieces = yearlySales(connection.call(), key)
  await writeCsv(connection, pieces, { about: `the sales of ${year}`, result: { year, file } })
}

export async function report(connection: Connection, { year, file }: YearFlags): Promise<void> {
  const pieces = yearlyReport(connection.call(), { year: String(year) })
  await writeCsv(connection, pieces, { about: `the report of ${year}`, result: { year, file } })
}

type AdjustFlags = { readonly add?: string; readonly take?: string; readonly reason: string }

export async function adjust(
  connection: Connection,
  flags: SellerFlags & AdjustFlags,
): Promise<void> {
  const { add, take, reason } = flags
  if (add === undefined && take === undefined) throw new UsageError('Give --add or --take.')
  const amount =
    take === undefined
      ? amountIn(add ?? '', '--add', connection)
      : -amountIn(take, '--take', connection)
  const id = await sellerIdOf(connection, flags)
  const balance = await work.adjustBalance(connection.call(), id, { amount, reason })
  const text = `Now ${payeeText(balance)} has ${moneyText(connection, balance.available)} available.`
  printResult(connection, balance, text)
}

type ReceivedFlags = { readonly amount: string; readonly reference?: string; readonly undo?: true }

export async function received(
  connection: Connection,
  flags: SellerFlags & ReceivedFlags,
): Promise<void> {
  const amount = (flags.undo ? -1 : 1) * amountIn(flags.amount, 'The amount', connection)
  const id = await sellerIdOf(connection, flags)
  const request = { amount, reference: flags.reference ?? '' }
  const balance = await debts.recordSellerPayment(connection.call(), id, request)
  const { available } = balance
  const rest = moneyText(connection, { ...available, amount: Math.abs(available.amount) })
  const settled = available.amount === 0 ? 'owes nothing' : `is owed ${rest}`
  const owes = available.amount < 0 ? `still owes ${rest}` : settled
  printResult(connection, balance, `Recorded. Now ${payeeText(balance)} ${owes}.`)
}

export async function payTo(
  connection: Connection,
  { number, holder, bankCode }: Required<BankAccountRequest>,
): Promise<void> {
  const house = await debts.setOwnBankAccount(connection.call(), { number, holder, bankCode })
  printResult(
    connection,
    house,
    `Sellers who owe something are told to pay to ${house.bank?.number}.`,
  )
}

export async function release(
  connection: Connection,
  { number, ...flags }: SellerFlags & { readonly number: string },
): Promise<void> {
  const id = await sellerIdOf(connection, flags)
  const balance = await work.releaseBankAccount(connection.call(), id, { number })
  printResult(connection, balance, `Payouts to this account of ${payeeText(balance)} do not wait.`)
}
