/** The simulation of money.test.ts must find each bug that is planted in it. */
import { describe, it } from 'vitest'
import { expectBugFound } from '../planted.ts'
import { run } from '../run.ts'
import { moneyBugs } from './bugs.ts'
import { moneyScenarios } from './scenario.ts'

describe('the property test finds each planted bug', () => {
  it.each(Object.entries(moneyBugs))('%s', (name, bug) =>
    expectBugFound(name, {
      scenarios: moneyScenarios,
      withBug: (one) => run(one, { bug }),
      withoutBug: run,
    }),
  )
})
