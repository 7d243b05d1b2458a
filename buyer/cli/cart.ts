/** The commands that show and change the cart. */
import type { Command } from 'commander'
import { formatMoney, type Money, unitsIn } from '../../common/money.ts'
import { type Address, addressLines } from '../../common/orders/address.ts'
import { wrap } from '../../platform/terminal/fit.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import { asTyped, type CliContext } from '../../roles/cli/context.ts'
import { placeText } from '../../roles/cli/orders/show.ts'
import { moneyColumn, printTable, say, type ShownColumn } from '../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../roles/cli/program.ts'
import type { BuyerClient, CartBody, CartLineBody, SeenCart, ReadOptions } from '../api.ts'
import { alreadyBoughtText } from '../api/cart.ts'

type Context = CliContext<BuyerClient>

/** A line of the cart, the name of a seller, or a postage. */
type Row = Pick<CartLineBody, 'name'> & Partial<CartLineBody> & { readonly sum?: Money }

const cartColumns: readonly ShownColumn<Row>[] = [
  { title: 'item', value: ({ itemId }) => itemId ?? '', idOf: 'item' },
  {
    title: 'name',
    value: ({ name, soldBy }) => (soldBy ? `${name} (sold by ${soldBy})` : name),
    mayCut: true,
    fit: wrap,
  },
  { title: 'units', value: ({ quantity }) => String(quantity ?? ''), align: 'right' },
  moneyColumn('price', ({ price }) => price),
  moneyColumn('sum', ({ sum }) => sum),
]

export function addCartCommands(program: Command, context: () => Context): void {
  const changed = async (change: (client: BuyerClient) => Promise<CartBody>): Promise<void> =>
    printCart(context(), await change(context().client))

  program
    .command('cart')
    .description('show the cart')
    .action(async () => {
      const cart = await context().client.cart()
      printCart(context(), cart)
      await lookUpBoughtTogether(
        context(),
        cart.lines.map(({ itemId }) => itemId),
      )
    })
  program
    .command('add')
    .argument('<item>')
    .argument('[units]', 'default: 1', wholeNumber(1))
    .description('add units of an item')
    .addHelpText('after', examples('add 2-1', 'add 2-1 3'))
    .action((itemId: string, units = 1) => changed((client) => client.addToCart(itemId, units)))
  program
    .command('remove')
    .argument('<item>')
    .argument('[units]', 'default: all', wholeNumber(1))
    .description('remove units of an item')
    .addHelpText('after', examples('remove 2-1', 'remove 2-1 1'))
    .action((itemId: string, units?: number) =>
      changed((client) => client.removeFromCart(itemId, units)),
    )
  program
    .command('clear')
    .description('empty the cart')
    .action(() => changed((client) => client.clearCart()))
  program
    .command('save')
    .description('save the cart for later sessions')
    .action(() => changed((client) => client.saveCart()))
  program
    .command('merge')
    .description('save your changes of the cart, and take over those of other sessions')
    .action(() => changed((client) => client.mergeCart()))
  program
    .command('accept-prices')
    .description('accept the current prices and names of the items, and the current shipping cost')
    .action(() => changed(async (client) => client.acceptPrices(await shownPrices(context()))))
}

/** What the buyer accepts: the prices and names that were shown last, or else those that this shows. */
async function shownPrices({ client, shownCart }: Context): Promise<SeenCart> {
  if (shownCart !== undefined) return shownCart
  const cart = await client.cart()
  sayProblems(cart)
  return cart
}

export function sayProblems({ problems }: CartBody): void {
  for (const { message } of problems) say(`! ${oneLine(message)}`)
}

export function sayOtherPurchases(context: Context, cart: CartBody): void {
  for (const other of cart.otherPurchases ?? []) {
    context.seen.add('purchase', other.purchaseId)
    const what = alreadyBoughtText(other, cart, oneLine)
    say(`! ${what} in another session: ${asTyped(context, `purchase ${other.purchaseId}`)}`)
  }
}

/** Whether a price or a postage has risen, or an item has another name or condition. */
export function needsAccepting({ problems }: CartBody): boolean {
  return problems.some(({ code }) => code === 'PRICE_ROSE')
}

export function sayBoughtTogether(
  context: Context,
  others: readonly { readonly itemId: string; readonly name: string }[],
): void {
  if (context.json || others.length === 0) return
  say('Often bought together:')
  for (const { itemId, name } of others) {
    context.seen.add('item', itemId)
    say(`  ${itemId}  ${oneLine(name)}`)
  }
}

/** It is an extra: if it fails, the command has still succeeded. */
export async function lookUpBoughtTogether(
  context: Context,
  itemIds: string[],
  options?: ReadOptions,
): Promise<void> {
  if (context.json || itemIds.length === 0) return
  const others = await context.client.boughtTogether(itemIds, options).catch(() => [])
  sayBoughtTogether(
    context,
    others.map(({ id, name }) => ({ itemId: id, name })),
  )
}

export const addressText = (address: Address): string => addressLines(address).join(', ')

/** By seller. A script that chooses no delivery gets only the lines. */
function rowsOf({ lines, sellers, delivery }: CartBody, decimals: number | undefined): Row[] {
  const rows = lines.map((line) => ({
    ...line,
    sum: { ...line.price, amount: line.price.amount * line.quantity },
  }))
  if (!(delivery || process.stdout.isTTY)) return rows
  return sellers.flatMap(({ name, itemIds, postage, freeFrom, pickup }) => {
    const own = rows.filter(({ itemId }) => itemIds.includes(itemId))
    const free = freeFrom && postage?.amount ? `, free from ${formatMoney(freeFrom, decimals)}` : ''
    const how = pickup ? `Pickup at ${placeText(pickup)}` : `Shipping${free}`
    return [{ name: `From ${name}:` }, ...own, ...(postage ? [{ name: how, sum: postage }] : [])]
  })
}

/** ` with 5.00 USD of shipping`, or nothing. */
export function postageText(postage: Money, decimals: number | undefined): string {
  return postage.amount > 0 ? ` with ${formatMoney(postage, decimals)} of shipping` : ''
}

export function sayAddress({ delivery }: CartBody): void {
  if (!delivery?.address) return
  say(`To ${oneLine(addressText(delivery.address))}`)
}

export function printCart(context: Context, cart: CartBody): void {
  const { currencyDecimals: decimals } = context
  context.unitsInCart = unitsIn(cart.lines)
  context.shownCart = cart
  printTable(context, cart, rowsOf(cart, decimals), cartColumns, 'The cart is empty.')
  if (context.json) return
  const total = formatMoney(cart.total, decimals) + postageText(cart.postage, decimals)
  if (cart.lines.length > 0) say(`Total ${total}${cart.saved ? ', saved' : ''}`)
  sayAddress(cart)
  if (cart.delivery === null && cart.lines.length > 0 && process.stdout.isTTY) {
    say(`To see the shipping cost, say where it goes: ${asTyped(context, 'deliver')}`)
  }
  sayProblems(cart)
  for (const { itemId } of cart.problems.filter((one) => one.withdrawn || one.onHoliday)) {
    say(`To take it out: ${asTyped(context, `remove ${itemId}`)}`)
  }
  if (needsAccepting(cart)) {
    say(`To buy this cart, first accept what has changed: ${asTyped(context, 'accept-prices')}`)
  }
  if (cart.purchaseId !== null) say(`Purchase ${cart.purchaseId} of this cart is in progress.`)
  else if (cart.otherPurchases) {
    sayOtherPurchases(context, cart)
    say(`To buy it a second time: ${asTyped(context, 'buy --again')}`)
  }
}
