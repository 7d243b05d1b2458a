import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import type { BarrierId } from '../../protocol.ts'
import { Barriers } from './barriers.ts'
import type { GlobalSequence, Incarnation } from '../view.ts'

const incarnation = 8 as Incarnation
const id = (value: number) => value as BarrierId

function create(answersNeeded = 2) {
  const barriers = new Barriers({
    incarnation: () => incarnation,
    answersNeeded: () => answersNeeded,
    askAgainMinTicks: 4,
    askAgainMaxTicks: 20,
    roundMaxTicks: 100,
  })
  const answer = (from: number, round: number, highest: number, to = incarnation): void => {
    const told = { incarnation: to, round, highest: highest as GlobalSequence }
    barriers.answer(memberId(from), { kind: 'barrierAnswer', ...told })
  }
  return { barriers, answer }
}

describe('a barrier round', () => {
  it('passes at the highest of Q positions, its own included', () => {
    const { barriers, answer } = create()
    barriers.add(id(1))
    expect(barriers.begin(3 as GlobalSequence, 1)).toBe(1)
    answer(1, 1, 7)
    expect(barriers.takePassed(0)).toBeUndefined()
    answer(2, 1, 5)
    expect(barriers.takePassed(0)).toEqual({ ids: [1], highest: 7 })
  })

  it('counts each member once', () => {
    const { barriers, answer } = create()
    barriers.add(id(1))
    barriers.begin(3 as GlobalSequence, 1)
    answer(1, 1, 7)
    answer(1, 1, 7)
    expect(barriers.takePassed(0)).toBeUndefined()
  })

  it('ignores answers to an earlier round, or to an earlier incarnation', () => {
    const { barriers, answer } = create(1)
    barriers.add(id(1))
    barriers.begin(0 as GlobalSequence, 1)
    answer(1, 1, 0)
    barriers.takePassed(0)
    barriers.add(id(2))
    expect(barriers.begin(0 as GlobalSequence, 2)).toBe(2)
    answer(1, 1, 0)
    answer(2, 2, 0, 7 as Incarnation)
    expect(barriers.takePassed(0)).toBeUndefined()
  })

  it('does not accept more barriers: up to four rounds overlap, and then barriers share one', () => {
    const { barriers, answer } = create(1)
    const begun = [1, 2, 3, 4, 5, 6].map((n) => {
      barriers.add(id(n))
      return barriers.begin(0 as GlobalSequence, 1)
    })
    expect(begun).toEqual([1, 2, 3, 4, undefined, undefined])
    answer(1, 2, 3)
    const passed = [1, 2, 3].map(() => barriers.takePassed(0))
    expect(passed).toEqual([{ ids: [1], highest: 3 }, { ids: [2], highest: 3 }, undefined])
    expect(barriers.begin(0 as GlobalSequence, 1)).toBe(5)
    expect(barriers.size).toBe(4)
  })

  it('repeats its question to silent members, and ends if all its barriers are abandoned', () => {
    const { barriers, answer } = create()
    const others = [1, 2, 3].map(memberId)
    barriers.add(id(1))
    barriers.begin(0 as GlobalSequence, 1)
    answer(2, 1, 0)
    expect(barriers.askAgain(others, 4)).toBeUndefined()
    expect(barriers.askAgain(others, 5)).toEqual({ round: 1, to: [1, 3] })
    expect(barriers.askAgain(others, 6)).toBeUndefined()
    barriers.abandon(id(1))
    expect(barriers.askAgain(others, 100)).toBeUndefined()
    barriers.add(id(2))
    expect(barriers.begin(0 as GlobalSequence, 100)).toBe(2)
  })
})
