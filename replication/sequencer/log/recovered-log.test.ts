import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type MemberId, memberId } from '../../../common/member.ts'
import {
  lastCommon,
  type LogAnswer,
  type LogExtent,
  planRecovery,
  recoverLog,
} from './recovered-log.ts'
import { viewId, viewOf } from '../view.fixture.ts'
import type { GlobalSequence, View, ViewId } from '../view.ts'

const k = (value: number) => value as GlobalSequence

/**
 * A log, given by the number of the view that assigned each entry. The first `trimmed` are gone.
 */
function extentOf(views: readonly number[], trimmed = 0): LogExtent {
  const runs: { viewId: ViewId; first: GlobalSequence }[] = []
  for (let at = Math.max(0, trimmed - 1); at < views.length; at += 1) {
    const number = views[at] ?? 0
    if (runs.at(-1)?.viewId.number !== number) runs.push({ viewId: viewId(number), first: k(at) })
  }
  return { firstRetained: k(trimmed), receivedUpTo: k(views.length - 1), runs }
}

function answer(installed: number | undefined, views: readonly number[], trimmed = 0): LogAnswer {
  const view: View | undefined =
    installed === undefined ? undefined : { ...viewOf([0, 1, 2]), id: viewId(installed) }
  return { installed: view, log: extentOf(views, trimmed) }
}

function answers(...given: readonly LogAnswer[]): Map<MemberId, LogAnswer> {
  return new Map(given.map((one, id) => [memberId(id), one]))
}

describe('the recovered log', () => {
  it('does not exist if no view was ever installed', () => {
    expect(recoverLog(answers(answer(undefined, []), answer(undefined, [])))).toBeUndefined()
  })

  it('is the longest log of those with the highest installed view, even if another is longer', () => {
    const found = recoverLog(
      answers(answer(1, [1, 1, 1, 1]), answer(2, [1, 2]), answer(2, [1, 2, 2], 1)),
    )
    expect(found?.end).toBe(2)
    expect(found?.holders).toEqual([
      { id: 2, firstRetained: 1, receivedUpTo: 2 },
      { id: 1, firstRetained: 0, receivedUpTo: 1 },
    ])
    expect(found?.runs).toEqual([
      { viewId: viewId(1), first: 0 },
      { viewId: viewId(2), first: 1 },
    ])
  })
})

describe('the plan to adopt the recovered log', () => {
  const base = (views: readonly number[], trimmed = 0) => {
    const recovered = recoverLog(answers(answer(9, views, trimmed)))
    if (recovered === undefined) throw new Error('somebody has installed a view')
    return recovered
  }
  const plan = (own: LogExtent, delivered: number, recovered = base([1, 1, 3, 3, 4])) =>
    planRecovery({ ...own, deliveredUpTo: k(delivered) }, recovered)

  it('keeps a whole log that only misses the end', () => {
    expect(plan(extentOf([1, 1, 3]), 0)).toEqual({ kind: 'fetch', keepUpTo: 2 })
    expect(plan(extentOf([1, 1, 3, 3, 4]), 0)).toEqual({ kind: 'fetch', keepUpTo: 4 })
  })

  it('keeps a log up to the last entry that has the same view in both', () => {
    expect(plan(extentOf([1, 1, 1, 1]), 0)).toEqual({ kind: 'fetch', keepUpTo: 1 })
    expect(plan(extentOf([1, 1, 3, 3, 3, 3]), 1)).toEqual({ kind: 'fetch', keepUpTo: 3 })
  })

  it('keeps everything that was delivered', () => {
    expect(plan(extentOf([2, 2]), -1)).toEqual({ kind: 'fetch', keepUpTo: -1 })
    expect(plan(extentOf([1, 2]), 0)).toEqual({ kind: 'fetch', keepUpTo: 0 })
  })

  it('fetches a snapshot if nobody retains the missing entries', () => {
    const trimmed = base([1, 1, 3, 3, 4], 3)
    expect(plan(extentOf([1, 1]), 1, trimmed)).toEqual({ kind: 'snapshot', atLeast: 2 })
    expect(plan(extentOf([1, 1, 3]), 1, trimmed)).toEqual({ kind: 'fetch', keepUpTo: 2 })
    expect(plan(extentOf([1, 1, 2]), 1, trimmed)).toEqual({ kind: 'snapshot', atLeast: 2 })
  })

  it('finds the common part of any two logs', async () => {
    const view = fc.integer({ min: 1, max: 5 })
    const log = fc.array(view, { maxLength: 12 }).map((views) => views.sort((a, b) => a - b))
    await fc.assert(
      fc.property(log, log, log, (shared, a, b) => {
        // Two logs with the same view at entry k are equal up to k. So the tails get different
        // views.
        const ownTail = a.map((number) => 2 * number + 10)
        const otherTail = b.map((number) => 2 * number + 11)
        const own = [...shared, ...ownTail]
        const other = [...shared, ...otherTail]
        const common = lastCommon(extentOf(own), base(other)) ?? -1
        expect(common).toBe(shared.length - 1)
      }),
    )
  })
})
