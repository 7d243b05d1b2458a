/** The checkout with hundreds of purchases. */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { runSpike } from '../../bench/spike/spike.ts'
import { existingCluster } from '../../cluster/cluster.ts'
import { cardTestingSettings, honestRules } from '../e2e/checkout/card-testing.ts'
import { type Market, openMarket } from '../e2e/checkout/market.ts'
import { kill } from '../e2e/outages.ts'

const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '2']

function useMarket(settings: Readonly<Record<string, string>>): () => Market {
  let market: Market
  beforeAll(async () => {
    market = await openMarket(flags, settings)
  })
  afterAll(() => market?.remove())
  return () => market
}

describe('the usual rules', () => honestRules(useMarket(cardTestingSettings)))

// `./agora bench spike` does the same with 2,000 purchases on a whole cluster.
describe('a spike', () => {
  const market = useMarket({ PURCHASES_AT_ONCE: '1' })

  it('sells each unit and serves everybody, premium first, while a server dies [W1, W2, W4]', async () => {
    const halfway = () => kill(market(), 'buyer-1')
    const spike = { purchases: 160, premiumEvery: 8, units: 120, withinMs: 300, halfway }
    const result = await runSpike(existingCluster(market().report.dataDir), spike)
    expect(result).toMatchObject({ sold: 120, charged: 120, held: 0, overloaded: 0 })
    // On a slow machine, recovery may take over a purchase before the repeat brings its card (P13).
    const { PURCHASE_ABANDONED: interrupted = 0, ...outcomes } = result.outcomes
    expect(interrupted).toBeLessThanOrEqual(4)
    expect(outcomes).toEqual({ completed: 120, OUT_OF_STOCK: 40 - interrupted })
    expect(result.medianMs.premium).toBeLessThan(result.medianMs.standard / 2)
  })
})
