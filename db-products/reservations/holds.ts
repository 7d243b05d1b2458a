/**
 * The units of a purchase, of a trade or of an order at a portal: held, then confirmed or released.
 * Every step is idempotent by purchase id. Holding takes the units out of `quantity`, so none is
 * promised twice. Reservations do not expire: only confirm or release ends them.
 *
 * A line with the item of a partner moves no units here. It is part of a trade
 * (consortium/buying.ts).
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { Mode } from '../../common/ledger/modes.ts'
import { monthOf } from '../../common/trades.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import type { SaleTerms } from '../declare.ts'
import { placeParts } from '../fulfilment/parts.ts'
import { withMoreForSale, withOwedDeducted } from '../items/stock.ts'
import { itemAt, type ItemRow, items } from '../items/tables.ts'
import { showInLedger } from '../ledger/book.ts'
import { countUnpaid } from '../orders/at-pickup.ts'
import { type SaleRow, sales } from '../sales/tables.ts'
import { countForSeller } from '../sellers/counts.ts'
import { wordsHashOf } from '../trades/trades.ts'
import { allowVotes } from '../votes/allow.ts'
import { placeOrders } from './place-orders.ts'
import {
  type ReservationLine,
  type ReservationRow,
  reservations,
  type ReservationView,
} from './tables.ts'
import { endTrades } from './trades.ts'

/** The most lines that a refusal names. It is sent as trailing metadata, which must be small. */
const REFUSED_LINES_MAX = 50

export type Wanted = {
  readonly line: { readonly quantity: number; readonly ceiling: number }
  readonly item: ItemRow
  /** Since the buyer has agreed to it. That counts like a price that has risen. */
  readonly isRenamed?: boolean
}

const ownOf = (lines: readonly ReservationLine[]) => lines.filter(({ origin }) => !origin)

type Reservation = Pick<ReservationRow, 'purchase_id' | 'buyer_id' | 'lines'> &
  Partial<Pick<ReservationRow, 'delivery'>>

/**
 * From now on the reservation holds exactly these lines, whatever it has held before. The caller
 * has checked that the units are there.
 */
export async function hold(
  reservation: Reservation,
  tables: TableSession,
  groupTimeMs: number,
): Promise<ReservationView> {
  const before = await tables.get(reservations, { purchase_id: reservation.purchase_id })
  assert(before === undefined || before.state === 'held', 'a reservation that has ended stays so')
  const more = new Map(before?.lines.map(({ serial, quantity }) => [serial, -quantity]))
  for (const { serial, quantity } of ownOf(reservation.lines)) {
    more.set(serial, (more.get(serial) ?? 0) + quantity)
  }
  for (const [serial, units] of more) {
    if (units !== 0) await moveUnits(serial, { held: units, forSale: -units }, tables)
  }
  if (reservation.delivery?.isPaidAtPickup) await countUnpaid(reservation, 'reserved', tables)
  return put(reservation, 'held', tables, groupTimeMs)
}

/** OUT_OF_STOCK comes first: accepting the new price would not help the buyer then. */
export function shortfallOf(wanted: readonly Wanted[]) {
  const because = (code: 'OUT_OF_STOCK' | 'PRICE_CHANGED', some: readonly Wanted[]) => ({
    code,
    lines: some.slice(0, REFUSED_LINES_MAX),
  })
  const short = wanted.filter(({ line, item }) => item.quantity < line.quantity)
  if (short.length > 0) return because('OUT_OF_STOCK', short)
  const risen = wanted.filter(({ line, item, isRenamed }) => isRenamed || item.price > line.ceiling)
  return risen.length > 0 ? because('PRICE_CHANGED', risen) : undefined
}

export function reservedLine(item: ItemRow, quantity: number): ReservationLine {
  return {
    serial: item.serial,
    category: item.category,
    sellerId: item.seller_id,
    name: item.name,
    quantity,
    price: item.price,
    ...(item.origin && { origin: item.origin }),
    ...(item.origin && item.details && { wordsHash: wordsHashOf(item) }),
  }
}

/** The portals make no orders. Each of these is missing while a replica lacks orders, or the ledger. */
export type Selling = {
  readonly makesOrders?: true | undefined
  readonly terms?: SaleTerms | undefined
}

/** `mode`: that of the payment. Log entries of 0.5.0 lack it. */
export type Confirmation = Selling & {
  readonly purchaseId: string
  readonly mode?: Mode | undefined
}

/** For the shape of a command that sells. */
export function makingOrders({ terms }: { readonly terms: SaleTerms }) {
  return <Fields extends object>(fields: Fields): Fields & Selling => ({
    ...fields,
    makesOrders: true,
    terms,
  })
}

/** Records the sales, who has bought what, and who must deliver it. */
export async function confirm(
  command: Confirmation,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ReservationView>> {
  const reservation = await tables.get(reservations, { purchase_id: command.purchaseId })
  if (reservation === undefined) return refuse('PURCHASE_NOT_FOUND')
  if (reservation.state === 'confirmed') return succeed(viewOf(reservation))
  if (reservation.state === 'released') return illegalTransition(reservation)

  const sold: SaleRow[] = []
  for (const line of ownOf(reservation.lines)) {
    await moveUnits(line.serial, { held: -line.quantity, forSale: 0 }, tables)
    sold.push(await recordSale(reservation, line, tables, groupTimeMs))
  }
  if (!reservation.delivery?.isPaidAtPickup) await allowVotes(reservation, tables)
  await endTrades(reservation, 'sold', tables)
  const heldAtMs = reservation.changed_at_ms
  const { makesOrders, terms, mode } = command
  if (makesOrders) await placeOrders({ reservation, sold, terms, mode }, tables, groupTimeMs)
  else await placeParts({ sold, heldAtMs, orderId: null }, tables, groupTimeMs)
  if (command.purchaseId.startsWith('order:')) await showOnAccount(sold, tables)
  return succeed(put(reservation, 'confirmed', tables, groupTimeMs))
}

/** A business pays the invoice for an order at a portal. That money does not pass through Agora. */
async function showOnAccount(sold: readonly SaleRow[], tables: TableSession): Promise<void> {
  for (const [seller_id, lines] of Map.groupBy(sold, (sale) => sale.seller_id)) {
    const reference = lines[0]?.purchase_id ?? ''
    await showInLedger({ seller_id, kind: 'on_account', reference, lines, sign: 1 }, tables)
  }
}

async function recordSale(
  { purchase_id, buyer_id }: ReservationRow,
  { serial, category, sellerId, name, quantity, price }: ReservationLine,
  tables: TableSession,
  groupTimeMs: number,
): Promise<SaleRow> {
  const sale = {
    sale_serial: await nextNumber('sale_serial', tables),
    purchase_id,
    serial,
    category,
    seller_id: sellerId,
    buyer_id,
    name,
    quantity,
    price,
    sold_at_ms: groupTimeMs,
    refunded: 0,
    returned: 0,
  }
  tables.put(sales, sale)
  await countForSeller(sellerId, { items_sold: quantity }, tables)
  return sale
}

/** Puts the units back on sale. If nothing is reserved yet, a later reserve is refused. */
export async function release(
  command: { readonly purchaseId: string },
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ReservationView>> {
  const { purchaseId: purchase_id } = command
  const reservation = await tables.get(reservations, { purchase_id })
  if (reservation === undefined) {
    return succeed(put({ purchase_id, buyer_id: null, lines: [] }, 'released', tables, groupTimeMs))
  }
  if (reservation.state === 'released') return succeed(viewOf(reservation))
  if (reservation.state === 'confirmed') return illegalTransition(reservation)

  for (const { serial, quantity } of ownOf(reservation.lines)) {
    await moveUnits(serial, { held: -quantity, forSale: quantity }, tables)
  }
  if (reservation.delivery?.isPaidAtPickup) await countUnpaid(reservation, 'freed', tables)
  await endTrades(reservation, 'released', tables)
  return succeed(put(reservation, 'released', tables, groupTimeMs))
}

/** `added`: units to add, or to take away when negative. */
async function moveUnits(
  serial: number,
  added: { readonly held: number; readonly forSale: number },
  tables: TableSession,
): Promise<void> {
  const item = await itemAt(serial, tables)
  const moved = withMoreForSale({ ...item, held: item.held + added.held }, added.forSale)
  assert(moved.held >= 0 && moved.quantity >= 0, 'only units that are there are moved')
  tables.put(items, withOwedDeducted(moved, added.forSale))
}

function put(
  reservation: Reservation,
  state: ReservationRow['state'],
  tables: TableSession,
  groupTimeMs: number,
): ReservationView {
  const row: ReservationRow = { delivery: null, ...reservation, state, changed_at_ms: groupTimeMs }
  tables.put(reservations, row)
  return viewOf(row)
}

function illegalTransition({ state }: ReservationRow): Outcome<never> {
  const message = `The purchase's reservation is already ${state}`
  return refuse('ILLEGAL_TRANSITION', { message, details: { state } })
}

export function viewOf({ state, lines, changed_at_ms, delivery }: ReservationRow): ReservationView {
  const hasTrades = lines.some(({ origin }) => origin)
  return {
    state,
    lines,
    ...(hasTrades && { month: monthOf(changed_at_ms) }),
    ...(delivery && { delivery }),
  }
}
