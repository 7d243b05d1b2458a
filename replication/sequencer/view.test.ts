import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { seededRandom } from '../../common/random.ts'
import { viewId } from './view.fixture.ts'
import { compareViewIds, type Incarnation, nextIncarnation, sameViewId } from './view.ts'

describe('an incarnation', () => {
  const random = seededRandom(5)
  const next = (known: Incarnation | undefined, startedAtUnixMs: number): Incarnation =>
    nextIncarnation(known, { startedAtUnixMs, random })

  it('grows with the clock, and also if the clock is set back', () => {
    const first = next(undefined, 1_700_000_000_000)
    const second = next(first, 1_700_000_005_000)
    expect(second).toBeGreaterThan(first)
    const third = next(second, 1_600_000_000_000)
    expect(third).toBeGreaterThan(second)
    expect(Number.isSafeInteger(third)).toBe(true)
  })

  it('differs between two starts in the same millisecond without a disk', () => {
    const starts = Array.from({ length: 20 }, () => next(undefined, 1_700_000_000_000))
    expect(new Set(starts).size).toBeGreaterThan(15)
  })
})

describe('view ids', () => {
  const id = fc
    .tuple(fc.nat(3), fc.nat(2), fc.nat(2))
    .map(([number, representative, incarnation]) => viewId(number, representative, incarnation))

  it('are ordered by number, then representative, then incarnation', async () => {
    await fc.assert(
      fc.property(id, id, id, (a, b, c) => {
        expect(compareViewIds(a, b) < 0).toBe(compareViewIds(b, a) > 0)
        expect(sameViewId(a, b)).toBe(JSON.stringify(a) === JSON.stringify(b))
        if (compareViewIds(a, b) <= 0 && compareViewIds(b, c) <= 0)
          expect(compareViewIds(a, c)).toBeLessThanOrEqual(0)
        if (a.number < b.number) expect(compareViewIds(a, b)).toBeLessThan(0)
        expect(compareViewIds(undefined, a)).toBeLessThan(0)
      }),
    )
    expect(compareViewIds(undefined, undefined)).toBe(0)
  })
})
