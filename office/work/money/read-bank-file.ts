/** Reads a file for the bank again, also after a spreadsheet has saved it in its own way. */
import { Readable } from 'node:stream'
import sax, { type QualifiedTag } from 'sax'
import { AppError } from '../../../common/errors.ts'
import { ignoredColumnsOf } from '../../../common/ignored-columns.ts'
import { parsePayoutId, type PayoutKey } from '../../../common/ledger/payouts.ts'
import { type Currency, formatMoney } from '../../../common/money.ts'
import { UnreadableFile } from '../../../seller/import/read/catalogue.ts'
import { withSheets } from '../../../seller/import/read/formats/open.ts'
import type { Sheet, SheetRow } from '../../../seller/import/read/formats/sheet.ts'
import { excerpt, RefusedRow, Report } from '../../../seller/import/read/report.ts'
import { amountOf, decimalMarkOf } from '../../../seller/import/read/values/numbers.ts'

export type SentPayout = PayoutKey & {
  readonly id: string
  readonly line: number
  /** In minor units. */
  readonly amount: number
}

type BankFile = { readonly payouts: SentPayout[]; readonly ignoredColumns: string[] }

const needed = ['id', 'amount', 'currency'] as const
type Line = Readonly<Record<(typeof needed)[number], string>> & { readonly line: number }
type Table = { readonly lines: readonly Line[]; readonly ignoredColumns: string[] }

const LINES_MAX = 100_000

/** Without the apostrophe that keeps a cell text, and what is invisible. */
const plain = (cell = ''): string =>
  cell
    .replace(/\p{Cf}/gu, '')
    .trim()
    .replace(/^'/, '')

const placesIn = (cells: readonly string[]): number[] => {
  const names = cells.map((cell) => plain(cell).replace(/^"|"$/g, '').toLowerCase())
  return needed.map((name) => names.indexOf(name))
}

const unreadable = (message: string): AppError => new AppError('INVALID_ARGUMENT', { message })

/** `total`: what the bank says that the file adds up to, in minor units. */
type Expected = Currency & { readonly total: number }

/**
 * All payouts of the file, or INVALID_ARGUMENT. Only the total shows that a spreadsheet has turned
 * 12.500 into 12500, or that a row is gone. That payout would be paid again.
 */
export async function readBankFile(bytes: Uint8Array, expected: Expected): Promise<BankFile> {
  const { total, currency, currencyDecimals } = expected
  const { lines, ignoredColumns } = await tableIn(bytes)
  const payouts = payoutsIn(lines, { currency, currencyDecimals })
  const sum = payouts.reduce((before, { amount }) => before + amount, 0)
  if (sum === total) return { payouts, ignoredColumns }
  const [found, stated] = [sum, total].map((amount) =>
    formatMoney({ amount, currency }, currencyDecimals),
  )
  throw unreadable(
    `The payouts of this file add up to ${found}, not to ${stated}. Nothing was entered. ` +
      'A spreadsheet may have changed it, so use the file as you fetched it.',
  )
}

async function tableIn(bytes: Uint8Array): Promise<Table> {
  const transfers = transfersIn(bytes)
  if (transfers?.length === 0) throw unreadable('This file is XML, but has no SEPA transfers.')
  if (transfers !== undefined) return { lines: transfers, ignoredColumns: [] }
  const file = { name: '', size: bytes.length, stream: () => Readable.from([bytes]) }
  const countKnown = (cells: readonly string[]) => placesIn(cells).filter((at) => at >= 0).length
  return await withSheets(file, { countKnown, report: new Report() }, tableOf).catch((error) =>
    Promise.reject(error instanceof UnreadableFile ? unreadable(error.message) : error),
  )
}

function payoutsIn(lines: readonly Line[], currency: Currency): SentPayout[] {
  const mark = decimalMarkOf(lines.map(({ amount }) => amount))
  const payouts = new Map<string, SentPayout>()
  for (const cells of lines) {
    const payout = payoutIn(cells, { ...currency, mark })
    const { id, line } = payout
    const earlier = payouts.get(id)
    if (earlier) throw unreadable(`Lines ${earlier.line} and ${line} both have payout ${id}.`)
    payouts.set(id, payout)
  }
  if (payouts.size > 0) return [...payouts.values()]
  throw unreadable(`This file has no payouts under a header with ${needed.join(', ')}.`)
}

/** A header with the payouts below it. Somebody may have joined several files. */
type Section = {
  readonly titles: readonly string[]
  readonly places: number[]
  readonly rows: SheetRow[]
}

async function tableOf(sheets: readonly Sheet[]): Promise<Table> {
  const sections: Section[] = []
  let count = 0
  for (const sheet of sheets) {
    let section: Section | undefined
    for await (const rows of sheet.rows) {
      for (const row of rows) {
        const places = placesIn(row.cells)
        if (!places.includes(-1)) {
          section = { titles: row.cells.map(plain), places, rows: [] }
        } else if (namesPayout(row)) {
          if (section === undefined) {
            throw unreadable(`Line ${row.line} needs a header above it, with ${needed.join(', ')}.`)
          }
          if (section.rows.push(row) === 1) sections.push(section)
          count += 1
        }
      }
      if (count > LINES_MAX) throw unreadable(`This file has more than ${LINES_MAX} lines.`)
    }
  }
  const ignored = sections.flatMap(({ titles, places, rows }) =>
    ignoredColumnsOf(titles, places, rows),
  )
  return {
    lines: sections.flatMap(({ places, rows }) => rows.map((row) => lineOf(row, places))),
    ignoredColumns: [...new Set(ignored)],
  }
}

/** Other rows are titles, sums and remarks that somebody has added. */
const namesPayout = ({ cells }: SheetRow): boolean =>
  cells.some((cell) => parsePayoutId(plain(cell).toUpperCase()) !== undefined)

function lineOf({ line, cells, numbers }: SheetRow, places: readonly number[]): Line {
  const [id = '', amount = '', currency = ''] = places.map(
    (at) => numbers?.get(at) ?? plain(cells[at]),
  )
  return { line, id, amount, currency }
}

function payoutIn(cells: Line, rules: Parameters<typeof amountOf>[1]): SentPayout {
  const { line } = cells
  const refuse = (name: (typeof needed)[number], expected: string): never => {
    throw unreadable(
      `Line ${line}: the ${name} must be ${expected}, not "${excerpt(cells[name])}".`,
    )
  }
  const id = cells.id.toUpperCase()
  const key = parsePayoutId(id) ?? refuse('id', 'that of a payout, such as R7K2M9XQ4T-7')
  if (cells.currency.toUpperCase() !== rules.currency) refuse('currency', rules.currency)
  const example =
    rules.currencyDecimals === 0 ? '1299' : `1299.${'5'.padEnd(rules.currencyDecimals, '0')}`
  const refuseAmount = (): never => refuse('amount', `written like ${example}`)
  // A spreadsheet has cut its digits off.
  if (/\de[+-]?\d/i.test(cells.amount)) refuseAmount()
  try {
    // It tells of an amount that it has rounded.
    const amount = amountOf(cells.amount, rules, refuseAmount)
    return amount > 0 ? { ...key, id, line, amount } : refuseAmount()
  } catch (error) {
    if (error instanceof RefusedRow) return refuseAmount()
    throw error
  }
}

/** As the file has them. `line`: where the transfer begins. */
type TransferTexts = { line: number; id: string; amount: string; currency: string }

/** Undefined if the file is not XML. INVALID_ARGUMENT if it is damaged. */
function transfersIn(bytes: Uint8Array): TransferTexts[] | undefined {
  const xml = new TextDecoder().decode(bytes)
  if (!/^\s*</.test(xml)) return undefined
  const parser = sax.parser(true, { xmlns: true, position: true })
  const transfers: TransferTexts[] = []
  const open: QualifiedTag[] = []
  let text = ''
  parser.onerror = () => {
    const message = `Line ${parser.line + 1} is not well-formed XML. Use the file as you fetched it.`
    throw new AppError('INVALID_ARGUMENT', { message })
  }
  parser.onopentag = (tag: QualifiedTag) => {
    open.push(tag)
    text = ''
    if (tag.local !== 'CdtTrfTxInf') return
    transfers.push({ line: parser.line + 1, id: '', amount: '', currency: '' })
  }
  parser.ontext = (more) => {
    text += more
  }
  parser.onclosetag = () => {
    const [tag, transfer] = [open.pop(), transfers.at(-1)]
    if (transfer === undefined) return
    if (tag?.local === 'EndToEndId') transfer.id = text.trim()
    if (tag?.local === 'InstdAmt') {
      transfer.amount = text.trim()
      transfer.currency = tag.attributes.Ccy?.value ?? ''
    }
  }
  parser.write(xml).close()
  return transfers
}
