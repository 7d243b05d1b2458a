/** The table of lost payments. A row has no personal data, and stays, because the audit needs it. */
import type {
  Credit,
  Goods,
  LostKind,
  LostState,
  UndonePurchase,
} from '../../common/lost-payments.ts'
import {
  defineTable,
  jsonb,
  nullable,
  type RowOf,
  text,
} from '../../platform/postgres/tables/tables.ts'

export const lostPayments = defineTable({
  name: 'state.lost_payments',
  key: ['id'],
  columns: {
    id: 'text',
    kind: text<LostKind>(),
    purchase_id: 'text',
    /** Empty: it was paid at the mock. */
    checkout_id: 'text',
    /** Empty unless it is a refund. */
    refund_id: 'text',
    amount: 'bigint',
    /** What the buyer has not got back, when the provider was last asked. */
    amount_left: 'bigint',
    /** Zero unless the mock has told it. Stripe tells it whenever it is asked. */
    charged_at_ms: 'bigint',
    found_at_ms: 'bigint',
    /** The sales that the products groups still have, as after a salvage. */
    booked: jsonb<Goods>(),
    /** Null unless the store of backups had the purchase. */
    undone: nullable(jsonb<UndonePurchase>()),
    state: text<LostState>(),
    /** From `keeping` on. */
    credits: jsonb<readonly Credit[]>(),
  },
})

export type LostPaymentRow = RowOf<typeof lostPayments>
