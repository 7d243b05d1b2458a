import { expect, it } from 'vitest'
import type { ListedPayment } from '../../../payment-soap/ledger-copy.ts'
import { lacksRowsOf, withEarlier } from './salvage.ts'

const charged = (reference: string, more: Partial<ListedPayment> = {}): ListedPayment => {
  return { reference, status: 'APPROVED', chargedAtMs: 1, voidedAtMs: null, ...more }
}

it('a group that has begun anew is behind an earlier backup, even if it has got rows since', () => {
  const totals = { 'products.counters': 4, 'products.items': 20, 'products.sales': 7 }
  const isBehind = (counts: Record<string, number>): boolean =>
    lacksRowsOf(totals, { group: 'products', countOf: (table) => counts[table] ?? 0 })
  expect(isBehind({})).toBe(true)
  // Partners have filled it with their items.
  expect(isBehind({ counters: 4, items: 900 })).toBe(true)
  expect(isBehind({ counters: 4, items: 20, sales: 7 })).toBe(false)
})

it('an earlier backup adds only the payments that the service has lost', () => {
  const refundedSince = charged('a', { refunded: 5 })
  const voidedAsUnknown = charged('b', { status: 'VOIDED', chargedAtMs: null, voidedAtMs: 2 })
  const before = ['a', 'b', 'c'].map((reference) => charged(reference))
  expect(withEarlier([refundedSince, voidedAsUnknown], before)).toEqual({
    payments: [refundedSince, charged('b'), charged('c')],
    own: 1,
    filled: 2,
  })
})
