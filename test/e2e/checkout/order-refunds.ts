/** The rules of docs/reference/rules.md about what an order refunds, whoever asks, and through what. */
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { followRefund } from '../../../roles/api/refunds.ts'
import { command } from '../commands.ts'
import type { Market } from './market.ts'
import { ordered, type Shop, termsOf, untilRepaid } from './shopping.ts'

const saleOf = async ({ client }: Shop): Promise<string> =>
  (await client.listSales()).items[0]?.id ?? ''

export function orderRefundRules(market: () => Market): void {
  unitRules(market)
  cancellationRules(market)
  amountRules(market)
}

function unitRules(market: () => Market): void {
  it("the operator's refund answers a return, which is not paid again [J13]", async () => {
    const { shop, shopper, purchaseId, path, repaid } = await ordered(market(), { units: 2 })
    await shop.send(`POST ${path}/shipments`)
    await shopper.send(`POST ${path}/returns`, { ...shop.units(1), reason: 'It is dim.' })
    const refund = await command(market(), 'refund', purchaseId, '--line', `${shop.itemId}=1`)
    expect(refund.stdout).toContain('20.00 USD for 1 unit')
    const decided = await shop.send(`PATCH ${path}/returns/1`, { state: 'refunded' })
    expect(await shop.orders()).toMatchObject([
      { lines: [{ shipped: 2, returned: 1 }], returns: [{ state: 'refunded' }] },
    ])
    expect(decided.code).toBe('NOT_RETURNABLE')
    await untilRepaid(repaid, 2_000)
  })

  it.each([
    ['the open unit', 'open', 2_000, { returned: 0, cancelled: 1 }],
    ['neither kind', undefined, 4_000, { returned: 1, cancelled: 1 }],
  ] as const)(
    'of ten units, nine are shipped. A refund names %s, and the buyer cancels [J13]',
    async (_, from, amount, line) => {
      const { shop, shopper, path, repaid } = await ordered(market(), { units: 10 })
      await shop.send(`POST ${path}/shipments`, shop.units(9))
      const refund = await shop.client.refund(await saleOf(shop), { quantity: 1, from })
      await followRefund(refund, shop.client.getRefund)
      await shopper.send(`POST ${path}/cancellation`)
      expect(await shop.orders()).toMatchObject([{ state: 'shipped', lines: [line] }])
      await untilRepaid(repaid, amount)
    },
  )
}

function cancellationRules(market: () => Market): void {
  it('nine of ten units take their postage with them, at the rate of the sale [J10]', async () => {
    const terms = termsOf(500, 400)
    const { shop, path, repaid } = await ordered(market(), { units: 10, terms })
    await shop.send('PUT /v1/shipping', termsOf(9_000, 0))
    await shop.send(`POST ${path}/cancellation`, shop.units(9))
    await untilRepaid(repaid, 21_600)
    expect(await shop.orders()).toMatchObject([
      { postage: usd(4_100), refundable: { total: usd(2_500), postage: usd(500) } },
    ])
  })

  it('postage that was free stays free when units are cancelled [J10]', async () => {
    const zones = termsOf(500, 400).zones.map((zone) => ({ ...zone, freeFrom: usd(5_000) }))
    const { shop, shopper, path, repaid } = await ordered(market(), { units: 3, terms: { zones } })
    await shopper.send(`POST ${path}/cancellation`, shop.units(2))
    await untilRepaid(repaid, 4_000)
  })

  it('a seller can cancel a broken unit, which is not for sale again [J10]', async () => {
    const { shop, shopper, path, repaid } = await ordered(market(), { units: 3 })
    const broken = { ...shop.units(1), restock: false }
    expect((await shopper.send(`POST ${path}/cancellation`, broken)).code).toBe('INVALID_ARGUMENT')
    expect((await shop.send(`POST ${path}/cancellation`, broken)).status).toBe(200)
    await untilRepaid(repaid, 2_000)
    expect(await shop.forSale()).toBe(7)
    await shop.send(`POST ${path}/cancellation`, shop.units(1))
    await untilRepaid(repaid, 4_000)
    expect(await shop.forSale()).toBe(8)
  })
}

function amountRules(market: () => Market): void {
  it('an amount and the postage go back once, and a later refund is capped [J14, K1]', async () => {
    const terms = termsOf(500, 0)
    const { shop, shopper, purchaseId, path, repaid } = await ordered(market(), { units: 1, terms })
    const refund = (body: object, key?: string) => shop.send(`POST ${path}/refunds`, body, key)
    await shop.send(`POST ${path}/shipments`)
    const scratch = { amount: usd(300), remark: 'For the scratch.' }
    const [first, repeat] = await Promise.all([refund(scratch, 'one'), refund(scratch, 'one')])
    expect([repeat.body, first.body.refundable.total]).toEqual([first.body, usd(2_200)])
    await untilRepaid(repaid, 300)
    expect((await refund({ postage: usd(501) })).code).toBe('NOT_REFUNDABLE')
    await refund({ postage: usd(500) })
    expect((await refund({ amount: usd(1_701) })).code).toBe('NOT_REFUNDABLE')
    expect((await shopper.send(`GET ${path}`)).body).toMatchObject({
      lines: [{ returned: 0 }],
      remarks: [{ by: 'seller', text: scratch.remark }],
    })

    const saleId = await saleOf(shop)
    const ofUnit = () => shop.send(`POST /v1/sales/${saleId}/refunds`, { quantity: 1 }, 'unit')
    const capped = await ofUnit()
    expect(capped.body).toMatchObject({ total: usd(1_700), adjustment: usd(-300), kind: 'return' })
    await untilRepaid(repaid, 2_500)
    expect(await ofUnit()).toMatchObject({ isReplayed: true, body: capped.body })
    expect((await refund({ amount: usd(1) })).code).toBe('NOT_REFUNDABLE')
    const { refunds } = await shopper.client.getPurchase(purchaseId)
    expect(refunds.map(({ total }) => total.amount).sort()).toEqual([1_700, 300, 500])
  })
}
