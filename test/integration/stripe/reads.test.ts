/** What the office and the buyer servers read at Stripe, which allows 10,000 reads a month. */
import { afterEach, describe, expect, it, vi } from 'vitest'
import type { Office, OfficeCall } from '../../../office/work/office.ts'
import * as work from '../../../office/work/money/problems.ts'
import { createStripeClient } from '../../../integrations/stripe/client.ts'
import { openStripeRecords } from '../../../integrations/stripe/records.ts'
import { silent } from '../../../platform/testing/log.ts'
import { forbidden } from '../../stripe/objects.ts'
import { DAY_MS, openShop } from './shop.ts'

const MINUTE_MS = 60_000

afterEach(() => vi.useRealTimers())

/** Each of `refunds` is of other software on the account, and no problem. */
async function openOffice(refunds = 0) {
  const shop = openShop()
  const { options, account, clock, requests } = shop
  vi.useFakeTimers({ toFake: ['Date', 'performance'], now: clock.nowMs })
  const other = createStripeClient({ ...options, marketplace: 'other' })
  const { checkoutId } = await shop.captured(10_000, other)
  for (let count = 0; count < refunds; count += 1) account.refundInDashboard(checkoutId, 1)
  const config = { paymentProvider: 'stripe', stripe: options }
  const office = { stripe: openStripeRecords(options), config, logger: silent } as unknown as Office
  const call = { office } as OfficeCall
  return {
    ...shop,
    call,
    count: () => work.countProblems(office),
    kinds: async () =>
      (await work.listPaymentProblems.perform(call)).items.map(({ kind }) => kind).sort(),
    dispute: async () => account.dispute((await shop.captured()).checkoutId),
    pass(ms: number): void {
      clock.nowMs += ms
      vi.advanceTimersByTime(ms)
    },
    async readsOf(act: () => Promise<unknown>): Promise<string[]> {
      const from = requests.length
      await act()
      return requests.slice(from).map((request) => request.replace(/^GET \/v1\/|\?.*/g, ''))
    },
  }
}

describe('the office', () => {
  it('stays within the allowance with a page that is always open [Y18]', async () => {
    const { count, kinds, dispute, pass, readsOf } = await openOffice(250)
    await dispute()
    await kinds()
    const ofDay = await readsOf(async () => {
      for (let passedMs = 0; passedMs < DAY_MS; passedMs += MINUTE_MS) {
        pass(MINUTE_MS)
        expect(await count()).toBe(1)
      }
    })
    expect(30 * ofDay.length).toBeLessThan(6_000)
  })

  it('shows every dispute, however long the refunds take [Y18]', async () => {
    const { kinds, dispute, justBefore, pass } = await openOffice(450)
    await Promise.all([dispute(), dispute()])
    for (let page = 0; page < 5; page += 1) justBefore(/GET \/v1\/refunds/, () => pass(5_000))
    expect(await kinds()).toEqual(['dispute', 'dispute'])
  })

  it('counts the disputes while the refunds hang, and reads those once', async () => {
    const { count, dispute, justBefore, readsOf } = await openOffice()
    await dispute()
    justBefore(/GET \/v1\/refunds/, () => new Promise(() => undefined))
    await expect.poll(count, { timeout: 10_000 }).toBe(1)
    expect(await readsOf(count)).toEqual([])
  })

  it('says that refunds are missing, and goes on where it was [Y18]', async () => {
    const { account, call, captured, dispute, kinds, readsOf } = await openOffice()
    const { checkoutId } = await captured()
    for (let count = 0; count < 150; count += 1) account.refundInDashboard(checkoutId, 1)
    await dispute()
    const allow = account.refuse(/refunds.*starting_after/, forbidden())
    const { items, ...rest } = await work.listPaymentProblems.perform(call)
    expect([items.length, rest]).toMatchObject([101, { refundsMissing: true }])
    await expect(work.awaitPaymentProblems(call)).rejects.toThrow('Stripe refuses')
    allow()
    expect(await readsOf(kinds)).toEqual(['events', 'disputes', 'refunds'])
    expect(await kinds()).toHaveLength(151)
    expect(await work.listPaymentProblems.perform(call)).not.toHaveProperty('refundsMissing')
  })

  it('reads only the payment whose old refund has failed [Y18]', async () => {
    const { account, captured, refund, booked, records, kinds, readsOf } = await openOffice(250)
    const checkout = await captured()
    await refund(checkout, 'r1', 100)
    account.age(100 * DAY_MS, checkout.checkoutId)
    await kinds()
    expect(await readsOf(kinds)).toEqual(['events'])
    const id = booked(checkout).refunds[0]?.id ?? ''
    account.endRefund(id, 'failed')
    expect(await readsOf(kinds)).toEqual(['events', 'refunds'])
    expect(await kinds()).toEqual(['refund_failed'])
    await records.payAgain(id)
    expect(await kinds()).toEqual([])
  })

  it('does not let a buyer server tell of a failed refund that was paid again [R6]', async () => {
    const { account, captured, refund, booked, records, options, readsOf } = await openOffice()
    const server = createStripeClient(options)
    const checkout = await captured()
    await refund(checkout, 'r1', 100)
    const id = booked(checkout).refunds[0]?.id ?? ''
    await server.listDisputes()
    account.endRefund(id, 'failed')
    await server.listDisputes()
    expect(await server.listBounces(new Set())).toMatchObject([{ id }])
    expect(await readsOf(() => server.listBounces(new Set([id])))).toEqual([])
    await records.payAgain(id)
    expect(await server.listBounces(new Set())).toEqual([])
  })

  it('learns what another process has dismissed, and that a dispute has changed [Y18]', async () => {
    const { account, captured, dispute, records, kinds } = await openOffice()
    expect(await kinds()).toEqual([])
    const [refundId, disputeId] = [
      account.refundInDashboard((await captured()).checkoutId),
      await dispute(),
    ]
    expect(await kinds()).toEqual(['dispute', 'refund_foreign'])
    for (const id of [refundId, disputeId]) await records.dismiss(id)
    expect(await kinds()).toEqual([])
    account.closeDispute(disputeId, 'lost')
    expect(await kinds()).toEqual(['dispute'])
  })

  it('finds a dispute behind pages of events, and reads many payments as one list', async () => {
    const { account, captured, dispute, kinds, readsOf } = await openOffice(1)
    await kinds()
    await dispute()
    for (let payment = 0; payment < 15; payment += 1) {
      const { checkoutId } = await captured()
      for (let count = 0; count < 10; count += 1) account.refundInDashboard(checkoutId, 1)
    }
    expect(await readsOf(kinds)).toEqual(['events', 'events', 'disputes', 'refunds', 'refunds'])
    expect(await kinds()).toHaveLength(151)
  })

  it('misses nothing after Stripe has forgotten the events, and drops what is too old', async () => {
    const { dispute, kinds, pass } = await openOffice()
    await kinds()
    await dispute()
    pass(31 * DAY_MS)
    expect(await kinds()).toEqual(['dispute'])
    pass(150 * DAY_MS)
    expect(await kinds()).toEqual([])
  })

  it('rests after reading many refunds with a key that may not read events', async () => {
    const { account, kinds, pass, readsOf } = await openOffice(250)
    account.refuse('/v1/events', forbidden())
    await kinds()
    expect(await readsOf(kinds)).not.toContain('refunds')
    pass(2 * MINUTE_MS)
    expect(await readsOf(kinds)).toContain('refunds')
  })

  it('misses nothing with a key that may not read events [Y18]', async () => {
    const { account, captured, dispute, kinds } = await openOffice()
    account.refuse('/v1/events', forbidden())
    expect(await kinds()).toEqual([])
    account.refundInDashboard((await captured()).checkoutId)
    await dispute()
    expect(await kinds()).toEqual(['dispute', 'refund_foreign'])
  })

  it.each(['fails', 'never answers'])(
    'does without Stripe if it %s, and asks once',
    async (how) => {
      const { account, count, justBefore, readsOf } = await openOffice()
      if (how === 'fails') account.refuse('', forbidden())
      else justBefore(/GET/, () => new Promise(() => undefined))
      expect(await count()).toBeNull()
      expect(await readsOf(async () => expect(await count()).toBeNull())).toEqual([])
    },
  )
})

describe('the disputes for the orders', () => {
  it('are listed again by a buyer server only after a change [J16]', async () => {
    const { account, client, dispute, readsOf } = await openOffice(150)
    const states = async () => (await client.listDisputes()).map(({ state }) => state)
    const id = await dispute()
    expect(await states()).toEqual(['open'])
    expect(await readsOf(states)).toEqual(['events'])
    account.closeDispute(id, 'lost')
    const allow = account.refuse('/v1/disputes', forbidden())
    await expect(states()).rejects.toThrow('Stripe refuses')
    allow()
    expect(await states()).toEqual(['lost'])
  })

  it('need neither events nor refunds before a run of payouts [J16]', async () => {
    const { records, dispute, readsOf } = await openOffice(150)
    await records.listDisputes()
    const id = await dispute()
    const found = async () => expect(await records.listDisputes()).toMatchObject([{ id }])
    expect(await readsOf(found)).toEqual(['disputes'])
  })
})
