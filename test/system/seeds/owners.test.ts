/** Many random purchases in three marketplaces: see test/simulation/marketplace/owners/world.ts. */
import { it } from 'vitest'
import { run } from '../../simulation/marketplace/owners/run.ts'
import {
  hostedScenarios,
  orderScenarios,
  scenarios,
} from '../../simulation/marketplace/owners/scenario.ts'
import { expectRulesKept } from '../../simulation/marketplace/property.ts'

it('purchases with several owners keep the rules in 15 runs', async () => {
  await expectRulesKept(scenarios, run, { seed: 2, numRuns: 15, endOnFailure: true })
})

it('their orders and ledgers keep the rules in 6 runs', async () => {
  await expectRulesKept(orderScenarios, run, { seed: 2, numRuns: 6, endOnFailure: true })
})

it('and in 6 runs in which buyers pay at Stripe', async () => {
  await expectRulesKept(hostedScenarios, run, { seed: 2, numRuns: 6, endOnFailure: true })
})
