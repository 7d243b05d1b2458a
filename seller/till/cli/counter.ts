/** The commands for the work at the counter: counting, besides selling.ts and orders.ts. */
import { type Command, InvalidArgumentError } from 'commander'
import { formatMoney } from '../../../common/money.ts'
import { counted } from '../../../common/plural.ts'
import { type Units, unitsOn } from '../../../common/stores.ts'
import { questionContext } from '../../../platform/terminal/questions.ts'
import { oneLine } from '../../../platform/terminal/style.ts'
import { type Column, formatTable } from '../../../platform/terminal/table.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { nameColumn } from '../../../roles/cli/items.ts'
import {
  figure,
  moneyColumn,
  printResult,
  printTable,
  say,
  type ShownColumn,
  withDecimals,
} from '../../../roles/cli/output.ts'
import { examples } from '../../../roles/cli/program.ts'
import { answeredLimits } from '../answered.ts'
import { dayOf, type Takings, takingsOf, takingsRows } from '../takings.ts'
import { unitsInWords } from '../typed-units.ts'
import { type Shelf, shelvesOf } from '../view.ts'
import { type Context, itemsNow, refresh, sayNeeds, withFreshUpdate } from './context.ts'
import { addOrders } from './orders.ts'
import { addSelling } from './selling.ts'

export function addCounterCommands(program: Command, context: () => Context): void {
  program.commandsGroup('At the counter:')
  addSelling(program, context)
  addTakings(program, context)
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
      const typed = await withFreshUpdate(context(), () => unitsInWords(words, itemsNow(context())))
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
    const typed = (await input({ message, validate }, questionContext())).trim()
    if (typed === '') continue
    const line = { itemId: shelf.itemId, quantity: Number(typed) }
    context.open().till.count([line])
    lines.push(line)
  }
  return lines
}

const columns: readonly ShownColumn<Takings['sales'] & { readonly title: string }>[] = [
  { title: '', value: ({ title }) => title },
  figure('number', ({ count }) => count),
  moneyColumn('amount', ({ amount }) => amount),
]

function dayFrom(text: string): string {
  if (dayOf(new Date(`${text}T12:00`).getTime()) === text && /^\d/.test(text)) return text
  throw new InvalidArgumentError('Expected a day, as in 2027-01-04.')
}

/** The command that adds up a day. */
function addTakings(program: Command, context: () => Context): void {
  program
    .command('takings')
    .argument('[day]', 'one of the last 30 days (default: today)', dayFrom)
    .description('add up what this till has taken on a day')
    .addHelpText('after', examples('takings', 'takings 2027-01-04'))
    .action((day: string = dayOf(Date.now())) => {
      const { books } = context().open().till
      const { name, currencyDecimals } = books.facts
      const takings = takingsOf(books, day)
      const rows = takingsRows.map(([kind, title]) => ({ title, ...takings[kind] }))
      const text = [
        `${oneLine(name)} · takings · ${day}`,
        formatTable(rows, withDecimals(columns, currencyDecimals)),
        `Total ${formatMoney(takings.total, currencyDecimals)}`,
      ]
      printResult(context(), takings, text.join('\n'))
      if (day > dayOf(Date.now() - answeredLimits.forMs)) return
      say('A till keeps 30 days, so this may lack sales. The seller has all receipts.')
    })
}
