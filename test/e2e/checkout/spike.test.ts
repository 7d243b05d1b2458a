/** `./agora bench spike` does the same with 2,000 purchases on a whole cluster. */
import { expect, it, onTestFinished } from 'vitest'
import { runSpike } from '../../../bench/spike/spike.ts'
import { existingCluster } from '../../../cluster/cluster.ts'
import { kill } from '../outages.ts'
import { openMarket } from './market.ts'

const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '2']

// queue.ts shows who comes first.
it('a spike sells each unit and serves everybody, while a server dies [W1, W4]', async () => {
  const market = await openMarket(flags, { PURCHASES_AT_ONCE: '1' })
  onTestFinished(market.remove)
  const halfway = () => kill(market, 'buyer-1')
  const spike = { purchases: 80, premiumEvery: 8, units: 60, withinMs: 300, halfway }
  const result = await runSpike(existingCluster(market.report.dataDir), spike)
  expect(result).toMatchObject({ sold: 60, charged: 60, held: 0, overloaded: 0 })
  expect(result.outcomes).toEqual({ completed: 60, OUT_OF_STOCK: 20 })
})
