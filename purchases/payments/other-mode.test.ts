import { expect, it, vi } from 'vitest'
import type { HostedPaymentClient } from '../../integrations/stripe/client.ts'
import { forKeyOf } from './other-mode.ts'

const amount = { amount: 100, currency: 'USD' }

/** Makes each call about one payment, and counts those that have reached Stripe. */
async function callAll(key: 'test' | 'live', checkoutId: string) {
  const stripe = vi.fn(async () => 'asked')
  const names = ['getPayment', 'capturePayment', 'voidPayment', 'refundPayment'] as const
  const client = Object.fromEntries(names.map((name) => [name, stripe]))
  const guarded = forKeyOf(key, client as unknown as HostedPaymentClient)
  const request = { reference: 'r', paymentReference: 'p', checkoutId, amount }
  const results = await Promise.all(
    names.map((name) => guarded[name](request).catch(({ code }) => code)),
  )
  return { results, asked: stripe.mock.calls.length }
}

it.each(['test', 'live'] as const)('asks Stripe about a payment of its %s key', async (mode) => {
  expect((await callAll(mode, `cs_${mode}_a`)).asked).toBe(4)
})

it('ends a test payment without Stripe once the key is live [M21]', async () => {
  const voided = { status: 'VOIDED' }
  expect(await callAll('live', 'cs_test_a')).toEqual({
    results: [voided, voided, voided, 'REFUNDED'],
    asked: 0,
  })
})

it('lets a live payment wait while the key is a test key [M21]', async () => {
  expect(await callAll('test', 'cs_live_a')).toEqual({
    results: Array(4).fill('PAYMENT_UNAVAILABLE'),
    asked: 0,
  })
})
