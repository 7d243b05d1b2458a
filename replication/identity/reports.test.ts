import { expect, it } from 'vitest'
import type { MemberAnswer } from '../operator/report.ts'
import { groupAmong, withoutStrangers } from './reports.ts'

function answer(identity?: string, more = {}) {
  const { isSealed, ...said } = { isSealed: !!identity, appliedIndex: 9, writable: true, ...more }
  return { report: { ...said, protocolDetails: { identity, isSealed } } } as MemberAnswer
}
const strangersAmong = (answers: MemberAnswer[], pinned?: string) =>
  withoutStrangers(answers, groupAmong(answers, pinned)).map(({ isStranger }) => !!isStranger)

it('means the pinned group, however large another is', () => {
  const answers = [answer('a'), answer('b'), answer('b')]
  expect(strangersAmong(answers)).toEqual([true, false, false])
  expect(strangersAmong(answers, 'a')).toEqual([false, true, true])
  expect(groupAmong([answer('a', { writable: false }), answer('b')], 'a')?.isWorking).toBe(false)
})

it('means the group that takes writes if none is pinned', () => {
  const stuck = answer('b', { writable: false })
  expect(strangersAmong([stuck, stuck, answer('a')])).toEqual([true, true, false])
})

it('takes a used disk without an identity for a stranger once that is sealed', () => {
  const [used, empty] = [answer(undefined), answer(undefined, { appliedIndex: 0 })]
  expect(strangersAmong([answer('a'), used, empty], 'a')).toEqual([false, true, false])
  const open = answer('a', { isSealed: false })
  expect(strangersAmong([open, used], 'a')).toEqual([false, false])
  expect(strangersAmong([used, used, open, answer('b')])).toEqual([false, false, false, true])
})
