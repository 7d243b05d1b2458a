/** What the customers group shows to `./agora audit` (replication/audit/views.ts). */
import type { Delivery } from '../common/orders/shipping.ts'
import { allRows, oneRow, sumOf, type View } from '../replication/audit/views.ts'
import type { Checkout, PurchaseRow } from './purchases/tables.ts'
import type { RefundRow } from './refunds/tables.ts'

const purchaseColumns = [
  'buyer_id',
  'state',
  'lines',
  'total',
  'stepped_at_ms',
  'claim_expires_at_ms',
  'postage',
] as const
const refundColumns = [
  'id',
  'state',
  'lines',
  'total',
  'opened_at_ms',
  'postage',
  'decision',
] as const

/** No part of an address is read. */
export type AuditedPurchase = Pick<PurchaseRow, (typeof purchaseColumns)[number]> & {
  readonly delivery: Omit<Delivery, 'country'> | null
  readonly checkout: Pick<Checkout, 'provider' | 'id'> | null
}
export type AuditedRefund = Pick<RefundRow, (typeof refundColumns)[number]>

/** The record of each view. */
export type CustomersRecords = {
  readonly purchases: {
    readonly purchase: AuditedPurchase | null
    readonly refunds: readonly AuditedRefund[]
  }
  /** By id. */
  readonly addresses: { readonly isThere: boolean }
  /** Units: the account's own count, and those of completed purchases and refunds. */
  readonly buyers: {
    readonly counted: number | null
    readonly bought: number
    readonly refunded: number
  }
}

const units = "(line ->> 'quantity')::bigint"

export const customersViews: Readonly<Record<keyof CustomersRecords, View>> = {
  purchases: {
    keyType: 'text',
    keys: ['SELECT id FROM state.purchases', 'SELECT purchase_id FROM state.refunds'],
    fields: {
      purchase: oneRow(
        `SELECT ${purchaseColumns}, delivery - 'country' AS delivery,
           checkout - 'url' - 'returnUrl' - 'limitSeconds' AS checkout
         FROM state.purchases WHERE id = asked.key`,
      ),
      refunds: allRows(
        `SELECT ${refundColumns} FROM state.refunds
         WHERE purchase_id = asked.key ORDER BY serial`,
      ),
    },
  },
  addresses: {
    keyType: 'text',
    keys: ['SELECT id FROM state.addresses'],
    fields: { isThere: 'EXISTS (SELECT FROM state.addresses WHERE id = asked.key)' },
  },
  buyers: {
    keyType: 'bigint',
    keys: [
      "SELECT id FROM state.accounts WHERE role = 'buyer'",
      'SELECT buyer_id FROM state.purchases',
    ],
    fields: {
      counted: `(SELECT items_purchased FROM state.accounts
                 WHERE role = 'buyer' AND id = asked.key)`,
      bought: sumOf(
        units,
        `state.purchases, jsonb_array_elements(lines) line
         WHERE buyer_id = asked.key AND state = 'completed'`,
      ),
      refunded: sumOf(
        units,
        `state.purchases JOIN state.refunds ON purchase_id = purchases.id,
         jsonb_array_elements(refunds.lines) line
         WHERE buyer_id = asked.key AND refunds.state = 'completed'`,
      ),
    },
  },
}
