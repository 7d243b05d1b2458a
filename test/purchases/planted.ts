/** A test that cannot fail proves nothing. So the property tests must find planted bugs. */
import fc from 'fast-check'
import { expect } from 'vitest'
import type { PlantedBug } from './bugs.ts'
import { run } from './run.ts'
import type { Scenario } from './scenario.ts'

export async function expectFound(bug: PlantedBug, scenarios: fc.Arbitrary<Scenario>) {
  const property = fc.asyncProperty(scenarios, async (scenario) => {
    expect((await run(scenario, { bug })).problems).toEqual([])
  })
  const found = await fc.check(property, { seed: 1, numRuns: 1_500, endOnFailure: true })
  expect(found.failed, 'within 1,500 runs').toBe(true)
  const [scenario] = found.counterexample ?? []
  if (scenario === undefined) throw new Error('a failure has a counterexample')
  const again = await run(scenario, { bug })
  expect(again.problems).not.toEqual([])
  expect(await run(scenario, { bug })).toEqual(again)
  // Without the bug the same scenario passes, so it was the bug that was found.
  expect((await run(scenario)).problems).toEqual([])
}
