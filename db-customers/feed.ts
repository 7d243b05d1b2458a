/**
 * What readers of the feed see of the customers group: accounts and purchases. Passwords, sessions,
 * carts and cards are not for them. docs/feed.md describes it.
 */
import { defineKind, type Feed, usuallyKept } from '../replication/feed/feed.ts'
import { type AccountRow, accounts, type PurchaseRow, purchases } from './tables.ts'

export const customersFeed: Feed = {
  kinds: [
    defineKind(accounts, {
      name: 'account',
      keyOf: ({ role, id }) => `${role}-${id}`,
      show: showAccount,
    }),
    defineKind(purchases, { name: 'purchase', keyOf: ({ id }) => id, show: showPurchase }),
  ],
  ownerCallers: [],
  kept: usuallyKept,
}

function showAccount({ role, id, username, name, created_at_ms }: AccountRow) {
  return { role, id, username, name, createdAt: new Date(created_at_ms).toISOString() }
}

/** Without its claim, and without the times that a correction of group time moves with SQL. */
function showPurchase(purchase: PurchaseRow) {
  return {
    id: purchase.id,
    buyerId: purchase.buyer_id,
    state: purchase.state,
    lines: purchase.lines.map(({ itemId, sellerId, name, quantity, price, ceiling }) => ({
      itemId,
      sellerId,
      name,
      quantity,
      price: price ?? ceiling,
    })),
    total: purchase.total,
    failureCode: purchase.failure_code,
    createdAt: new Date(purchase.transitions[0]?.atMs ?? 0).toISOString(),
  }
}
