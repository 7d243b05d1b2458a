/**
 * Purchases that cannot be made at once: the payment service hangs, servers die, or there is a
 * queue. Each server has one turn, so that the queue fills.
 */
import { afterAll, beforeAll, describe } from 'vitest'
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
