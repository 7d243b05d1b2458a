/**
 * The rules of docs/reference/rules.md by which money belongs to lines, and a return ends fairly.
 */
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { eventually } from '../../../platform/until.ts'
import type { OrderReceiptBody } from '../../../roles/api/receipts.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { command } from '../commands.ts'
import { offer, paymentOf } from './market.ts'
import { inUs, newShop, newShopper, termsOf, untilRepaid } from './shopping.ts'

const legal = { name: 'Mugs Ltd', addressLines: ['1 Kiln Lane'], taxPercent: 19 }

/** Shipped: mugs at 19 % and a book at 7 %, each at 20.00. The buyer has asked to return one mug. */
export async function mugAndBook(market: TestCluster, { mugs = 1, postage = 0 } = {}) {
  const [shop, shopper] = await Promise.all([
    newShop(market, termsOf(postage, 0), 2_000),
    newShopper(market),
  ])
  await shop.client.setLegalDetails(legal)
  const book = await offer(shop.client, { name: 'Book', price: usd(2_000), taxRate: '7' })
  await shopper.add(shop, mugs)
  await shopper.client.addToCart(book.id, 1)
  await shopper.deliverTo(inUs)
  await shopper.buy()
  const [{ id = 0, purchaseId = '' } = {}] = await shop.orders()
  const path = `/v1/orders/${id}`
  await shop.client.shipOrder(id)
  const ask = () => shopper.send(`POST ${path}/returns`, { ...shop.units(1), reason: 'Cracked.' })
  await ask()
  const repaid = async (): Promise<number[]> => [
    (await paymentOf(market, purchaseId))?.refunded ?? 0,
    (await shopper.client.getOrder(id)).refunded.amount,
  ]
  return {
    ...{ shop, shopper, id, purchaseId, path, ask },
    bookId: book.id,
    untilRepaid: (amount: number) => untilRepaid(repaid, amount),
    pay: (cents?: number, number = 1) =>
      shop.send(`PATCH ${path}/returns/${number}`, {
        state: 'refunded',
        amount: cents && usd(cents),
      }),
    appeal: (number = 1) => shopper.send(`PATCH ${path}/returns/${number}`, { stage: 'appealed' }),
    decide: (...flags: string[]) =>
      command(market, 'decide', 'refund-return', `${id}`, '1', ...flags),
    notes: async () => (await shop.send<OrderReceiptBody>(`GET ${path}/receipt`)).body.creditNotes,
  }
}

export function lineRules(market: () => TestCluster): void {
  it("a seller's cent does not end an appeal, and the operator pays the rest [J15, J16, R9]", async () => {
    const { shop, path, pay, appeal, decide, untilRepaid } = await mugAndBook(market(), { mugs: 2 })
    await shop.send(`PATCH ${path}/returns/1`, { state: 'declined' })
    await appeal()
    expect((await pay(1)).body.returns).toMatchObject([
      { state: 'requested', stage: 'appealed', amount: usd(1), refundable: usd(1_999) },
    ])
    expect(await shop.orders('?returns=requested')).toHaveLength(1)
    expect(await decide()).toMatchObject({ status: 0 })
    await untilRepaid(2_000)
    expect((await shop.orders())[0]?.lines).toMatchObject([
      { returned: 1, refundable: usd(2_000) },
      { returned: 0, refundable: usd(2_000) },
    ])
  })

  it("a partial answer can be appealed, but not the operator's [J15]", async () => {
    const { ask, pay, appeal, decide, untilRepaid } = await mugAndBook(market())
    const { body } = await pay(500)
    expect((await appeal()).body.returns).toMatchObject([{ stage: 'appealed', amount: usd(500) }])
    expect(body.returns).toMatchObject([{ state: 'refunded', mayAppeal: true }])
    expect((await decide('--amount', '15.01')).stderr).toMatch(/more than is left/)
    expect(await decide('--amount', '5')).toMatchObject({ status: 0 })
    expect([(await appeal()).code, (await ask()).code]).toEqual(Array(2).fill('NOT_RETURNABLE'))
    await untilRepaid(1_000)
  })

  it('a mug that was settled, and is claimed again, is repaid once [R7]', async () => {
    const { shop, shopper, purchaseId, bookId, path, ask, pay, untilRepaid } = await mugAndBook(
      market(),
    )
    await pay(1_500)
    await ask()
    expect((await pay(undefined, 2)).body.refundable.total).toEqual(usd(2_000))
    await untilRepaid(2_000)
    await shop.send(`POST ${path}/refunds`, { shipped: [{ itemId: bookId, quantity: 1 }] })
    await untilRepaid(4_000)
    expect(
      (await shopper.client.getPurchase(purchaseId)).refunds.map(({ amounts }) => amounts),
    ).toEqual([
      [{ itemId: shop.itemId, amount: usd(1_500) }],
      [{ itemId: shop.itemId, amount: usd(500) }],
      [{ itemId: bookId, amount: usd(2_000) }],
    ])
  })

  it("the amount of a claim has the tax rate of that claim's line [M17]", async () => {
    const { pay, notes } = await mugAndBook(market(), { postage: 500 })
    await pay(1_000)
    await eventually(async () => expect(await notes()).toHaveLength(1))
    expect(await notes()).toMatchObject([
      {
        taxes: [{ taxPercent: 19, total: usd(1_000), tax: usd(160) }],
        adjustments: [{ amount: usd(1_000), taxPercent: 19 }],
      },
    ])
  })

  it('an amount is for one line, or is spread over all and then the shipping [R7, R8]', async () => {
    const { shop, bookId, path, untilRepaid } = await mugAndBook(market(), { postage: 500 })
    const refund = (body: object) => shop.send(`POST ${path}/refunds`, body)
    const onBook = (cents: number) => ({ amounts: [{ itemId: bookId, amount: usd(cents) }] })
    const leftAfter = async (body: object) => {
      const { lines, refundable } = (await refund(body)).body
      return [...lines.map((line) => line.refundable.amount), refundable?.postage.amount]
    }
    expect((await refund(onBook(2_001))).code).toBe('NOT_REFUNDABLE')
    expect((await refund({ amounts: [{ itemId: '1-999999', amount: usd(1) }] })).code).toBe(
      'NOT_REFUNDABLE',
    )
    expect(await leftAfter(onBook(1_000))).toEqual([2_000, 1_000, 500])
    expect(await leftAfter({ amount: usd(300) })).toEqual([1_800, 900, 500])
    expect((await refund({ amount: usd(3_201) })).code).toBe('NOT_REFUNDABLE')
    expect(await leftAfter({ amount: usd(2_900) })).toEqual([0, 0, 300])
    await untilRepaid(4_200)
  })

  it('a return takes an amount with postage, but not with restocking [R8]', async () => {
    const { shop, path, untilRepaid } = await mugAndBook(market(), { postage: 500 })
    const answer = (more: object) =>
      shop.send(`PATCH ${path}/returns/1`, { state: 'refunded', amount: usd(300), ...more })
    expect((await answer({ restock: true })).code).toBe('NOT_RETURNABLE')
    await answer({ withPostage: true })
    await untilRepaid(800)
  })
}
