/** Rules of purchases and feedback (docs/reference/rules.md), through the servers of a cluster. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { dumpThroughSql } from '../dump.ts'
import { goodCard, lamp, usd } from '../../../operations/demo/people.ts'
import { readLedger } from '../payment-ledger.ts'
import { buyCart, newBuyer, newSeller } from '../people.ts'
import { ask, codeOf, putUp } from './asking.ts'

export function purchaseRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  const statusOf = async (reference: string): Promise<string | undefined> =>
    (await readLedger(report())).find((entry) => entry.reference === reference)?.status

  it('all lines are bought or none, and nothing is charged if units are missing [P1, P9, P10]', async () => {
    const seller = await newSeller(report())
    const [buyer, faster] = [await newBuyer(report()), await newBuyer(report())]
    expect(await codeOf(buyCart(buyer))).toBe('CART_EMPTY')
    const [a, b] = [await putUp(seller), await putUp(seller, { quantity: 1 })]
    await buyer.addToCart(a.id, 2)
    await buyer.addToCart(b.id, 1)
    await faster.addToCart(b.id, 1)
    await buyCart(faster)
    expect(await codeOf(buyCart(buyer))).toBe('OUT_OF_STOCK')
    expect((await buyer.getItem(a.id)).quantity).toBe(5)
    const [failed] = (await buyer.listPurchases()).items
    expect(failed).toMatchObject({ state: 'failed', failure: { code: 'OUT_OF_STOCK' } })
    expect(await statusOf(failed?.id ?? '')).toBeUndefined()
    await buyer.removeFromCart(b.id)
    await buyCart(buyer)
    expect((await buyer.getItem(a.id)).quantity).toBe(3)
  })

  it('a purchase is refused if a price has risen; a price that has fallen is charged [P6, P7]', async () => {
    const seller = await newSeller(report())
    const buyer = await newBuyer(report())
    const item = await putUp(seller)
    await buyer.addToCart(item.id, 1)
    await seller.changePrice(item.id, usd(5_000))
    expect(await codeOf(buyCart(buyer))).toBe('PRICE_CHANGED')
    await buyer.acceptPrices(await buyer.cart())
    await seller.changePrice(item.id, usd(3_000))
    expect((await buyCart(buyer)).total).toEqual(usd(3_000))
  })

  it('a cart that another window has changed is not bought until the buyer has seen it [P16]', async () => {
    const seller = await newSeller(report())
    const buyer = await newBuyer(report())
    const otherWindow = createBuyerClient({ servers: report().buyers, token: buyer.token })
    const [cheap, dear] = [
      await putUp(seller, { price: usd(2_500) }),
      await putUp(seller, { price: usd(100_000) }),
    ]
    const seen = await buyer.addToCart(cheap.id, 1)
    await otherWindow.addToCart(dear.id, 1)
    expect(await codeOf(buyer.buy(seen, goodCard))).toBe('CART_CHANGED')
    expect((await buyer.listPurchases()).items).toEqual([])
    await otherWindow.removeFromCart(dear.id)
    // It is as the buyer saw it. That the price has fallen since does not matter.
    await seller.changePrice(cheap.id, usd(2_400))
    expect((await buyer.buy(seen, goodCard)).total).toEqual(usd(2_400))
  })

  it('cards are understood as people and browsers write them, whoever holds them [P17, Y9]', async () => {
    const seller = await newSeller(report())
    const buyer = await newBuyer(report())
    const item = await putUp(seller, { quantity: 100 })
    const cards = [
      ...['<![CDATA[Ada]]>', '<![CDATA[a]]> & ]]>', '&#65; &lt;Ada', 'O\'Neil "Ada"', 'Łukasz 李'],
      ...['Ada  Lovelace', '<?xml version="1.0"?>'],
    ].map((name): object => ({ name }))
    for (const expiration of ['12 / 39', '12/2039', '1/39', '12-39', '12.39', '2039-12', '1239']) {
      cards.push({ expiration })
    }
    cards.push({ number: '4242\u00a04242\u202f4242 4242' }, { securityCode: ' 1 23' })
    const [server = ''] = report().buyers
    const buy = (card: object) =>
      ask(server, buyer.token, { method: 'post', path: '/v1/purchases', body: { card } })
    for (const written of cards) {
      await buyer.addToCart(item.id, 1)
      const { status, body } = await buy({ ...goodCard, ...written })
      expect([written, status, status === 201 ? undefined : body]).toEqual([
        written,
        201,
        undefined,
      ])
    }
    for (const expiration of ['139', '13/39', '12/1939', '39/12']) {
      const refused = await buy({ ...goodCard, expiration })
      expect(refused).toMatchObject({ status: 400, code: 'INVALID_ARGUMENT' })
      expect((refused.body as { detail: string }).detail).toContain('MM/YY')
    }
  })

  it('is declined with the reason, and changes nothing else [P8, Y2]', async () => {
    const seller = await newSeller(report())
    const buyer = await newBuyer(report())
    const item = await putUp(seller)
    await buyer.addToCart(item.id, 5)
    const [server = ''] = report().buyers
    const reasons = [
      ['4000000000000002', /declined/i],
      ['4000000000009995', /funds/i],
      ['4000000000000069', /expired/i],
      ['4000000000000127', /code/i],
      ['4000000000000119', /process/i],
    ] as const
    for (const [number, reason] of reasons) {
      const body = { card: { ...goodCard, number } }
      const answer = await ask(server, buyer.token, { method: 'post', path: '/v1/purchases', body })
      expect(answer).toMatchObject({ status: 402, code: 'PAYMENT_DECLINED' })
      expect((answer.body as { detail: string }).detail).toMatch(reason)
      expect(await statusOf((answer.body as { purchaseId: string }).purchaseId)).toBe('DECLINED')
      expect((await buyer.getItem(item.id)).quantity).toBe(5)
      expect((await buyer.cart()).lines).toHaveLength(1)
    }
    expect(await buyCart(buyer)).toMatchObject({ state: 'completed' })
  })

  it('is completed with the other test cards, even if the answer is slow or lost [Y2]', async () => {
    const item = await putUp(await newSeller(report()))
    const outcomeWith = async (number: string) => {
      const buyer = await newBuyer(report())
      await buyer.addToCart(item.id, 1)
      const { id, state } = await buyCart(buyer, { ...goodCard, number })
      return [state, await statusOf(id)]
    }
    const numbers = ['5555555555554444', '4000000000001000', '4000000000002008']
    expect(await Promise.all(numbers.map(outcomeWith))).toEqual(
      Array(3).fill(['completed', 'APPROVED']),
    )
  })

  it('shows what was paid, when, and four digits of the card; the number is not stored [P14, P15]', async () => {
    const seller = await newSeller(report())
    const buyer = await newBuyer(report())
    const [a, b] = [await putUp(seller), await putUp(seller, { price: usd(7) })]
    await buyer.addToCart(a.id, 2)
    await buyer.addToCart(b.id, 3)
    // A valid number that no other test uses.
    const card = { ...goodCard, number: '5105105105105100', securityCode: '9071' }
    const { id } = await buyCart(buyer, card)
    const purchase = await buyer.getPurchase(id)
    expect(purchase).toMatchObject({
      state: 'completed',
      total: usd(2 * lamp.price.amount + 21),
      card: { last4: '5100' },
      lines: [
        { itemId: a.id, quantity: 2, price: lamp.price, sellerId: a.sellerId },
        { itemId: b.id, quantity: 3, price: usd(7), sellerId: b.sellerId },
      ],
    })
    const steps = purchase.transitions
    expect(steps.map(({ state }) => state)).toEqual(['pending', 'reserved', 'paid', 'completed'])
    expect([...steps].sort((x, y) => x.at.localeCompare(y.at))).toEqual(steps)
    expect((await buyer.me()).itemsPurchased).toBe(5)
    expect((await seller.rating()).itemsSold).toBe(5)
    await buyer.addToCart(b.id, 1)
    const later = await buyCart(buyer)
    const listed = (await buyer.listPurchases()).items.filter(({ state }) => state === 'completed')
    expect(listed.map((one) => one.id)).toEqual([later.id, id])
    for (const text of await everythingStored(cluster())) {
      expect(text.includes(card.number)).toBe(false)
    }
  })

  it('only buyers of an item vote, once, for it and its seller [F1, F2, F3]', async () => {
    const seller = await newSeller(report())
    const buyer = await newBuyer(report())
    const [item, other] = [await putUp(seller), await putUp(seller)]
    expect(await codeOf(buyer.giveFeedback(item.id, 'up'))).toBe('NOT_PURCHASED')
    for (const { id } of [item, other]) await buyer.addToCart(id, 1)
    await buyCart(buyer)
    expect((await buyer.giveFeedback(item.id, 'up')).feedback).toEqual({ up: 1, down: 0 })
    for (const vote of ['up', 'down'] as const) {
      expect(await codeOf(buyer.giveFeedback(item.id, vote))).toBe('ALREADY_VOTED')
    }
    await buyer.giveFeedback(other.id, 'down')
    expect((await buyer.getItem(item.id)).feedback).toEqual({ up: 1, down: 0 })
    expect((await buyer.getItem(other.id)).feedback).toEqual({ up: 0, down: 1 })
    expect(await buyer.sellerRating(item.sellerId)).toMatchObject({ up: 1, down: 1, itemsSold: 2 })
    expect((await seller.getItem(item.id)).item.feedback).toEqual({ up: 1, down: 0 })
  })
}

/** All rows of one replica of each group, all logs, and the ledger. */
async function everythingStored(cluster: TestCluster): Promise<string[]> {
  const { dataDir } = cluster.report
  const rows = await Promise.all(
    ['customers-0', 'products-0'].map((replica) => dumpThroughSql(dataDir, replica)),
  )
  const files = readdirSync(dataDir, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && /\.(log|jsonl|json)$/.test(entry.name))
    .map((entry) => readFileSync(join(entry.parentPath, entry.name), 'utf8'))
  expect(files.length).toBeGreaterThan(1)
  expect(rows.every((text) => text.length > 0)).toBe(true)
  return [...rows, ...files]
}
