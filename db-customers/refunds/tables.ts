/** The table of refunds. */
import type { Money } from '../../common/money.ts'
import type { Postage } from '../../common/orders/shipping.ts'
import type { RefundState } from '../../common/purchase-states.ts'
import { defineTable } from '../../platform/postgres/tables/tables.ts'

export type RefundRow = {
  id: string
  serial: number
  purchase_id: string
  /** Null unless a seller has asked for it. */
  seller_id: number | null
  state: RefundState
  lines: readonly { readonly itemId: string; readonly quantity: number }[]
  /** Null: none. */
  postage: readonly Postage[] | null
  /** With the postage. */
  total: Money
  /** The units go back on sale. */
  restock: boolean
  opened_at_ms: number
  /** What has become of its units. Null if a seller or the operator has just refunded them. */
  reason: string | null
  /** Why it has failed. Versions before 11 do not say. */
  failure: string | null
  /** Of its purchase. Null unless that was paid on a provider's page. */
  checkout_id: string | null
}

export const refunds = defineTable<RefundRow>()({
  name: 'state.refunds',
  key: ['id'],
  columns: {
    id: 'text',
    serial: 'bigint',
    purchase_id: 'text',
    seller_id: 'bigint',
    state: 'text',
    lines: 'jsonb',
    postage: 'jsonb',
    total: 'jsonb',
    restock: 'boolean',
    opened_at_ms: 'bigint',
    reason: 'text',
    failure: 'text',
    checkout_id: 'text',
  },
})
