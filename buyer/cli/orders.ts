/** `./agora buyer orders`, and the commands below it. */
import type { Command } from 'commander'
import { wrap } from '../../platform/terminal/fit.ts'
import { neverCame, waitingReturns } from '../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../roles/api/orders.ts'
import type { CliContext } from '../../roles/cli/context.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import {
  addCancel,
  addListAndShow,
  changeOrder,
  inSession,
  orderColumn,
  type OrderList,
  orderOperand,
  type WithOrders,
} from '../../roles/cli/orders/commands.ts'
import { parcelsOf, unitsText } from '../../roles/cli/orders/show.ts'
import { namedUnits, unitsOperand } from '../../roles/cli/orders/units.ts'
import { moneyColumn, shownTime } from '../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../roles/cli/program.ts'
import type { BuyerClient } from '../api.ts'

function whereText(order: OrderBody): string {
  const { state, pickupCode } = order
  const places = new Set(parcelsOf(order).map(({ where }) => where))
  const code = pickupCode && state === 'open' ? [`pickup code ${pickupCode}`] : []
  return [...places, ...code].join('; ')
}

const list: OrderList = {
  description: 'list your orders, newest first (the default)',
  columns: [
    orderColumn.number,
    orderColumn.placedAt,
    { title: 'seller', value: ({ sellerName }) => sellerName ?? '', mayDrop: true },
    orderColumn.units,
    { ...moneyColumn<OrderBody>('total', ({ total }) => total), mayDrop: true },
    orderColumn.state,
    { title: 'where', value: whereText, mayCut: true, fit: wrap },
  ],
  usual: [{}],
  none: 'You have no orders yet.',
  appealText: ({ typed }, orderId, { number }) =>
    `to appeal: ${typed(`orders appeal ${orderId} ${number} --reason TEXT`)}`,
}

export function addOrdersCommand(program: Command, context: () => CliContext<BuyerClient>): void {
  const run = inSession(context)
  const orders = program
    .command('orders')
    .description('see where your parcels are, cancel an order, or ask for a return')
    .addHelpText(
      'after',
      examples(
        'orders --open',
        'orders show 12',
        'orders cancel 12 2-1=1',
        'orders withdraw 12',
        "orders return 12 --reason 'It is too small.'",
      ),
    )
  addListAndShow(orders, run, list)
  addCancel(orders, run, 'buyer')
  orders
    .command('return')
    .argument(...orderOperand)
    .addArgument(unitsOperand('buyer', 'all that was shipped'))
    .description('ask the seller to take back units that were shipped')
    .requiredOption('--reason <text>', 'why; the seller sees it')
    .action((id: number, units: OrderUnits, { reason }) =>
      run(async (context) => {
        const change = context.client.requestReturn(id, { lines: namedUnits(units), reason })
        await changeOrder(context, { id, change }, (order) => {
          const units = unitsText(order, order.returns.at(-1)?.lines ?? [])
          const wish = neverCame({ reason }) ? 'for a refund of' : 'to return'
          return `You have asked ${wish} ${units}. Order ${id} will show the seller's answer.`
        })
      }),
    )
  addReturnChanges(orders, run)
  addWithdrawal(orders, run)
}

function addWithdrawal(orders: Command, run: WithOrders<BuyerClient>): void {
  orders
    .command('withdraw')
    .argument(...orderOperand)
    .addArgument(unitsOperand('buyer', 'all that is not exempt'))
    .description("withdraw from a trader's sale, without a reason")
    .action((id: number, units: OrderUnits) =>
      run(async (context) => {
        const change = context.client.withdrawFromOrder(id, { lines: namedUnits(units) })
        await changeOrder(context, { id, change }, (order) => {
          const { lines = [], at = '' } = order.withdrawal?.made.at(-1) ?? {}
          return `Received ${shownTime(at)}: you withdraw from buying ${unitsText(order, lines)}.`
        })
      }),
    )
}

function addReturnChanges(orders: Command, run: WithOrders<BuyerClient>): void {
  const add = (name: string, stage: 'withdrawn' | 'appealed', outcome: string): Command =>
    orders
      .command(name)
      .argument(...orderOperand)
      .argument('[return]', 'its number in the order, if there are several', wholeNumber(1))
      .action((id: number, given: number | undefined, { reason: appeal }) =>
        run(async (context) => {
          const number = given ?? onlyReturnOf(await context.client.getOrder(id), stage)
          const change = context.client.changeReturn({ orderId: id, number }, { stage, appeal })
          await changeOrder(context, { id, change }, () => outcome)
        }),
      )
  add('withdraw-return', 'withdrawn', 'The return is withdrawn.').description(
    'withdraw a return that is open',
  )
  add('appeal', 'appealed', "The marketplace's operator will decide. The order will show how.")
    .description(
      "ask the marketplace's operator about a return that is declined or paid only in part",
    )
    .requiredOption('--reason <text>', 'why you disagree; the seller sees it, too')
}

/** If none fits, the latest. The server then says why it does not. */
function onlyReturnOf(order: OrderBody, to: 'withdrawn' | 'appealed'): number {
  const fitting =
    to === 'withdrawn' ? waitingReturns(order) : order.returns.filter(({ mayAppeal }) => mayAppeal)
  const numbers = fitting.map(({ number }) => number)
  if (numbers.length <= 1) return numbers[0] ?? Math.max(1, order.returns.length)
  throw new UsageError(`Several returns fit: ${numbers.join(', ')}. Add the number of one.`)
}
