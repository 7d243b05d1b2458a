/** The rules of docs/domain.md about the queue. Each server has one turn, so that it fills. */
import axios from 'axios'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { runSpike } from '../../../bench/spike/spike.ts'
import { existingCluster } from '../../../launcher/cluster/cluster.ts'
import { killProcess } from '../../../launcher/processes/control.ts'
import { until } from '../../until.ts'
import { goodCard, newBuyer, newSeller, uniqueName, usd } from '../people.ts'
import { type Market, offer, openMarket, outcomeOf, paymentOf } from './market.ts'

let market: Market

beforeAll(async () => {
  const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '2']
  market = await openMarket(flags, { PURCHASES_AT_ONCE: '1' })
})
afterAll(async () => {
  await market?.remove()
})

function restart(name: string): void {
  market.agora(['restart', name])
  expect(market.agora(['status', '--wait', '300']).status).toBe(0)
}

it('buyers see their place, and another server serves them without the card [W1, W2, W3, W4, W5, W6, P18]', async () => {
  const { report, agora } = market
  const seller = await newSeller(report)
  const item = await offer(seller, { price: usd(1_000), quantity: 10 })
  const tiers = ['standard', 'standard', 'guest', 'standard', 'premium']
  const ready = []
  for (const tier of tiers) {
    const username = uniqueName('b')
    const buyer = await newBuyer(report, username)
    expect(agora(['tier', username, tier]).stdout).toContain(`is now a ${tier} buyer`)
    expect((await buyer.me()).tier).toBe(tier)
    ready.push({ buyer, cart: await buyer.addToCart(item.id, 1) })
  }
  const leaving = await newBuyer(report)
  await leaving.addToCart(item.id, 1)
  await seller.changePrice(item.id, usd(800))

  // The first purchase takes the only turn, and cannot get its units.
  agora(['kill', 'buyer-1'])
  agora(['pause', 'products-0'])
  const [first, ...others] = ready
  const stuck = first?.buyer.startPurchase(first.cart, goodCard).catch(() => undefined)
  await until(async () =>
    /drives 1 purchase/.test((await market.agoraMeanwhile(['status'])).stdout),
  )
  const url = `${report.buyers[0]}/v1/purchases`
  const headers = { Authorization: `Bearer ${leaving.token}` }
  await expect(axios.post(url, { card: goodCard }, { headers, timeout: 1_000 })).rejects.toThrow()
  const queued = []
  for (const { buyer, cart } of others) {
    queued.push({ buyer, purchase: await buyer.startPurchase(cart, goodCard) })
  }
  const now = queued.map(({ buyer, purchase }) => buyer.getPurchase(purchase.id))
  expect((await Promise.all(now)).map(({ state, place }) => `${state} ${place}`)).toEqual(
    [2, 3, 4, 1].map((place) => `queued ${place}`),
  )
  expect(agora(['status']).stdout).toContain('4 in the queue (1 premium, 2 standard, 1 guest)')
  const id = queued[0]?.purchase.id ?? ''
  expect(await paymentOf(market, id)).toMatchObject({ status: 'AUTHORIZED', amount: 1_000 })

  agora(['kill', 'buyer-0'])
  agora(['resume', 'products-0'])
  agora(['restart', 'buyer-1'])
  for (const { buyer, purchase } of queued) {
    expect(await outcomeOf(buyer, purchase)).toMatchObject({ state: 'completed', total: usd(800) })
  }
  expect(await paymentOf(market, id)).toMatchObject({
    status: 'APPROVED',
    authorized: 1_000,
    amount: 800,
  })
  const sold = (await seller.listSales()).items.map(({ purchaseId }) => purchaseId).reverse()
  const ids = queued.map(({ purchase }) => purchase.id)
  expect(sold.filter((one) => ids.includes(one))).toEqual([3, 0, 1, 2].map((n) => ids[n]))
  expect((await leaving.listPurchases()).items).toEqual([])
  await stuck
  restart('buyer-0')
})

// `./agora bench spike` does the same with 2,000 purchases on a whole cluster.
it('a spike sells each unit and serves everybody, premium first, while a server dies [W1, W2, W4]', async () => {
  const cluster = existingCluster(market.report.dataDir)
  const halfway = () => killProcess(cluster.directory, 'buyer-1')
  const spike = { purchases: 400, premiumEvery: 8, units: 300, withinMs: 500, halfway }
  const result = await runSpike(cluster, spike)
  console.error(`The spike: ${JSON.stringify(result)}`)
  expect(result).toMatchObject({ sold: 300, charged: 300, held: 0, overloaded: 0 })
  expect(result.outcomes).toEqual({ completed: 300, OUT_OF_STOCK: 100 })
  expect(result.medianMs.premium).toBeLessThan(result.medianMs.standard / 2)
})
