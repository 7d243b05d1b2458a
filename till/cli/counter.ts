/** The commands for the work at the counter: selling, counting, and online orders. */
import type { Command } from 'commander'
import { AppError } from '../../common/errors.ts'
import { parseItemId } from '../../common/ids.ts'
import { formatMoney } from '../../common/money.ts'
import { type OrderLine, type Units, unitsOn } from '../../common/stores.ts'
import { wrap } from '../../platform/terminal/fit.ts'
import { oneLine, terminalWidth } from '../../platform/terminal/style.ts'
import { type Column, formatTable } from '../../platform/terminal/table.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { nameColumn } from '../../roles/cli/items.ts'
import {
  figure,
  moneyColumn,
  printResult,
  printTable,
  say,
  type ShownColumn,
  shownTime,
  withDecimals,
} from '../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../roles/cli/program.ts'
import type { FloorOrder } from '../floor.ts'
import type { OrderAction } from '../till.ts'
import {
  counted,
  type Receipt,
  receiptsOf,
  restoredWarning,
  type Shelf,
  shelvesOf,
} from '../view.ts'
import { type Context, catchUp, refresh, sayNeeds } from './context.ts'

export function addCounterCommands(program: Command, context: () => Context): void {
  program.commandsGroup('At the counter:')
  addSelling(program, context)
  addCounting(program, context)
  program.commandsGroup('Online orders:')
  addOrders(program, context)
}

/** Reads `2-1 3 2-2` and `2-1=3 2-2`. Without `usual`, each item needs its number. */
function parseUnits(words: readonly string[], usual?: number): Units[] {
  const lines: { itemId: string; quantity: number | undefined }[] = []
  for (const word of words.flatMap((one) => one.split('='))) {
    const last = lines.at(-1)
    if (parseItemId(word)) lines.push({ itemId: word, quantity: undefined })
    else if (last && last.quantity === undefined && /^\d+$/.test(word)) last.quantity = Number(word)
    else throw new UsageError(`Expected an item and its units, as in: 2-1 3. Not: ${word}`)
  }
  return lines.map(({ itemId, quantity = usual }) => {
    if (quantity === undefined) throw new UsageError(`How many of ${itemId}? As in: ${itemId} 7`)
    if (quantity < (usual ?? 0)) throw new UsageError(`Give at least ${usual} unit of ${itemId}.`)
    return { itemId, quantity }
  })
}

const named: readonly Column<Pick<Shelf, 'itemId' | 'name'>>[] = [
  { title: 'item', value: ({ itemId }) => itemId },
  nameColumn,
]
const timeOf = (atMs: number): string => shownTime(new Date(atMs).toISOString())
const linesText = ({ lines }: { readonly lines: readonly OrderLine[] }): string =>
  oneLine(lines.map(({ quantity, name }) => `${quantity} × ${name}`).join('; '))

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
  moneyColumn('total', ({ total }) => total),
]

function addSelling(program: Command, context: () => Context): void {
  program
    .command('sell <item...>')
    .description('sell items and print the receipt; a number after an item gives its units')
    .option('--anyway', 'also units that are meant for online orders, or not in the books')
    .addHelpText('after', examples('sell 2-1', 'sell 2-1 3 4-7', 'sell 2-1 --anyway'))
    .action(async (words: string[], { anyway }) => {
      const receipt = await sell(parseUnits(words, 1), anyway === true, context())
      if (receipt === undefined) return say('Nothing was sold.')
      const { name, currencyDecimals } = context().open().till.books.facts
      const columns = withDecimals(lineColumns, currencyDecimals)
      const text = [
        `${oneLine(name)} · receipt ${receipt.number} · ${timeOf(receipt.atMs)}`,
        formatTable(receipt.lines, columns, { width: terminalWidth() ?? RECEIPT_WIDTH }),
        `Total ${formatMoney(receipt.total, currencyDecimals)}`,
      ]
      printResult(context(), receipt, text.join('\n'))
      // The sale is made. No error from here on may make somebody repeat it.
      await refresh(context()).catch(() => undefined)
      if (!context().inPrompt) sayNeeds(context())
    })
  program
    .command('receipts')
    .description('list the latest sales')
    .option('--limit <n>', 'how many to show at most', wholeNumber(1), 20)
    .action(({ limit }) => {
      const receipts = receiptsOf(context().open().till.books, limit)
      printTable(context(), receipts, receipts, receiptColumns, 'This till has no receipts.')
    })
}

/** Undefined: the cashier was asked, and has said no. */
async function sell(lines: Units[], anyway: boolean, context: Context) {
  const { till } = context.open()
  const attempt = (): Receipt | AppError => {
    try {
      return till.sell(lines, { anyway })
    } catch (error) {
      if (error instanceof AppError) return error
      throw error
    }
  }
  let outcome = attempt()
  // The seller may have handed out more since the till last ran.
  if (outcome instanceof AppError && !context.inPrompt && (await catchUp(context))) {
    outcome = attempt()
  }
  if (!(outcome instanceof AppError)) return outcome
  if (outcome.code !== 'OUT_OF_STOCK' || !process.stdin.isTTY || context.json) throw outcome
  say(outcome.message)
  const { confirm } = await import('@inquirer/prompts')
  const question = { message: 'Sell anyway?', default: false }
  const isWanted = await confirm(question, { output: process.stderr })
  return isWanted ? till.sell(lines, { anyway: true }) : undefined
}

const shelfColumns: readonly ShownColumn<Shelf>[] = [
  ...named,
  moneyColumn('price', ({ price }) => price),
  figure('own', ({ own }) => own),
  figure('online', ({ online }) => online),
  figure('promised', ({ promised }) => promised),
  { title: '', value: ({ mustCount }) => (mustCount ? 'to count' : '') },
]

const noItems = 'This store has no items yet. Its seller hands them out: ./agora seller stores set'

function addCounting(program: Command, context: () => Context): void {
  program
    .command('stock')
    .description('show the units that lie in this store')
    .action(async () => {
      await refresh(context())
      const shelves = shelvesOf(context().open().till.books)
      printTable(context(), shelves, shelves, shelfColumns, noItems)
      sayNeeds(context())
    })
  program
    .command('count [item...]')
    .description('enter all units that lie in the store, also those for online orders')
    .addHelpText('after', '\nWithout items, it asks for one after the other.')
    .addHelpText('after', examples('count', 'count 2-1 7', 'count 2-1 7 4-7 0'))
    .action(async (words: string[]) => {
      await refresh(context())
      const before = shelvesOf(context().open().till.books)
      const lines = words.length > 0 ? parseUnits(words) : await askForCounts(before, context())
      if (words.length > 0) context().open().till.count(lines)
      const results = lines.map(({ itemId, quantity }) => {
        const shelf = before.find((one) => one.itemId === itemId)
        return { itemId, name: shelf?.name ?? '', expected: shelf ? unitsOn(shelf) : 0, quantity }
      })
      const columns: Column<(typeof results)[number]>[] = [
        ...named,
        figure('in the books', ({ expected }) => expected),
        figure('counted', ({ quantity }) => quantity),
      ]
      printTable(context(), results, results, columns, 'Nothing was counted.')
      await refresh(context())
      sayNeeds(context())
    })
}

/** Stores each count at once, because the till may go on selling meanwhile. */
async function askForCounts(all: readonly Shelf[], context: Context): Promise<Units[]> {
  if (all.length === 0) throw new UsageError(noItems)
  const due = all.some(({ mustCount }) => mustCount) ? all.filter((one) => one.mustCount) : all
  if (!process.stdin.isTTY) {
    const example = context.typed(`count ${due[0]?.itemId} 7`)
    throw new UsageError(`There is no terminal to ask at. Give items and units: ${example}`)
  }
  const { input } = await import('@inquirer/prompts')
  say(`${counted(due.length, 'item')}. Count the units for online orders, too. Enter skips one.`)
  const validate = (text: string) => /^\d{0,6}$/.test(text.trim()) || 'Type a whole number.'
  const lines: Units[] = []
  for (const shelf of due) {
    const message = `${shelf.itemId} ${oneLine(shelf.name)} (${unitsOn(shelf)} in the books):`
    const typed = (await input({ message, validate }, { output: process.stderr })).trim()
    if (typed === '') continue
    const line = { itemId: shelf.itemId, quantity: Number(typed) }
    context.open().till.count([line])
    lines.push(line)
  }
  return lines
}

function orderState({ isAccepting, answerBy, isRestored }: FloorOrder): string {
  if (isAccepting) return 'accepted, not confirmed yet'
  if (answerBy === null) return 'accepted'
  return isRestored ? 'offered' : `offered until ${shownTime(answerBy).slice(11)}`
}

const orderColumns: readonly Column<FloorOrder>[] = [
  figure('order', ({ id }) => id),
  { title: 'state', value: orderState },
  { title: 'units', value: linesText, mayCut: true, fit: wrap },
  { title: 'purchase', value: ({ purchaseId }) => purchaseId, mayDrop: true },
]

const actions: Readonly<Record<OrderAction, string>> = {
  accept: 'say that this store will deliver an order',
  refuse: 'pass an order on to the next store',
  'hand-over': 'say that the units of an accepted order have left the store',
}

function addOrders(program: Command, context: () => Context): void {
  program
    .command('orders')
    .description('list the orders that this store is offered or has accepted')
    .action(async () => {
      await refresh(context())
      const orders = [...context().open().till.books.floor.orders.values()]
      printTable(context(), orders, orders, orderColumns, 'There are no orders.')
      for (const { id, isRestored } of context().json ? [] : orders) {
        if (isRestored) say(`Order ${id}: ${restoredWarning}`)
      }
      sayNeeds(context())
    })
  for (const [action, description] of Object.entries(actions) as [OrderAction, string][]) {
    program
      .command(action)
      .argument('<order>', 'the number that "orders" shows', wholeNumber(1))
      .description(description)
      .action(async (id: number) => {
        // A newer offer of the same order may have other lines.
        const seen = context().open().till.books.floor.orders.get(id)
        await refresh(context())
        const order = context()
          .open()
          .till.answer(action, seen ?? { id })
        await (action === 'accept' ? catchUp : refresh)(context())
        printResult(context(), order, outcomeOf(action, order, context()))
        if (!context().inPrompt) sayNeeds(context())
      })
  }
}

/** Throws ORDER_NOT_FOUND if it was too late to accept. */
function outcomeOf(action: OrderAction, order: FloorOrder, context: Context): string {
  const { id, offer } = order
  if (action === 'refuse') return `Order ${id} is refused.`
  if (action === 'hand-over') return `Order ${id} is handed over: ${linesText(order)}.`
  const now = context.open().till.books.floor.orders.get(id)
  if (now?.offer !== offer) {
    throw new AppError('ORDER_NOT_FOUND', {
      message: `Too late: this offer of order ${id} is over.`,
    })
  }
  if (now.state === 'offered') {
    return `The till is offline. Order ${id} is yours only if it gets online before the offer ends.`
  }
  const next = `When it leaves the store: ${context.typed(`hand-over ${id}`)}`
  return `Order ${id} is accepted: ${linesText(now)}. ${next}`
}
