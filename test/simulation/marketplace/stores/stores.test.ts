/** Purchases whose units lie in stores, with real tills: see ../run.ts and tills.ts. */
import { describe, it } from 'vitest'
import { expectBugFound } from '../planted.ts'
import { expectRulesKept, expectSameRuns, fixedUnlessAsked } from '../property.ts'
import { run } from '../run.ts'
import { storeBugs } from './bugs.ts'
import { storeScenarios } from '../scenario.ts'

// test/system/seeds/ runs many more.
it('stores keep the rules, whatever is lost, late or repeated [T1, T2, T4, T5, T7, T8, T9, T10, T11]', async () => {
  // Shrinking these scenarios can take many minutes.
  await expectRulesKept(storeScenarios, run, { ...fixedUnlessAsked(4), endOnFailure: true })
})

describe('the property test finds each planted bug', () => {
  it.each(Object.entries(storeBugs))('%s', (name, bug) =>
    expectBugFound(name, {
      scenarios: storeScenarios,
      withBug: (one) => run(one, { bug }),
      withoutBug: run,
    }),
  )

  it('and can replay it, because a scenario always gives the same run', () =>
    expectSameRuns(storeScenarios, run))
})
