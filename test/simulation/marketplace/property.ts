/** The property of all random scenarios: no rule of docs/reference/rules.md is broken. */
import * as fc from 'fast-check'
import { expect } from 'vitest'

export type Play<Scenario> = (scenario: Scenario) => Promise<{
  readonly problems: readonly string[]
  readonly reached?: readonly string[]
}>

type Runs = Pick<fc.Parameters, 'seed' | 'numRuns' | 'endOnFailure'>

/** So many fixed scenarios; or, with PURCHASE_RUNS, that many new ones. */
export function fixedUnlessAsked(numRuns: number): Runs {
  const { PURCHASE_RUNS: asked } = process.env
  if (asked === undefined) return { seed: 1, numRuns }
  if (!/^[1-9]\d*$/.test(asked)) throw new Error(`PURCHASE_RUNS must be 1 or more, not "${asked}"`)
  return { seed: Math.floor(Math.random() * 2 ** 31), numRuns: Number(asked) }
}

/** Resolves with all states that the runs have reached, sorted. */
export async function expectRulesKept<Scenario>(
  scenarios: fc.Arbitrary<Scenario>,
  play: Play<Scenario>,
  runs: Runs,
): Promise<string[]> {
  const seen = new Set<string>()
  const property = fc.property(scenarios, async (scenario) => {
    const { problems, reached = [] } = await play(scenario)
    expect(problems).toEqual([])
    for (const state of reached) seen.add(state)
  })
  await fc.assert(property, runs)
  return [...seen].sort()
}

export async function expectSameRuns<Scenario>(
  scenarios: fc.Arbitrary<Scenario>,
  play: Play<Scenario>,
): Promise<void> {
  const some = await fc.sample(scenarios, { seed: 1, numRuns: 3 })
  const playAll = () => Promise.all(some.map((scenario) => play(scenario)))
  const runs = await playAll()
  expect(runs.flatMap(({ reached = [] }) => reached)).not.toEqual([])
  expect(await playAll()).toEqual(runs)
}
