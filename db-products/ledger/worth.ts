/**
 * What an order is worth to its seller, as a function of the order. The ledger gets the difference
 * whenever the order changes. So no series of refunds can leave a remainder.
 */
import { addAmounts, type SomeAmounts } from '../../common/ledger/entries.ts'
import { shareOf } from '../../common/ledger/rates.ts'
import type { OrderLine, SellerOrderRow, Shipment } from '../orders/tables.ts'
import { countsOf } from '../orders/units.ts'
import type { OrderBooksRow } from './tables.ts'

/** From the variables of the replica that gets the call. They travel in the command that sells. */
export type SaleTerms = { readonly commissionPpm: number; readonly holdMs: number }

type Order = Pick<SellerOrderRow, 'lines' | 'postage' | 'postage_state'> & {
  readonly shipments: readonly Pick<Shipment, 'lines'>[]
}

export function worthOf(
  order: Order,
  { commissions, released }: Pick<OrderBooksRow, 'commissions' | 'released'>,
): SomeAmounts {
  const releasedUnits = countsOf(order.shipments.slice(0, released).flatMap(({ lines }) => lines))
  const ofLines = order.lines.map((line, place) =>
    worthOfLine(line, commissions[place] ?? 0, releasedUnits.get(line.serial) ?? 0),
  )
  const postage = order.postage_state === 'refunded' ? 0 : order.postage
  const available = order.postage_state === 'paid' && released > 0 ? postage : 0
  const ofPostage = { postage, available, pending: postage - available }
  return [...ofLines, ofPostage].reduce<SomeAmounts>((sum, one) => addAmounts(sum, one), {})
}

/** `commission`: of the whole line. Each refund takes its share of that, not of a unit's price. */
function worthOfLine(line: OrderLine, commission: number, released: number): SomeAmounts {
  const { quantity, price, returned, refunded } = line
  const commissionOf = (units: number): number =>
    commission - shareOf(commission, quantity - units, quantity)
  const netOf = (units: number): number => units * price - commissionOf(units)
  const paid = Math.max(0, quantity - refunded)
  // A unit that has come back is pending until its refund, so that no run pays for it. It may be
  // of any shipment. Counting it as a released one never ends a holding time early.
  const available = netOf(Math.min(Math.max(0, released - returned), paid))
  return {
    goods: paid * price,
    commission: commissionOf(paid),
    available,
    pending: netOf(paid) - available,
  }
}
