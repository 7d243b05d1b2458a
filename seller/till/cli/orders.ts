/** The commands for online orders, and what the cashier is told about them unasked. */
import type { Command } from 'commander'
import { AppError } from '../../../common/errors.ts'
import { formatMoney } from '../../../common/money.ts'
import { pickupCode } from '../../../common/orders/orders.ts'
import { counted } from '../../../common/plural.ts'
import { orderNumber } from '../../../common/stores.ts'
import { wrap } from '../../../platform/terminal/fit.ts'
import { oneLine, styled } from '../../../platform/terminal/style.ts'
import type { Column } from '../../../platform/terminal/table.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { printResult, printTable, say, shownTime } from '../../../roles/cli/output.ts'
import { wholeNumber } from '../../../roles/cli/program.ts'
import type { FloorOrder } from '../floor.ts'
import { isUrgent, noticeText } from '../notices.ts'
import type { OrderAction } from '../till.ts'
import {
  destinationOf,
  isNew,
  paymentText,
  restoredWarning,
  restText,
  type ShownOrder,
  testOrderText,
} from '../view.ts'
import { type Context, catchUp, linesText, refresh, sayNeeds } from './context.ts'

function orderState({ isAccepting, answerBy, isRestored }: FloorOrder): string {
  if (isAccepting) return 'accepted, not confirmed yet'
  if (answerBy === null) return 'accepted'
  return isRestored ? 'offered' : `offered until ${shownTime(answerBy).slice(11)}`
}

const orderColumns: readonly Column<FloorOrder>[] = [
  { title: 'order', value: orderNumber, align: 'right' },
  { title: 'state', value: orderState },
  { title: 'units', value: linesText, mayCut: true, fit: wrap },
  { title: 'purchase', value: ({ purchaseId }) => purchaseId, mayDrop: true },
]

const restLines = (order: FloorOrder): string[] => [restText(order, oneLine) ?? []].flat()

function paymentLines(order: FloorOrder, { currencyDecimals }: Context): string[] {
  const text = paymentText(order, (money) => formatMoney(money, currencyDecimals))
  if (text === undefined) return []
  return [order.toPay || order.isTest ? styled('stdout', 'bold', text) : text]
}

function destinationText(order: ShownOrder, context: Context): string {
  const destination = destinationOf(order).map(oneLine)
  return [...destination, ...paymentLines(order, context), ...restLines(order)].join('\n  ')
}

const actions: Readonly<Record<OrderAction, string>> = {
  accept: 'say that this store will deliver an order',
  refuse: 'pass an order on to the next store',
  'hand-over': 'say that the units of an accepted order leave the store now',
}

export function addOrders(program: Command, context: () => Context): void {
  program
    .command('orders')
    .description('list the orders that this store is offered or has accepted, and where they go')
    .action(() => listOrders(context()))
  for (const [action, description] of Object.entries(actions) as [OrderAction, string][]) {
    program
      .command(action)
      .argument('<order>', 'the number of the order, or of its part', wholeNumber(1))
      .description(description)
      .action((number: number) => answer(action, number, context()))
  }
  program
    .command('dismiss')
    .description('say that you have seen to the units of cancelled orders')
    .action(() => {
      const { till } = context().open()
      const { notices } = till.books.facts
      till.dismiss(notices.map(({ id }) => id))
      const texts = notices.map((notice) => `Dismissed: ${noticeText(notice, oneLine)}`)
      printResult(context(), notices, texts.join('\n') || 'There is nothing to put back.')
    })
}

async function listOrders(context: Context): Promise<void> {
  await refresh(context)
  const orders = context.open().orders()
  printTable(context, orders, orders, orderColumns, 'There are no orders.')
  for (const order of context.json ? [] : orders) {
    const name = `Order ${orderNumber(order)}`
    printResult(context, order, `\n${name}: ${destinationText(order, context)}`)
    if (order.isRestored) say(`${name}: ${restoredWarning}`)
  }
  sayNeeds(context)
}

/** A buyer knows only the number of the order. */
function partWith(number: number, context: Context): FloorOrder | undefined {
  const { orders } = context.open().till.books.floor
  const parts = [...orders.values()].filter(({ orderId }) => orderId === number)
  if (orders.has(number) || parts.length < 2) return orders.get(number) ?? parts[0]
  const ids = parts.map(({ id }) => id).join(' or ')
  throw new UsageError(`This store has several parts of order ${number}. Name one: ${ids}.`)
}

async function answer(action: OrderAction, number: number, context: Context): Promise<void> {
  // A newer offer of the same order may have other lines.
  const seen = partWith(number, context)
  await refresh(context)
  const named = seen ?? partWith(number, context) ?? { id: number }
  const order = context.open().till.answer(action, named)
  await (action === 'accept' ? catchUp : refresh)(context)
  const name = `Order ${orderNumber(order)}`
  if (action === 'accept') printAccepted(order, context)
  else if (action === 'refuse') printResult(context, order, `${name} is refused.`)
  else printResult(context, order, handedOverText(order, context))
  if (!context.inPrompt) sayNeeds(context)
}

function handedOverText(order: FloorOrder, context: Context): string {
  const name = `${order.fromSeller ? 'A part of order' : 'Order'} ${orderNumber(order)}`
  const code = order.delivery === 'pickup' ? ` (code ${pickupCode(order.purchaseId)})` : ''
  const handed = `${name}${code} is handed over: ${linesText(order)}.`
  const paid = order.toPay && formatMoney(order.toPay, context.currencyDecimals)
  const toTake = paid
    ? [`${paid} is recorded as paid. If you have not taken it yet, do so now.`]
    : []
  return [handed, ...toTake, ...(order.isTest ? [testOrderText] : []), ...restLines(order)].join(
    '\n',
  )
}

/** Throws ORDER_NOT_FOUND if it was too late. */
function printAccepted(order: FloorOrder, context: Context): void {
  const number = orderNumber(order)
  const orders = context.open().orders()
  const now = orders.find(({ id, offer }) => id === order.id && offer === order.offer)
  if (now === undefined) {
    const message = `Too late: this offer of order ${number} is over.`
    throw new AppError('ORDER_NOT_FOUND', { message })
  }
  const offline = `The till is offline. Order ${number} is yours only if it gets online before the offer ends.`
  const accepted = [
    `Order ${number} is accepted: ${linesText(now)}.`,
    destinationText(now, context),
    `When it leaves the store: ${context.typed(`hand-over ${now.id}`)}`,
  ]
  // Programs expect the order as it was offered.
  printResult(
    context,
    { ...now, ...order },
    now.state === 'offered' ? offline : accepted.join('\n'),
  )
}

/** More new orders than this get one line together. */
const OFFERS_NAMED = 3

/** What needs the cashier. Leaves out what is in `said`, and notes the rest there. */
export function newAlerts(context: Context, said: Set<string>): string[] {
  const { floor, facts } = context.open().till.books
  const open = [...floor.orders.values()].filter(isNew)
  const offers = open.filter(({ offer }) => !said.has(`${offer}`))
  const notices = facts.notices.filter(({ id }) => !said.has(id))
  said.clear()
  for (const { offer } of open) said.add(`${offer}`)
  for (const { id } of facts.notices) said.add(id)
  const named = offers.map(
    (order) =>
      `New ${order.isTest ? 'test ' : ''}order ${orderNumber(order)}: ${linesText(order)}. ` +
      `Refuse it, or: ${context.typed(`accept ${order.id}`)}`,
  )
  const when = notices.some(isUrgent) ? 'When that is done' : 'To hear no more of it'
  return [
    ...notices.map((notice) => noticeText(notice, oneLine)),
    ...(notices.length > 0 ? [`${when}: ${context.typed('dismiss')}`] : []),
    ...(offers.length > OFFERS_NAMED
      ? [`${counted(offers.length, 'new order')} to answer: ${context.typed('orders')}`]
      : named),
  ]
}
