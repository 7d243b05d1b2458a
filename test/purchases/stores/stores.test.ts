/** Purchases whose units lie in stores, with real tills: see ../run.ts and tills.ts. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { storeOrderStates } from '../../../common/stores.ts'
import { expectFound } from '../planted.ts'
import { run } from '../run.ts'
import { storeBugs } from './bugs.ts'
import { storeScenarios } from './plan.ts'

it('stores keep the rules, whatever is lost, late or repeated [T1, T2, T4, T5, T7, T8, T9, T10, T11]', async () => {
  const seen = new Set<string>()
  await fc.assert(
    fc.asyncProperty(storeScenarios, async (scenario) => {
      const { problems, reached } = await run(scenario)
      expect(problems).toEqual([])
      for (const state of reached) seen.add(state)
    }),
    // Shrinking these scenarios can take many minutes.
    { numRuns: Number(process.env.PURCHASE_RUNS ?? 300), endOnFailure: true },
  )
  const all = [...storeOrderStates, 'refused', 'unanswered', 'gone', 'seller']
  expect([...seen]).toEqual(expect.arrayContaining(all.map((one) => `order ${one}`)))
})

describe('the property test finds each planted bug, and replays it', () => {
  it.each(Object.entries(storeBugs))('%s', (_what, bug) => expectFound(bug, storeScenarios))
})
