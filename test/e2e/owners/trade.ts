/** Honest marketplaces trade with each other, while some of them fail. */
import { describe, expect, it } from 'vitest'
import { Street } from '../../../lab/bench/marketplace/street.ts'
import type { BuyerClient, PurchaseBody } from '../../../buyer/api.ts'
import { isOpen } from '../../../common/purchase-states.ts'
import type { Overview } from '../../../integrations/consortium/views.ts'
import type { SaleBody } from '../../../seller/api.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import { decliningCard, lamp, usd } from '../../../operations/demo/people.ts'
import { readLedger } from '../payment-ledger.ts'
import { allPages } from '../../../common/pages.ts'
import { withUsualLimit } from '../patience.ts'
import { buyCart, newBuyer, png } from '../people.ts'
import { searchAll } from './search.ts'
import {
  heldPurchase,
  type Marketplace,
  type Three,
  totalOf,
  whileDown,
  whileMissed,
} from './three.ts'

export function tradeTests(three: () => Three): void {
  /** All who have bought something, by marketplace. */
  const buyers: { market: Marketplace; buyer: BuyerClient }[] = []

  async function buyerWith(market: Marketplace, items: readonly ItemBody[], units = 1) {
    const buyer = await newBuyer(market.report)
    for (const item of items) await buyer.addToCart((await market.find(item)).id, units)
    buyers.push({ market, buyer })
    return buyer
  }
  const paymentsOf = async (market: Marketplace, id: string) =>
    (await readLedger(market.report)).filter(({ reference }) => reference === id)
  const salesOf = async (market: Marketplace, { id }: ItemBody, seller: 0 | 1 = 0) =>
    (await market.sellers[seller].listSales()).items.filter(({ itemId }) => itemId === id)

  it('items travel by themselves, say who sells them, and are not passed on [U1]', async () => {
    const { sud, nord, est } = three()
    const item = await nord.offer({}, 1)
    const seller = nord.sellers[1]
    const copy = await sud.find(item)
    expect(copy).toMatchObject({ soldBy: 'nord', sellerId: 0, quantity: 5, price: lamp.price })
    await est.find(item)
    await seller.changePrice(item.id, usd(100))
    await seller.setPicture(item.id, png('far'))
    await until(async () => (await sud.visitor.getItem(copy.id)).picture !== undefined)
    const { picture, price } = await sud.visitor.getItem(copy.id)
    expect(price).toEqual(usd(100))
    // A server waits only a moment for the picture of a partner.
    await eventually(async () => {
      const bytes = await (await fetch(`${sud.report.buyers[0]}${picture}`)).arrayBuffer()
      expect(Buffer.from(bytes).toString('base64')).toBe(png('far'))
    })
    const found = (market: Marketplace) => searchAll(market.visitor, { keywords: [item.name] })
    expect(await found(est)).toHaveLength(1)
    await until(async () => (await sud.partner('est'))?.isReachable === true)
    expect(await sud.partner('est')).toMatchObject({ items: 0 })
    await seller.removeItems([item.id])
    await until(async () => (await found(sud)).length === 0, 'it has disappeared')
  })

  it('listings travel whole, and an edit changes the copy that carts have [U1, C14]', async () => {
    const { sud, nord } = three()
    const variant = (value: string) => ({ handle: 'shirt', options: [{ name: 'Size', value }] })
    const keywords = ['waterproof', 'gift for her']
    const details = { description: 'Linen\n\nCool', barcode: '42', keywords }
    const item = await nord.offer({ ...variant('S'), ...details })
    await nord.offer(variant('L'))
    const buyer = await buyerWith(sud, [item])
    const [{ itemId: copyId = '' } = {}] = (await buyer.cart()).lines
    const copy = () => sud.visitor.getItem(copyId)
    await until(async () => (await copy()).variants?.length === 2)
    expect(await copy()).toMatchObject({ description: details.description, keywords })
    expect(await copy()).not.toHaveProperty('barcode')
    await nord.sellers[0].editItem(item.id, { name: 'Tunic', category: 6 })
    // Whether or not the copy has followed by now.
    await expect(buyCart(buyer)).rejects.toMatchObject({ code: 'PRICE_CHANGED' })
    await until(async () => (await copy()).name === 'Tunic, S')
    expect(await copy()).toMatchObject({ category: 6, listing: { name: 'Tunic' } })
    await buyer.acceptPrices(await buyer.cart())
    expect((await buyCart(buyer)).lines).toMatchObject([{ name: 'Tunic, S', soldBy: 'nord' }])
  })

  it('one cart buys at three marketplaces and in four groups, with one charge [U4]', async () => {
    const { sud, nord, est } = three()
    const offers = [
      [sud, 1],
      [nord, 0],
      [nord, 1],
      [est, 0],
    ] as const
    const items = await Promise.all(offers.map(([market, seller]) => market.offer({}, seller)))
    const buyer = await buyerWith(sud, items, 2)
    await expect(buyCart(buyer, decliningCard)).rejects.toMatchObject({ status: 402 })
    const { id, lines } = await buyCart(buyer)
    expect(lines.map(({ soldBy }) => soldBy)).toEqual([undefined, 'nord', 'nord', 'est'])
    expect(await paymentsOf(sud, id)).toMatchObject([
      { status: 'APPROVED', amount: 8 * lamp.price.amount },
    ])
    for (const [place, [market, seller]] of offers.entries()) {
      const item = items[place] as ItemBody
      await eventually(async () => {
        expect(await salesOf(market, item, seller)).toMatchObject([{ quantity: 2 }])
        expect(await market.unitsOf(item)).toBe(3)
      })
    }
    expect((await buyer.giveFeedback(lines[1]?.itemId ?? '', 'up')).feedback.up).toBe(1)
    expect(await sud.visitor.sellerRating(0)).toMatchObject({ up: 0, itemsSold: 0 })
  })

  it('ten buyers at three marketplaces want the last two units [U3]', async () => {
    const { sud, nord, est } = three()
    const item = await nord.offer({ quantity: 2 })
    const markets = Array.from({ length: 10 }, (_, n) => [sud, est, nord][n % 3] as Marketplace)
    const crowd = await Promise.all(markets.map((market) => buyerWith(market, [item])))
    const ended = await Promise.all(crowd.map((buyer) => buyCart(buyer).catch((error) => error)))
    expect(ended.map(({ state, code }) => state ?? code).sort()).toEqual([
      ...Array(8).fill('OUT_OF_STOCK'),
      'completed',
      'completed',
    ])
    const payments = await Promise.all(
      ended.map((one, n) => paymentsOf(markets[n] as Marketplace, one.id ?? one.body.purchaseId)),
    )
    expect(payments.flat()).toHaveLength(2)
    await eventually(async () => expect(await salesOf(nord, item)).toHaveLength(2))
  })

  it('a partner holds no more than it may [U9]', async () => {
    const { sud, nord } = three()
    const buyer = await buyerWith(sud, [await nord.offer({ quantity: 600 })], 501)
    await expect(buyCart(buyer)).rejects.toMatchObject({
      code: 'PARTNER_UNAVAILABLE',
      detail: expect.stringContaining('limits how many'),
    })
  })

  it('a hold that is revoked while the buyer pays is refunded, and the other lines stay [U10]', async () => {
    const { sud, nord, est } = three()
    await until(async () => (await nord.partner('sud'))?.isReachable === true)
    const [freed, kept] = [await nord.offer(), await est.offer()]
    const buyer = await buyerWith(sud, [freed, kept])
    const { id, pay } = await heldPurchase(sud, buyer, () => buyCart(buyer))
    // A partner that was late just now counts as unreachable, and would be revoked without --force.
    await until(async () => (await nord.partner('sud'))?.isReachable === true)
    expect((await nord.partners('revoke', 'sud')).stderr).toContain('--force')
    const revoked = await nord.partners('revoke', 'sud', '--force')
    expect(revoked.stdout).toContain('1 unit is for sale again')
    expect(await nord.unitsOf(freed)).toBe(5)
    expect(await pay()).toMatchObject({ state: 'completed' })
    await until(async () => (await buyer.getPurchase(id)).refunds[0]?.state === 'completed')
    expect((await buyer.getPurchase(id)).refunds).toMatchObject([
      { total: lamp.price, reason: 'nord cannot deliver this.' },
    ])
    await eventually(async () => expect(await salesOf(est, kept)).toHaveLength(1))
  })

  describe('sud buys from nord', () => {
    it('a partner that is down before its hold sells nothing, and catches up later [U1, U2]', async () => {
      const { sud, nord } = three()
      const item = await nord.offer()
      const buyer = await buyerWith(sud, [item, await sud.offer()])
      const copy = await sud.find(item)
      const meanwhile = await whileMissed(nord, async () => {
        const refused = await withUsualLimit('hold', () => buyCart(buyer)).catch((error) => error)
        expect(refused).toMatchObject({ code: 'PARTNER_UNAVAILABLE' })
        expect(await paymentsOf(sud, refused.body.purchaseId)).toEqual([])
        await until(async () => (await buyer.getItem(copy.id)).unreachable === true)
        await expect(buyer.addToCart(copy.id, 1)).rejects.toMatchObject({
          code: 'PARTNER_UNAVAILABLE',
        })
        await eventually(async () => {
          expect((await buyer.cart()).problems).toMatchObject([{ code: 'UNREACHABLE' }])
        })
        await eventually(async () => {
          expect(await three().run('consortium')).toMatchObject({
            status: 1,
            stdout: expect.stringMatching(/nord +no /),
          })
        })
        return await nord.offer()
      })
      await sud.find(meanwhile)
      expect((await buyCart(buyer)).state).toBe('completed')
    })

    it('a partner that is down after its hold holds nobody up, and learns of the sale [U5]', async () => {
      const { sud, nord } = three()
      const item = await nord.offer()
      const buyer = await buyerWith(sud, [item])
      const { pay } = await heldPurchase(sud, buyer, () => buyCart(buyer))
      await whileDown(nord, async () => {
        expect(await pay()).toMatchObject({ state: 'completed' })
        expect(await buyer.cart()).toMatchObject({ lines: [], purchaseId: null })
        expect(await salesOf(nord, item)).toEqual([])
        expect(await nord.partner('sud')).toMatchObject({ unitsHeld: 1 })
      })
      await eventually(async () => expect(await salesOf(nord, item)).toHaveLength(1))
    })

    it('revoking a partner that is gone withdraws its items, and names who has paid for them [U10]', async () => {
      const { sud, nord } = three()
      const item = await nord.offer()
      const buyer = await buyerWith(sud, [item])
      const { id, pay } = await heldPurchase(sud, buyer, () => buyCart(buyer))
      await whileMissed(nord, async () => {
        await pay()
        await until(
          async () => (await sud.partner('nord'))?.isReachable === false,
          'it is missed',
          seldom,
        )
        expect((await sud.partners('revoke', 'nord')).stdout).toContain(id)
        expect((await sud.visitor.search({ keywords: [item.name] })).items).toEqual([])
      })
      await sud.find(item)
      await eventually(async () => expect(await salesOf(nord, item)).toHaveLength(1))
    })
  })

  describe('est buys from sud', () => {
    it('the marketplace of the buyer dies while it charges: the owner agrees with the payment [U5]', async () => {
      const { sud, est } = three()
      const item = await sud.offer()
      const buyer = await buyerWith(est, [item])
      const { id, pay } = await heldPurchase(est, buyer, () => buyCart(buyer))
      await whileDown(est, async () => void pay())
      await until(async () => !isOpen((await buyer.getPurchase(id)).state), 'it has ended', seldom)
      await until(async () => (await sud.partner('est'))?.unitsHeld === 0, 'it is settled', seldom)
      const paid = (await paymentsOf(est, id)).filter(({ status }) => status === 'APPROVED').length
      expect([(await salesOf(sud, item)).length, await sud.unitsOf(item)]).toEqual([paid, 5 - paid])
    })

    it('what no store of the owner delivers is refunded [U10]', async () => {
      const { sud, est } = three()
      const item = await sud.offer()
      const [seller] = sud.sellers
      const street = new Street(seller, sud.report.sellers)
      try {
        const store = await street.open({})
        await seller.setStock(store.id, { itemId: item.id, online: 5 })
        await store.link.catchUp()
        const buyer = await buyerWith(est, [item], 2)
        const { id } = await buyCart(buyer)
        await until(async () => (await seller.listStoreOrders()).items.length > 0)
        await seller.endOrder((await seller.listStoreOrders()).items[0]?.id ?? 0, 'cancelled', {
          restock: true,
        })
        await until(async () => (await buyer.getPurchase(id)).refunds[0]?.state === 'completed')
        expect(await paymentsOf(est, id)).toMatchObject([{ refunded: 2 * lamp.price.amount }])
      } finally {
        street.close()
      }
    })
  })

  it('the statements of both sides agree with each other, with the payments and the sales [U11]', async () => {
    const { sud, nord, est } = three()
    const all = [sud, nord, est]
    for (const market of all) {
      const own = buyers.filter((one) => one.market === market)
      const lists = await Promise.all(own.map(({ buyer }) => buyer.listPurchases()))
      const bought = lists
        .flatMap(({ items }) => items)
        .filter(({ state }) => state === 'completed')
      const ledger = (await readLedger(market.report)).filter(({ status }) => status === 'APPROVED')
      expect(sumOf(ledger.map(({ amount, refunded = 0 }) => amount - refunded))).toBe(
        keptFor(bought),
      )
      for (const owner of all.filter((other) => other !== market)) {
        const months = await market.statements(owner.name)
        for (const { ours, theirs, differences } of months)
          expect([theirs, differences]).toEqual([ours, []])
        expect(totalOf(months, 'buying', 'amount')).toBe(keptFor(bought, owner.name))
        expect(totalOf(months, 'buying', 'units')).toBe(await unitsSoldTo(owner, market.name))
        const { month, partners } = await market.json<Overview>()
        const current = months.filter((one) => one.month === month)
        expect(partners.find(({ name }) => name === owner.name)).toMatchObject({
          weOwe: totalOf(current, 'buying', 'amount'),
          theyOwe: totalOf(current, 'selling', 'amount'),
          unitsHeld: 0,
        })
      }
    }
    await eventually(async () => {
      expect(await three().run('consortium', 'statement', 'nord')).toMatchObject({
        status: 0,
        stdout: expect.stringContaining('Both lists agree'),
      })
    })
  })
}

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, one) => sum + one, 0)

/** What buyers have paid and not got back, for the items of one partner or for all. */
function keptFor(purchases: readonly PurchaseBody[], partner?: string): number {
  const lines = purchases
    .flatMap((one) => one.lines)
    .filter(({ soldBy }) => !partner || soldBy === partner)
  return sumOf(lines.map(({ quantity, refunded, price }) => (quantity - refunded) * price.amount))
}

async function unitsSoldTo(owner: Marketplace, partner: string): Promise<number> {
  const lists = await Promise.all(
    owner.sellers.map(async (seller) =>
      allPages<SaleBody>(await seller.listSales(), seller.nextPage),
    ),
  )
  const sales = lists.flat().filter(({ purchaseId }) => purchaseId.startsWith(`${partner}/`))
  return sumOf(sales.map(({ quantity, returned = 0 }) => quantity - returned))
}
