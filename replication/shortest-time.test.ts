import { expect, it } from 'vitest'
import { ShortestTime } from './shortest-time.ts'

function after(...samples: number[]): number {
  const shortest = new ShortestTime(100)
  for (const time of samples) shortest.sample(time)
  return shortest.value
}

it('does not trust a single answer', () => {
  expect([after(), after(60), after(60, 70)]).toEqual([0, 0, 60])
})

it('falls with one quick answer, and rises only after eight slow ones', () => {
  expect(after(60, 60, 1)).toBe(1)
  expect(after(1, ...Array(7).fill(60))).toBe(1)
  expect(after(1, ...Array(8).fill(60))).toBe(60)
})

it('has a limit', () => {
  expect(after(5_000, 5_000)).toBe(100)
})
