/** The rules of docs/reference/rules.md about refunds. */
import { expect, it } from 'vitest'
import { followRefund } from '../../../roles/api/refunds.ts'
import { eventually, until } from '../../../platform/until.ts'
import { command } from '../commands.ts'
import { kill, startAgain } from '../outages.ts'
import { password, usd } from '../../../operations/demo/people.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../people.ts'
import { type Market, offer, paymentOf, voidByHand } from './market.ts'
import { ordered, untilRepaid } from './shopping.ts'

/** A purchase of three lamps of one seller, at 10.00, and two of another one, at 3.00. */
async function sold(market: Market) {
  const { report } = market
  const username = uniqueName('s')
  const [seller, other] = [await newSeller(report, username), await newSeller(report)]
  const buyer = await newBuyer(report)
  const lamp = await offer(seller, { price: usd(1_000), quantity: 5 })
  const bulb = await offer(other, { price: usd(300), quantity: 5 })
  await buyer.addToCart(lamp.id, 3)
  await buyer.addToCart(bulb.id, 2)
  const { id } = await buyCart(buyer)
  const saleId = (await seller.listSales()).items[0]?.id ?? ''
  const counts = async () => ({
    left: (await buyer.getItem(lamp.id)).quantity,
    sold: (await seller.rating()).itemsSold,
    purchased: (await buyer.me()).itemsPurchased,
    repaid: (await paymentOf(market, id))?.refunded ?? 0,
  })
  /** The last step of a refund lowers the number of the buyer's units. */
  const untilLeftWith = (units: number) =>
    until(async () => (await buyer.me()).itemsPurchased === units, 'the refunds are completed')
  return { username, seller, other, buyer, lamp, bulb, id, saleId, counts, untilLeftWith }
}

export function refundRules(market: () => Market): void {
  it('a seller refunds units at the price paid, and both sides see it [R1, R3, R4]', async () => {
    const { username, seller, buyer, lamp, id, saleId, counts, untilLeftWith } = await sold(
      market(),
    )
    await seller.changePrice(lamp.id, usd(5_000))
    const { cursor } = await seller.listChanges({ cursor: 'now' })
    const { agora, agoraMeanwhile } = market()
    agora(['seller', 'login', username, '--password-file', '-'], { input: password })
    const restocked = await agoraMeanwhile(['seller', 'refund', saleId, '2', '--restock'])
    expect(restocked.stdout).toContain('20.00 USD for 2 units')
    await untilLeftWith(3)
    expect(await counts()).toEqual({ left: 4, sold: 1, purchased: 3, repaid: 2_000 })
    expect((await seller.listChanges({ cursor })).items).toMatchObject([
      { op: 'UPDATE', key: saleId, data: { returned: 2, refunded: 0 } },
      { op: 'UPDATE', key: lamp.id },
      { op: 'UPDATE', key: saleId, data: { returned: 2, refunded: 2 } },
    ])

    await seller.refund(saleId, { quantity: 1 })
    await untilLeftWith(2)
    expect(await counts()).toEqual({ left: 4, sold: 0, purchased: 2, repaid: 3_000 })
    expect((await seller.listSales()).items).toMatchObject([
      { quantity: 3, refunded: 3, returned: 2 },
    ])
    const purchase = await buyer.getPurchase(id)
    expect(purchase).toMatchObject({
      state: 'completed',
      total: usd(3_600),
      lines: [{ refunded: 3 }, { refunded: 0 }],
      refunds: [2_000, 1_000].map((amount) => ({ state: 'completed', total: usd(amount) })),
    })
    expect((await buyer.listPurchases()).items).toEqual([purchase])
  })

  it('no unit is refunded twice, and nobody refunds the sale of another seller [R2]', async () => {
    const { seller, other, saleId, counts, untilLeftWith } = await sold(market())
    const codeOf = (refund: Promise<unknown>) =>
      refund.then(
        () => 'ok',
        ({ code }) => code,
      )
    expect(await codeOf(other.refund(saleId, { quantity: 1 }))).toBe('SALE_NOT_FOUND')
    expect(await codeOf(seller.refund(saleId, { quantity: 4 }))).toBe('NOT_REFUNDABLE')
    const once = () => seller.refund(saleId, { quantity: 1 }, { idempotencyKey: 'once' })
    const [first, ...repeats] = await Promise.all([once(), once(), once()])
    expect(repeats).toEqual([first, first])
    expect(await codeOf(other.getRefund(first.id))).toBe('REFUND_NOT_FOUND')
    const more = [1, 2, 3, 4].map(() => codeOf(seller.refund(saleId, { quantity: 1 })))
    expect((await Promise.all(more)).sort()).toEqual([
      'NOT_REFUNDABLE',
      'NOT_REFUNDABLE',
      'ok',
      'ok',
    ])
    await untilLeftWith(2)
    expect(await counts()).toMatchObject({ sold: 0, repaid: 3_000 })
  })

  it('a refund of a payment that was voided by hand fails, and says why [R6]', async () => {
    const { buyer, id } = await sold(market())
    await voidByHand(market(), id)
    const failure = expect.stringContaining('cancelled at the payment service')
    expect(await command(market(), 'refund', id)).toMatchObject({ status: 5, stderr: failure })
    expect((await buyer.getPurchase(id)).refunds).toMatchObject([{ state: 'failed', failure }])
  })

  it('an operator refunds all that is left of a purchase [R5]', async () => {
    const { seller, other, buyer, bulb, id, saleId, counts, untilLeftWith } = await sold(market())
    await followRefund(await seller.refund(saleId, { quantity: 1 }), seller.getRefund)
    const { stdout, status } = await command(market(), 'refund', id, '--restock')
    expect([status, stdout]).toEqual([0, expect.stringContaining('26.00 USD for 4 units')])
    await untilLeftWith(0)
    expect(await counts()).toEqual({ left: 4, sold: 0, purchased: 0, repaid: 3_600 })
    const [, ofOperator] = (await buyer.getPurchase(id)).refunds
    expect(ofOperator).toMatchObject({
      total: usd(2_600),
      lines: [{ quantity: 2 }, { quantity: 2 }],
    })
    expect(stdout).toContain(`refund ${ofOperator?.id}.`)
    expect((await other.listSales()).items).toMatchObject([{ refunded: 2, returned: 2 }])
    expect((await buyer.getItem(bulb.id)).quantity).toBe(5)
    expect(await command(market(), 'refund', id)).toMatchObject({
      status: 5,
      stderr: expect.stringContaining('refunded already'),
    })
  })
}

export function interruptedRefundRules(market: () => Market): void {
  it('an order cannot be shipped while its refund waits for the payment service [J13]', async () => {
    const { shop, shopper, purchaseId, path, repaid } = await ordered(market(), { units: 1 })
    const hasBegun = async () => (await shopper.client.getPurchase(purchaseId)).refunds.length > 0
    market().signal('payment', 'SIGSTOP')
    const refunding = command(market(), 'refund', purchaseId, '--restock')
    const shipment = await until(hasBegun, 'the refund has begun')
      .then(() => shop.send(`POST ${path}/shipments`))
      .finally(() => market().signal('payment', 'SIGCONT'))
    expect((await refunding).status).toBe(0)
    expect([shipment.status, shipment.code]).toEqual([409, 'ORDER_NOT_OPEN'])
    await untilRepaid(repaid, 2_000)
    expect(await shop.orders()).toMatchObject([{ state: 'cancelled', shipments: [] }])
    expect(await shop.forSale()).toBe(10)
  })

  it('a refund is finished although the payment service and all buyer servers die [R3]', async () => {
    const { seller, saleId, counts } = await sold(market())
    const { agora } = market()
    const names = ['buyer-0', 'buyer-1', 'payment']
    market().signal('payment', 'SIGSTOP')
    const { id } = await seller.refund(saleId, { quantity: 3, restock: true })
    await eventually(() => expect(agora(['status']).stdout).toContain('1 being refunded'))
    kill(market(), ...names)
    expect((await seller.getRefund(id)).state).toBe('pending')
    await startAgain(market(), ...names)
    await until(async () => (await seller.getRefund(id)).state === 'completed', 'it is completed')
    expect(await counts()).toEqual({ left: 5, sold: 0, purchased: 2, repaid: 3_000 })
  })
}
