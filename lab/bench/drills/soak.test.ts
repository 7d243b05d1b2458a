import { expect, it } from 'vitest'
import { growthOf, type Sample } from './soak.ts'

/** `bytes` are in use after so many commands. */
function samples(bytes: (written: number) => number): Sample[] {
  return Array.from({ length: 300 }, (_, place) => {
    return { written: place + 1, metrics: { heap: bytes(place + 1) } }
  })
}

it('memory that grows only during the warm-up is flat', () => {
  const warmed = samples((written) => Math.min(written, 100))
  expect(growthOf(warmed, 'heap', 0.5)).toBe(1)
})

it('memory that grows with the commands is not flat', () => {
  const growing = samples((written) => written)
  expect(growthOf(growing, 'heap', 0.5)).toBeGreaterThan(1.5)
})

it('a leak is seen below memory that is collected again and again', () => {
  const leaking = samples((written) => 20 + written / 10 + (written % 30))
  expect(growthOf(leaking, 'heap', 0.25)).toBeGreaterThan(1.15)
  const collected = samples((written) => 40 + (written % 30) + (written > 200 ? written % 7 : 0))
  expect(growthOf(collected, 'heap', 0.25)).toBeLessThan(1.15)
})

it('without samples there is no growth to judge', () => {
  expect(growthOf([], 'heap', 0.5)).toBeNaN()
})
