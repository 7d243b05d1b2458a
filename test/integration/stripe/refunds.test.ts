/** Refunds at Stripe, the problems that they leave, and the records that the audit reads. */
import { describe, expect, it } from 'vitest'
import { createStripeClient } from '../../../integrations/stripe/client.ts'
import { REPAIR_MS } from '../../../integrations/stripe/refunds.ts'
import { errorOf } from '../../../platform/testing/errors.ts'
import { DAY_MS, openShop } from './shop.ts'

const creation = 'POST /v1/refunds'
const indefinite = { code: 'PAYMENT_UNAVAILABLE', definite: false }

describe('a refund', () => {
  it.each([
    'rate-limit',
    'lock-timeout',
    'key-in-use',
    'error-after',
    'lost-request',
    'lost-answer',
  ] as const)('is made once after %s, when its key is long forgotten [Y17]', async (fault) => {
    const { account, captured, refund, booked } = openShop()
    const checkout = await captured()
    account.failNext(fault, creation)
    expect(await errorOf(refund(checkout, 'r1', 300))).toMatchObject(indefinite)
    for (const days of [30, 400]) {
      account.age(days * DAY_MS)
      expect(await refund(checkout, 'r1', 300)).toBe('REFUNDED')
    }
    expect(booked(checkout).refunds).toMatchObject([{ reference: 'r1', amount: 300 }])
  })

  it('is made once by two servers that both have found nothing [Y17]', async () => {
    const { captured, refund, justBefore, booked } = openShop()
    const checkout = await captured()
    justBefore(new RegExp(creation), () => refund(checkout, 'r1', 300))
    expect(await refund(checkout, 'r1', 300)).toBe('REFUNDED')
    expect(booked(checkout).refunded).toBe(300)
  })

  it('is found behind a hundred later ones [Y17]', async () => {
    const { account, records, captured, refund, booked } = openShop()
    const checkout = await captured()
    await refund(checkout, 'r1', 300)
    for (let count = 0; count < 101; count += 1) account.refundInDashboard(checkout.checkoutId, 1)
    account.forgetKeys()
    expect(await refund(checkout, 'r1', 300)).toBe('REFUNDED')
    expect(booked(checkout).refunded).toBe(401)
    expect((await records.payment(checkout))?.refunds).toEqual([{ reference: 'r1', amount: 300 }])
    expect(await records.problems()).toHaveLength(101)
  })

  it('is declined rather than rounded', async () => {
    const { captured, refund, booked } = openShop({ currency: 'KWD', currencyDecimals: 3 })
    const checkout = await captured(2010)
    expect(await refund(checkout, 'r1', 1005)).toBe('DECLINED')
    expect(booked(checkout).refunded).toBe(0)
  })
})

describe('after a 500 that Stripe keeps for the key, a refund', () => {
  async function stuck() {
    const shop = openShop()
    const checkout = await shop.captured()
    const again = () => shop.refund(checkout, 'r1', 300)
    shop.account.failNext('error-before', creation)
    await errorOf(again())
    expect((await errorOf(again())).message).toContain('tried again in a day')
    return { ...shop, checkout, again }
  }

  it('waits, even if the key is forgotten, and is found if Stripe makes it late [Y17]', async () => {
    const { account, clock, checkout, again, booked } = await stuck()
    account.forgetKeys()
    clock.nowMs += REPAIR_MS - 1
    expect(await errorOf(again())).toMatchObject({ ...indefinite, details: { isPostponed: true } })
    account.repair()
    expect(await again()).toBe('REFUNDED')
    expect(booked(checkout).refunded).toBe(300)
  })

  it('is made once with the next key, even if Stripe never forgets the first [Y17]', async () => {
    const { options, clock, checkout, money, booked } = await stuck()
    const later = createStripeClient({ ...options, nowUnixMs: () => clock.nowMs + REPAIR_MS })
    const { reference: paymentReference, checkoutId } = checkout
    const request = { reference: 'r1', paymentReference, checkoutId, amount: money(300) }
    const both = await Promise.all([1, 2].map(() => later.refundPayment(request)))
    expect(both).toEqual(['REFUNDED', 'REFUNDED'])
    expect(booked(checkout).refunded).toBe(300)
  })

  it('is a problem if Stripe makes the first one after all', async () => {
    const { account, records, clock, checkout, again } = await stuck()
    clock.nowMs += REPAIR_MS
    await again()
    account.repair()
    expect(await records.problems()).toMatchObject([{ kind: 'refund-repeated', refundId: 'r1' }])
    expect((await records.payment(checkout))?.refunds).toHaveLength(1)
  })
})

describe('a refund that fails later', () => {
  async function failed() {
    const shop = openShop()
    const { account, records } = shop
    const checkout = await shop.captured()
    account.holdRefunds(checkout.checkoutId)
    expect(await shop.refund(checkout, 'r1', 600)).toBe('REFUNDED')
    const [pending] = await records.problems()
    expect(pending).toMatchObject({ kind: 'refund-pending', reason: 'insufficient_funds' })
    const id = pending?.id ?? ''
    expect((await errorOf(records.payAgain(id))).code).toBe('NOT_REFUNDABLE')
    account.endRefund(id, 'failed')
    return { ...shop, checkout, id }
  }

  it('still counts as made, and is a problem [Y17]', async () => {
    const { account, records, checkout, id, refund, money, booked } = await failed()
    account.forgetKeys()
    expect(await refund(checkout, 'r1', 600)).toBe('REFUNDED')
    expect(await refund(checkout, 'r2', 600)).toBe('DECLINED')
    expect(booked(checkout).refunded).toBe(0)
    expect((await records.payment(checkout))?.refunds).toEqual([{ reference: 'r1', amount: 600 }])
    expect(await records.problems()).toMatchObject([
      { kind: 'refund-failed', id, purchaseId: 'p1', refundId: 'r1', amount: money(600) },
    ])
  })

  it('is paid again once for each failure [Y17]', async () => {
    const { account, records, checkout, id, booked } = await failed()
    account.failNext('lost-answer', creation)
    await Promise.all([records.payAgain(id), records.payAgain(id)])
    const second = booked(checkout).refunds[1]?.id ?? ''
    account.endRefund(second, 'failed')
    account.forgetKeys()
    expect(await records.payAgain(id)).toBe(false)
    expect(await records.problems()).toMatchObject([
      { kind: 'refund-failed', id: second, sentence: expect.stringContaining('another way') },
    ])
    expect(await records.payAgain(second)).toBe(true)
    const statuses = booked(checkout).refunds.map(({ status }) => status)
    expect(statuses).toEqual(['failed', 'failed', 'pending'])
  })

  it('is not paid again once it is dismissed', async () => {
    const { records, id } = await failed()
    await records.dismiss(id)
    expect(await records.problems()).toEqual([])
    expect((await errorOf(records.payAgain(id))).code).toBe('NOT_REFUNDABLE')
  })
})

describe('a dispute', () => {
  it('that was dismissed shows again when it is lost, but not when it is won', async () => {
    const { account, records, captured } = openShop()
    const [one, other] = [await captured(), await captured()]
    const [lost, won] = [account.dispute(one.checkoutId), account.dispute(other.checkoutId)]
    await records.dismiss(lost)
    expect(await records.problems()).toMatchObject([{ id: won, dueAtUnixMs: expect.any(Number) }])
    account.closeDispute(lost, 'lost')
    account.closeDispute(won, 'won')
    expect(await records.problems()).toMatchObject([{ id: lost, status: 'lost' }])
  })

  it('does not hold up a void, and stays a problem until the buyer has the money', async () => {
    const { client, account, records, captured } = openShop()
    const checkout = await captured()
    const id = account.dispute(checkout.checkoutId)
    expect(await client.voidPayment(checkout)).toEqual({ status: 'VOIDED' })
    account.closeDispute(id, 'won')
    const sentence = expect.stringContaining('the purchase was given up')
    expect(await records.problems()).toMatchObject([{ id, sentence }])
  })
})

describe('the records', () => {
  it('leave out all that belongs to others, over several pages and through 429', async () => {
    const { account, options, records, open, captured } = openShop()
    const other = createStripeClient({ ...options, marketplace: 'other' })
    const paid = await captured()
    const theirs = await captured(1000, other)
    const foreign = account.refundInDashboard(theirs.checkoutId, 100)
    account.dispute(theirs.checkoutId)
    for (let count = 0; count < 100; count += 1) await open(1000, other)
    const unpaid = await open()

    account.failNext('rate-limit')
    const first = await records.page()
    expect(first.payments).toEqual([{ ...unpaid, isOpen: true, payment: null }])
    const payment = { status: 'APPROVED', amount: 1000, currency: 'USD', refunds: [] }
    expect(await records.page(first.next)).toEqual({
      payments: [{ ...paid, isOpen: false, payment }],
    })
    expect(await records.problems()).toEqual([])
    for (const id of [foreign, 're_none', '../charges', '']) {
      expect((await errorOf(records.dismiss(id))).code).toBe('REFUND_NOT_FOUND')
    }
  })

  it('give problems from a time on', async () => {
    const { account, records, clock, captured } = openShop()
    const { checkoutId } = await captured()
    account.refundInDashboard(checkoutId, 100)
    clock.nowMs += DAY_MS
    const id = account.refundInDashboard(checkoutId, 200)
    const problems = await records.problems({ sinceUnixMs: clock.nowMs })
    expect(problems).toMatchObject([{ kind: 'refund-foreign', id }])
  })
})
