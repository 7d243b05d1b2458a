import { expect, it } from 'vitest'
import { formatComparisons } from './report.ts'

it('compares the engines round by round', () => {
  const text = formatComparisons([
    { clients: 10, replicas: [100, 300, 200], postgres: [400, 600, 100] },
  ])
  expect(text.split('\n').at(-1)).toBe('| 10+10 | 200 | 400 | 0.50 | 0.25 | 2.00 |')
})
