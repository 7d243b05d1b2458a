/** A reservation against the orders of stores, and against trades: T9 and U5. */
import { unitsIn } from '../../../common/money.ts'
import { refundIdOf } from '../../../common/stores.ts'
import { postageOwed } from '../../../db-products/api.ts'
import { type Difference, type Differences, sum, units } from '../difference.ts'
import {
  type GroupBooks,
  type Line,
  ordersIn,
  type PurchaseBooks,
  shown,
  unequalLines,
  unitsOf,
  unitsOfSerial,
  withItemId,
} from './books.ts'

type Trade = GroupBooks['trades'][number]

/** Each unit of a sale from stores is in one order. A refund may have taken it out again. */
export function* storeOrdersFitSales({ id, groups }: PurchaseBooks): Differences {
  const ordered = groups.flatMap(({ storeOrders }) =>
    storeOrders.flatMap(({ lines }) => lines.map(withItemId)),
  )
  const sales = groups.flatMap((group) => group.sales.map(withItemId))
  for (const item of new Set(ordered.map(({ itemId }) => itemId))) {
    const { quantity: sold = 0, refunded = 0 } = sales.find(({ itemId }) => itemId === item) ?? {}
    const inOrders = unitsOf(item, ordered)
    if (sold - refunded <= inOrders && inOrders <= sold) continue
    yield {
      kind: 'store-order',
      subject: id,
      part: item,
      facts: { inOrders, sold, refunded },
      sentence: `The stores' orders for ${id} have ${units(inOrders)} of item ${item}, but ${sold} were sold.`,
    }
  }
}

/** What a store or a partner cannot deliver is refunded. */
export function* undeliveredIsRefunded(books: PurchaseBooks): Differences {
  const { id, purchase, groups } = books
  // The refund of a part is due on its order.
  const orders = groups.flatMap(({ storeOrders }) => storeOrders.filter((one) => !one.order_id))
  const trades = groups.flatMap((group) => group.trades)
  const cancelled = [
    ...orders.flatMap(({ state, lines }) => (state === 'cancelled' ? lines.map(withItemId) : [])),
    ...trades.flatMap(({ lines }) =>
      lines.map((line) => ({ itemId: line.copyId ?? '', quantity: line.cancelled })),
    ),
  ]
  const due = trades.flatMap((trade) => trade.refunds.flatMap(({ lines }) => lines))
  // The copy of a partner's order owes its refunds itself: see ordersAreRefunded().
  const dueInCopies = ordersIn(books).flatMap((order) =>
    (order.origin ? order.lines.map(withItemId) : []).map(({ itemId, serial }) => {
      return { itemId, quantity: unitsOfSerial(serial, order.refunds) }
    }),
  )
  for (const { itemId, refunded = 0 } of purchase?.lines ?? []) {
    const undelivered = unitsOf(itemId, cancelled) - unitsOf(itemId, [...due, ...dueInCopies])
    if (undelivered <= refunded) continue
    yield {
      kind: 'undelivered-units',
      subject: id,
      part: itemId,
      facts: { undelivered, refunded },
      sentence: `Nobody delivers ${units(undelivered)} of item ${itemId} in purchase ${id}, but the buyer was refunded for ${refunded}.`,
    }
  }
}

export function* refundsFitStoreOrders({ id, refunds, groups }: PurchaseBooks): Differences {
  for (const { id: order, state, lines } of groups.flatMap(({ storeOrders }) => storeOrders)) {
    const part = refundIdOf(order)
    const refunded = unitsIn(refunds.find((refund) => refund.id === part)?.lines ?? [])
    if (refunded <= (state === 'refunding' || state === 'cancelled' ? unitsIn(lines) : 0)) continue
    yield {
      kind: 'store-order',
      subject: id,
      part,
      facts: { order, state, units: unitsIn(lines), refunded },
      sentence: `Order ${order} of purchase ${id} has ${units(unitsIn(lines))} and the state ${state}, but ${refunded} were refunded because nobody could deliver them.`,
    }
  }
}

const reservationOfTrade = {
  asked: 'held',
  held: 'held',
  sold: 'confirmed',
  released: 'released',
} as const

/** Our own side. `partner-statement` compares it with the partner's. */
export function* tradesFitReservations(books: PurchaseBooks): Differences {
  const { id } = books
  for (const { reservation, trades } of books.groups) {
    const state = reservation?.state ?? null
    const [buyersSide] = id.includes('/') ? id.split('/') : []
    const partners =
      reservation?.lines.flatMap(({ origin }) => origin?.partner ?? buyersSide ?? []) ?? []
    for (const partner of new Set([...partners, ...trades.map((trade) => trade.partner)])) {
      const trade = trades.find((one) => one.partner === partner)
      const found = (part: string, facts: Difference['facts'], text: string): Difference => {
        const sentence = `The trade of ${id} with ${partner} ${text}.`
        return { kind: 'trade', subject: id, part: `${partner} ${part}`, facts, sentence }
      }
      // A hold that was refused has no reservation.
      if (trade === undefined || reservationOfTrade[trade.state] !== (state ?? 'released')) {
        const facts = { state: trade?.state ?? null, reservation: state }
        const text = `is ${facts.state ?? 'missing'}, but its reservation is ${state ?? 'missing'}`
        yield found('state', facts, text)
      } else if (reservation !== null && state !== 'released') {
        for (const difference of tradeAddsUp(trade, reservation, books)) yield found(...difference)
      }
    }
  }
}

function* tradeAddsUp(
  trade: Trade,
  reservation: NonNullable<GroupBooks['reservation']>,
  books: PurchaseBooks,
): Generator<[part: string, facts: Difference['facts'], text: string]> {
  const traded = trade.lines.map((line) => ({ ...line, itemId: line.copyId ?? line.itemId }))
  const paidFor = (id: string) =>
    books.purchase?.lines.find(({ itemId }) => itemId === id)?.price?.amount
  const agreed = reservation.lines.map(withItemId).flatMap((line): Line[] => {
    if (trade.side === 'selling') return [line]
    return line.origin?.partner === trade.partner ? [{ ...line, price: paidFor(line.itemId) }] : []
  })
  for (const { item, texts } of unequalLines([traded, agreed], books)) {
    const [inTrade = '', bought = ''] = texts
    yield [item, { inTrade, bought }, `has ${inTrade} of item ${item}, but its buyer has ${bought}`]
  }
  const worth = sum(trade.lines, ({ quantity, cancelled, price }) => (quantity - cancelled) * price)
  const lines = trade.state === 'sold' ? worth + sum(postageOwed(trade), (one) => one.postage) : 0
  if (trade.amount === lines) return
  const [owed, right] = [trade.amount, lines].map((amount) => shown(amount, books))
  const facts = { amount: trade.amount, lines }
  yield ['amount', facts, `has an amount of ${owed}, but what is delivered comes to ${right}`]
}
