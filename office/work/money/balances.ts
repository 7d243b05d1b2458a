/** One seller's balance and ledger. Seller 0 is the marketplace itself. */
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { HOUSE_SELLER } from '../../../common/ids.ts'
import type { PayoutObstacle } from '../../../common/ledger/payouts.ts'
import { percentOf } from '../../../common/ledger/rates.ts'
import type { Balance__Output, BankAccount__Output } from '../../../db-products/api.ts'
import { page } from '../../../roles/api/bodies.ts'
import {
  describeFields,
  figure,
  moneyColumn,
  printResult,
  type ShownColumn,
  shownTime,
} from '../../../roles/cli/output.ts'
import { nextRead } from '../../../roles/server/accounts/file-sender.ts'
import { given, timeOf } from '../../../roles/server/wire.ts'
import { ledgerEntry } from '../../../seller/api/money-bodies.ts'
import { month } from '../../../seller/api/money-fields.ts'
import { entryColumns, writeCsv } from '../../../seller/cli/money/lists.ts'
import { bankBody, entryBody, legalBody, waitOf } from '../../../seller/server/money/messages.ts'
import { statementOf } from '../../../seller/server/money/statement.ts'
import * as body from '../../api/money/bodies.ts'
import { balanceKey, sellerId } from '../../api/money/requests.ts'
import { leftOutTexts } from '../../api/money/words.ts'
import * as requests from '../../api/requests.ts'
import type { Connection } from '../../cli/connection.ts'
import { wordsColumn } from '../../cli/columns.ts'
import {
  byId,
  bySeller,
  fileArgument,
  moneyText,
  payeeColumn,
  payeeText,
  type TypedSeller,
} from '../../cli/terms.ts'
import { csvFile, operationsOf } from '../define.ts'
import { lookUpNames, type NameOf, sellerOf } from '../names.ts'
import { checked, type OfficeCall, pageOf } from '../office.ts'
import { readBalances, totalsBody } from './sums.ts'

const define = operationsOf('Balances')

export function datedBankBody(bank: BankAccount__Output | null): body.ManagedBalanceBody['bank'] {
  const body = bankBody(bank)
  return bank && body && { ...body, setAt: timeOf(bank.setAtMs) }
}

function balanceBody(
  call: OfficeCall,
  balance: Balance__Output,
  nameOf: NameOf,
): body.ManagedBalanceBody {
  const { sellerId, hasOwnCommission, obstacle } = balance
  return {
    sellerId,
    seller: nameOf(sellerOf(balance)),
    ...totalsBody(call, balance.totals),
    commissionPercent: percentOf(balance.commissionPpm),
    hasOwnCommission,
    bank: datedBankBody(balance.bank),
    legal: legalBody(balance.legal),
    obstacle: sellerId === HOUSE_SELLER || obstacle === '' ? null : (obstacle as PayoutObstacle),
    payoutsWaitUntil: waitOf(balance),
  }
}

const afterSeller = z.strictObject({ cursor: sellerId })

const balanceColumns: readonly ShownColumn<body.ManagedBalanceBody>[] = [
  figure('id', ({ sellerId }) => sellerId),
  payeeColumn,
  moneyColumn('pending', ({ pending }) => pending),
  moneyColumn('available', ({ available }) => available),
  moneyColumn('in transit', ({ inTransit }) => inTransit),
  { ...moneyColumn('paid out', ({ paidOut }) => paidOut), mayDrop: true },
  wordsColumn('left out of runs', ({ obstacle }) => (obstacle ? leftOutTexts[obstacle] : '')),
]

/** By the id of the seller. */
export const listBalances = define({
  route: 'GET /v1/balances',
  summary: 'List the balances of the sellers whose ledger has an entry',
  query: requests.page,
  answer: page(body.balance),
  async run(call, query) {
    const { cursor: after } = checked(afterSeller, { cursor: query.cursor || 0 })
    const { balances, hasMore } = await readBalances(call, after, query.limit)
    const nameOf = await lookUpNames(call, balances.map(sellerOf))
    const bodies = balances.map((balance) => balanceBody(call, balance, nameOf))
    return pageOf(bodies, '/v1/balances', query, hasMore ? String(balances.at(-1)?.sellerId) : '')
  },
  command: {
    name: 'list',
    description: 'list the balances of sellers',
    list: { columns: balanceColumns, whenEmpty: 'No seller has a balance yet.' },
  },
})

/** It also finds a seller whose account a restore has lost, if money is left in its ledger. */
export const getBalance = define({
  route: 'GET /v1/balances/{id}',
  summary: "Show a seller's balance, bank account and legal details",
  description: 'Seller 0 is the marketplace itself.',
  params: balanceKey,
  answer: body.balance,
  problems: ['ACCOUNT_NOT_FOUND'],
  async run(call, { id: sellerId }) {
    const [balance, nameOf] = await Promise.all([
      call.office.products.getBalance({ context: {}, sellerId }, call.withDeadline()),
      lookUpNames(call, [sellerOf({ sellerId })]),
    ])
    const body = balanceBody(call, balance, nameOf)
    const hasMoney = Object.values(balance.totals ?? {}).some((amount) => amount !== 0)
    if (body.seller !== null || sellerId === HOUSE_SELLER || hasMoney) return body
    throw new AppError('ACCOUNT_NOT_FOUND', { message: `There is no seller ${sellerId}.` })
  },
  command: {
    name: 'show',
    description: "show a seller's balance and bank account",
    arguments: { seller: '' },
    flags: { byId },
    input: bySeller,
    print(balance, connection) {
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
          ? [
              bank.holder,
              `${bank.number} ${bank.bankCode}`.trim(),
              `since ${shownTime(bank.setAt)}`,
            ]
          : 'none',
        ...(obstacle && { 'left out of runs': leftOutTexts[obstacle] }),
        ...(payoutsWaitUntil && { 'payouts wait until': shownTime(payoutsWaitUntil) }),
      })
      printResult(connection, balance, fields)
    },
  },
})

export const listEntries = define({
  route: 'GET /v1/balances/{id}/entries',
  summary: "List the entries of a seller's ledger, newest first",
  params: balanceKey,
  query: requests.page,
  answer: page(ledgerEntry),
  problems: ['ACCOUNT_NOT_FOUND'],
  async run(call, { id, ...query }) {
    const { products, config } = call.office
    const { sellerId } = await getBalance.perform(call, { id })
    const request = { context: {}, sellerId, newestFirst: true, ...given(query) }
    const { entries, nextCursor } = await products.listEntries(request, call.withDeadline())
    const bodies = entries.map((entry) => entryBody(entry, config.currency))
    return pageOf(bodies, `/v1/balances/${sellerId}/entries`, query, nextCursor)
  },
  command: {
    name: 'ledger',
    description: "list what has changed a seller's balance",
    arguments: { seller: '' },
    flags: { byId },
    input: bySeller,
    list: { columns: entryColumns, whenEmpty: 'This ledger has no entry yet.' },
  },
})

/** The CSV file that the seller gets, in pieces. ACCOUNT_NOT_FOUND. */
async function* sellerStatement(
  call: OfficeCall,
  { id: sellerId, month }: { readonly id: number; readonly month: string },
): AsyncGenerator<string> {
  await getBalance.perform(call, { id: sellerId })
  const { products, config } = call.office
  const withDeadline = () => nextRead(call.withDeadline().deadline)
  const { currency, currencyDecimals, isPublic } = config
  const source = { products, withDeadline, currency, currencyDecimals, isPublic }
  yield* statementOf({ sellerId, month }, source)
}

export const getSellerStatement = define({
  route: 'GET /v1/balances/{id}/statements/{month}',
  summary: "Download a seller's statement of a month, as the seller gets it",
  description: 'If reading fails midway, the connection is closed before the row `closing`.',
  params: balanceKey.extend({ month }),
  answer: csvFile,
  problems: ['ACCOUNT_NOT_FOUND'],
  run: async (call, key) => ({
    name: `statement-${key.id}-${key.month}.csv`,
    pieces: sellerStatement(call, key),
  }),
  command: {
    name: 'statement',
    description: "write a seller's entries of a month as CSV",
    arguments: { seller: '', month: 'in UTC, as in 2026-03', file: fileArgument },
    flags: { byId },
    input: (typed: TypedSeller & { readonly file: string }, connection: Connection) =>
      bySeller(typed, connection),
    print: ({ pieces }, connection, { month, file }) =>
      writeCsv(connection, pieces, { about: `the statement of ${month}`, result: { month, file } }),
  },
})
