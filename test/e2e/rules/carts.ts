/** Rules of the cart (docs/reference/rules.md), through the servers of a cluster. */
import { expect, it } from 'vitest'
import type { BuyerClient } from '../../../buyer/api.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, lamp, usd } from '../../../operations/demo/people.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../people.ts'
import { buyerAgain, codeOf, putUp } from './asking.ts'

const linesOf = async (buyer: BuyerClient) =>
  (await buyer.cart()).lines.map(({ itemId, quantity }) => [itemId, quantity])

export function cartRules(cluster: () => TestCluster): void {
  const report = () => cluster().report

  it('adding more units keeps the first price, checks their sum, and reserves nothing [C1, C2, C3]', async () => {
    const seller = await newSeller(report())
    const [one, two] = [await newBuyer(report()), await newBuyer(report())]
    const { id } = await putUp(seller, { quantity: 5 })
    await one.addToCart(id, 2)
    await seller.changePrice(id, usd(1))
    const { lines } = await one.addToCart(id, 3)
    expect(lines).toEqual([expect.objectContaining({ quantity: 5, price: lamp.price })])
    expect(await codeOf(one.addToCart(id, 1))).toBe('OUT_OF_STOCK')
    expect(await linesOf(one)).toEqual([[id, 5]])
    expect((await one.getItem(id)).quantity).toBe(5)
    await two.addToCart(id, 5)
    await buyCart(two)
    expect(await codeOf(one.addToCart(id, 1))).toBe('OUT_OF_STOCK')
  })

  it('units and lines can be taken out, but no more than there are [C4]', async () => {
    const seller = await newSeller(report())
    const buyer = await newBuyer(report())
    const [a, b] = [await putUp(seller), await putUp(seller)]
    await buyer.addToCart(a.id, 3)
    await buyer.addToCart(b.id, 2)
    await buyer.removeFromCart(a.id, 1)
    expect(await linesOf(buyer)).toEqual([
      [a.id, 2],
      [b.id, 2],
    ])
    expect(await codeOf(buyer.removeFromCart(a.id, 3))).toBe('NOT_IN_CART')
    await buyer.removeFromCart(a.id)
    expect(await codeOf(buyer.removeFromCart(a.id))).toBe('NOT_IN_CART')
    await buyer.removeFromCart(b.id, 2)
    expect(await linesOf(buyer)).toEqual([])
  })

  it('logout clears what was not saved; a login begins with the saved copy [C5, C6, C7, C9]', async () => {
    const seller = await newSeller(report())
    const username = uniqueName('b')
    const first = await newBuyer(report(), username)
    const [a, b] = [await putUp(seller), await putUp(seller)]
    await first.addToCart(a.id, 2)
    expect((await first.cart()).saved).toBe(false)
    expect((await first.saveCart()).saved).toBe(true)
    await first.addToCart(b.id, 1)
    expect((await first.cart()).saved).toBe(false)
    const second = await buyerAgain(report(), username)
    expect(await linesOf(second)).toEqual([[a.id, 2]])
    await second.clearCart()
    expect(await linesOf(second)).toEqual([])
    expect(await linesOf(first)).toEqual([
      [a.id, 2],
      [b.id, 1],
    ])
    await first.logout()
    const third = await buyerAgain(report(), username)
    expect(await linesOf(third)).toEqual([[a.id, 2]])
    await third.addToCart(b.id, 3)
    await third.removeFromCart(a.id)
    await third.saveCart()
    expect(await linesOf(await buyerAgain(report(), username))).toEqual([[b.id, 3]])
    await second.saveCart()
    expect(await linesOf(await buyerAgain(report(), username))).toEqual([])
  })

  it('a purchase removes what was bought from its cart and the saved copy only [C8]', async () => {
    const seller = await newSeller(report())
    const username = uniqueName('b')
    const buyer = await newBuyer(report(), username)
    const [a, b] = [await putUp(seller), await putUp(seller)]
    await buyer.addToCart(a.id, 3)
    await buyer.addToCart(b.id, 1)
    await buyer.saveCart()
    const other = await buyerAgain(report(), username)
    await buyer.removeFromCart(a.id, 1)
    await buyer.removeFromCart(b.id)
    await buyCart(buyer)
    expect(await linesOf(buyer)).toEqual([])
    expect(await linesOf(await buyerAgain(report(), username))).toEqual([
      [a.id, 1],
      [b.id, 1],
    ])
    expect(await linesOf(other)).toEqual([
      [a.id, 3],
      [b.id, 1],
    ])
  })

  it('a copy of a saved cart that was bought is paid again only on purpose [P19]', async () => {
    const { id } = await putUp(await newSeller(report()))
    const username = uniqueName('b')
    const first = await newBuyer(report(), username)
    await first.addToCart(id, 1)
    await first.saveCart()
    const both = [first, await buyerAgain(report(), username)]
    const outcomes = await Promise.allSettled(both.map((buyer) => buyCart(buyer)))
    expect(outcomes.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
    const late = both[outcomes.findIndex(({ status }) => status === 'rejected')] as BuyerClient
    const purchaseId = (await late.listPurchases()).items[0]?.id ?? ''
    const seen = await late.cart()
    expect(seen.otherPurchases).toEqual([{ purchaseId, completed: true, itemIds: [id] }])
    expect(await codeOf(late.buy(seen, goodCard))).toBe('ALREADY_BOUGHT')
    await late.buy(seen, goodCard, { inAdditionTo: [purchaseId] })
    expect((await late.me()).itemsPurchased).toBe(2)
  })

  it('merging keeps what other sessions have added and removed [C15]', async () => {
    const seller = await newSeller(report())
    const [a, b, c] = [await putUp(seller), await putUp(seller), await putUp(seller)]
    const username = uniqueName('b')
    const phone = await newBuyer(report(), username)
    await phone.addToCart(a.id, 1)
    await phone.mergeCart()
    const laptop = await buyerAgain(report(), username)
    await phone.removeFromCart(a.id)
    await phone.addToCart(b.id, 1)
    await phone.mergeCart()
    await laptop.addToCart(c.id, 2)
    expect((await laptop.mergeCart()).saved).toBe(true)
    expect(await linesOf(await buyerAgain(report(), username))).toEqual([
      [b.id, 1],
      [c.id, 2],
    ])
  })

  it('the cart shows what has changed, and current prices can be accepted [C10, C11]', async () => {
    const seller = await newSeller(report())
    const buyer = await newBuyer(report())
    const items = await Promise.all(Array.from({ length: 5 }, () => putUp(seller)))
    const [gone, few, dearer, cheaper, same] = items.map(({ id }) => id) as [
      string,
      string,
      string,
      string,
      string,
    ]
    for (const id of [gone, few, dearer, cheaper, same]) await buyer.addToCart(id, 3)
    await seller.changeUnits(gone, -5)
    await seller.changeUnits(few, -3)
    await seller.changePrice(dearer, usd(5_000))
    await seller.changePrice(cheaper, usd(4_000))
    const seen = await buyer.cart()
    expect(seen.problems.map(({ itemId, code }) => [itemId, code])).toEqual([
      [gone, 'SOLD_OUT'],
      [few, 'TOO_FEW'],
      [dearer, 'PRICE_ROSE'],
      [cheaper, 'PRICE_FELL'],
    ])
    const accepted = await buyer.acceptPrices(seen)
    expect(accepted.problems.map(({ code }) => code)).toEqual(['SOLD_OUT', 'TOO_FEW'])
    expect(accepted.total).toEqual(usd(3 * (3 * lamp.price.amount + 5_000 + 4_000)))
  })

  it('a price that the buyer has not seen is not accepted [C13]', async () => {
    const seller = await newSeller(report())
    const buyer = await newBuyer(report())
    const { id } = await putUp(seller, { price: usd(2_000) })
    await buyer.addToCart(id, 1)
    await seller.changePrice(id, usd(2_100))
    const seen = await buyer.cart()
    await seller.changePrice(id, usd(999_900))
    expect(await codeOf(buyer.acceptPrices(seen))).toBe('CART_CHANGED')
    expect((await buyer.cart()).total).toEqual(usd(2_000))
    expect(await codeOf(buyCart(buyer))).toBe('PRICE_CHANGED')
    await seller.changePrice(id, usd(2_100))
    const accepted = await buyer.acceptPrices(seen)
    expect((await buyer.buy(accepted, goodCard)).total).toEqual(usd(2_100))
  })

  it('holds a hundred different items, and no total above 10^12 [C12, M3]', async () => {
    const seller = await newSeller(report())
    const buyer = await newBuyer(report())
    const ids = await Promise.all(Array.from({ length: 101 }, async () => (await putUp(seller)).id))
    await Promise.all(ids.slice(0, 100).map((id) => buyer.addToCart(id, 1)))
    expect(await codeOf(buyer.addToCart(ids[100] ?? '', 1))).toBe('QUANTITY_LIMIT')
    expect((await buyer.addToCart(ids[0] ?? '', 1)).lines).toHaveLength(100)
    const yacht = await putUp(seller, { price: usd(10 ** 12), quantity: 2 })
    await buyer.clearCart()
    expect((await buyer.addToCart(yacht.id, 1)).total).toEqual(usd(10 ** 12))
    expect(await codeOf(buyer.addToCart(yacht.id, 1))).toBe('QUANTITY_LIMIT')
    expect(await codeOf(buyer.addToCart(ids[0] ?? '', 1))).toBe('QUANTITY_LIMIT')
  })
}
