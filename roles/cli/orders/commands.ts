/** The commands below `orders` that sellers, buyers and the operator share: list, show, receipt, cancel. */
import { type Command, Option } from 'commander'
import { type OrderState, orderStates } from '../../../common/orders/orders.ts'
import { nextCursorOf, pagesFrom } from '../../../common/pages.ts'
import { wrap } from '../../../platform/terminal/fit.ts'
import { oneLine } from '../../../platform/terminal/style.ts'
import type { MarketplaceClient } from '../../api/marketplace-client.ts'
import type { OrderQuery, orderMethods } from '../../api/order-client.ts'
import {
  awaitsTill,
  isAskedByBuyer,
  isUnpaid,
  openOf,
  type OrderReturn,
} from '../../api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../api/orders.ts'
import { asTyped, type CliContext } from '../context.ts'
import { ifInDoubt } from '../failures.ts'
import { limitOption } from '../lists.ts'
import { printResult, printTable, type ShownColumn, say, shownTime } from '../output.ts'
import { wholeNumber } from '../program.ts'
import type { SeenIds } from '../seen-ids.ts'
import { describeReceipt } from './receipt.ts'
import { forceOption } from './refund-flags.ts'
import { sayWhereOutcomeIs, tillIsAsked } from './refund-outcome.ts'
import { addRestockFlags, askRestock, restockText } from './restock.ts'
import { describeOrder, stateText, unitsText } from './show.ts'
import { namedUnits, unitsOf, unitsOperand } from './units.ts'

export type OrderClient = ReturnType<typeof orderMethods>

export type OrderContext<Client extends OrderClient = OrderClient> = {
  readonly client: Client & Partial<Pick<MarketplaceClient, 'marketplace'>>
  readonly json: boolean
  readonly currencyDecimals: number | undefined
  readonly seen?: SeenIds
  /** A command as it has to be typed here. */
  typed(words: string): string
}

/** Runs the work of a command. The operator connects for it, and disconnects afterwards. */
export type WithOrders<Client extends OrderClient = OrderClient> = (
  work: (context: OrderContext<Client>) => Promise<void>,
) => Promise<void>

/** For a seller or a buyer who is logged in. */
export function inSession<Client extends OrderClient & CliContext['client']>(
  opened: () => CliContext<Client>,
): WithOrders<Client> {
  return (work) => {
    const context = opened()
    const { client, json, seen } = context
    return work({
      client,
      json,
      seen,
      get currencyDecimals() {
        return context.currencyDecimals
      },
      typed: (words) => asTyped(context, words),
    })
  }
}

export const orderOperand = ['<order>', 'the number that "orders" shows', wholeNumber(1)] as const

export const orderColumn = {
  number: { title: 'order', value: ({ id }) => String(id), align: 'right', idOf: 'order' },
  placedAt: { title: 'placed at', value: ({ placedAt }) => shownTime(placedAt), mayDrop: true },
  units: {
    title: 'units',
    value: (order) => unitsText(order, order.lines),
    mayCut: true,
    fit: wrap,
  },
  state: { title: 'state', value: stateText, mayCut: true, fit: wrap },
} satisfies Record<string, ShownColumn<OrderBody>>

/** Newest first. It has more than `limit` if there are more. */
export async function readOrders(
  client: OrderClient,
  query: OrderQuery,
  limit: number,
): Promise<OrderBody[]> {
  const orders: OrderBody[] = []
  const pages = pagesFrom(
    undefined,
    (cursor: string | undefined) =>
      client.listOrders({ ...query, cursor, limit: Math.min(limit + 1, 100) }),
    nextCursorOf,
  )
  for await (const { items } of pages) {
    orders.push(...items)
    if (orders.length > limit) break
  }
  return orders
}

export type OrderList = {
  readonly description: string
  readonly columns: readonly ShownColumn<OrderBody>[]
  /** What it lists without a flag. */
  readonly usual: readonly OrderQuery[]
  /** Said if that is nothing. */
  readonly none: string
  readonly sayMore?: (context: OrderContext, orders: readonly OrderBody[]) => void
  /** What `show` says below a return that can be appealed. */
  readonly appealText?: (context: OrderContext, orderId: number, orderReturn: OrderReturn) => string
}

type ListFlags = Partial<Record<OrderState | 'all' | 'returns', true>> & {
  readonly purchase?: string
  readonly limit: number
}

export function addListAndShow(orders: Command, run: WithOrders, list: OrderList): void {
  const filters = {
    open: 'only those with units that have not left',
    shipped: 'only those that have left',
    cancelled: 'only those of which nothing has left',
    returns: 'only those with a return that is open',
    all: 'all of them',
  }
  const command = orders.command('list', { isDefault: true }).description(list.description)
  for (const [name, description] of Object.entries(filters)) {
    const others = Object.keys(filters).filter((other) => other !== name)
    command.addOption(new Option(`--${name}`, description).conflicts(others))
  }
  command
    .option('--purchase <purchase>', 'only those of this purchase')
    .addOption(limitOption())
    .action((flags: ListFlags) => run((context) => printList(context, list, flags)))
  orders
    .command('show')
    .argument(...orderOperand)
    .description('show an order, with its address and its parcels')
    .action((id: number) =>
      run(async (context) => {
        const order = await context.client.getOrder(id)
        context.seen?.add('order', String(id))
        const appealText = list.appealText?.bind(undefined, context, id)
        const text = describeOrder(order, context.currencyDecimals, appealText)
        printResult(context, order, (await testMark(context, order)) + text)
      }),
    )
  orders
    .command('receipt')
    .argument(...orderOperand)
    .description('print the receipt of an order, and its credit notes')
    .action((id: number) =>
      run(async (context) => {
        const receipt = await context.client.receipt(id)
        const text = describeReceipt(receipt, context.currencyDecimals)
        printResult(context, receipt, (await testMark(context, receipt)) + text)
      }),
    )
}

/** In a demo every sale is a test, so none is marked. */
async function marksTests({ client }: OrderContext): Promise<boolean> {
  return (await client.marketplace?.())?.paymentMode !== undefined
}

async function testMark(context: OrderContext, sale: Pick<OrderBody, 'isTest'>): Promise<string> {
  const isMarked = sale.isTest === true && (await marksTests(context))
  return isMarked ? 'TEST ORDER: no money has moved, and nothing is to be shipped.\n\n' : ''
}

async function printList(context: OrderContext, list: OrderList, flags: ListFlags): Promise<void> {
  const { all, returns, purchase: purchaseId, limit } = flags
  const state = orderStates.find((name) => flags[name])
  const isChosen = (state ?? all ?? returns ?? purchaseId) !== undefined
  const chosen: OrderQuery = { state, purchaseId, returns: returns && 'requested' }
  const queries = isChosen ? [chosen] : list.usual
  const lists = await Promise.all(queries.map((query) => readOrders(context.client, query, limit)))
  const byId = new Map(lists.flatMap((one) => one.slice(0, limit)).map((one) => [one.id, one]))
  const orders = [...byId.values()]
  printTable(
    context,
    orders,
    orders,
    list.columns,
    isChosen ? 'There is no such order.' : list.none,
  )
  if (context.json) return
  const tests = orders.filter(({ isTest }) => isTest).map(({ id }) => id)
  if (tests.length > 0 && (await marksTests(context))) {
    say(`Test orders, which are neither paid nor to be shipped: ${tests.join(', ')}`)
  }
  list.sayMore?.(context, orders)
  if (lists.some(({ length }) => length > limit)) say(`For more: --limit ${5 * limit}`)
}

type Change = { readonly id: number; readonly change: Promise<OrderBody> }

/** Resolves with the changed order. If the change is in doubt, its error says how to check. */
export async function changedOrder(
  context: OrderContext,
  { id, change }: Change,
): Promise<OrderBody> {
  const order = await change.catch((error: unknown) => {
    throw ifInDoubt(error, `It may have been done. Check first: ${showCommand(context, id)}`)
  })
  context.seen?.add('order', String(id))
  return order
}

/** Prints the order that `change` resolves with, or for people what `summary` says about it. */
export async function changeOrder(
  context: OrderContext,
  change: Change,
  summary: (order: OrderBody) => string,
): Promise<OrderBody> {
  const order = await changedOrder(context, change)
  printResult(context, order, oneLine(summary(order)))
  return order
}

export const showCommand = ({ typed }: OrderContext, id: number): string =>
  typed(`orders show ${id}`)

/** Empty if nothing is. */
export function stillOpenText(order: OrderBody): string {
  const left = openOf(order)
  return left.length > 0 ? ` Still open: ${unitsText(order, left)}.` : ''
}

export function addCancel(orders: Command, run: WithOrders, role: 'seller' | 'buyer'): void {
  const isRequest = (order: OrderBody): boolean =>
    role === 'buyer' ? order.cancellation?.state === 'requested' : awaitsTill(order)
  const summary = (order: OrderBody): string => {
    const { id, state, cancellation } = order
    if (role === 'seller' && isRequest(order)) {
      return `You have asked to cancel ${unitsText(order, cancellation?.lines ?? [])}. ${tillIsAsked}`
    }
    if (isRequest(order)) {
      return (
        `You have asked to cancel ${unitsText(order, cancellation?.lines ?? [])}. These units may ` +
        `have left, so ${order.soldBy ?? 'a store or the seller'} must agree. Order ${id} will show the answer.`
      )
    }
    const what = state === 'cancelled' ? `Order ${id} is` : `These units of order ${id} are`
    const money = !order.atPickup
      ? 'the refund follows'
      : isUnpaid(order)
        ? 'nothing is paid for that'
        : `the seller hands the money back, and records that with: orders handed-back ${id}`
    return `${what} cancelled, and ${money}.${stillOpenText(order)}`
  }
  const command: Command = orders
    .command('cancel')
    .argument(...orderOperand)
    .addArgument(unitsOperand(role, 'all that has not left'))
    .description('cancel units that have not left; they are refunded')
    .option('--reason <text>', `why; the ${role === 'buyer' ? 'seller' : 'buyer'} sees it`)
  if (role === 'seller') {
    addRestockFlags(command.addOption(forceOption()))
  }
  command.action((id: number, units: OrderUnits, { reason, restock: given, force }) =>
    run(async (context) => {
      const before = role === 'seller' ? await context.client.getOrder(id) : undefined
      const lines = before ? unitsOf(before, units) : namedUnits(units)
      const isGranted = before && isAskedByBuyer(before, lines ?? openOf(before))
      const said = given ?? (isGranted || undefined)
      const restock = before && (await askRestock(context, said, () => before.state === 'open'))
      const change = context.client.cancelOrder(id, {
        lines,
        reason,
        ...(before && { restock: restock ?? false }),
        ...(force && { force }),
      })
      const order = await changeOrder(context, { id, change }, summary)
      if (before && !context.json) say(restockText(restock))
      if (!isRequest(order) && !order.atPickup) sayWhereOutcomeIs(context, showCommand(context, id))
    }),
  )
}
