/** What the SQL of the groups finds, for tables that are in memory. */
import { isOpen, isRefundOpen } from '../../common/purchase-states.ts'
import { purchases, refunds } from '../../db-customers/tables.ts'
import { sales } from '../../db-products/tables.ts'
import type { Answers } from './group.ts'

export const customersAnswers: Answers = {
  stalled: (tables, [before, now, limit]) =>
    tables
      .all(purchases)
      .filter(({ state }) => isOpen(state) && state !== 'queued')
      .filter((row) => row.stepped_at_ms < Number(before) || row.claimed_by === '')
      .filter((row) => row.claim_expires_at_ms <= Number(now))
      .sort((a, b) => a.stepped_at_ms - b.stepped_at_ms || a.serial - b.serial)
      .slice(0, Number(limit)),
  'open refunds': (tables) => tables.all(refunds).filter(({ state }) => isRefundOpen(state)),
  refunds: (tables, [ids]) =>
    tables.all(refunds).filter(({ purchase_id }) => (ids as string[]).includes(purchase_id)),
  ended: (tables, [ids]) =>
    tables
      .all(purchases)
      .filter(({ id, state }) => !isOpen(state) && (ids as string[]).includes(id)),
}

export const productsAnswers: Answers = {
  'SQL of a command': (tables, [id]) => tables.all(sales).filter((sale) => sale.purchase_id === id),
}
