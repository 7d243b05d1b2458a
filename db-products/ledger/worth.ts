/**
 * What an order is worth to its seller, as a function of the order. The ledger gets the difference
 * whenever the order changes. So no series of refunds can leave a remainder.
 */
import { addAmounts, allOf, type SomeAmounts } from '../../common/ledger/entries.ts'
import { shareOf } from '../../common/ledger/rates.ts'
import { countsOf } from '../items/units.ts'
import { asPaid } from '../orders/at-pickup.ts'
import { byLine } from '../orders/money/amounts.ts'
import { bookedRebates, lessEarlierAmounts } from '../orders/money/older/earlier-amounts.ts'
import type { OrderLine, SellerOrderRow, Shipment } from '../orders/tables.ts'
import type { OrderBooksRow } from './tables.ts'

type Order = Pick<SellerOrderRow, 'lines' | 'postage' | 'postage_state' | 'rebates'> & {
  readonly shipments: readonly Pick<Shipment, 'lines'>[]
} & Partial<Pick<SellerOrderRow, 'at_pickup' | 'refunds'>>

type Books = Pick<OrderBooksRow, 'commissions' | 'released'> & Partial<Pick<OrderBooksRow, 'held'>>

export function worthOf(order: Order, books: Books): SomeAmounts {
  if (!order.at_pickup) return worthOfPayment(order, books)
  // The seller has all of this money, and owes the commission.
  const { goods, postage, commission } = allOf(worthOfPayment(asPaid(order), books))
  const places = { atPickup: goods + postage, available: -commission }
  return addAmounts({ goods, postage, commission }, places)
}

function worthOfPayment(order: Order, { commissions, released, held }: Books): SomeAmounts {
  const shipments = held === 'all' ? [] : order.shipments.slice(0, released)
  const releasedUnits = countsOf(shipments.flatMap(({ lines }) => lines))
  const heldUnits = countsOf(held && held !== 'all' ? held : [])
  const rebates = bookedRebates(order)
  const { granted, refunded } = rebates
  const [grantedOn, refundedOn] = [byLine(granted.lines), byLine(refunded.lines)]
  const ofLines = order.lines.map((line, place) => {
    const free = (releasedUnits.get(line.serial) ?? 0) - (heldUnits.get(line.serial) ?? 0)
    const amounts = { granted: grantedOn(line), refunded: refundedOn(line) }
    return worthOfLine(line, { commission: commissions[place] ?? 0, released: free, amounts })
  })
  const postage = order.postage_state === 'refunded' ? 0 : order.postage - refunded.postage
  const isFree = order.postage_state === 'paid' && released > 0 && !held
  const available = isFree ? order.postage - granted.postage : 0
  const ofPostage = { postage, available, pending: postage - available }
  const worth = [...ofLines, ofPostage].reduce<SomeAmounts>((sum, one) => addAmounts(sum, one), {})
  return order.rebates ? lessEarlierAmounts(worth, rebates) : worth
}

type LineBooks = {
  /** Of the whole line. Each refund takes its share of that, not of a unit's price. */
  readonly commission: number
  /** The units whose holding time has ended, and that no return holds. */
  readonly released: number
  /** Without units: what refunds have been granted, and what the buyer has got. */
  readonly amounts: { readonly granted: number; readonly refunded: number }
}

function worthOfLine(line: OrderLine, { commission, released, amounts }: LineBooks): SomeAmounts {
  const { quantity, price, returned, refunded } = line
  const cost = quantity * price
  const commissionOf = (goods: number): number =>
    commission === 0 ? 0 : commission - shareOf(commission, Math.max(0, cost - goods), cost)
  const netOf = (goods: number): number => goods - commissionOf(goods)
  const paid = Math.max(0, quantity - refunded)
  const goods = paid * price - amounts.refunded
  // A unit that has come back is pending until its refund, so that no run pays for it. It may be
  // of any shipment. Counting it as a released one never ends a holding time early.
  const free = Math.min(Math.max(0, released - returned), paid) * price
  // Likewise, an amount is pending from its decision until the buyer has it.
  const available = netOf(Math.max(0, Math.min(goods, free - Math.max(0, amounts.granted))))
  return { goods, commission: commissionOf(goods), available, pending: netOf(goods) - available }
}
