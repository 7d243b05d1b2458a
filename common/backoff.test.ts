import { expect, it } from 'vitest'
import { backoff } from './backoff.ts'

it('doubles up to the limit, and stays there when the power overflows', () => {
  const waits = [0, 1, 2, 3, 5_000].map((before) => backoff(before, { first: 50, max: 300 }))
  expect(waits).toEqual([50, 100, 200, 300, 300])
})
