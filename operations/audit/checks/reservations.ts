/**
 * A purchase against its reservations, and these against their sales: P1, P2, P15 and R4. Likewise
 * an order at a portal against its reservations: O11.
 */
import { parsePurchaseId } from '../../../common/ids.ts'
import { unitsIn } from '../../../common/money.ts'
import { groupOfItem, productGroupName } from '../../../common/product-groups.ts'
import type { PurchaseState, RefundState } from '../../../common/purchase-states.ts'
import { type Differences, units } from '../difference.ts'
import { type GroupBooks, type PurchaseBooks, unequalLines, unitsOf, withItemId } from './books.ts'

type State = NonNullable<GroupBooks['reservation']>['state'] | null

/** In each group that has some of its items. */
const statesOf: Readonly<Record<PurchaseState, readonly State[]>> = {
  pending: [null, 'held'],
  // Its first server may have had a turn, and a repeated request none.
  queued: [null, 'held'],
  admitted: [null, 'held'],
  reserved: ['held'],
  unpaid: ['held'],
  review: ['held'],
  approved: ['held'],
  paid: ['held', 'confirmed'],
  completed: ['confirmed'],
  releasing: [null, 'held', 'released'],
  failed: [null, 'released'],
}

function whatGroupDid({ reservation }: GroupBooks): string {
  if (reservation === null) return 'has no reservation'
  if (reservation.state === 'released') return 'has released the reservation'
  const lines = reservation.lines.map(withItemId)
  const goods = lines.map(({ itemId, quantity }) => `${units(quantity)} of item ${itemId}`)
  return `${reservation.state === 'held' ? 'holds' : 'has sold'} ${goods.join(' and ')}`
}

/** Like a payment that is all refunded, such a sale needs no purchase. */
const isTakenBack = ({ sales }: GroupBooks): boolean =>
  sales.length > 0 && sales.every(({ quantity, refunded }) => refunded === quantity)

export function* reservationsFitPurchase(books: PurchaseBooks): Differences {
  const { id, purchase } = books
  // Other ids are those of portals and partners.
  if (parsePurchaseId(id) === undefined) return
  for (const [place, group] of books.groups.entries()) {
    const part = productGroupName(place + 1)
    const state = group.reservation?.state ?? null
    const reserved = state === 'released' ? [] : (group.reservation?.lines ?? [])
    const facts = { state: purchase?.state ?? null, reservation: state, units: unitsIn(reserved) }
    const found = `${part} ${whatGroupDid(group)}`
    if (purchase === null) {
      if (reserved.length === 0 || isTakenBack(group)) continue
      const sentence = `There is no purchase ${id}, but ${found} for it.`
      yield { kind: 'reservation-without-purchase', subject: id, part, facts, sentence }
      continue
    }
    const own = purchase.lines.filter(({ itemId }) => groupOfItem(itemId) === place + 1)
    // `./agora settle` leaves this where a restore has lost the units, and the buyer is repaid.
    if (state === 'released' && own.every(({ quantity, refunded }) => refunded === quantity))
      continue
    if (own.length > 0 && !statesOf[purchase.state].includes(state)) {
      const sentence = `Purchase ${id} has the state ${purchase.state}, but ${found}.`
      yield { kind: 'reservation-state', subject: id, part, facts, sentence }
    } else if (state === 'held' || state === 'confirmed') {
      const bought = own.map((line) => ({ ...line, price: line.price?.amount }))
      // The price of a partner's item is in its trade.
      const lines = reserved
        .map(withItemId)
        .map((line) => (line.origin ? { ...line, price: undefined } : line))
      for (const { item, texts } of unequalLines([bought, lines], books)) {
        const [inPurchase = '', inReservation = ''] = texts
        yield {
          kind: 'reservation-line',
          subject: id,
          part: item,
          facts: { inPurchase, inReservation },
          sentence: `Of item ${item}, purchase ${id} has ${inPurchase}, but its reservation has ${inReservation}.`,
        }
      }
    }
  }
}

export function* salesFitReservations(books: PurchaseBooks): Differences {
  const { id, groups } = books
  const confirmed = groups
    .flatMap(({ reservation }) => (reservation?.state === 'confirmed' ? reservation.lines : []))
    .filter(({ origin }) => !origin)
    .map(withItemId)
  const sold = groups.flatMap(({ sales }) => sales.map(withItemId))
  for (const { item, texts } of unequalLines([sold, confirmed], books)) {
    const [inSales = '', inReservation = ''] = texts
    yield {
      kind: 'sale',
      subject: id,
      part: item,
      facts: { inSales, inReservation },
      sentence: `Of item ${item}, the sales of ${id} have ${inSales}, but its reservation has sold ${inReservation}.`,
    }
  }
}

export function* salesFitRefunds({ id, purchase, refunds, groups }: PurchaseBooks): Differences {
  if (purchase === null && parsePurchaseId(id) !== undefined) return
  // The refunds of a partner's buyer are at that partner. Here, only the orders count them.
  if (purchase === null && groups.some(({ sellerOrders }) => sellerOrders.length > 0)) return
  const linesOf = (...states: RefundState[]) =>
    refunds.flatMap(({ state, lines }) => (states.includes(state) ? lines : []))
  for (const { itemId, refunded } of groups.flatMap(({ sales }) => sales.map(withItemId))) {
    const inRefunds = unitsOf(itemId, linesOf('completed'))
    // A sale counts a refund just before the refund is completed.
    const most = unitsOf(itemId, linesOf('completed', 'repaid'))
    if (inRefunds <= refunded && refunded <= most) continue
    yield {
      kind: 'sale-refunded',
      subject: id,
      part: itemId,
      facts: { refunded, inRefunds },
      sentence: `The sale of item ${itemId} in ${id} counts ${units(refunded)} as refunded, but the completed refunds have ${inRefunds}.`,
    }
  }
}

const reservationOfOrder = { open: 'held', delivered: 'confirmed' } as const

/** A portal that runs has taken a revision over long before. */
const overdueAfterMs = 60_000

/**
 * Compares the order with its reservation in each products group. The first group has the order. A
 * cancelled one has no row.
 */
export function* portalOrderFitsReservation(books: PurchaseBooks): Differences {
  const { id, groups, nowMs } = books
  const { order = null, revision = null } = groups[0] ?? {}
  if (order === null && !id.startsWith('order:')) return
  const isUnderWay = revision !== null && nowMs < revision.due_at_ms + overdueAfterMs
  for (const [place, { reservation }] of groups.entries()) {
    const own = (order?.lines ?? [])
      .map(withItemId)
      .filter(({ itemId }) => groupOfItem(itemId) === place + 1)
    const reserved =
      reservation?.state === 'released' ? [] : (reservation?.lines ?? []).map(withItemId)
    if (place > 0) {
      if (own.length + reserved.length === 0) continue
      // The group holds units before the order has them, and until it hears that they are free.
      const isCovered = own.every(({ itemId, quantity }) => quantity <= unitsOf(itemId, reserved))
      if (isUnderWay && isCovered && reservation?.state === 'held') continue
    } else if (order === null && reservation === null) {
      // An order that another group has refused never got a reservation in the first one.
      if (groups.slice(1).some((other) => other.reservation !== null)) continue
    }
    yield* stateFits(id, { order, reservation }, place + 1)
    if (order === null || reservation === null) continue
    for (const { item, texts } of unequalLines([own, reservation.lines.map(withItemId)], books)) {
      const [inOrder = '', inReservation = ''] = texts
      yield {
        kind: 'portal-order',
        subject: id,
        part: item,
        facts: { order: order.id, inOrder, inReservation },
        sentence: `Of item ${item}, the portals' order ${order.id} has ${inOrder}, but its reservation has ${inReservation}.`,
      }
    }
  }
}

function* stateFits(
  id: string,
  { order, reservation }: Pick<GroupBooks, 'order' | 'reservation'>,
  group: number,
): Differences {
  const state = reservation?.state ?? 'missing'
  if (state === (order === null ? 'released' : reservationOfOrder[order.state])) return
  const has = order === null ? 'no portal has its order' : `order ${order.id} is ${order.state}`
  const part = productGroupName(group)
  yield {
    kind: 'portal-order',
    subject: id,
    ...(group > 1 && { part }),
    facts: { order: order?.id ?? null, state: order?.state ?? null, reservation: state },
    sentence: `The reservation ${id} is ${state}${group > 1 ? ` in ${part}` : ''}, but ${has}.`,
  }
}
