/** The simulation of purchases.test.ts must find each bug that is planted in it. */
import { describe, it } from 'vitest'
import { bugs, copyBugs, hidingBugs } from './bugs.ts'
import { expectBugFound } from './planted.ts'
import { expectSameRuns } from './property.ts'
import { run } from './run.ts'
import { copyScenarios, hidingScenarios, scenarios } from './scenario.ts'
import { waitingBugs } from './waiting-bugs.ts'

describe('the property test finds each planted bug', () => {
  it.each(Object.entries({ ...bugs, ...waitingBugs }))('%s', (name, bug) =>
    expectBugFound(name, { scenarios, withBug: (one) => run(one, { bug }), withoutBug: run }),
  )

  it.each(Object.entries(copyBugs))('%s', (name, bug) =>
    expectBugFound(name, {
      scenarios: copyScenarios,
      withBug: (one) => run(one, { bug }),
      withoutBug: run,
    }),
  )

  it.each(Object.entries(hidingBugs))('%s', (name, bug) =>
    expectBugFound(name, {
      scenarios: hidingScenarios,
      withBug: (one) => run(one, { bug }),
      withoutBug: run,
    }),
  )

  it('and can replay it, because a scenario always gives the same run', () =>
    expectSameRuns(scenarios, run))
})
