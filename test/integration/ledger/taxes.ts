/** Receipts and credit notes of orders whose items have tax rates of their own. */
import { expect, it } from 'vitest'
import { receiptAnswer } from '../../../integrations/consortium/messages.ts'
import { describeReceipt } from '../../../roles/cli/orders/receipt.ts'
import { readReceipt } from '../../../roles/server/receipts.ts'
import { oldAnswers } from '../upgrade/old-data.ts'
import type { Group } from './group.ts'

type Open = (options?: { readonly stored: number }) => Promise<Group>

const legal = { name: 'Mugs Ltd', addressLines: ['1 Kiln Lane'], taxId: '', taxPpm: 190_000 }
const ada = { name: 'Ada Lovelace', line1: '12 Pearl Street', city: 'Boulder', country: 'US' }
const books = { name: 'Book', price: 1_070, quantity: 2, details: { taxRate: '7%' } }

function bodyOf({ calls }: Group, named: { orderId: number; sellerId: number }) {
  const customers = {
    getAddresses: async ({ ids }: { ids: string[] }) => ({
      addresses: ids.map((id) => ({ id, recipient: { ...ada, contact: '555 0100' } })),
    }),
    getShops: async () => ({ shops: [] }),
  }
  const sources = { products: calls, customers, currency: 'USD', sellerName: async () => 'cleo' }
  return readReceipt(sources as never, { ...named, skipNotes: 0 }, { atUnixMs: Infinity })
}

/** Two books at 10.70 and 7 %, a mug at 11.90 and 19 %, and 5.00 of postage. */
async function booksAndMug(group: Group) {
  const { calls } = group
  await calls.setLegalDetails({ sellerId: 7, legal })
  const order = await group.sell({ price: 1_190, quantity: 1, postage: 500, others: [books] })
  const { own, purchaseId } = order
  await calls.shipOrder({ ...own, lines: [], carrier: '', trackingNumber: '' })
  async function refund(wanted: object): Promise<void> {
    const none = { shipped: [], open: [], postage: 0, amount: 0, restock: false, remark: '' }
    await calls.refundOrder({ ...own, ...none, ...wanted })
    const { refunds } = await calls.listOrdersToRefund({ limit: 9 })
    for (const { id: refundId, lines, postageOf, decision } of refunds) {
      const paid = { refundId, purchaseId, lines, postageOf, decision }
      await calls.countRefund({ ...paid, restock: false, isReturn: false })
    }
  }
  return { ...order, refund }
}

const [mug, book] = ['3-1', '3-2'].map((itemId) => ({ itemId, quantity: 1 }))
const at = (percent: number, total: number, tax: number) => ({
  taxPpm: percent * 10_000,
  total,
  tax,
})

export function taxTests(open: Open): void {
  it('credit notes for units, postage and amounts add up for each rate of the sale [M17]', async () => {
    const group = await open()
    const order = await booksAndMug(group)
    const edit = { itemId: '3-2', details: { taxRate: '' } }
    await group.calls.editItem({ sellerId: 7, picturesMaxBytes: 0, ifVersion: 0, edit })
    await group.calls.setLegalDetails({ sellerId: 7, legal: { ...legal, taxPpm: 0 } })
    await order.refund({ shipped: [book] })
    await order.refund({ postage: 100 })
    await order.refund({ amount: 300 })
    await order.refund({ shipped: [book, mug], postage: 400 })
    const issued = await order.receipt()
    expect(issued).toMatchObject({
      receipt: { total: 3_830, tax: 380, taxes: [at(7, 2_461, 161), at(19, 1_369, 219)] },
      creditNotes: [
        { total: 1_070, tax: 70, taxes: [at(7, 1_070, 70)] },
        { total: 100, tax: 10, taxes: [at(7, 64, 4), at(19, 36, 6)] },
        { total: 300, tax: 34, taxes: [at(7, 142, 9), at(19, 158, 25)] },
        { total: 2_360, tax: 266, taxes: [at(7, 1_185, 78), at(19, 1_175, 188)] },
      ],
    })
  })

  it("a partner's receipt arrives with its rates [M17]", async () => {
    const issued = await (await booksAndMug(await open())).receipt()
    expect(receiptAnswer.parse({ issued }).issued?.receipt).toEqual({
      ...issued?.receipt,
      adjustments: undefined,
    })
  })

  it('a printed receipt has the buyer, the time zone, and the tax by rate [M17]', async () => {
    const group = await open()
    const body = await bodyOf(group, (await booksAndMug(group)).own)
    expect(body.buyer).toEqual(ada)
    const lines = describeReceipt(body, 2).split('\n')
    expect(lines.map((line) => line.trim().replace(/ +/g, ' ')).filter(Boolean)).toEqual([
      'Receipt 7-000001',
      '2023-11-14 (UTC), for order 1',
      ...['Mugs Ltd', '1 Kiln Lane'],
      ...['Sold to', 'Ada Lovelace', '12 Pearl Street', 'Boulder', 'United States'],
      'ITEM UNITS PRICE AMOUNT TAX RATE',
      'Mug 1 11.90 USD 11.90 USD 19 %',
      'Book 2 10.70 USD 21.40 USD 7 %',
      'Shipping 5.00 USD',
      'Total 38.30 USD',
      'The total includes 3.80 USD of tax:',
      'TAX RATE NET TAX TOTAL',
      '7 % 23.00 USD 1.61 USD 24.61 USD',
      '19 % 11.50 USD 2.19 USD 13.69 USD',
    ])
  })

  it("an order at one rate has it as the issuer's, and none has tax without an issuer [M17]", async () => {
    const group = await open()
    const early = await group.sell({ others: [books] })
    await group.calls.setLegalDetails({ sellerId: 7, legal })
    const order = await group.sell({
      price: 2_140,
      quantity: 1,
      details: books.details,
      postage: 535,
    })
    expect([await early.receipt(), await order.receipt()]).toMatchObject([
      { issuer: null, receipt: { tax: 0, taxes: [] } },
      { issuer: { taxPpm: 70_000 }, receipt: { total: 2_675, tax: 175, taxes: [] } },
    ])
  })

  it('a receipt of 0.3.0 keeps its amounts when its item gets a rate [M17]', async () => {
    const group = await open({ stored: 14 })
    await group.client.query(`UPDATE state.items SET details = '{"taxRate": "5%"}'`)
    const then = oldAnswers(14).find(({ request }) => request.path === '/v1/orders/6/receipt')
    const now = await bodyOf(group, { orderId: 6, sellerId: 2 })
    expect(now).toMatchObject(then?.body as object)
    expect([now, ...now.creditNotes].map(({ taxes }) => taxes)).toMatchObject(
      [1_467, 334, 333].map((amount) => [{ taxPercent: 20, tax: { amount } }]),
    )
  })
}
