/** Disputes at Stripe: what they hold, what a lost one stops, and who bears it. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { password, usd } from '../../../operations/demo/people.ts'
import { createOfficeClient, type OfficeClient, slow } from '../../../office/api/client.ts'
import { eventually } from '../../../platform/until.ts'
import type { OrderReceiptBody } from '../../../roles/api/receipts.ts'
import { inUs, newShop, newShopper } from '../checkout/shopping.ts'
import { command } from '../commands.ts'
import { figuresOf, iban } from '../money/books.ts'
import { codeOf } from '../rules/asking.ts'
import { bookedAt, buyAndPay, type StripeMarket } from './market.ts'

/** A run asks Stripe for the disputes, and takes the money of all sellers. So none is concurrent. */
export function disputeRules(market: () => StripeMarket): void {
  let office: OfficeClient

  beforeAll(async () => {
    office = createOfficeClient({ servers: [market().report.office], giveUpAfterMs: 60_000 })
    const file = join(market().report.dataDir, 'password.txt')
    writeFileSync(file, password)
    await command(market(), 'operators', 'add', 'olga', '--password-file', file)
    await office.login({ username: 'olga', password })
  })
  afterAll(() => office?.close())

  const run = () => office.call('POST /v1/payout-runs', {})

  /** Two units at 20.00, whose payment is disputed when the shipped ones could be paid out. */
  async function disputed(shipped: number) {
    const [shop, shopper] = await Promise.all([
      newShop(market(), undefined, 2_000),
      newShopper(market()),
    ])
    await shop.client.setBankAccount({ holder: 'Ann', number: iban, password })
    await shopper.add(shop, 2)
    await shopper.deliverTo(inUs)
    const purchase = await buyAndPay(market(), shopper.client)
    const id = (await shop.orders())[0]?.id ?? 0
    if (shipped > 0) {
      await shop.client.shipOrder(id, shop.units(shipped))
      await eventually(async () => {
        expect((await figuresOf(shop.client)).available).toBe(shipped * 1_800)
      })
    }
    const { account } = market().stripe
    const disputeId = account.dispute(purchase.checkoutId)
    return {
      shop,
      shopper,
      id,
      close: (outcome: 'won' | 'lost') => account.closeDispute(disputeId, outcome),
      prevent: (how: 'resolution' | 'block') => account.preventDispute(disputeId, how),
      /** Resolves with the order once no refund of it is under way. */
      async settled() {
        await eventually(async () =>
          expect((await shop.client.getOrder(id)).refunding).toBeUndefined(),
        )
        return await shop.client.getOrder(id)
      },
      purchaseId: purchase.id,
      /** Lets its first refund fail, and returns Stripe's id of that. */
      bounce(): string {
        const [{ id = '' } = {}] = account.payment(purchase.checkoutId).refunds
        account.endRefund(id, 'failed')
        return id
      },
      paidOut: async () => (await shop.client.balance()).inTransit.amount,
      refundedAtStripe: () => bookedAt(market(), purchase).refunded,
    }
  }

  it('holds the money and the address until it is won [J16]', async () => {
    const { shop, shopper, close, paidOut } = await disputed(2)
    await run()
    expect(await paidOut()).toBe(0)
    expect(await shop.orders()).toMatchObject([{ disputes: [{ state: 'open' }] }])
    const [address] = await shopper.client.addresses()
    const erase = () => shopper.send(`DELETE /v1/addresses/${address?.id}`)
    expect((await erase()).code).toBe('ADDRESS_IN_USE')
    close('won')
    await run()
    expect([await paidOut(), (await erase()).status]).toEqual([3_600, 204])
  })

  it('stops an unshipped order if it is lost, and the buyer is not paid again [J16]', async () => {
    const { shop, id, close, refundedAtStripe } = await disputed(0)
    close('lost')
    await run()
    expect(await codeOf(shop.client.shipOrder(id))).toBe('ORDER_NOT_OPEN')
    await eventually(async () => expect(await figuresOf(shop.client)).toEqual({}))
    expect([await shop.forSale(), refundedAtStripe()]).toEqual([10, 0])
    expect((await office.call('GET /v1/orders', { waiting: 'dispute' })).items).toEqual([])
  })

  it.each([
    ['seller', 0],
    ['marketplace', 1_800],
  ] as const)(
    'waits for the operator if it is lost: the %s bears it [J16, J17]',
    async (borneBy, paid) => {
      const { shop, id, close, paidOut, refundedAtStripe } = await disputed(1)
      close('lost')
      await run()
      expect(await paidOut()).toBe(0)
      expect((await office.call('GET /v1/overview')).waiting.lostDisputes).toBe(1)
      expect((await office.call('GET /v1/orders', { waiting: 'dispute' })).items).toMatchObject([
        { id, lines: [{ shipped: 1, cancelled: 1 }], disputes: [{ unsettled: usd(2_000) }] },
      ])
      await office.call('POST /v1/orders/{id}/dispute', id, { borneBy })
      expect(await codeOf(office.call('POST /v1/orders/{id}/dispute', id, { borneBy }))).toBe(
        'NOT_REFUNDABLE',
      )
      await eventually(async () => expect((await shop.client.balance()).pending).toEqual(usd(0)))
      await run()
      expect([await paidOut(), refundedAtStripe()]).toEqual([paid, 0])
    },
  )

  it('pays a refund that comes after a late win [R10]', async () => {
    const { shop, id, close, refundedAtStripe } = await disputed(2)
    close('lost')
    await run()
    close('won')
    await run()
    await shop.client.refundOrder(id, { shipped: shop.units(1).lines })
    await eventually(async () =>
      expect((await shop.client.getOrder(id)).refunded).toEqual(usd(2_000)),
    )
    expect(refundedAtStripe()).toBe(2_000)
  })

  it('pays the buyer and the seller what a late win has taken from them [R10, E8]', async () => {
    const { shop, shopper, id, purchaseId, close, settled, refundedAtStripe } = await disputed(1)
    close('lost')
    await run()
    await office.call('POST /v1/orders/{id}/dispute', id, { borneBy: 'seller' })
    expect((await settled()).refunded).toEqual(usd(4_000))
    close('won')
    await run()
    expect(await settled()).toMatchObject({ refunded: usd(2_000), disputes: [{ state: 'won' }] })
    expect(refundedAtStripe()).toBe(2_000)
    expect(await shop.client.balance()).toMatchObject({ goods: usd(2_000), pending: usd(0) })
    expect(await shopper.client.getPurchase(purchaseId)).toMatchObject({
      refunds: [{ total: usd(2_000) }, { total: usd(2_000) }, { total: usd(2_000) }],
      reversals: [{ total: usd(4_000), isPaidElsewhere: true }],
    })
    expect((await shop.send<OrderReceiptBody>(`GET /v1/orders/${id}/receipt`)).body).toMatchObject({
      creditNotes: [{ total: usd(2_000) }, { total: usd(2_000) }, { total: usd(2_000) }],
      reversals: [{ total: usd(4_000) }],
    })
  })

  it.each([
    ['resolution', 'lost', 0],
    ['block', 'won', 3_600],
  ] as const)('counts one that a %s has prevented as %s [Y19]', async (how, state, paid) => {
    const { shop, prevent, paidOut } = await disputed(2)
    await run()
    prevent(how)
    await run()
    expect(await paidOut()).toBe(paid)
    expect(await shop.orders()).toMatchObject([{ disputes: [{ state }] }])
  })

  it('says why a refund and its retry have failed, and records a reference [R6]', async () => {
    const { shop, shopper, id, close } = await disputed(2)
    const failure = {
      outcome: 'failed',
      amount: usd(300),
      reason: expect.stringMatching(/disputed/),
    }
    const untilFailed = (times: number) =>
      eventually(async () => {
        const { owed, repayments } = await shopper.client.getOrder(id)
        expect([owed, repayments]).toMatchObject([usd(300), Array(times).fill(failure)])
      })
    await shop.client.refundOrder(id, { amount: usd(300) })
    await untilFailed(1)
    expect(await office.call('POST /v1/orders/{id}/repayment', id, {})).toMatchObject({
      refunding: usd(300),
    })
    await untilFailed(2)
    close('won')
    const reference = 'Transfer 2027-0142'
    expect(await codeOf(office.call('POST /v1/orders/{id}/repayment', id, { reference }))).toBe(
      'INVALID_ARGUMENT',
    )
    await office.call('POST /v1/orders/{id}/repayment', id, { isPaidElsewhere: true, reference })
    await eventually(async () =>
      expect(await shopper.client.getOrder(id)).toMatchObject({
        refunded: usd(300),
        repayments: [failure, failure, { outcome: 'recorded', reference }],
      }),
    )
  })

  it('an order does not call a refund paid that has come back from the card [R6]', async () => {
    const { shop, shopper, id, close, settled, bounce } = await disputed(2)
    close('won')
    await shop.client.refundOrder(id, { amount: usd(300) })
    await settled()
    const [amount, reference] = [usd(300), 'Transfer 2027-0143']
    const bounced = { outcome: 'bounced', amount, reason: expect.stringMatching(/canceled card/) }
    const problemId = bounce()
    await eventually(async () => {
      const order = await shopper.client.getOrder(id)
      expect(order).toMatchObject({ refunded: usd(0), bounced: amount, repayments: [bounced] })
    })
    await expect(office.call('POST /v1/orders/{id}/repayment', id, {})).rejects.toThrow(
      'has come back to Stripe',
    )
    await office.call('POST /v1/payment-problems/{id}/dismiss', problemId, {})
    expect(await shopper.client.getOrder(id)).toMatchObject({ refunded: usd(0), bounced: amount })
    await office.call('POST /v1/payment-problems/{id}/dismiss', problemId, { reference })
    expect(await shopper.client.getOrder(id)).toMatchObject({
      refunded: amount,
      repayments: [bounced, { outcome: 'recorded', reference }],
    })
  })

  it('leaves nothing for the audit to find, once the lost ones are dismissed [E7]', async () => {
    const { items } = await office.call('GET /v1/payment-problems', undefined, slow)
    expect(items.map(({ kind }) => kind)).toEqual(Array(4).fill('dispute'))
    for (const { id } of items) await office.call('POST /v1/payment-problems/{id}/dismiss', id, {})
    const { status, stdout } = await market().agoraMeanwhile(['audit'])
    expect(status, stdout).toBe(0)
  })
}
