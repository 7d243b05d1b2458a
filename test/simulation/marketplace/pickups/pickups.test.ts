/** Purchases that are paid at pickup, among others. test/system/seeds/ runs many more. */
import { expect, it } from 'vitest'
import { expectRulesKept, fixedUnlessAsked } from '../property.ts'
import { run } from '../run.ts'
import type { Scenario } from '../scenario.ts'
import { pickupScenarios } from './scenario.ts'

it('the books of pickups keep the rules, whatever dies and whoever cheats [J30, J31, J32, J33, J34, J35]', async () => {
  await expectRulesKept(pickupScenarios, run, { ...fixedUnlessAsked(6), endOnFailure: true })
})

/** Each order is cancelled by force, while a till that is offline hands it over. */
function withLateCash(scenario: Scenario): Scenario {
  const { pickups, stores = [] } = scenario
  const cashier = { offlineForMs: 20_000, handsOverMeanwhile: true }
  const force = {
    afterMs: 10_000,
    what: 'cancel by force',
    by: 'seller',
    which: 0,
    units: 0,
  } as const
  return {
    ...scenario,
    stores: stores.map((store) => ({ ...store, offline: undefined, actions: [], cashier })),
    ...(pickups && { pickups: { ...pickups, deeds: [[force]] } }),
  }
}

it('a seller who cancels what her till hands over still owes the commission [T26]', async () => {
  const scenarios = pickupScenarios.filter(({ stores }) => !!stores?.length).map(withLateCash)
  const reached = await expectRulesKept(scenarios, run, { seed: 1, numRuns: 8, endOnFailure: true })
  expect(reached).toContain('commission on late cash')
})
