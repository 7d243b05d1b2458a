import { expect, it } from 'vitest'
import { Pace } from './pace.ts'

/** How far a transfer is behind after it has had so many bytes in each second. */
function behindAfter(bytesEachSecond: readonly number[]): number {
  const pace = new Pace(0)
  let total = 0
  for (const [second, bytes] of bytesEachSecond.entries()) {
    total += bytes
    pace.advanceTo(total, 1_000 * (second + 1))
  }
  return pace.behindMs(1_000 * bytesEachSecond.length)
}

it.each([
  ['keeps the lowest rate', [1_000, 1_000, 1_000], 0],
  ['has half of that rate', [500, 500, 500], 1_500],
  ['begins quickly and stalls', [1_000_000, 0, 0], 2_000],
  ['catches up after a gap', [0, 0, 3_000], 0],
])('a transfer that %s', (_, bytes, behindMs) => {
  expect(behindAfter(bytes)).toBe(behindMs)
})
