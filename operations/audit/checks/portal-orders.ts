/** An order at a portal against its reservation in each products group: O11. */
import { groupOfItem, productGroupName } from '../../../common/product-groups.ts'
import type { Differences } from '../difference.ts'
import { type GroupBooks, type PurchaseBooks, unequalLines, unitsOf, withItemId } from './books.ts'

const reservationOfOrder = { open: 'held', delivered: 'confirmed' } as const

/** A portal that runs has taken a revision over long before. */
const overdueAfterMs = 60_000

/** The first group has the order. A cancelled one has no row. */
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
