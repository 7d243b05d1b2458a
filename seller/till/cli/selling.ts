/** The commands that make and show receipts: selling, voiding and returning. */
import { type Command, Option } from 'commander'
import { AppError } from '../../../common/errors.ts'
import { formatMoney } from '../../../common/money.ts'
import { keptOf, returnsText, type Units } from '../../../common/stores.ts'
import { confirm } from '../../../platform/terminal/confirm.ts'
import { wrap } from '../../../platform/terminal/fit.ts'
import { oneLine, terminalWidth } from '../../../platform/terminal/style.ts'
import { formatTable } from '../../../platform/terminal/table.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { nameColumn } from '../../../roles/cli/items.ts'
import {
  figure,
  moneyColumn,
  printResult,
  printTable,
  say,
  type ShownColumn,
  shownTime,
  withDecimals,
} from '../../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../../roles/cli/program.ts'
import { attempt } from '../file-units.ts'
import { findSale } from '../returns.ts'
import { itemWithCode, unitsInWords } from '../typed-units.ts'
import { type Receipt, receiptsOf, titleOf } from '../view.ts'
import { type Context, itemsNow, linesText, refresh, sayNeeds, withFreshUpdate } from './context.ts'
import { sellFile } from './sell-file.ts'

const timeOf = (atMs: number): string => shownTime(new Date(atMs).toISOString())

/** Where no terminal says otherwise, for example on the way to a printer. */
const RECEIPT_WIDTH = 80

const lineColumns: readonly ShownColumn<Receipt['lines'][number]>[] = [
  { title: 'item', value: ({ itemId }) => itemId },
  { ...nameColumn, fit: wrap },
  figure('units', ({ quantity }) => quantity),
  moneyColumn('price', ({ price }) => price),
  moneyColumn('sum', ({ price, quantity }) => ({ ...price, amount: price.amount * quantity })),
]

const receiptColumns: readonly ShownColumn<Receipt>[] = [
  figure('receipt', ({ number }) => number),
  { title: 'sold at', value: ({ atMs }) => timeOf(atMs) },
  { title: 'units', value: linesText, mayCut: true, fit: wrap },
  moneyColumn('total', (receipt) => ({ ...receipt.total, amount: keptOf(receipt) })),
  { title: '', value: returnsText },
]

const receiptOperand = ['<receipt>', 'the number on the receipt', wholeNumber(1)] as const

export function addSelling(program: Command, context: () => Context): void {
  program
    .command('sell [item...]')
    .description('sell items by id, SKU or barcode; a number after an item gives its units')
    .option('--anyway', 'also units that are meant for online orders, or not in the books')
    .option('--file <file>', 'sell the orders in a file, or those that are left of it')
    .option('--again', 'with --file: all its orders are new, although it or its numbers were sold')
    .addOption(
      new Option(
        '--if-unclear <answer>',
        'with --file: what to do with orders that may have been sold',
      ).choices(['sell', 'skip']),
    )
    .option('--keep-going', 'with --file: skip the orders that are refused, and list them')
    .addHelpText('after', '\nAt the prompt, a code alone sells one unit. So a scanner works there.')
    .addHelpText(
      'after',
      examples(
        'sell 2-1',
        'sell LAMP-RED 3 4006381333931',
        'sell 2-1 --anyway',
        'sell --file a.csv',
        'sell --file a.csv --if-unclear skip',
      ),
    )
    .action(async (words: string[], flags) => {
      const { anyway = false, file, again = false, keepGoing = false, ifUnclear } = flags
      if (
        (file === undefined) === (words.length === 0) ||
        ((again || keepGoing || ifUnclear) && file === undefined)
      ) {
        throw new UsageError('Give either items, as in: sell 2-1 3. Or a file: sell --file FILE')
      }
      const print = (receipt: Receipt): void => printReceipt(receipt, context())
      if (file !== undefined)
        return await sellFile(file, { anyway, again, keepGoing, ifUnclear, print }, context())
      const receipt = await sell(words, anyway, context())
      if (receipt === undefined) return say('Nothing was sold.')
      await handOut(receipt, context())
    })
  addReturns(program, context)
  program
    .command('receipts')
    .argument('[receipt]', 'print this one again', wholeNumber(1))
    .description('list the latest sales')
    .option('--limit <n>', 'how many to show at most', wholeNumber(1), 20)
    .action((number: number | undefined, { limit }) => {
      const { books } = context().open().till
      if (number !== undefined) return printReceipt(findSale(number, books).receipt, context())
      const receipts = receiptsOf(books, limit)
      printTable(context(), receipts, receipts, receiptColumns, 'This till has no receipts.')
    })
}

function addReturns(program: Command, context: () => Context): void {
  program
    .command('void')
    .argument(...receiptOperand)
    .description('take back a sale that was a mistake; its units have not left the store')
    .action(async (number: number) => {
      await refresh(context())
      await handOut(context().open().till.takeBack(number), context())
    })
  program
    .command('return')
    .argument(...receiptOperand)
    .argument('<item...>')
    .description('take back units that a customer brings, at the prices of the receipt')
    .addHelpText('after', examples('return 17 2-1', 'return 17 4006381333931 2'))
    .action(async (number: number, words: string[]) => {
      await refresh(context())
      const { till } = context().open()
      const { lines } = findSale(number, till.books).receipt
      const sold = lines.map((line) => ({ ...line, ...till.books.floor.shelves.get(line.itemId) }))
      // The receipt settles a barcode that two items have. Only then do other items matter.
      const units = attempt(() => unitsInWords(words, sold, 1))
      const isElsewhere = units instanceof AppError
      const wanted = isElsewhere ? unitsInWords(words, itemsNow(context()), 1) : units
      await handOut(till.takeBack(number, wanted), context())
    })
}

function printReceipt(receipt: Receipt, context: Context): void {
  const { till, warnings } = context.open()
  const { name, currencyDecimals } = till.books.facts
  const columns = withDecimals(lineColumns, currencyDecimals)
  const { total, lines, of } = receipt
  const back = lines.flatMap((line) => (line.returned ? { ...line, quantity: line.returned } : []))
  const text = [
    `${oneLine(name)} · ${titleOf(receipt).toLowerCase()} · ${timeOf(receipt.atMs)}`,
    formatTable(lines, columns, { width: terminalWidth() ?? RECEIPT_WIDTH }),
    `${of === undefined ? 'Total' : 'To pay back'} ${formatMoney(total, currencyDecimals)}`,
    ...(back.length > 0
      ? [`${receipt.isVoid ? 'Void' : 'Returned'}: ${linesText({ lines: back })}`]
      : []),
  ]
  const found = warnings()
  const result = found.length === 0 ? receipt : { ...receipt, warnings: found }
  printResult(context, result, text.join('\n'))
}

async function handOut(receipt: Receipt, context: Context): Promise<void> {
  printReceipt(receipt, context)
  for (const { name } of receipt.lines.filter(({ isCounted }) => isCounted)) {
    say(`${oneLine(name)} was counted after the sale, so its stock stays as counted.`)
  }
  // It is on the disk. No error from here on may make somebody repeat it.
  await refresh(context).catch(() => undefined)
  if (!context.inPrompt) sayNeeds(context)
}

/** Undefined: the cashier was asked, and has said no. */
async function sell(words: string[], anyway: boolean, context: Context) {
  const { till } = context.open()
  const lines = (): Units[] => unitsInWords(words, itemsNow(context), 1)
  try {
    return await withFreshUpdate(context, () => till.sell(lines(), { anyway }))
  } catch (error) {
    const isShort = error instanceof AppError && error.code === 'OUT_OF_STOCK'
    if (!isShort || !process.stdin.isTTY || context.json) throw error
    say(error.message)
  }
  return (await confirm('Sell anyway?')) ? till.sell(lines(), { anyway: true }) : undefined
}

/** A code alone on a line. It asks nothing, because the next scan would be the answer. */
export async function sellScanned(code: string, context: Context): Promise<void> {
  const { till } = context.open()
  const receipt = await withFreshUpdate(context, () => {
    const itemId = itemWithCode(code, itemsNow(context))
    const outcome = attempt(() => till.sell([{ itemId, quantity: 1 }]))
    if (!(outcome instanceof AppError)) return outcome
    if (outcome.code !== 'OUT_OF_STOCK') throw outcome
    const advice = `Nothing was sold. If the unit is really there: sell ${itemId} --anyway`
    throw new AppError('TOO_FEW_UNITS', { message: `${outcome.message}\n${advice}` })
  })
  await handOut(receipt, context)
}
