/** Refunds that are made in Stripe's Dashboard, and Stripe's fees. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createOfficeClient, type OfficeClient, slow } from '../../../office/api/client.ts'
import { password, usd } from '../../../operations/demo/people.ts'
import { eventually } from '../../../platform/until.ts'
import { feeFor } from '../../stripe/limits.ts'
import { inUs, newShop, newShopper, type Shop } from '../checkout/shopping.ts'
import { command } from '../commands.ts'
import { figuresOf, iban } from '../money/books.ts'
import { bookedAt, buyAndPay, type StripeMarket } from './market.ts'

/** It follows the disputes, whose operator it uses. A run asks Stripe, so none is concurrent. */
export function dashboardRules(market: () => StripeMarket): void {
  let office: OfficeClient

  beforeAll(async () => {
    office = createOfficeClient({ servers: [market().report.office], giveUpAfterMs: 60_000 })
    await office.login({ username: 'olga', password })
  })
  afterAll(() => office?.close())

  const run = () => office.call('POST /v1/payout-runs', {})

  async function orderAt(shop: Shop) {
    const id = (await shop.orders())[0]?.id ?? 0
    /** Resolves with the order once no refund of it is under way. */
    async function settled() {
      await eventually(async () =>
        expect((await shop.client.getOrder(id)).refunding).toBeUndefined(),
      )
      return await shop.client.getOrder(id)
    }
    return { shop, id, settled }
  }

  /** One purchase: two units at 20.00 of one seller, and so many at 5.00 of another. */
  async function bought(ofOther = 0) {
    const [shop, other, shopper] = await Promise.all([
      newShop(market(), undefined, 2_000),
      newShop(market(), undefined, 500),
      newShopper(market()),
    ])
    await shop.client.setBankAccount({ holder: 'Ann', number: iban, password })
    await shopper.add(shop, 2)
    if (ofOther > 0) await shopper.add(other, ofOther)
    await shopper.deliverTo(inUs)
    const purchase = await buyAndPay(market(), shopper.client)
    return {
      ...(await orderAt(shop)),
      other: await orderAt(other),
      refund: (amount?: number) =>
        market().stripe.account.refundInDashboard(purchase.checkoutId, amount),
      atStripe: () => bookedAt(market(), purchase).refunded,
    }
  }

  it('of a part holds the money, cancels nothing, and waits for the operator [Y26]', async () => {
    const { shop, id, refund, settled, atStripe } = await bought()
    await shop.client.shipOrder(id, shop.units(1))
    await eventually(async () => expect((await figuresOf(shop.client)).available).toBe(1_800))
    refund(500)
    await run()
    expect((await shop.client.balance()).inTransit).toEqual(usd(0))
    const { items } = await office.call('GET /v1/orders', { waiting: 'dispute' })
    expect(items.find((one) => one.id === id)).toMatchObject({
      lines: [{ open: 1 }],
      disputes: [{ isRefund: true, unsettled: usd(500) }],
    })
    await expect(
      office.call('POST /v1/orders/{id}/dispute', id, { borneBy: 'other-order' }),
    ).rejects.toThrow('cannot be')
    await office.call('POST /v1/orders/{id}/dispute', id, { borneBy: 'seller' })
    expect([(await settled()).refunded, atStripe()]).toEqual([usd(500), 500])
    await shop.client.shipOrder(id)
    await eventually(async () => expect((await figuresOf(shop.client)).available).toBe(3_150))
  })

  it('of all cancels what has not left, and is paid again if it fails [Y26, R10]', async () => {
    const { shop, refund, settled, atStripe } = await bought()
    const refundId = refund()
    await run()
    expect(await settled()).toMatchObject({ state: 'cancelled', refunded: usd(4_000) })
    expect([await shop.forSale(), await figuresOf(shop.client), atStripe()]).toEqual([
      10,
      {},
      4_000,
    ])
    market().stripe.account.endRefund(refundId, 'failed')
    expect(atStripe()).toBe(0)
    await run()
    expect([(await settled()).refunded, atStripe()]).toEqual([usd(4_000), 4_000])
  })

  it.each([
    [2_000, 2_000],
    [500, 2_000],
  ])('of %i pays for a refund that Agora makes before it has heard [Y26]', async (made, inAll) => {
    const { shop, id, refund, settled, atStripe } = await bought()
    await shop.client.shipOrder(id)
    refund(made)
    await shop.client.refundOrder(id, { shipped: shop.units(1).lines })
    const { refunded, owed } = await settled()
    expect([refunded, owed, atStripe()]).toEqual([usd(2_000), undefined, inAll])
  })

  it('for the unit that Agora is cancelling leaves the other one open [Y26]', async () => {
    const { shop, id, refund, settled, atStripe } = await bought()
    refund(2_000)
    await shop.client.cancelOrder(id, shop.units(1))
    const { refunded, owed, state } = await settled()
    expect([refunded, owed, state, atStripe()]).toEqual([usd(2_000), undefined, 'open', 2_000])
  })

  it("of one order's total is that order's alone, and is not paid twice [Y26]", async () => {
    const { shop, id, other, refund, settled, atStripe } = await bought(2)
    refund(1_000)
    await run()
    // It may also have been for a part of the larger order.
    expect(await other.settled()).toMatchObject({ state: 'open', disputes: [{ state: 'lost' }] })
    await other.shop.client.cancelOrder(other.id)
    expect([(await other.settled()).refunded, atStripe()]).toEqual([usd(1_000), 1_000])
    await shop.client.refundOrder(id, { amount: usd(1_000) })
    expect([(await settled()).owed, atStripe()]).toEqual([usd(1_000), 1_000])
    await expect(office.call('POST /v1/orders/{id}/repayment', id)).rejects.toThrow(
      'must first decide',
    )
    await office.call('POST /v1/orders/{id}/dispute', id, { borneBy: 'other-order' })
    await office.call('POST /v1/orders/{id}/repayment', id)
    expect([(await settled()).refunded, atStripe()]).toEqual([usd(1_000), 2_000])
  })

  it("of the largest order's total holds no other order [Y26]", async () => {
    const { other, refund, settled } = await bought(2)
    refund(4_000)
    await run()
    expect(await settled()).toMatchObject({ state: 'cancelled' })
    expect(await other.settled()).not.toHaveProperty('disputes')
  })

  it('of another amount is shared, and no share is paid twice [Y26]', async () => {
    const { id, other, refund, settled, atStripe } = await bought(2)
    refund(500)
    await run()
    expect((await other.settled()).disputes).toMatchObject([{ state: 'lost', amount: usd(100) }])
    expect((await settled()).disputes).toMatchObject([{ state: 'lost', amount: usd(400) }])
    await office.call('POST /v1/orders/{id}/refunds', id, { amount: 500 })
    expect([await settled(), atStripe()]).toMatchObject([
      { refunded: usd(400), owed: usd(100) },
      500,
    ])
    await office.call('POST /v1/orders/{id}/dispute', id, { borneBy: 'seller' })
    await office.call('POST /v1/orders/{id}/dispute', other.id, { borneBy: 'other-order' })
    await office.call('POST /v1/orders/{id}/repayment', id, {
      isPaidElsewhere: true,
      reference: 'In the Dashboard',
    })
    const refunded = [(await settled()).refunded, (await other.settled()).refunded]
    expect([refunded, atStripe()]).toEqual([[usd(500), usd(0)], 500])
    await run()
    await other.shop.client.cancelOrder(other.id)
    expect([(await other.settled()).refunded, atStripe()]).toEqual([usd(1_000), 1_500])
  })

  it('that is shared with an order which is being cancelled is not paid twice [Y26]', async () => {
    const { shop, id, refund, settled, atStripe } = await bought(2)
    refund(2_500)
    await shop.client.cancelOrder(id)
    expect([await settled(), atStripe()]).toMatchObject([
      { refunded: usd(2_000), owed: usd(2_000), disputes: [{ state: 'lost', isGuess: true }] },
      2_500,
    ])
    await office.call('POST /v1/orders/{id}/dispute', id, { borneBy: 'seller' })
    await office.call('POST /v1/orders/{id}/repayment', id)
    expect([(await settled()).refunded, atStripe()]).toEqual([usd(4_000), 4_500])
  })

  it('leaves nothing for the audit to find, once it is dismissed [E7]', async () => {
    for (const { id } of (await office.call('GET /v1/payment-problems', undefined, slow)).items) {
      await office.call('POST /v1/payment-problems/{id}/dismiss', id, {})
    }
    const { status, stdout } = await market().agoraMeanwhile(['audit'])
    expect(status, stdout).toBe(0)
  })
}

/** The servers look once a minute, so this comes last, when most is booked. */
export function feeRules(market: () => StripeMarket): void {
  it('the servers book those of all payments and disputes, once [Y25]', async () => {
    const { account } = market().stripe
    const shown = async () => JSON.parse((await command(market(), 'balances', '--json')).stdout)
    // The first tests have made up payments without orders.
    const isLost = (id: string) =>
      account.payment(id).session.cancel_url === 'https://shop.example/'
    const expected = account
      .books()
      .filter(({ checkoutId, captured }) => captured > 0 && !isLost(checkoutId))
      .flatMap(({ checkoutId, captured }) => [
        feeFor(captured),
        ...account
          .payment(checkoutId)
          .disputes.flatMap((one) => one.balance_transactions.map(({ fee }) => fee)),
      ])
    const fees = usd(expected.reduce((sum, fee) => sum + fee, 0))
    await expect
      .poll(shown, { timeout: 100_000, interval: 3_000 })
      .toMatchObject({ fees, ordersWithoutFee: 0 })
    const { stdout } = await command(market(), 'balances')
    expect(stdout).toMatch(/commission earned.*\nStripe's fees +\d+\.\d\d USD\n/)
  }, 120_000)
}
