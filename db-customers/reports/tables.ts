/** The table of the items that buyers have reported. A row stays until an operator closes it. */
import { defineTable, type RowOf } from '../../platform/postgres/tables/tables.ts'

export const itemReports = defineTable({
  name: 'state.item_reports',
  key: ['item_id', 'buyer_id'],
  columns: {
    item_id: 'text',
    buyer_id: 'bigint',
    serial: 'bigint',
    reason: 'text',
    reported_at_ms: 'bigint',
  },
})

export type ItemReportRow = RowOf<typeof itemReports>
