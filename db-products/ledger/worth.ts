/**
 * What an order is worth to its seller, as a function of the order. The ledger gets the difference
 * whenever the order changes. So no series of refunds can leave a remainder.
 */
import { addAmounts, allOf, type SomeAmounts } from '../../common/ledger/entries.ts'
import { shareOf } from '../../common/ledger/rates.ts'
import { noRebate } from '../../common/orders/refunds.ts'
import type { OrderLine, SellerOrderRow, Shipment } from '../orders/tables.ts'
import { countsOf } from '../orders/units.ts'
import type { OrderBooksRow } from './tables.ts'

/** From the variables of the replica that gets the call. They travel in the command that sells. */
export type SaleTerms = { readonly commissionPpm: number; readonly holdMs: number }

/** Optional: what the audit does not get from older replicas. */
type Order = Pick<SellerOrderRow, 'lines' | 'postage' | 'postage_state'> &
  Partial<Pick<SellerOrderRow, 'rebates'>> & {
    readonly shipments: readonly Pick<Shipment, 'lines'>[]
  }

type Books = Pick<OrderBooksRow, 'commissions' | 'released'> & Partial<Pick<OrderBooksRow, 'held'>>

export function worthOf(order: Order, { commissions, released, held }: Books): SomeAmounts {
  const shipments = held === 'all' ? [] : order.shipments.slice(0, released)
  const releasedUnits = countsOf(shipments.flatMap(({ lines }) => lines))
  const heldUnits = countsOf(held && held !== 'all' ? held : [])
  const ofLines = order.lines.map((line, place) => {
    const free = (releasedUnits.get(line.serial) ?? 0) - (heldUnits.get(line.serial) ?? 0)
    return worthOfLine(line, commissions[place] ?? 0, free)
  })
  const { granted = noRebate, refunded = noRebate } = order.rebates ?? {}
  const postage = order.postage_state === 'refunded' ? 0 : order.postage - refunded.postage
  const isFree = order.postage_state === 'paid' && released > 0 && !held
  const available = isFree ? order.postage - granted.postage : 0
  const ofPostage = { postage, available, pending: postage - available }
  const worth = [...ofLines, ofPostage].reduce<SomeAmounts>((sum, one) => addAmounts(sum, one), {})
  return order.rebates ? adjusted(worth, { granted, refunded }) : worth
}

/** An amount lowers the goods, and the commission in proportion. It is pending until it is refunded. */
function adjusted(
  worth: SomeAmounts,
  rebates: NonNullable<SellerOrderRow['rebates']>,
): SomeAmounts {
  const { goods, postage, commission, available: free } = allOf(worth)
  const commissionOn = (amount: number): number =>
    amount > 0 && goods > 0 ? shareOf(commission, Math.min(amount, goods), goods) : 0
  const { adjustment: refunded } = rebates.refunded
  const left = { goods: goods - refunded, postage, commission: commission - commissionOn(refunded) }
  const net = left.goods + postage - left.commission
  const owed = Math.max(rebates.granted.adjustment, refunded, 0)
  const available = Math.max(0, Math.min(net, free - owed + commissionOn(owed)))
  return addAmounts({}, { ...left, available, pending: net - available })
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
