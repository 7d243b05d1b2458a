/** The commands for the work at the counter: counting and online orders, besides selling.ts. */
import type { Command } from 'commander'
import { AppError } from '../../common/errors.ts'
import { type Units, unitsOn } from '../../common/stores.ts'
import { wrap } from '../../platform/terminal/fit.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import type { Column } from '../../platform/terminal/table.ts'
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
} from '../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../roles/cli/program.ts'
import type { FloorOrder } from '../floor.ts'
import type { OrderAction } from '../till.ts'
import { unitsInWords } from '../typed-units.ts'
import { counted, restoredWarning, type Shelf, shelvesOf } from '../view.ts'
import {
  type Context,
  catchUp,
  itemsNow,
  linesText,
  refresh,
  sayNeeds,
  withFreshNews,
} from './context.ts'
import { addSelling } from './selling.ts'

export function addCounterCommands(program: Command, context: () => Context): void {
  program.commandsGroup('At the counter:')
  addSelling(program, context)
  addCounting(program, context)
  program.commandsGroup('Online orders:')
  addOrders(program, context)
}

const named: readonly Column<Pick<Shelf, 'itemId' | 'name'>>[] = [
  { title: 'item', value: ({ itemId }) => itemId },
  nameColumn,
]

const shelfColumns: readonly ShownColumn<Shelf>[] = [
  ...named,
  { title: 'SKU', value: ({ sku }) => sku ?? '', mayDrop: true },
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
    .addHelpText('after', examples('count', 'count 2-1 7', 'count LAMP-RED 7 4006381333931 0'))
    .action(async (words: string[]) => {
      await refresh(context())
      const typed = await withFreshNews(context(), () => unitsInWords(words, itemsNow(context())))
      const before = shelvesOf(context().open().till.books)
      const lines = words.length > 0 ? typed : await askForCounts(before, context())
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
