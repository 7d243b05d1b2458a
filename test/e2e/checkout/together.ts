/** The rules of docs/reference/rules.md about items that are bought together. */
import { expect, it } from 'vitest'
import type { BuyerClient } from '../../../buyer/api.ts'
import { until } from '../../../platform/until.ts'
import { buyCart, newBuyer, newSeller } from '../people.ts'
import { type Market, offer } from './market.ts'

async function buyAll(buyer: BuyerClient, itemIds: readonly string[]) {
  for (const id of itemIds) await buyer.addToCart(id, 1)
  return await buyCart(buyer)
}

export function togetherRules(market: () => Market): void {
  it('names the three items for sale that most buyers bought with these [B1, B2]', async () => {
    const { report } = market()
    const seller = await newSeller(report)
    const names = ['tent', 'mat', 'stove', 'pot', 'spoon', 'the last map', 'unsold']
    const offers = names.map((name) =>
      offer(seller, { name, quantity: name.includes('last') ? 3 : 1_000 }),
    )
    const ids = (await Promise.all(offers)).map(({ id }) => id)
    const [tent = '', mat = '', stove = '', pot = '', spoon = '', map = '', unsold = ''] = ids
    const fan = await newBuyer(report)
    for (const _ of [1, 2, 3, 4, 5]) await buyAll(fan, [tent, spoon])
    for (const others of [
      [mat, stove, pot, map],
      [mat, stove, pot, map],
      [mat, stove, map],
      [mat],
    ]) {
      await buyAll(await newBuyer(report), [tent, ...others])
    }
    const namesWith = async (...items: string[]) =>
      (await fan.boughtTogether(items)).map(({ name }) => name)
    expect(await namesWith(tent)).toEqual(['mat', 'stove', 'pot'])
    expect(await namesWith(tent, mat)).toEqual(['stove', 'pot', 'spoon'])
    expect(await namesWith(unsold)).toEqual([])

    // A purchase does not wait for them, so the first answer may lack them.
    let bought = await buyAll(fan, [tent])
    await until(async () => {
      bought = await buyAll(fan, [tent])
      return bought.boughtTogether.length > 0
    }, 'a purchase names them')
    expect(bought.boughtTogether.map(({ itemId }) => itemId)).toEqual([mat, stove, pot])
    expect(await fan.getPurchase(bought.id)).toEqual(bought)
  })
}
