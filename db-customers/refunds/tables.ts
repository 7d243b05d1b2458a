/** The table of refunds. */
import type { Money } from '../../common/money.ts'
import type { RefundDecision } from '../../common/orders/refunds.ts'
import type { Postage } from '../../common/orders/shipping.ts'
import type { RefundState } from '../../common/purchase-states.ts'
import {
  defineTable,
  jsonb,
  nullable,
  type RowOf,
  text,
} from '../../platform/postgres/tables/tables.ts'

export const refunds = defineTable({
  name: 'state.refunds',
  key: ['id'],
  columns: {
    id: 'text',
    serial: 'bigint',
    purchase_id: 'text',
    /** Null unless a seller has asked for it. */
    seller_id: nullable('bigint'),
    state: text<RefundState>(),
    lines: jsonb<readonly { readonly itemId: string; readonly quantity: number }[]>(),
    /** Null: none. */
    postage: nullable(jsonb<readonly Postage[]>()),
    /** With the postage. */
    total: jsonb<Money>(),
    /** The units go back on sale. */
    restock: 'boolean',
    opened_at_ms: 'bigint',
    /** What has become of its units. Null if a seller or the operator has just refunded them. */
    reason: nullable('text'),
    /** Why it has failed. Versions before 11 do not say. */
    failure: nullable('text'),
    /** Of its purchase. Null unless that was paid on a provider's page. */
    checkout_id: nullable('text'),
    /** Null unless an order has decided it, from version 16 on. */
    decision: nullable(jsonb<RefundDecision>()),
  },
})

export type RefundRow = RowOf<typeof refunds>
