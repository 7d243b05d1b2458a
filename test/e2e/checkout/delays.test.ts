/**
 * Purchases that cannot be made at once: the payment service hangs, servers die, or there is a
 * queue. Each server has one turn, so that the queue fills.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { runSpike } from '../../../lab/bench/marketplace/spike.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { kill, startAgain } from '../outages.ts'
import { interruptionRules } from './interruptions.ts'
import { type Market, openMarket } from './market.ts'
import { queueRules } from './queue.ts'
import { oneTurn } from './turn.ts'

let market: Market

beforeAll(async () => {
  const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '2']
  market = await openMarket(flags, oneTurn)
})
afterAll(() => market?.remove())

describe('a purchase that is held up', () => interruptionRules(() => market))
describe('the queue', () => queueRules(() => market))

// `./agora bench features spike` does the same with 2,000 purchases. queue.ts shows who comes first.
it('a spike sells each unit and serves everybody, while a server dies [W1, W4]', async () => {
  await startAgain(market, 'buyer-0')
  const halfway = () => kill(market, 'buyer-1')
  const spike = { purchases: 80, premiumEvery: 8, units: 60, withinMs: 300, halfway }
  const result = await runSpike(existingCluster(market.report.dataDir), spike)
  expect(result).toMatchObject({ sold: 60, charged: 60, held: 0, overloaded: 0 })
  expect(result.outcomes).toEqual({ completed: 60, OUT_OF_STOCK: 20 })
})
