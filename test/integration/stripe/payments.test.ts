/** Opening, capturing and voiding, and what goes wrong on the way. */
import { inspect } from 'node:util'
import { describe, expect, it } from 'vitest'
import { createStripeClient } from '../../../integrations/stripe/client.ts'
import { errorOf } from '../../../platform/testing/errors.ts'
import type { Fault } from '../../stripe/account.ts'
import { DAY_MS, openShop, urls } from './shop.ts'

const faults: readonly Fault[] = [
  'rate-limit',
  'lock-timeout',
  'key-in-use',
  'error-before',
  'error-after',
  'lost-request',
  'lost-answer',
]
const indefinite = { code: 'PAYMENT_UNAVAILABLE', definite: false }

describe('a checkout', () => {
  it('stays open after a declined card, and then holds the money', async () => {
    const { client, account, open, money } = openShop()
    const checkout = await open()
    account.decline(checkout.checkoutId)
    expect(await client.getPayment(checkout)).toEqual({ status: 'UNPAID', url: expect.any(String) })
    account.pay(checkout.checkoutId)
    expect(await client.getPayment(checkout)).toMatchObject({
      status: 'AUTHORIZED',
      charged: { amount: money(1000), last4: '4242', fingerprint: expect.any(String) },
    })
  })

  it.each([1, 1800, 82_800, 1_000_000])('fits a limit of %i s to Stripe', async (limitSeconds) => {
    const { client, account, clock, money, justBefore } = openShop()
    justBefore(/POST/, () => {
      clock.nowMs += 60_000
    })
    const request = { reference: 'p', amount: money(1000), description: 'Tea', limitSeconds }
    const { checkoutId } = await client.openCheckout({ ...request, ...urls })
    account.age(Math.min(limitSeconds, 82_800) * 1000)
    expect((await client.getPayment({ reference: 'p', checkoutId })).status).toBe('UNPAID')
    account.age(DAY_MS)
    expect(await client.getPayment({ reference: 'p', checkoutId })).toEqual({ status: 'VOIDED' })
  })

  it.each([
    ['USD', 2, 49, '0.49 USD is too little to pay by card.'],
    ['USD', 2, 100_000_000, '1000000.00 USD is too much to pay by card.'],
    ['KWD', 3, 5124, expect.stringContaining('multiples of 0.010 KWD')],
  ])('in %s with %i decimals refuses %i', async (currency, currencyDecimals, amount, message) => {
    const { open, account } = openShop({ currency, currencyDecimals })
    const refusal = { code: 'INVALID_ARGUMENT', definite: true, message }
    expect(await errorOf(open(amount))).toMatchObject({ ...refusal, fields: [{ path: 'amount' }] })
    expect(account.books()).toEqual([])
  })

  it('opens on an account that has Managed Payments on by default', async () => {
    const { account, captured, booked } = openShop()
    account.enableManagedPayments()
    expect(booked(await captured())).toMatchObject({ status: 'captured', captured: 1000 })
  })

  it('of another purchase is left alone', async () => {
    const { client, captured, booked } = openShop()
    const checkout = await captured()
    expect(await client.voidPayment({ ...checkout, reference: 'q' })).toEqual({ status: 'UNKNOWN' })
    expect(booked(checkout).refunded).toBe(0)
  })
})

describe('a capture', () => {
  it.each(faults)('happens once after %s', async (fault) => {
    const { client, account, open, money, booked } = openShop()
    const request = { ...(await open()), amount: money(900) }
    account.pay(request.checkoutId)
    account.failNext(fault, /capture/)
    expect(await errorOf(client.capturePayment(request))).toMatchObject(indefinite)
    const both = await Promise.all([1, 2].map(() => client.capturePayment(request)))
    const approved = { status: 'APPROVED', charged: { amount: money(900) } }
    expect(both).toMatchObject([approved, approved])
    expect(booked(request)).toMatchObject({ captured: 900, captures: 1 })
  })

  it('finds a hold that has lapsed voided, with no refund and no problem', async () => {
    const { client, account, records, open, money, justBefore } = openShop()
    const checkout = await open()
    account.pay(checkout.checkoutId)
    justBefore(/capture/, () => account.age(7 * DAY_MS))
    const result = await client.capturePayment({ ...checkout, amount: money(1000) })
    expect(result).toMatchObject({ status: 'VOIDED' })
    expect(result).not.toHaveProperty('charged.refunded')
    expect(await records.payment(checkout)).toMatchObject({ status: 'VOIDED', refunds: [] })
    expect(await records.problems()).toEqual([])
  })

  it('of more than is held is refused', async () => {
    const { client, account, open, money } = openShop()
    const checkout = await open()
    account.pay(checkout.checkoutId)
    const error = await errorOf(client.capturePayment({ ...checkout, amount: money(1001) }))
    expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', definite: true })
  })
})

describe('a void', () => {
  it('closes the page if it comes first', async () => {
    const { client, account, open } = openShop()
    const checkout = await open()
    expect(await client.voidPayment(checkout)).toEqual({ status: 'VOIDED' })
    expect(account.pay(checkout.checkoutId)).toBe(false)
  })

  it('releases the hold if the buyer is faster', async () => {
    const { client, account, open, justBefore, booked } = openShop()
    const checkout = await open()
    justBefore(/expire/, () => account.pay(checkout.checkoutId))
    expect(await client.voidPayment(checkout)).toEqual({ status: 'VOIDED' })
    expect(booked(checkout)).toMatchObject({ status: 'canceled', held: 0, captured: 0 })
  })

  it('gives all back if a capture is faster, too', async () => {
    const { client, account, records, open, money, justBefore, booked } = openShop()
    const checkout = await open()
    justBefore(/expire/, () => account.pay(checkout.checkoutId))
    justBefore(/cancel/, () => client.capturePayment({ ...checkout, amount: money(1000) }))
    expect(await client.voidPayment(checkout)).toEqual({ status: 'VOIDED' })
    expect(booked(checkout)).toMatchObject({ captured: 1000, refunded: 1000 })
    expect(await records.payment(checkout)).toMatchObject({ status: 'VOIDED', refunds: [] })
    expect(await records.problems()).toEqual([])
  })

  describe.each(['POST /v1/refunds', 'POST /v1/payment_intents'])('that fails at %s', (step) => {
    it.each(faults)('with %s gives the rest back once', async (fault) => {
      const { client, account, captured, refund, booked } = openShop()
      const checkout = await captured()
      await refund(checkout, 'r1', 300)
      account.failNext(fault, step)
      expect(await errorOf(client.voidPayment(checkout))).toMatchObject(indefinite)
      await Promise.all([1, 2].map(() => client.voidPayment(checkout)))
      account.repair()
      expect(booked(checkout).refunds.map(({ amount }) => amount)).toEqual([300, 700])
      expect((await client.getPayment(checkout)).status).toBe('VOIDED')
    })
  })
})

describe('an error', () => {
  it('says that the key is refused, and does not have it', async () => {
    const { options, open } = openShop()
    const client = createStripeClient({ ...options, secretKey: 'sk_test_verysecret' })
    const error = await errorOf(open(1000, client))
    expect(error).toMatchObject({ ...indefinite, details: { isKeyRefused: true } })
    expect(inspect(error, { depth: null, showHidden: true })).not.toContain('verysecret')
  })

  it.each([
    [502, '<html>Bad Gateway</html>'],
    [404, '{"message":"no route"}'],
    [200, 'null'],
  ])('is indefinite if something else answers %i %s', async (status, body) => {
    const { options, open } = openShop()
    const transport = async () => ({ status, headers: {}, body })
    const client = createStripeClient({ ...options, transport })
    expect(await errorOf(client.voidPayment(await open()))).toMatchObject(indefinite)
  })

  it('ends a call between two requests once its deadline has passed', async () => {
    const { client, clock, open, justBefore, booked } = openShop()
    const checkout = await open()
    const deadline = { atUnixMs: clock.nowMs + 500 }
    justBefore(/GET/, () => {
      clock.nowMs += 500
    })
    expect(await errorOf(client.voidPayment(checkout, deadline))).toMatchObject(indefinite)
    expect(booked(checkout).status).toBe('open')
  })
})
