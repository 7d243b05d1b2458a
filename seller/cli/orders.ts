/** The commands below `orders` for those who ship: sellers, and the operator for the marketplace. */
import type { Command } from 'commander'
import { countryName, UNKNOWN_COUNTRY } from '../../common/orders/countries.ts'
import { wrap } from '../../platform/terminal/fit.ts'
import { oneLine } from '../../platform/terminal/style.ts'
import { formatTable } from '../../platform/terminal/table.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import {
  awaitsSeller,
  requestedIn,
  shippable,
  toPack,
  waitingReturns,
} from '../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../roles/api/orders.ts'
import { isEnding, isOverdue } from '../../roles/api/pickups.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import {
  addCancel,
  addListAndShow,
  changeOrder,
  orderColumn,
  type OrderContext,
  type OrderList,
  orderOperand,
  stillOpenText,
  type WithOrders,
} from '../../roles/cli/orders/commands.ts'
import { deliveryLines, unitsText } from '../../roles/cli/orders/show.ts'
import { namedUnits, unitsOf, unitsOperand } from '../../roles/cli/orders/units.ts'
import { figure, moneyColumn, printResult, say, shownTime } from '../../roles/cli/output.ts'
import { examples, wholeNumber } from '../../roles/cli/program.ts'
import type { SellerClient } from '../api.ts'
import { addRetry, type Refunder } from './order-refunds.ts'
import { addReturnAnswers } from './return-answers.ts'

export type Shipper = Refunder &
  Pick<SellerClient, 'shipOrder' | 'correctShipment'> & {
    /** The sender, for a packing slip. */
    me(): Promise<{ readonly name: string }>
  }

export function addOrdersCommand(
  program: Command,
  run: WithOrders<Shipper>,
  moreExamples: readonly string[] = [],
): Command {
  const orders = program
    .command('orders')
    .description('list what you have to ship, ship or cancel it, and answer returns')
    .addHelpText(
      'after',
      examples(
        'orders',
        'orders --shipped',
        'orders ship 12 --carrier USPS --tracking 94001000',
        'orders ship 12 2-1=1',
        'orders refund-return 12 --restock',
        ...moreExamples,
      ),
    )
  addListAndShow(orders, run, list)
  addSlip(orders, run)
  addShip(orders, run)
  addCancel(orders, run, 'seller')
  addTrack(orders, run)
  addReturnAnswers(orders, run)
  addRetry(orders, run)
  return orders
}

function destinationText(order: OrderBody): string {
  const { address, pickup, pickupCode, collector } = order
  const by = collector ? ` by ${collector}` : ''
  if (pickup) return `pickup at ${pickup.name}${by}, code ${pickupCode}`
  if (address === null) return deliveryLines(order).join()
  const { name, city, region, country } = address
  return [name, city, country === UNKNOWN_COUNTRY ? region : countryName(country)].join(', ')
}

const list: OrderList = {
  description: 'list the open orders, and the returns that wait for you (the default)',
  columns: [
    orderColumn.number,
    orderColumn.placedAt,
    orderColumn.units,
    { title: 'to', value: destinationText, mayCut: true, fit: wrap },
    { ...moneyColumn<OrderBody>('total', ({ total }) => total), mayDrop: true },
    orderColumn.state,
  ],
  usual: [{ state: 'open' }, { returns: 'requested' }],
  none: 'Nothing waits for you. For earlier orders, add --all.',
  sayMore(context, orders) {
    for (const note of orders.flatMap((order) => notesAbout(order, context))) say(oneLine(note))
  },
}

/** What the table has no room for: who has to act, and how. */
function notesAbout(order: OrderBody, { typed }: OrderContext): string[] {
  const { id, parts, pickup, cancellation, isRestored } = order
  if (isEnding(order)) return [`Order ${id}: It ends as not collected when its till agrees.`]
  const atStores = parts.map(({ state, lines, storeName }) => {
    const units = unitsText(order, lines)
    if (state === 'waiting') return `No store has taken ${units} yet.`
    if (state === 'offered') return `${storeName} has yet to accept ${units}.`
    return `${storeName} hands over ${units}.`
  })
  const own = toPack(order)
  const toBring =
    pickup && own.length > 0 && !order.readyAt
      ? [`Have ${unitsText(order, own)} ready at ${pickup.name}.`]
      : []
  // Without its units, the command would cancel all that is open.
  const operands = cancellation?.lines?.map(({ itemId, quantity }) => `${itemId}=${quantity}`) ?? []
  const cancel = typed(`orders cancel ${id} ${operands.join(' ')}`)
  const answer = awaitsSeller(order)
    ? `To agree: ${cancel}. Otherwise: ${typed(`orders decline-cancel ${id}`)}`
    : isRestored && cancellation?.by === 'buyer'
      ? `If that has not left: ${cancel}`
      : 'The till agrees by itself when it is online, unless it has handed that over.'
  const overdue = isOverdue(order)
    ? [`Nobody has come. To end it: ${typed(`orders end ${id}`)}`]
    : []
  const requested = cancellation?.lines
    ? [`The ${cancellation.by} asks to cancel ${unitsText(order, cancellation.lines)}. ${answer}`]
    : []
  const returns = waitingReturns(order).map(
    (one) =>
      `The buyer wants to return ${unitsText(order, requestedIn(order, one))} (${one.isWithdrawal ? 'a withdrawal' : `"${one.reason}"`}). ` +
      `${one.stage === 'accepted' ? 'When that is back' : 'To agree'}: ${typed(`orders refund-return ${id} ${one.number}`)}`,
  )
  return [...atStores, ...toBring, ...overdue, ...requested, ...returns].map(
    (note) => `Order ${id}: ${note}`,
  )
}

function addShip(orders: Command, run: WithOrders<Shipper>): void {
  const summary = (order: OrderBody): string => {
    const sent = unitsText(order, order.shipments.at(-1)?.lines ?? [])
    const verb = order.delivery === 'pickup' ? 'Handed over' : 'Shipped'
    const paid =
      order.atPickup && order.shipments.length === 1 ? ' It is recorded as paid to you.' : ''
    return `${verb} ${sent} of order ${order.id}.${paid}${stillOpenText(order)}`
  }
  orders
    .command('ship')
    .argument(...orderOperand)
    .addArgument(unitsOperand('seller', 'all that you can ship'))
    .description('say that units have left, or that the buyer has collected them from you')
    .option('--carrier <name>', 'who carries the parcel')
    .option('--tracking <number>', "the carrier's number for it")
    .option('--again', 'also if a shipment of the order has this tracking number')
    .action((id: number, units: OrderUnits, { carrier, tracking: trackingNumber, again }) =>
      run(async (context) => {
        const order = await context.client.getOrder(id)
        if (trackingNumber && !again) requireNewNumber(order, trackingNumber)
        const shipment = { lines: unitsOf(order, units), carrier, trackingNumber }
        await changeOrder(context, { id, change: context.client.shipOrder(id, shipment) }, summary)
      }),
    )
}

/** The same number again is most likely a repeated command, and no shipment can be taken back. */
function requireNewNumber(order: OrderBody, trackingNumber: string): void {
  const plain = (text: string): string => text.replace(/\s/g, '').toUpperCase()
  const earlier = order.shipments.find(
    (one) => one.trackingNumber && plain(one.trackingNumber) === plain(trackingNumber),
  )
  if (earlier === undefined) return
  throw new UsageError(
    `Order ${order.id} has a shipment with this tracking number already: ` +
      `${oneLine(unitsText(order, earlier.lines))}. If more units leave under it, add --again.`,
  )
}

function addTrack(orders: Command, run: WithOrders<Shipper>): void {
  orders
    .command('track')
    .argument(...orderOperand)
    .argument('[parcel]', 'its number in the order, if there are several', wholeNumber(1))
    .description("correct a parcel's carrier or tracking number; the buyer gets an email")
    .option('--carrier <name>', 'who carries the parcel')
    .option('--tracking <number>', "the carrier's number for it")
    .action((id: number, given: number | undefined, { carrier, tracking }) =>
      run(async (context) => {
        if ((carrier ?? tracking) === undefined)
          throw new UsageError('Give --carrier or --tracking.')
        const { shipments } = await context.client.getOrder(id)
        if (given === undefined && shipments.length > 1) {
          throw new UsageError(
            `Order ${id} has ${shipments.length} parcels. Add the number of one.`,
          )
        }
        const number = given ?? 1
        const was = shipments[number - 1]
        const corrected = {
          carrier: carrier ?? was?.carrier,
          trackingNumber: tracking ?? was?.trackingNumber,
        }
        const change = context.client.correctShipment({ orderId: id, number }, corrected)
        await changeOrder(
          context,
          { id, change },
          () => `Corrected parcel ${number} of order ${id}.`,
        )
      }),
    )
}

function addSlip(orders: Command, run: WithOrders<Shipper>): void {
  orders
    .command('slip')
    .argument(...orderOperand)
    .addArgument(unitsOperand('seller', 'what you have to ship, or else the last shipment'))
    .description('print a packing slip, without prices')
    .action((id: number, units: OrderUnits) =>
      run(async (context) => {
        const [order, { name }] = await Promise.all([
          context.client.getOrder(id),
          context.client.me(),
        ])
        const slip = slipOf(order, name, unitsOf(order, units) ?? usualUnits(order))
        printResult(context, slip, slipText(slip))
      }),
    )
}

/** As `ship` does, it leaves out only what a store has accepted. */
function usualUnits(order: OrderBody): OrderUnits {
  const units = namedUnits(shippable(order)) ?? order.shipments.at(-1)?.lines
  if (units !== undefined) return units
  const detail = `You have nothing to pack for order ${order.id}.`
  throw new ApiProblem(409, { code: 'ORDER_NOT_OPEN', detail })
}

function slipOf(order: OrderBody, from: string, units: OrderUnits) {
  const lines = units.map(({ itemId, quantity }) => {
    const line = order.lines.find((one) => one.itemId === itemId)
    const most = line ? line.quantity - line.cancelled : 0
    if (line && quantity <= most) return { itemId, name: line.name, sku: line.sku, quantity }
    throw new UsageError(`Order ${order.id} has ${most || 'no'} units of ${itemId}.`)
  })
  const { id: orderId, placedAt, contact, shippingMethod, note } = order
  return { orderId, placedAt, from, to: deliveryLines(order), contact, shippingMethod, note, lines }
}

function slipText(slip: ReturnType<typeof slipOf>): string {
  const { orderId, placedAt, from, to, contact, shippingMethod, note, lines } = slip
  const head = [
    `Packing slip for order ${orderId} of ${shownTime(placedAt).slice(0, 10)}`,
    `From ${from}`,
    '',
    ...to,
    ...(contact ? [contact] : []),
    ...(shippingMethod ? ['', `Wished method: ${shippingMethod}`] : []),
    ...(note ? ['', `Note: ${note}`] : []),
  ]
  const table = formatTable(lines, [
    figure('units', ({ quantity }) => quantity),
    { title: 'item', value: ({ itemId }) => itemId },
    { title: 'name', value: ({ name }) => name },
    { title: 'sku', value: ({ sku }) => sku ?? '' },
  ])
  return [...head.map(oneLine), '', table].join('\n')
}
