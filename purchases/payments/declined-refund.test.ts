import { expect, it } from 'vitest'
import { refundDisagreement } from './disagreements.ts'
import type { Purchase } from '../ports.ts'

it('a declined refund points to disputes only if the purchase was paid at Stripe', () => {
  const total = { amount: 2_000, currency: 'USD' }
  const charged = { amount: total, last4: '4242' }
  const payment = { status: 'APPROVED', authorizationId: 'a1', charged } as const
  const hosted = { total, checkout: { id: 'cs_1' } } as Purchase
  expect(refundDisagreement(payment, hosted)).toMatch(/disputed, or refunded at Stripe/)
  expect(refundDisagreement(payment, { total } as Purchase)).toContain('gives no reason')
})
