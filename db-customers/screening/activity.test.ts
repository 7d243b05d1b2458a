import { expect, test } from 'vitest'
import { openPurchase, World } from '../world.fixture.ts'
import type { PurchaseRow } from '../purchases/tables.ts'
import { factsOf } from './activity.ts'

async function shop() {
  const world = new World()
  let count = 0
  return {
    world,
    /** By a new buyer. Resolves with the facts that the purchase was opened with. */
    async attempt(cardTag: string, failureCode = 'PURCHASE_ABANDONED', units = 1) {
      count += 1
      const [token, id] = [`t${count}`, `p${count}`]
      await world.shopper(token)
      await world.put(token, '1-1', units)
      const opening = openPurchase(token, id, { cardTag, address: '192.0.2.1' })
      const facts = factsOf((await world.must(opening)) as PurchaseRow)
      await world.step(id, 'releasing', { failureCode })
      return facts
    },
  }
}

test('a purchase sees itself, and the cards and declines of its address', async () => {
  const { attempt } = await shop()
  for (const card of ['a', 'a', 'b']) await attempt(card, 'PAYMENT_DECLINED')
  await attempt('c')
  expect(await attempt('a')).toMatchObject({
    ofAccount: { purchases: 1, declines: 0, declinedCards: 0, cardTotals: [500] },
    ofAddress: { purchases: 5, declines: 3, declinedCards: 2, cardTotals: [500, 500, 500] },
  })
})

test('what is older than an hour does not count', async () => {
  const { world, attempt } = await shop()
  await attempt('a', 'PAYMENT_DECLINED')
  world.pass(54 * 60)
  expect((await attempt('b'))?.ofAddress).toMatchObject({ purchases: 2, declinedCards: 1 })
  world.pass(6 * 60)
  expect((await attempt('c'))?.ofAddress).toMatchObject({
    purchases: 2,
    declines: 0,
    declinedCards: 0,
  })
})

test('a large purchase with a card does not hide a small one with it [G7]', async () => {
  const { attempt } = await shop()
  await attempt('a')
  await attempt('a', 'OUT_OF_STOCK', 3)
  expect((await attempt('b', 'OUT_OF_STOCK', 2))?.ofAddress?.cardTotals).toEqual([500, 1_000])
})

test('only the latest 20 cards are kept', async () => {
  const { attempt } = await shop()
  for (let card = 0; card < 30; card += 1) await attempt(`card-${card}`)
  expect((await attempt('last'))?.ofAddress?.cardTotals).toHaveLength(20)
})
