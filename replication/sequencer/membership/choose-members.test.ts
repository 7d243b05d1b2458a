import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type MemberId, memberId } from '../../../common/member.ts'
import { type Candidate, chooseMembers, Damping } from './choose-members.ts'

/** `links[i][j]`: i hears j. */
function candidates(links: readonly (readonly boolean[])[], ifNeeded: readonly boolean[] = []) {
  return links.map(
    (heard, id): Candidate => ({
      id: memberId(id),
      hears: new Set(
        heard.flatMap((hears, other) => (hears && other !== id ? [memberId(other)] : [])),
      ),
      onlyIfNeeded: ifNeeded[id] ?? false,
    }),
  )
}
const all = (size: number) => Array.from({ length: size }, () => Array(size).fill(true))
const mutual = (links: readonly (readonly boolean[])[], set: readonly MemberId[]): boolean =>
  set.every((a) => set.every((b) => a === b || links[a]?.[b] === true))

const links = fc.integer({ min: 1, max: 7 }).chain((size) =>
  fc.array(fc.array(fc.boolean(), { minLength: size, maxLength: size }), {
    minLength: size,
    maxLength: size,
  }),
)

describe('the members chosen for a view', () => {
  it('are all members if all hear each other', () => {
    expect(chooseMembers(candidates(all(5)), 3)).toEqual([0, 1, 2, 3, 4])
    expect(chooseMembers(candidates(all(1)), 1)).toEqual([0])
  })

  it('are none if too few hear each other', () => {
    expect(chooseMembers(candidates(all(2)), 3)).toBeUndefined()
    expect(chooseMembers([], 1)).toBeUndefined()
  })

  it('leave out the higher id of two that do not hear each other', () => {
    const oneWay = all(5)
    oneWay[1] = [true, true, true, true, false]
    expect(chooseMembers(candidates(oneWay), 3)).toEqual([0, 1, 2, 3])
  })

  it('include those to be used only if needed when there are too few others', () => {
    const ifNeeded = [false, true, false, false, true]
    expect(chooseMembers(candidates(all(5), ifNeeded), 3)).toEqual([0, 2, 3])
    expect(chooseMembers(candidates(all(5), ifNeeded), 4)).toEqual([0, 1, 2, 3, 4])
  })

  it('are the largest set that hear each other, with the lowest ids', async () => {
    await fc.assert(
      fc.property(links, (heard) => {
        const chosen = chooseMembers(candidates(heard), 1) ?? []
        expect(mutual(heard, chosen)).toBe(true)
        for (let bits = 1; bits < 2 ** heard.length; bits += 1) {
          const set = heard.flatMap((_, id) => ((bits & (1 << id)) === 0 ? [] : [memberId(id)]))
          if (!mutual(heard, set)) continue
          expect(set.length).toBeLessThanOrEqual(chosen.length)
          if (set.length === chosen.length) expect(chosen.join() <= set.join()).toBe(true)
        }
      }),
    )
  })

  it('do not depend on the order in which members became known', async () => {
    await fc.assert(
      fc.property(links, fc.integer(), (heard, seed) => {
        const known = candidates(heard)
        const turned = [...known.slice(seed % known.length), ...known.slice(0, seed % known.length)]
        expect(chooseMembers(turned, 2)).toEqual(chooseMembers(known, 2))
      }),
    )
  })
})

describe('damping', () => {
  const two = memberId(2)
  /** After how many ticks the member is let in, for each of several returns at the same time. */
  const delays = (returns: number, damping: Damping) =>
    Array.from({ length: returns }, () => {
      damping.returned(two, 1_000)
      let now = 1_000
      while (damping.isDamped(two, now)) now += 1
      return now - 1_000
    })
  const create = () => new Damping({ firstTicks: 10, maxTicks: 100 })

  it('lets a member in at once after its first return, then later each time, up to a limit', () => {
    expect(delays(7, create())).toEqual([0, 10, 20, 40, 80, 100, 100])
  })

  it('forgives earlier returns after a calm time', () => {
    const damping = create()
    delays(3, damping)
    damping.returned(two, 1_000 + 250)
    expect(damping.isDamped(two, 1_250 + 9)).toBe(true)
    expect(damping.isDamped(two, 1_250 + 10)).toBe(false)
  })

  it('treats each member separately', () => {
    const damping = create()
    delays(2, damping)
    expect(damping.damped(1_005)).toEqual([two])
    expect(damping.isDamped(memberId(1), 1_005)).toBe(false)
  })
})
