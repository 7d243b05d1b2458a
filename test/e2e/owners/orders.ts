/** Orders cross the consortium, over REST: postage, addresses, shipments and refunds. */
import { describe, expect, it } from 'vitest'
import { Street } from '../../../lab/bench/marketplace/street.ts'
import type { BuyerClient } from '../../../buyer/api.ts'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { eventually, until } from '../../../platform/until.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { createApiClient } from '../../../roles/api/http-client.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import type { SellerClient } from '../../../seller/api.ts'
import { command } from '../commands.ts'
import { waitInOutbox } from '../mail/mailbox.ts'
import { confirm } from '../mail/people.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../people.ts'
import { type Three, totalOf } from './three.ts'

const address = { name: '山田 花子', line1: '7 Hidden Lane', city: 'Boulder', country: 'US' }
const email = 'hanako@buyers.example'
const { amount: price } = lamp.price

export function orderTests(three: () => Three): void {
  /** A new seller of nord, with one item. */
  async function offer(first: number) {
    const { sud, nord } = three()
    const seller = await newSeller(nord.report)
    const terms = (amount: number) =>
      seller.setShipping({ zones: [{ countries: ['US'], first: usd(amount), further: usd(100) }] })
    await terms(first)
    const { item } = await seller.createItem({ ...lamp, name: uniqueName('x').slice(2) })
    return { seller, item, terms, copy: await sud.find(item) }
  }

  async function buyerWith(...copies: readonly ItemBody[]): Promise<BuyerClient> {
    const buyer = await newBuyer(three().sud.report)
    for (const { id } of copies) await buyer.addToCart(id, 3)
    await sendHome(buyer)
    return buyer
  }

  /** A cart waits only briefly for the postage of a partner, so all that needs it is repeated. */
  const sendHome = (buyer: BuyerClient) =>
    eventually(async () => expect((await buyer.setDelivery({ address })).problems).toEqual([]))

  const inOutbox = (to: string, subject: string) => waitInOutbox(three().sud, to, subject)

  const latestOf = async (person: SellerClient | BuyerClient): Promise<OrderBody> =>
    (await person.listOrders()).items[0] as OrderBody
  const shows = (person: SellerClient | BuyerClient, wanted: object) =>
    eventually(async () => expect(await latestOf(person)).toMatchObject(wanted))

  describe.concurrent('sud buys from nord', () => {
    it('a cart shows the postage of each seller of a partner, and never pays more [U13, Z1]', async () => {
      const [one, other] = await Promise.all([offer(500), offer(900)])
      const buyer = await buyerWith(one.copy, other.copy)
      await confirm(buyer, email, inOutbox)
      const shown = {
        sellers: [
          { soldBy: 'nord', itemIds: [one.copy.id], postage: usd(700) },
          { soldBy: 'nord', itemIds: [other.copy.id], postage: usd(1_100) },
        ],
        total: usd(6 * price + 1_800),
        problems: [],
      }
      await eventually(async () => expect(await buyer.cart()).toMatchObject(shown))
      await eventually(async () => {
        const { problems } = await buyer.setDelivery({ address: { ...address, country: 'FR' } })
        expect(problems).toMatchObject([{ code: 'UNDELIVERABLE' }, { code: 'UNDELIVERABLE' }])
      })
      await expect(buyCart(buyer)).rejects.toMatchObject({ code: 'UNDELIVERABLE' })
      await sendHome(buyer)
      await one.terms(501)
      await expect(buyCart(buyer)).rejects.toMatchObject({ code: 'PRICE_CHANGED' })
      await eventually(async () => {
        expect((await buyer.acceptPrices(await buyer.cart())).problems).toEqual([])
      })
      expect((await buyCart(buyer)).total).toEqual(usd(6 * price + 1_801))
      await shows(other.seller, { postage: usd(1_100), boughtAt: 'sud' })
      expect((await inOutbox(email, 'Order confirmed')).text).toMatch(
        /Sold by nord \(orders \d+, \d+\)\n(- 3 × .*: 134.70 USD\n){2}- Shipping: 18.01 USD\n\nTotal: 287.41 USD/,
      )
    })

    it('the seller gets the address, and the buyer follows the order to its return [U14, U15, M9, M17]', async () => {
      const { sud, nord } = three()
      const { seller, item, copy } = await offer(500)
      await seller.setLegalDetails({ name: 'Lamps Ltd', addressLines: ['Oslo'], taxPercent: 25 })
      await seller.editItem(item.id, { taxRate: '12' })
      const buyer = await buyerWith(copy)
      const { id: purchaseId } = await buyCart(buyer)
      await shows(seller, { address, state: 'open' })
      const [order, { id }] = [await latestOf(seller), await latestOf(buyer)]
      const parcel = { carrier: 'USPS', trackingNumber: '0042' }
      await seller.shipOrder(order.id, { ...parcel, lines: [{ itemId: item.id, quantity: 2 }] })
      await shows(buyer, { shipments: [{ ...parcel, lines: [{ itemId: copy.id, quantity: 2 }] }] })
      expect((await buyer.cancelOrder(id)).cancellation).toMatchObject({ state: 'requested' })
      await buyer.requestReturn(id, {
        reason: 'Too dim.',
        lines: [{ itemId: copy.id, quantity: 1 }],
      })
      await shows(seller, { state: 'shipped', address: null, returns: [{ reason: 'Too dim.' }] })
      const instructions = 'Send it to Mill Lane.'
      const accepted = { state: 'accepted', answer: instructions } as const
      await seller.decideReturn({ orderId: order.id, number: 1 }, accepted)
      await shows(buyer, { returns: [{ stage: 'accepted', instructions }] })
      await seller.decideReturn({ orderId: order.id, number: 1 }, { state: 'refunded' })
      const returns = [{ state: 'refunded', instructions }] as const
      await shows(buyer, { address, refunded: usd(2 * price), returns })
      expect(await nord.unitsOf(item)).toBe(3)
      expect(await seller.rating()).toMatchObject({ itemsSold: 1 })
      const {
        orderId: _,
        purchaseId: __,
        sellerName: ___,
        ...issued
      } = await seller.receipt(order.id)
      expect(issued).not.toHaveProperty('buyer')
      expect(issued).toMatchObject({
        taxes: [{ taxPercent: 12 }],
        total: usd(3 * price + 700),
        creditNotes: [{ total: usd(price) }, { total: usd(price) }],
      })
      await eventually(async () => {
        expect(await buyer.receipt(id)).toEqual({
          orderId: id,
          purchaseId,
          sellerName: 'nord',
          soldBy: 'nord',
          buyer: address,
          ...issued,
        })
      })
      const api = createApiClient({ servers: [buyer.server], token: buyer.token })
      const later = await api.get(`/v1/orders/${id}/receipt`, { skipNotes: 1 }).finally(api.close)
      expect(later).toMatchObject({ creditNotes: issued.creditNotes.slice(1) })
      expect(await seller.balance()).toMatchObject({ pending: usd(price + 700) })
      const kept = [
        await sud.json('evidence', 'nord', purchaseId),
        await nord.json('evidence', 'sud', purchaseId),
      ]
      for (const evidence of kept.map((one) => JSON.stringify(one))) {
        expect(evidence).toContain('postage')
        expect(evidence).not.toContain(address.line1)
      }
    })

    it('the seller refunds a sale to the buyer of a partner [U16]', async () => {
      const { seller, copy } = await offer(500)
      const buyer = await buyerWith(copy)
      await buyCart(buyer)
      await shows(seller, { state: 'open' })
      const saleId = (await seller.listSales()).items[0]?.id ?? ''
      const { id } = await seller.refund(saleId, { quantity: 3, restock: true })
      await expect(seller.refund(saleId, { quantity: 1 })).rejects.toMatchObject({
        code: 'NOT_REFUNDABLE',
      })
      await until(async () => (await seller.getRefund(id)).state === 'completed')
      await expect(three().nord.sellers[0].getRefund(id)).rejects.toMatchObject({ status: 404 })
      await shows(buyer, { state: 'cancelled', refunded: usd(3 * price + 700) })
    })

    it("a refund at the buyer's marketplace takes the order away from the owner's till [U16]", async () => {
      const { sud, nord } = three()
      const { seller, item, copy } = await offer(500)
      const street = new Street(seller, nord.report.sellers)
      try {
        const store = await street.open({})
        await seller.setStock(store.id, { itemId: item.id, online: 5 })
        await store.link.catchUp()
        const buyer = await buyerWith(copy)
        const { id } = await buyCart(buyer)
        await shows(buyer, { parts: [{ storeId: null, storeName: expect.any(String) }] })
        expect(await command(sud, 'refund', id)).toMatchObject({ status: 0 })
        await shows(seller, { state: 'cancelled', parts: [], refunded: usd(3 * price + 700) })
        expect((await seller.listSales()).items).toMatchObject([{ refunded: 3, returned: 3 }])
      } finally {
        street.close()
      }
    })
  })

  it('both statements have the postage, and nothing of what is refunded [U11, U13]', async () => {
    await eventually(async () => {
      const months = await three().sud.statements('nord')
      for (const { ours, theirs, differences } of months)
        expect([theirs, differences]).toEqual([ours, []])
      expect(totalOf(months, 'buying', 'postage')).toBe(1_801 + 700)
      const { month = '' } = months.find(({ ours }) => ours.buying.postage) ?? {}
      const { stdout } = await three().nord.partners('statement', 'sud', '--month', month)
      expect(stdout).toContain('Our list includes postage')
    })
  })
}
