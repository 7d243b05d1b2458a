/** The commands that show a seller's items. */
import { type Command, Option } from 'commander'
import { oneLine } from '../../../platform/terminal/style.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { printItem } from '../../../roles/cli/item-page.ts'
import { hiddenText, itemColumns } from '../../../roles/cli/items.ts'
import { limitOption } from '../../../roles/cli/lists.ts'
import { type PrintPage, pagePrinter, say, type ShownColumn } from '../../../roles/cli/output.ts'
import { examples } from '../../../roles/cli/program.ts'
import { awayText } from './drafts.ts'
import type { Context } from './flags.ts'

const skuColumn: ShownColumn<ItemBody> = {
  title: 'sku',
  value: ({ sku }) => sku ?? '',
  mayDrop: true,
}

const noItems = {
  all: 'You have not put up any items yet.',
  onSale: 'None of your items has units left.',
  soldOut: 'None of your items is sold out.',
} as const

export function addShowCommands(program: Command, context: () => Context): void {
  program
    .command('items')
    .description('list your items, newest first')
    .addOption(new Option('--on-sale', 'only items with units left').conflicts('soldOut'))
    .option('--sold-out', 'only items without units left')
    .addHelpText('after', examples('items', 'items --on-sale --limit 50', 'items --sold-out'))
    .addOption(limitOption())
    .action(async ({ onSale, soldOut, limit }) => {
      const availability = onSale === true ? 'onSale' : soldOut === true ? 'soldOut' : 'all'
      const page = await context().client.listItems({ availability, limit })
      printItems(context(), page, noItems[availability])
    })

  program
    .command('item <item>')
    .description('show one of your items, with its variants')
    .action(async (itemId: string) => {
      const { item } = await context().client.getItem(itemId)
      await printItem(context(), item)
    })
}

export const printItems: PrintPage<ItemBody> = (context, page, whenEmpty) => {
  const hasSkus = page.items.some(({ sku }) => sku !== undefined)
  pagePrinter(hasSkus ? [...itemColumns, skuColumn] : itemColumns)(context, page, whenEmpty)
  if (context.json) return
  sayHidden(page.items)
  const drafts = page.items.flatMap(({ id, isDraft }) => (isDraft ? id : []))
  if (drafts.length > 0) {
    say(`! ${drafts.join(', ')} ${drafts.length === 1 ? 'is a draft' : 'are drafts'}`)
  }
  if (page.items.some(({ onHoliday }) => onHoliday)) say(`! ${awayText(context)}`)
}

/** Below the table, whose columns scripts rely on. Items with the same reason share a line. */
function sayHidden(items: readonly ItemBody[]): void {
  const hidden = items.flatMap(({ id, hidden }) => (hidden ? { id, why: hiddenText(hidden) } : []))
  for (const [why, same] of Map.groupBy(hidden, ({ why }) => why)) {
    const ids = same.map(({ id }) => id).join(', ')
    say(`! ${ids} ${same.length === 1 ? 'is' : 'are'} hidden ${oneLine(why)}`)
  }
}
