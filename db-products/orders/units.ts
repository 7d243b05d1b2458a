/** The units of an order, by what has become of them. */
import { assert } from '../../common/assert.ts'
import { itemId } from '../../common/ids.ts'
import { type LineUnits, openUnits } from '../../common/orders/orders.ts'
import { senderOf } from '../../common/orders/shipping.ts'
import { isWithdrawable } from '../../common/orders/withdrawal.ts'
import type { OrderUnits__Output } from '../gen/index.ts'
import type { Units } from '../items/tables.ts'
import { atMost, countOf, unitsBy } from '../items/units.ts'
import type { OrderLine, SellerOrderRow } from './tables.ts'

type Lines = Pick<SellerOrderRow, 'lines'>

export const openOf = ({ lines }: Lines): Units[] => unitsBy(lines, openUnits)

/** The units that the buyer has, and has paid for. */
export const keptOf = ({ lines }: Lines): Units[] =>
  unitsBy(lines, ({ shipped, returned }) => shipped - returned)

function ofLines(lines: readonly OrderLine[], units: readonly Units[]): Units[] {
  const serials = new Set(lines.map(({ serial }) => serial))
  return units.filter(({ serial }) => serials.has(serial))
}

/** Those of `units` that the buyer can withdraw from, while the period lasts. */
export const withRightOfWithdrawal = (order: SellerOrderRow, units: readonly Units[]): Units[] =>
  order.withdrawals ? ofLines(order.lines.filter(isWithdrawable), units) : []

export const withoutExemption = ({ lines }: Lines, units: readonly Units[]): Units[] =>
  ofLines(
    lines.filter(({ exemption }) => exemption === undefined),
    units,
  )

type Count = Exclude<keyof LineUnits, 'quantity'> | 'refunded'

export function counting(
  order: SellerOrderRow,
  as: Count,
  units: readonly Units[],
): SellerOrderRow {
  const lines = order.lines.map((line) => ({
    ...line,
    [as]: line[as] + countOf(line.serial, units),
  }))
  return { ...order, lines }
}

export function unitsMessage(order: Lines, units: readonly Units[]): OrderUnits__Output[] {
  return units.map(({ serial, quantity }) => {
    const line = order.lines.find((one) => one.serial === serial)
    assert(line !== undefined, 'an order names only units of its lines')
    return { itemId: itemId(line.category, serial), quantity }
  })
}

/** Who sends its units, as its purchase names them with the postage. */
export const senderOfOrder = ({
  origin,
  seller_id,
}: Pick<SellerOrderRow, 'origin' | 'seller_id'>): string =>
  origin?.sender ?? senderOf(seller_id ?? 0)

/** Those of these units that cannot be sold again after nobody has collected them. */
export function perishableAmong({ lines }: Lines, units: readonly Units[]): Units[] {
  return atMost(
    units,
    unitsBy(lines, ({ exemption, quantity }) => (exemption === 'perishable' ? quantity : 0)),
  )
}
