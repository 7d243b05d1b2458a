/** A test that cannot fail proves nothing. So the property tests must find planted bugs. */
import * as fc from 'fast-check'
import { expect } from 'vitest'
import { expectFound } from '../../seeds/pinned.ts'
import type { Play } from './property.ts'

type Planted<Scenario> = {
  readonly scenarios: fc.Arbitrary<Scenario>
  readonly withBug: Play<Scenario>
  readonly withoutBug: Play<Scenario>
}

/** A pinned seed gives the scenario: see ../seeds/pinned.ts. */
export async function expectBugFound<Scenario>(
  name: string,
  { scenarios, withBug, withoutBug }: Planted<Scenario>,
): Promise<void> {
  const scenarioOf = async (seed: number) =>
    (await fc.sample(scenarios, { seed, numRuns: 1 }))[0] as Scenario
  const finds = async (seed: number) => (await withBug(await scenarioOf(seed))).problems.length > 0
  const scenario = await scenarioOf(await expectFound(name, finds))
  // Without the bug the same scenario passes, so it was the bug that was found.
  expect((await withoutBug(scenario)).problems).toEqual([])
}
