/** The postage of a purchase is the same in all its records, and goes back at most once: J9, J10. */
import type { RefundState } from '../../../common/purchase-states.ts'
import { type Postage, senderOf, sumOfPostage } from '../../../common/orders/shipping.ts'
import type { Differences } from '../difference.ts'
import {
  countedBetween,
  type GroupBooks,
  ordersIn,
  postageRepaidIn,
  type PurchaseBooks,
  senderIn,
  shown,
} from './books.ts'

const amountOf = (sender: string, postage: readonly Postage[]): number =>
  sumOfPostage(postage.filter((one) => one.sender === sender))

const sendersIn = (...lists: readonly (readonly Postage[])[]): Set<string> =>
  new Set(lists.flat().map(({ sender }) => sender))

/** A reservation has only the postage of our own sellers. */
export function reservedPostage({ reservation }: Pick<GroupBooks, 'reservation'>): Postage[] {
  return (reservation?.delivery?.sellers ?? []).map(({ sellerId, postage }) => {
    return { sender: senderOf(sellerId), amount: postage }
  })
}

export function* postageFitsReservations(books: PurchaseBooks): Differences {
  const { id, purchase, groups } = books
  // Before that, it has only the ceilings. One without a delivery pays no postage.
  if (purchase === null || purchase.lines.some(({ price }) => price === null)) return
  const holding = groups.filter(({ reservation }) => reservation?.state !== 'released')
  const reserved = holding.flatMap(reservedPostage)
  const sellers = holding.flatMap(({ reservation }) => reservation?.lines ?? [])
  for (const sender of new Set(sellers.map(({ sellerId }) => senderOf(sellerId)))) {
    const [paid, found] = [amountOf(sender, purchase.postage ?? []), amountOf(sender, reserved)]
    if (paid === found) continue
    yield {
      kind: 'postage',
      subject: id,
      part: sender,
      facts: { paid, reserved: found },
      sentence: `Purchase ${id} pays seller ${sender} a postage of ${shown(paid, books)}, but its reservation has ${shown(found, books)}.`,
    }
  }
}

/** Only the purchase knows the postage of a partner, and only the reservation that of its buyer. */
export function* postageFitsOrders(books: PurchaseBooks): Differences {
  const { id, purchase, groups } = books
  const ofPartners = (purchase?.postage ?? []).filter(({ sender }) => sender.includes('/'))
  const agreed = [...groups.flatMap(reservedPostage), ...ofPartners]
  const ordered = ordersIn(books).flatMap((order) =>
    order.origin !== null && !purchase?.postage
      ? []
      : { sender: senderIn(order), amount: order.postage },
  )
  for (const sender of sendersIn(ordered)) {
    const [inOrders, paid] = [amountOf(sender, ordered), amountOf(sender, agreed)]
    if (inOrders === paid) continue
    yield {
      kind: 'postage',
      subject: id,
      part: `${sender} order`,
      facts: { inOrders, agreed: paid },
      sentence: `The order of seller ${sender} for ${id} has a postage of ${shown(inOrders, books)}, but ${shown(paid, books)} was agreed.`,
    }
  }
}

export function* postageGoesBackOnce(books: PurchaseBooks): Differences {
  const { id, purchase, refunds } = books
  if (purchase === null) return
  const postageIn = (...states: RefundState[]): Postage[] =>
    refunds.flatMap(({ state, postage }) => (states.includes(state) ? (postage ?? []) : []))
  const marked = (purchase.postage ?? []).map(({ sender, amount, isRefunded, refunded = 0 }) => {
    return { sender, amount: isRefunded ? amount : refunded }
  })
  const given = postageIn('pending', 'repaid', 'completed')
  for (const sender of sendersIn(marked, given)) {
    const [refunded, inRefunds] = [amountOf(sender, marked), amountOf(sender, given)]
    if (refunded === inRefunds) continue
    yield {
      kind: 'refunded-postage',
      subject: id,
      part: sender,
      facts: { refunded, inRefunds },
      sentence: `Purchase ${id} counts ${shown(refunded, books)} of the postage of seller ${sender} as refunded, but its refunds have ${shown(inRefunds, books)}.`,
    }
  }
  for (const order of ordersIn(books).filter(({ origin }) => origin === null)) {
    const counted = postageRepaidIn(order)
    const inRefunds = amountOf(senderIn(order), postageIn('completed'))
    const ofOrder = ({ postage }: (typeof refunds)[number]) =>
      amountOf(senderIn(order), postage ?? [])
    const { least, most } = countedBetween(refunds, ofOrder)
    if (least <= counted && counted <= most) continue
    yield {
      kind: 'refunded-postage',
      subject: id,
      part: `${senderIn(order)} order`,
      facts: { order: order.id, state: order.postage_state, inRefunds },
      sentence: `Order ${order.id} of ${id} counts its postage as ${order.rebates ? `refunded by ${shown(counted, books)}` : order.postage_state}, but the completed refunds have ${shown(inRefunds, books)} of it.`,
    }
  }
}
