/**
 * What readers of the feed see of the customers group: accounts, purchases and refunds. Passwords,
 * sessions, carts, addresses and cards are not for them. docs/reference/feed.md describes it.
 */
import type { Money } from '../common/money.ts'
import { type Postage, sumOfPostage } from '../common/orders/shipping.ts'
import { defineKind, type Feed, usuallyKept } from '../replication/feed/feed.ts'
import { type AccountRow, accounts } from './accounts/tables.ts'
import { type PurchaseRow, purchases } from './purchases/tables.ts'
import { type RefundRow, refunds } from './refunds/tables.ts'

export const customersFeed: Feed = {
  kinds: [
    defineKind(accounts, {
      name: 'account',
      keyOf: ({ role, id }) => `${role}-${id}`,
      show: showAccount,
    }),
    defineKind(purchases, { name: 'purchase', keyOf: ({ id }) => id, show: showPurchase }),
    defineKind(refunds, { name: 'refund', keyOf: ({ id }) => id, show: showRefund }),
  ],
  ownerCallers: [],
  kept: usuallyKept,
}

function showAccount({ role, id, username, name, created_at_ms, tier }: AccountRow) {
  const createdAt = new Date(created_at_ms).toISOString()
  return { role, id, username, name, createdAt, tier: tier === 'standard' ? undefined : tier }
}

/** Without its claim, and without the times that a correction of group time moves with SQL. */
function showPurchase(purchase: PurchaseRow) {
  const { screening } = purchase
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
    postage: postageIn(purchase.postage ?? purchase.delivery?.postage, purchase.total),
    total: purchase.total,
    paymentProvider: purchase.checkout?.provider,
    failureCode: purchase.failure_code,
    screening: screening ? { verdict: screening.verdict, rule: screening.rule } : undefined,
    createdAt: new Date(purchase.transitions[0]?.atMs ?? 0).toISOString(),
  }
}

/** Undefined without any, as older versions show it. */
function postageIn(postage: readonly Postage[] | null | undefined, { currency }: Money) {
  const amount = sumOfPostage(postage ?? [])
  return amount === 0 ? undefined : { amount, currency }
}

function showRefund(refund: RefundRow) {
  const { id, purchase_id: purchaseId, seller_id: sellerId, state, total, restock } = refund
  const adjustment = refund.decision?.rebate?.adjustment
  return {
    id,
    purchaseId,
    sellerId,
    state,
    lines: refund.lines.map(({ itemId, quantity }) => ({ itemId, quantity })),
    postage: postageIn(refund.postage, total),
    total: { amount: total.amount, currency: total.currency },
    restock,
    kind: refund.decision?.kind,
    adjustment: adjustment ? { amount: adjustment, currency: total.currency } : undefined,
    amounts: refund.decision?.amounts?.map(({ itemId, amount }) => ({
      itemId,
      amount: { amount, currency: total.currency },
    })),
    isPaidElsewhere: refund.decision?.isPaidElsewhere,
    reason: refund.reason ?? undefined,
    failure: refund.failure ?? undefined,
    createdAt: new Date(refund.opened_at_ms).toISOString(),
  }
}
