/** The checkout with hundreds of buyers. test/e2e/checkout has the same rules with a few. */
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { runSpike } from '../../bench/spike/spike.ts'
import { existingCluster } from '../../launcher/cluster/cluster.ts'
import { cardTestingRules, withoutFailureLimit } from '../e2e/checkout/card-testing.ts'
import { type Market, openMarket } from '../e2e/checkout/market.ts'
import { kill } from '../e2e/outages.ts'

const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '2']

describe('with 200 stolen cards and 300 honest purchases, the usual rules', () => {
  let market: Market
  beforeAll(async () => {
    market = await openMarket(flags, withoutFailureLimit)
  })
  afterAll(() => market?.remove())
  cardTestingRules(() => market, { thieves: 8, cardsEach: 25, buyers: 100, purchasesEach: 3 })
})

// `./agora bench spike` does the same with 2,000 purchases on a whole cluster.
it('a spike sells each unit and serves everybody, premium first, while a server dies [W1, W2, W4]', async () => {
  const market = await openMarket(flags, { PURCHASES_AT_ONCE: '1' })
  onTestFinished(market.remove)
  const halfway = () => kill(market, 'buyer-1')
  const spike = { purchases: 240, premiumEvery: 8, units: 180, withinMs: 300, halfway }
  const result = await runSpike(existingCluster(market.report.dataDir), spike)
  expect(result).toMatchObject({ sold: 180, charged: 180, held: 0, overloaded: 0 })
  expect(result.outcomes).toEqual({ completed: 180, OUT_OF_STOCK: 60 })
  expect(result.medianMs.premium).toBeLessThan(result.medianMs.standard / 2)
})
