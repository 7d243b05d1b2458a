/**
 * The yearly files. The report has a row for each seller and quarter, with what a platform's tax
 * report asks for. It holds a few sellers at a time, and the fees of all as one sum per quarter.
 */
import { z } from 'zod'
import { asHarmlessText, csvHeader, csvOf } from '../../../common/csv.ts'
import { HOUSE_SELLER } from '../../../common/ids.ts'
import { owedIn } from '../../../common/ledger/entries.ts'
import { formatAmount } from '../../../common/money.ts'
import { pagesFrom, pagesOf } from '../../../common/pages.ts'
import type { Balance__Output, EntrySum__Output } from '../../../db-products/api.ts'
import { wholeNumber } from '../../../roles/cli/program.ts'
import { nextRead } from '../../../roles/server/accounts/file-sender.ts'
import type { Products } from '../../../roles/server/groups.ts'
import { year } from '../../../seller/api/money-fields.ts'
import { writeCsv } from '../../../seller/cli/money/lists.ts'
import { amountsIn } from '../../../seller/server/money/messages.ts'
import {
  closingRow,
  type Figure,
  type Figures,
  figuresOf,
  figureTitles,
  hasEnded,
} from '../../../seller/server/money/year-figures.ts'
import { yearlySalesOf } from '../../../seller/server/money/yearly-sales.ts'
import { balanceKey } from '../../api/money/requests.ts'
import type { Connection } from '../../cli/connection.ts'
import { byId, bySeller, fileArgument, type TypedSeller } from '../../cli/terms.ts'
import { csvFile, type CsvFile, operationsOf } from '../define.ts'
import { lookUpNames, sellerOf } from '../names.ts'
import type { OfficeCall } from '../office.ts'
import { getBalance } from './balances.ts'
import { readBalances } from './sums.ts'

const define = operationsOf('Balances')

const SELLERS_AT_ONCE = 4

/** A long file outlasts the deadline of its request. */
const unhurried = (call: OfficeCall): OfficeCall => ({
  ...call,
  withDeadline: () => nextRead(call.withDeadline().deadline),
})

/** The CSV file that the seller gets, in pieces. ACCOUNT_NOT_FOUND. */
export async function* yearlySales(
  call: OfficeCall,
  { id: sellerId, year }: { readonly id: number; readonly year: string },
): AsyncGenerator<string> {
  await getBalance.perform(call, { id: sellerId })
  const { products, productGroups, config } = call.office
  const { currency, currencyDecimals, isPublic } = config
  const groups = sellerId === HOUSE_SELLER ? productGroups : [products]
  const { withDeadline } = unhurried(call)
  const source = { groups, withDeadline, currency, currencyDecimals, isPublic }
  yield* yearlySalesOf({ sellerId, year: Number(year) }, source)
}

const figureNames = Object.keys(figureTitles) as readonly Figure[]

const titles = [
  ...['year', 'quarter', 'seller', 'username', 'legal name', 'address', 'tax id'],
  ...['account holder', 'bank account', 'number of sales', 'currency', 'net'],
  ...Object.values(figureTitles),
  ...['opening balance', 'closing balance', 'note'],
]

type Quarter = { count: number; balanceChange: number; readonly figures: Figures }

/** The sums of one seller. A quarter without entries is missing. */
type Quarters = Map<number, Quarter>

/** By seller. Undefined: the fees that belong to none. */
type Sums = Map<number | undefined, Quarters>

function add(sums: Sums, sum: EntrySum__Output): void {
  const quarters: Quarters = sums.get(sum.sellerId) ?? new Map()
  const quarter = quarters.get(sum.quarter) ?? { count: 0, balanceChange: 0, figures: {} }
  sums.set(sum.sellerId, quarters.set(sum.quarter, quarter))
  const added = figuresOf(sum)
  for (const name of figureNames) {
    if (added[name]) quarter.figures[name] = (quarter.figures[name] ?? 0) + added[name]
  }
  if (sum.kind === 'sale' && !sum.isTest) quarter.count += sum.entries
  quarter.balanceChange += owedIn(amountsIn(sum.change))
}

type Report = { readonly call: OfficeCall; readonly year: number; readonly sums: Sums }

/** Adds a ledger to the sums. Resolves with the legal details of its latest receipt. */
async function addLedger(
  { call, year, sums }: Report,
  sellerId: number,
  group: Pick<Products, 'sumYear'>,
): Promise<Balance__Output['legal']> {
  const request = { context: {}, sellerId, year, paysTests: !call.office.config.isPublic }
  const read = (cursor: string) => group.sumYear({ ...request, cursor }, call.withDeadline())
  let issuer = null
  for await (const page of pagesOf(read)) {
    for (const sum of page.sums) add(sums, sum)
    issuer = page.issuer
  }
  return issuer
}

type Payee = Partial<Pick<Balance__Output, 'sellerId' | 'legal' | 'bank'>> & {
  readonly username?: string | undefined
  readonly opening?: number
  readonly note: string
}

/** One for each quarter that has begun. None if the seller has neither entries nor a balance. */
function takeRows({ call, year, sums }: Report, payee: Payee): string[][] {
  const { sellerId, username, legal, bank, opening = 0, note } = payee
  const { currency, currencyDecimals } = call.office.config
  const quarters = sums.get(sellerId)
  sums.delete(sellerId)
  if (quarters === undefined && opening === 0) return []
  const address = legal?.addressLines.join(', ')
  const words = [username, legal?.name, address, legal?.taxId, bank?.holder, bank?.number]
  const who = [String(sellerId ?? ''), ...words.map((text = '') => asHarmlessText(text))]
  const decimal = (amount = 0): string => formatAmount(amount, currencyDecimals)
  let balance = opening
  return [1, 2, 3, 4]
    .filter((number) => quarters?.has(number) || Date.UTC(year, 3 * number - 3) <= Date.now())
    .map((number) => {
      const { count = 0, balanceChange = 0, figures = {} } = quarters?.get(number) ?? {}
      const { sales = 0, refunds = 0, commission = 0 } = figures
      const before = balance
      balance += balanceChange
      const amounts = [sales - refunds - commission, ...figureNames.map((name) => figures[name])]
      const money = [...amounts, before, balance].map(decimal)
      return [String(year), String(number), ...who, String(count), currency, ...money, note]
    })
}

async function openingOf({ call, year }: Report, sellerId: number): Promise<number> {
  const request = { context: {}, sellerId, beforeMs: [Date.UTC(year)] }
  const { totals } = await call.office.products.getPastTotals(request, call.withDeadline())
  return owedIn(amountsIn(totals[0]))
}

async function sellerRows(report: Report, balance: Balance__Output): Promise<string[][]> {
  const { call } = report
  const { sellerId, bank, isUnclear } = balance
  const [issuer, opening, nameOf] = await Promise.all([
    addLedger(report, sellerId, call.office.products),
    openingOf(report, sellerId),
    lookUpNames(call, [sellerOf(balance)]),
  ])
  // Deleting an account erases its details, but not its receipts.
  const legal = balance.legal ?? issuer
  const notes = [
    legal === null && 'The seller has entered no legal details, or has deleted the account.',
    legal !== balance.legal && 'The legal details are those of the last receipt.',
    isUnclear && 'Some of this may be test money: ./agora go-live',
  ]
  const [username, note] = [nameOf(sellerOf(balance))?.username, notes.filter(Boolean).join(' ')]
  return takeRows(report, { sellerId, username, legal, bank, opening, note })
}

/** The CSV file, in pieces. The closing row comes last, and only if all sellers came before it. */
export async function* yearlyReport(
  given: OfficeCall,
  key: { readonly year: string },
): AsyncGenerator<string> {
  const [call, year] = [unhurried(given), Number(key.year)]
  const [report, isFinal] = [{ call, year, sums: new Map() as Sums }, hasEnded(year)]
  // The fees of all sellers are in the marketplace's own ledgers, so these come first.
  for (const group of call.office.productGroups) await addLedger(report, HOUSE_SELLER, group)
  const house = { context: {}, sellerId: HOUSE_SELLER }
  const { legal } = await call.office.products.getBalance(house, call.withDeadline())
  const own = { ...house, legal, opening: await openingOf(report, HOUSE_SELLER) }
  yield csvHeader(titles) + csvOf(takeRows(report, { ...own, note: 'The marketplace itself.' }))
  const pages = pagesFrom(
    HOUSE_SELLER,
    (after) => readBalances(call, after, SELLERS_AT_ONCE),
    ({ balances, hasMore }) => (hasMore ? balances.at(-1)?.sellerId : null),
  )
  for await (const { balances } of pages) {
    yield csvOf((await Promise.all(balances.map((one) => sellerRows(report, one)))).flat())
  }
  for (const sellerId of report.sums.keys()) {
    const payee = sellerId === undefined ? { note: 'Fees that belong to no seller.' } : { sellerId }
    yield csvOf(takeRows(report, { note: '', ...payee }))
  }
  yield closingRow(String(year), titles, isFinal)
}

type TypedYear = { readonly year: number; readonly file: string }

const yearArguments = {
  year: { help: 'in UTC, as in 2026', parse: wholeNumber(1) },
  file: fileArgument,
}

function writeYear(what: string) {
  return (
    { pieces }: CsvFile,
    connection: Connection,
    { year, file }: Record<keyof TypedYear, string>,
  ): Promise<void> =>
    writeCsv(connection, pieces, {
      about: `${what} of ${year}`,
      result: { year: Number(year), file },
    })
}

export const getYearlySales = define({
  route: 'GET /v1/balances/{id}/yearly-sales/{year}',
  summary: 'Download each line that a seller has sold or refunded in a year, as the seller gets it',
  description: 'If reading fails midway, the connection is closed before the row `closing`.',
  params: balanceKey.extend({ year }),
  answer: csvFile,
  problems: ['ACCOUNT_NOT_FOUND'],
  run: async (call, key) => ({
    name: `sales-${key.id}-${key.year}.csv`,
    pieces: yearlySales(call, key),
  }),
  command: {
    name: 'yearly-sales',
    description: 'write each line that a seller has sold or refunded as CSV',
    arguments: { seller: '', ...yearArguments },
    flags: { byId },
    input: async (typed: TypedSeller & TypedYear, connection: Connection) => ({
      ...(await bySeller(typed, connection)),
      year: String(typed.year),
    }),
    print: writeYear('the sales'),
  },
})

export const getYearlyReport = define({
  route: 'GET /v1/yearly-reports/{year}',
  summary: "Download all sellers' legal details, and their money in each quarter of a year",
  description: 'If reading fails midway, the connection is closed before the row `closing`.',
  params: z.strictObject({ year }),
  answer: csvFile,
  run: async (call, key) => ({ name: `report-${key.year}.csv`, pieces: yearlyReport(call, key) }),
  command: {
    name: 'yearly-report',
    description: "write all sellers' legal details and money by quarter as CSV",
    arguments: yearArguments,
    input: ({ year }: TypedYear) => ({ year: String(year) }),
    print: writeYear('the report'),
  },
})
