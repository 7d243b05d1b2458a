/** The table of the items that buyers have reported. A row stays until an operator closes it. */
import { defineTable } from '../../platform/postgres/tables/tables.ts'

export type ItemReportRow = {
  item_id: string
  buyer_id: number
  serial: number
  reason: string
  reported_at_ms: number
}

export const itemReports = defineTable<ItemReportRow>()({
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
