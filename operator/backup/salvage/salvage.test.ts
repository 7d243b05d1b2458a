import { expect, it } from 'vitest'
import type { ListedPayment } from '../../../payment-soap/ledger-copy.ts'
import { withEarlier } from './salvage.ts'

const charged = (reference: string, more: Partial<ListedPayment> = {}): ListedPayment => {
  return { reference, status: 'APPROVED', chargedAtMs: 1, voidedAtMs: null, ...more }
}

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
