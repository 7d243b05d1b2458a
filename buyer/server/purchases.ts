/** A purchase as its buyer sees it. */
import { isAtPickup } from '../../common/ledger/modes.ts'
import type { Purchase } from '../../purchases/ports.ts'
import type { Hidden } from '../../roles/server/accounts/hidden.ts'
import { refundLists, timeOf } from '../../roles/server/wire.ts'
import type * as bodies from '../api/bodies.ts'

/** All of it: the ceiling at first, and from `reserved` on what is paid. */
export function postageOf({ lines, total }: Purchase): Purchase['total'] {
  const goods = lines.reduce(
    (sum, { quantity, ceiling, reserved }) => sum + quantity * (reserved?.price ?? ceiling).amount,
    0,
  )
  return { ...total, amount: total.amount - goods }
}

/** It leaves out the screening, which is for the operator. */
export function purchaseBody(purchase: Purchase, hidden: Hidden): bodies.PurchaseBody {
  const body = wholeBody(purchase)
  if (!hidden.purchaseIds.has(purchase.id)) return body
  // The provider's page shows what was typed there.
  const { payment: _, ...rest } = body
  return { ...rest, card: { last4: '' } }
}

function wholeBody(purchase: Purchase): bodies.PurchaseBody {
  const { id, state, lines, total, cardLast4, authorizationId, failure, transitions } = purchase
  const url = purchase.checkout?.url
  return {
    id,
    state,
    place: purchase.place ?? null,
    lines: lines.map(({ itemId, quantity, ceiling, reserved, refunded }) => ({
      itemId,
      sellerId: reserved?.sellerId ?? null,
      name: reserved?.name ?? null,
      ...(reserved?.soldBy && { soldBy: reserved.soldBy }),
      quantity,
      price: reserved?.price ?? ceiling,
      refunded,
    })),
    postage: postageOf(purchase),
    total,
    ...(url && { payment: { url, expiresAt: timeOf(purchase.claimExpiresAtMs) } }),
    ...(isAtPickup(purchase.checkout) && { paysAtPickup: true }),
    card: { last4: cardLast4 },
    authorizationId: authorizationId ?? null,
    failure: failure ?? null,
    transitions: transitions.map(({ state, atMs }) => ({ state, at: timeOf(atMs) })),
    ...refundLists(purchase.refunds),
    boughtTogether: [...purchase.boughtTogether],
  }
}
