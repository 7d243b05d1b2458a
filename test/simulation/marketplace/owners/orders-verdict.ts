/** Checks the rules about orders that two marketplaces share, when all is settled. */
import { openUnits } from '../../../../common/orders/orders.ts'
import { reservationIdOf } from '../../../../common/trades.ts'
import { addresses } from '../../../../db-customers/addresses/tables.ts'
import { purchases } from '../../../../db-customers/purchases/tables.ts'
import { type SellerOrderRow, sellerOrders } from '../../../../db-products/orders/tables.ts'
import { sales } from '../../../../db-products/sales/tables.ts'
import { sellers } from '../../../../db-products/sellers/tables.ts'
import { sumOf } from '../money/expected.ts'
import { postageAt, recipient } from './actions.ts'
import type { Name } from './scenario.ts'
import { rowsOf } from './verdict.ts'
import type { Market, World } from './world.ts'

type Expect = (holds: boolean, problem: string) => void

export function checkOrders(world: World): void {
  const expect: Expect = (holds, problem) => void (holds || world.complain(problem))
  for (const market of Object.values(world.markets)) {
    checkAddresses(market, expect)
    checkCounts(market, expect)
    // What a liar says is not what its rows have.
    if (world.scenario.lie !== undefined) continue
    checkPayments(world, market, expect)
    for (const copy of rowsOf(market, sellerOrders)) checkCopy(world, market, copy, expect)
  }
  const isEarly = ({ request }: World['sent'][number]): boolean =>
    !request.target.endsWith('/wishes') && request.body.includes(recipient.line1)
  expect(!world.sent.some(isEarly), 'U14: an address is in a message that is kept')
}

function checkAddresses(market: Market, expect: Expect): void {
  const open = rowsOf(market, sellerOrders).filter((one) => one.state === 'open')
  const needed = open.flatMap((one) => (one.buyer_id === null ? (one.address_id ?? []) : []))
  const kept = market.customers.tables.all(addresses).filter(({ buyer_id }) => buyer_id === null)
  const ids = [kept.map(({ id }) => id), needed].map((some) => some.sort().join())
  expect(ids[0] === ids[1], `U14: ${market.name} keeps the addresses [${ids[0]}] for [${ids[1]}]`)
  const rows = JSON.stringify(market.groups.map(({ tables }) => tables.contents()))
  expect(
    !rows.includes(recipient.line1),
    `U14: an address is in a products group of ${market.name}`,
  )
}

function checkCounts(market: Market, expect: Expect): void {
  const sold = rowsOf(market, sales)
  for (const { id, lines } of rowsOf(market, sellerOrders)) {
    for (const line of lines) {
      const ended = line.cancelled + line.returned
      const counted = sold.find((sale) => sale.sale_serial === line.sale)?.refunded ?? ended
      expect(counted === ended, `U15: ${ended} units of order ${id} have ended, not ${counted}`)
      expect(line.refunded === ended, `U15: order ${id} has refunded ${line.refunded} of ${ended}`)
    }
  }
  for (const { seller_id, items_sold } of rowsOf(market, sellers)) {
    const own = sold.filter((sale) => sale.seller_id === seller_id)
    const units = sumOf(own, ({ quantity, refunded }) => quantity - refunded)
    expect(items_sold === units, `U15: seller ${seller_id} counts ${items_sold} of ${units} units`)
  }
}

/** Payments = goods + postage − refunds, by the owners' orders and their sellers' terms. */
function checkPayments(world: World, market: Market, expect: Expect): void {
  const { ledger, repaid } = market.payments
  for (const { id, state } of market.customers.tables.all(purchases)) {
    if (state !== 'completed' || world.scenario.orders?.upgrading) continue
    const owned = Object.values(world.markets).flatMap((owner) => {
      const key = owner === market ? id : reservationIdOf(market.name, id)
      return rowsOf(owner, sellerOrders).filter((one) => one.purchase_id === key && !one.origin)
    })
    const worth = sumOf(owned, ({ id, seller_id, state, lines, postage_state }) => {
      const isSpent = postage_state === 'paid'
      expect(state !== 'cancelled' || !isSpent, `U13: order ${id} keeps its postage for nothing`)
      const postage = postageAt((seller_id ?? 0) - 1, lines[0]?.quantity ?? 0)
      const goods = sumOf(lines, (one) => (openUnits(one) + one.shipped - one.returned) * one.price)
      return goods + (isSpent ? postage : 0)
    })
    const back = repaid.filter(({ paymentReference }) => paymentReference === id)
    const kept = (ledger.get(id)?.amount ?? 0) - sumOf(back, ({ amount }) => amount.amount)
    expect(kept === worth, `U13: ${market.name} keeps ${kept} of ${id} for orders of ${worth}`)
  }
}

const asBuyerSees = (order: SellerOrderRow): string =>
  JSON.stringify({
    state: order.state,
    postage: [order.postage, order.postage_state],
    lines: order.lines.map((one) => [one.price, one.shipped, one.cancelled, one.returned]),
    shipments: order.shipments.map((one) => [one.trackingNumber, one.lines[0]?.quantity]),
    returns: order.returns.map(({ state, answer, reason }) => [state, answer, reason]),
    cancellation: [order.cancel_request?.lines[0]?.quantity, order.cancellation?.state],
  })

function checkCopy(world: World, market: Market, copy: SellerOrderRow, expect: Expect): void {
  const { sharing, purchase_id } = copy
  if (sharing?.side !== 'buying') return
  const order = rowsOf(world.markets[sharing.partner as Name], sellerOrders).find(
    (one) =>
      one.purchase_id === reservationIdOf(market.name, purchase_id) &&
      one.seller_id === sharing.sellerId,
  )
  // Its hold was revoked.
  if (order === undefined) {
    expect(copy.state === 'cancelled', 'U10: a lost order is open')
    return
  }
  const [seen, decided] = [copy, order].map(asBuyerSees)
  expect(seen === decided, `U15: the buyer of ${purchase_id} sees ${seen}, not ${decided}`)
}
