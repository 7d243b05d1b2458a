/** The simulation of orders.test.ts must find each bug that is planted in it. */
import { describe, it } from 'vitest'
import { expectBugFound } from '../planted.ts'
import { expectSameRuns } from '../property.ts'
import { run } from '../run.ts'
import { orderBugs } from './bugs.ts'
import { orderScenarios } from './scenario.ts'

describe('the property test finds each planted bug', () => {
  it.each(Object.entries(orderBugs))('%s', (name, bug) =>
    expectBugFound(name, {
      scenarios: orderScenarios,
      withBug: (one) => run(one, { bug }),
      withoutBug: run,
    }),
  )

  it('and can replay it, because a scenario always gives the same run', () =>
    expectSameRuns(orderScenarios, run))
})
