/**
 * An order that its buyer pays to the seller (docs/internals/decisions/0087). The first hand-over
 * pays for all units that are not cancelled.
 */
import { type Outcome, refuse } from '../../common/errors.ts'
import { sumOf } from '../../common/ledger/shares.ts'
import { unitsIn } from '../../common/money.ts'
import type { Decider } from '../../common/orders/refunds.ts'
import type { PickupRules } from '../../common/orders/shipping.ts'
import { counted } from '../../common/plural.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import type { Units } from '../items/tables.ts'
import { countOf, unitsBy } from '../items/units.ts'
import type { SellerOrderRow } from './tables.ts'

/** A stored result lacks some columns. */
type Order = Pick<SellerOrderRow, 'lines'> & Partial<Pick<SellerOrderRow, 'at_pickup' | 'refunds'>>

export const isUnpaid = ({ at_pickup }: Pick<Order, 'at_pickup'>): boolean =>
  !!at_pickup && at_pickup.paidAtMs === undefined

/** Records the payment if something has just been handed over. */
export function withPayment(order: SellerOrderRow): SellerOrderRow {
  const [first] = order.shipments
  if (order.at_pickup === null || !isUnpaid(order) || first === undefined) return order
  const unpaid = unitsBy(order.lines, ({ cancelled }) => cancelled)
  return { ...order, at_pickup: { ...order.at_pickup, paidAtMs: first.atMs, unpaid } }
}

/**
 * The order as its receipt has it: without the units that were cancelled before the payment. Its
 * lines keep their places, so one may have no units. Any other order is returned as it is.
 */
export function asPaid<Given extends Order>(order: Given): Given {
  const { at_pickup } = order
  if (!at_pickup?.unpaid?.length) return order
  // A buyer server counts those units as refunded, a moment after their cancellation.
  const uncounted = (order.refunds ?? []).flatMap((due) => (due.kind === 'unpaid' ? due.lines : []))
  const lines = order.lines.map((line) => {
    const unpaid = countOf(line.serial, at_pickup.unpaid ?? [])
    const { quantity, cancelled, refunded } = line
    const less = { quantity: quantity - unpaid, cancelled: cancelled - unpaid }
    const counted = unpaid - countOf(line.serial, uncounted)
    return { ...line, ...less, refunded: Math.max(0, refunded - counted) }
  })
  return { ...order, lines, at_pickup: { ...at_pickup, unpaid: [] } }
}

/** What the buyer has to pay, or has paid. Pickup has no postage. */
export function amountAtPickup(order: Order): number {
  const isOpen = isUnpaid(order)
  const { lines } = asPaid(order)
  return sumOf(lines.map((line) => line.price * (line.quantity - (isOpen ? line.cancelled : 0))))
}

/** For the labels of a refund. A seller refunds at the counter, and so has handed the money back. */
export function handedBack(order: Order, by: Decider): { readonly isPaidElsewhere?: true } {
  return order.at_pickup && by === 'seller' ? { isPaidElsewhere: true } : {}
}

// Reserving costs nothing, so the units that are reserved to be paid at pickup are bounded. A unit
// counts for its buyer and its item until it is released, cancelled or paid.

/** A buyer's count is less the units paid so far, so it falls below 0 for a regular. */
const ofBuyer = (id: number | null): string => `unpaid units of buyer ${id}`
const ofItem = (serial: number): string => `unpaid units of item ${serial}`

type Reserved<Line = Units> = { readonly buyer_id: number | null; readonly lines: readonly Line[] }

/** QUANTITY_LIMIT if these units would pass a limit. */
export async function refuseTooManyUnpaid(
  { buyer_id, lines }: Reserved<Units & { readonly name: string }>,
  { unitsPerBuyer, unitsPerItem }: PickupRules,
  tables: TableSession,
): Promise<Outcome<never> | undefined> {
  const room = Math.max(0, unitsPerBuyer - (await lastNumber(ofBuyer(buyer_id), tables)))
  if (unitsIn(lines) > room) {
    const message =
      `You can reserve ${counted(room, 'unit')} to pay at pickup, and the cart has ${unitsIn(lines)}. ` +
      'Each unit that you collect and pay for raises this limit.'
    return refuse('QUANTITY_LIMIT', { message })
  }
  for (const { serial, quantity, name } of lines) {
    const left = Math.max(0, unitsPerItem - (await lastNumber(ofItem(serial), tables)))
    if (quantity <= left) continue
    const message = `${name}: ${left === 0 ? 'no' : `only ${left}`} more can be reserved to pay at pickup, until others have collected theirs.`
    return refuse('QUANTITY_LIMIT', { message })
  }
  return undefined
}

const changes = {
  reserved: { buyer: 1, item: 1 },
  freed: { buyer: -1, item: -1 },
  paid: { buyer: -2, item: -1 },
} as const

export async function countUnpaid(
  { buyer_id, lines }: Reserved,
  as: keyof typeof changes,
  tables: TableSession,
): Promise<void> {
  const { buyer, item } = changes[as]
  await add(ofBuyer(buyer_id), buyer * unitsIn(lines), tables)
  for (const { serial, quantity } of lines) await add(ofItem(serial), item * quantity, tables)
}

async function add(name: string, added: number, tables: TableSession): Promise<void> {
  if (added === 0) return
  const value = (await lastNumber(name, tables)) + added
  if (value === 0) tables.remove(counters, { name })
  else tables.put(counters, { name, value })
}
