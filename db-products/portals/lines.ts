/** How a request changes the lines of an order. */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { ITEM_PREFIX, itemId } from '../../common/ids.ts'
import { AMOUNT_MAX } from '../../common/money.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { findItem } from '../items/rows.ts'
import type { ItemRow } from '../items/tables.ts'
import { isHidden } from '../items/hidden.ts'
import { reservedLine } from '../reservations/holds.ts'
import type { ReservationLine } from '../reservations/tables.ts'
import { ORDER_LINES_MAX, type OrderedUnits } from './fields.ts'
import { findProduct, productNotFound } from './find.ts'
import { type OrderLine, totalOfOrder } from './tables.ts'

/** For the item of a seller. */
export function productIdOf({ category, serial }: ReservationLine): string {
  return `${ITEM_PREFIX}${itemId(category, serial)}`
}

/** One line for each product. */
export function addedUp(lines: readonly OrderedUnits[]): OrderedUnits[] {
  const sums = new Map<string, number>()
  for (const { productId, quantity } of lines) {
    sums.set(productId, (sums.get(productId) ?? 0) + quantity)
  }
  return [...sums].map(([productId, quantity]) => ({ productId, quantity }))
}

type Change = {
  readonly named: readonly OrderedUnits[]
  /** The lines that other groups have let grow. */
  readonly heldElsewhere: readonly ReservationLine[]
}

export async function changedLines(
  before: readonly OrderLine[],
  { named, heldElsewhere }: Change,
  tables: TableSession,
): Promise<Outcome<OrderLine[]>> {
  const byProduct = new Map(before.map((line) => [line.productId, line]))
  for (const { productId, quantity } of named) {
    if (quantity === 0) {
      byProduct.delete(productId)
      continue
    }
    const held = heldElsewhere.find((one) => productIdOf(one) === productId)
    const line = await resizeLine({ productId, quantity }, held ?? byProduct.get(productId), tables)
    if (!line.ok) return line
    byProduct.set(productId, { ...line.value, productId })
  }
  const lines = [...byProduct.values()]
  if (lines.length > ORDER_LINES_MAX) {
    return refuse('QUANTITY_LIMIT', { message: `An order has at most ${ORDER_LINES_MAX} lines` })
  }
  if (totalOfOrder(lines) <= AMOUNT_MAX) return succeed(lines)
  return refuse('QUANTITY_LIMIT', { message: 'The total of the order would be too large' })
}

async function resizeLine(
  wanted: OrderedUnits,
  before: ReservationLine | undefined,
  tables: TableSession,
): Promise<Outcome<ReservationLine>> {
  const { productId, quantity } = wanted
  if (before !== undefined && quantity <= before.quantity) return succeed({ ...before, quantity })
  // A line keeps its item, even if a new product has got its id.
  const item = await (before ? findItem(before, tables) : findProduct(productId, tables))
  return await orderedLine(wanted, item, before?.quantity ?? 0, tables)
}

/** A line that a business wants to add or to enlarge. */
export async function orderedLine(
  wanted: OrderedUnits,
  item: ItemRow | undefined,
  held: number,
  tables: TableSession,
): Promise<Outcome<ReservationLine>> {
  if (item === undefined || !(await isHidden(item, tables))) return grownLine(wanted, item, held)
  const message = `The product ${wanted.productId} is no longer for sale. Its line can only shrink`
  return held > 0 ? refuse('ITEM_NOT_FOUND', { message }) : productNotFound(wanted.productId)
}

/**
 * A line that grows gets the present price. Otherwise one unit could keep an old price for many.
 * `held`: the units that the order has already.
 */
export function grownLine(
  { productId, quantity }: OrderedUnits,
  item: ItemRow | undefined,
  held: number,
): Outcome<ReservationLine> {
  if (item === undefined) return productNotFound(productId)
  if (item.is_removed) {
    const message = `The product ${productId} of this line was deleted. The line can only shrink`
    return refuse('ITEM_NOT_FOUND', { message })
  }
  const available = item.quantity + held
  if (quantity <= available) return succeed(reservedLine(item, quantity))
  const message = `The stock of ${productId} is enough for ${available} units, not for ${quantity}`
  return refuse('OUT_OF_STOCK', { message })
}
