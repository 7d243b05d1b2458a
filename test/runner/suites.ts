/** The suites of every change, and what each may start. To add a test, join a cluster that runs already. */
import type { Starts } from './costs.ts'

export type Suite = {
  readonly name: string
  /** Matches its projects in vitest.config.ts. */
  readonly projects: RegExp
  /** Lower these when you can. Never raise them. */
  readonly startsMax: Starts
}

export const suites: readonly Suite[] = [
  {
    name: 'npm test',
    projects: /^(?!system|release)/,
    startsMax: { clusters: 2, 'PostgreSQL servers': 16, browsers: 0 },
  },
  {
    name: 'npm run test:system',
    projects: /^system/,
    startsMax: { clusters: 29, 'PostgreSQL servers': 170, browsers: 6 },
  },
]
