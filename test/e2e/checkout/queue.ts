/** The rules of docs/reference/rules.md about the queue. Each of two servers must have one turn. */
import { once } from 'node:events'
import { request } from 'node:http'
import { expect, it } from 'vitest'
import type { BuyerClient } from '../../../buyer/api.ts'
import { command, statusOf } from '../commands.ts'
import { kill, startAgain } from '../outages.ts'
import { goodCard, usd } from '../../../operations/demo/people.ts'
import { newBuyer, newSeller, uniqueName } from '../people.ts'
import { eventually, until } from '../../../platform/until.ts'
import { type Market, offer, outcomeOf, paymentOf } from './market.ts'
import { holdTurn } from './turn.ts'

export function queueRules(market: () => Market): void {
  async function buyerOf(tier: string, itemId: string) {
    const username = uniqueName('b')
    const buyer = await newBuyer(market().report, username)
    expect((await buyer.me()).tier).toBe('standard')
    const { stdout } = await command(market(), 'tier', username, tier)
    expect(stdout).toContain(`is now a ${tier} buyer`)
    expect((await buyer.me()).tier).toBe(tier)
    const cart = await buyer.addToCart(itemId, 1)
    const join = async () => {
      const purchase = await buyer.startPurchase(cart, goodCard)
      // A busy server answers while the purchase is still on its way into the queue.
      await eventually(async () => {
        expect((await buyer.getPurchase(purchase.id)).state).toBe('queued')
      })
      return { buyer, purchase }
    }
    return { buyer, join }
  }

  /** At the first server. The client leaves as soon as it has sent its request. */
  async function buyAndLeave({ token }: BuyerClient): Promise<void> {
    const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' }
    const call = request(`${market().report.buyers[0]}/v1/purchases`, { method: 'POST', headers })
    await once(call.end(JSON.stringify({ card: goodCard })), 'finish')
    call.on('error', () => undefined).destroy()
  }

  it('buyers see their place, and another server serves them without the card [W1, W2, W3, W4, W5, W6, P18]', async () => {
    const seller = await newSeller(market().report)
    const item = await offer(seller, { price: usd(1_000), quantity: 10 })
    const of = (tier: string) => buyerOf(tier, item.id)
    const leaving = await of('standard')
    const early = [await of('standard'), await of('guest')]
    const late = [await of('standard'), await of('premium')]
    await seller.changePrice(item.id, usd(800))

    const release = await holdTurn(market(), item.id)
    kill(market(), 'buyer-1')
    await until(async () => /drives 1 purchase/.test(await statusOf(market())))
    await buyAndLeave(leaving.buyer)
    const queued = []
    for (const pair of [early, late]) {
      queued.push(...(await Promise.all(pair.map(({ join }) => join()))))
    }
    const now = queued.map(({ buyer, purchase }) => buyer.getPurchase(purchase.id))
    expect((await Promise.all(now)).map(({ state, place }) => `${state} ${place}`)).toEqual(
      [2, 3, 4, 1].map((place) => `queued ${place}`),
    )
    await eventually(async () => {
      const status = await statusOf(market())
      expect(status).toContain('4 in the queue (1 premium, 2 standard, 1 guest)')
    })
    const ids = queued.map(({ purchase }) => purchase.id)
    const [id = ''] = ids
    expect(await paymentOf(market(), id)).toMatchObject({ status: 'AUTHORIZED', amount: 1_000 })

    kill(market(), 'buyer-0')
    release()
    await startAgain(market(), 'buyer-1')
    const ended = await Promise.all(queued.map(({ buyer, purchase }) => outcomeOf(buyer, purchase)))
    expect(ended).toMatchObject(Array(4).fill({ state: 'completed', total: usd(800) }))
    expect(await paymentOf(market(), id)).toMatchObject({
      status: 'APPROVED',
      authorized: 1_000,
      amount: 800,
    })
    const sold = (await seller.listSales()).items.map(({ purchaseId }) => purchaseId).reverse()
    expect(sold).toEqual([3, 0, 1, 2].map((n) => ids[n]))
    expect((await leaving.buyer.listPurchases()).items).toEqual([])
  })
}
