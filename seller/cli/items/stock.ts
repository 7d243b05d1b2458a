/** The commands that change the price or the units of an item, or remove it. */
import type { Command } from 'commander'
import { formatMoney } from '../../../common/money.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { amountFrom } from '../../../roles/cli/items.ts'
import { printResult } from '../../../roles/cli/output.ts'
import { examples } from '../../../roles/cli/program.ts'
import type { Context } from './flags.ts'

export function addStockCommands(program: Command, context: () => Context): void {
  program
    .command('price <item> <amount>')
    .description('change the price of an item')
    .addHelpText('after', examples('price 2-1 20'))
    .action(async (itemId: string, amount: string) => {
      const price = await amountFrom(amount, context())
      const { item } = await context().client.changePrice(itemId, price)
      const now = formatMoney(item.price, context().currencyDecimals)
      printResult(context(), item, `Item ${item.id} (${item.name}) now costs ${now}.`)
    })

  program
    .command('units <item> <change>')
    .description('add units, or remove them with a negative number')
    .addHelpText('after', examples('units 2-1 5', 'units 2-1 -3'))
    .allowUnknownOption()
    .action(async (itemId: string, change: string) => {
      const units = Number(change)
      if (!Number.isSafeInteger(units) || units === 0) {
        throw new UsageError('The change must be a whole number other than 0, for example 5 or -3.')
      }
      const { item } = await context().client.changeUnits(itemId, units)
      printResult(
        context(),
        item,
        `Item ${item.id} (${item.name}) now has ${item.quantity} units for sale.`,
      )
    })

  program
    .command('remove <item>')
    .description('remove an item for good; its sales stay')
    .addHelpText('after', examples('remove 2-1'))
    .action(async (itemId: string) => {
      const { item } = await context().client.getItem(itemId)
      const removed = await context().client.removeItems([item.id])
      printResult(context(), { removed }, `Item ${item.id} (${item.name}) is removed.`)
    })
}
