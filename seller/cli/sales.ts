/** The commands that show sales and the seller's rating, and refund units of a sale. */
import type { Command } from 'commander'
import { hasBothKinds, takesOpenUnits } from '../../roles/api/order-progress.ts'
import type { OrderBody } from '../../roles/api/orders.ts'
import { followRefund, refundText } from '../../roles/api/refunds.ts'
import { asTyped, type CliContext } from '../../roles/cli/context.ts'
import { ifInDoubt } from '../../roles/cli/failures.ts'
import { nameColumn, ratingText } from '../../roles/cli/items.ts'
import { limitOption } from '../../roles/cli/lists.ts'
import { addRestockFlags, askRestock } from '../../roles/cli/orders/restock.ts'
import { askUnitSource, unitSourceOption } from '../../roles/cli/orders/unit-source.ts'
import {
  moneyColumn,
  pagePrinter,
  printResult,
  type ShownColumn,
  shownTime,
} from '../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../roles/cli/program.ts'
import type { SaleBody, SellerClient } from '../api.ts'

type Context = CliContext<SellerClient>

const saleColumns: readonly ShownColumn<SaleBody>[] = [
  { title: 'sale', value: ({ id }) => id, align: 'right' },
  { title: 'sold at', value: ({ soldAt }) => shownTime(soldAt) },
  { title: 'item', value: ({ itemId }) => itemId, idOf: 'item' },
  nameColumn,
  { title: 'units', value: ({ quantity }) => String(quantity), align: 'right' },
  moneyColumn('price', ({ price }) => price),
  { title: 'refunded', value: ({ refunded }) => String(refunded || ''), align: 'right' },
  { title: 'purchase', value: ({ purchaseId }) => purchaseId, mayDrop: true },
]

export const printSales = pagePrinter(saleColumns)

export function addSalesCommands(program: Command, context: () => Context): void {
  program
    .command('sales')
    .description('list your sales, newest first')
    .addOption(limitOption())
    .action(async ({ limit }) => {
      const page = await context().client.listSales({ limit })
      printSales(context(), page, 'You have not sold anything yet.')
    })

  program
    .command('rating')
    .description('show your votes and how many units you have sold')
    .action(async () => {
      const rating = await context().client.rating()
      printResult(context(), rating, ratingText(rating))
    })
}

/** `test` gets the order of a sale, and the sale's item. False if it has no order. */
async function holdsForOrder(
  client: SellerClient,
  sale: number,
  test: (order: OrderBody, itemId: string) => boolean,
): Promise<boolean> {
  let page = await client.listSales({ limit: 100 })
  while (page.next !== null && Number(page.items.at(-1)?.id) > sale)
    page = await client.nextPage<SaleBody>(page.next)
  const found = page.items.find(({ id }) => id === String(sale))
  if (found === undefined || !/^[\w/-]+$/.test(found.purchaseId)) return false
  const { items } = await client.listOrders({ purchaseId: found.purchaseId })
  return items.some((order) => test(order, found.itemId))
}

export function addRefundCommand(program: Command, context: () => Context): void {
  const command: Command = program
    .command('refund')
    .argument('<sale>', 'the number that "sales" shows', wholeNumber(1))
    .argument('<units>', 'how many of its units', wholeNumber(1))
    .description('give the buyer back what was paid for units of a sale')
    .addOption(unitSourceOption())
  addRestockFlags(command)
  command
    .addHelpText('after', examples('refund 17 1', 'refund 17 2 --restock'))
    .action(async (sale: number, quantity: number, { restock: said, from: given }) => {
      const { client, json } = context()
      const isAmbiguous = () =>
        holdsForOrder(client, sale, (order, itemId) => hasBothKinds(order, itemId, quantity))
      const from = given ?? (await askUnitSource({ json }, isAmbiguous))
      const cancelsUnits = () =>
        holdsForOrder(client, sale, (order, itemId) =>
          takesOpenUnits(order, [{ itemId, quantity }], from),
        )
      const restock = (await askRestock({ json }, said, cancelsUnits)) ?? false
      const opened = await client
        .refund(String(sale), { quantity, restock, from })
        .catch((error) => {
          const advice = `It may have been refunded. Check first: ${asTyped(context(), 'sales')}`
          throw ifInDoubt(error, advice)
        })
      const refund = await followRefund(opened, (id) => client.getRefund(id))
      printResult(context(), refund, refundText(refund, context().currencyDecimals))
    })
}
