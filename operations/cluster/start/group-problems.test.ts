import { expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { problemReporter } from './group-problems.ts'

const noWrites = (reason: string, ...problems: readonly string[]) => ({
  writable: false,
  reason,
  members: problems.map((problem, id) => ({ id: memberId(id), problem })),
})

it('reports why a group takes no writes once this has lasted, and again if others are missing', () => {
  const reports: unknown[] = []
  const look = problemReporter((reason, missing) => reports.push([reason, missing]))
  for (const seconds of [1, 2, 3, 4]) look(noWrites(`nothing for ${seconds} s`, '', 'refused', ''))
  expect(reports).toEqual([])
  for (const seconds of [5, 6, 7]) look(noWrites(`nothing for ${seconds} s`, '', 'refused', ''))
  expect(reports).toEqual([['nothing for 5 s', [1]]])
  for (let time = 0; time < 5; time += 1) look(noWrites('no leader', '', 'refused', 'refused'))
  expect(reports.slice(1)).toEqual([['no leader', [1, 2]]])
})

it('begins again after the group has taken writes', () => {
  const reports: string[] = []
  const look = problemReporter((reason) => reports.push(reason))
  for (let time = 0; time < 4; time += 1) look(noWrites('no leader', '', ''))
  look({ ...noWrites('', '', ''), writable: true })
  for (let time = 0; time < 4; time += 1) look(noWrites('no leader', '', ''))
  expect(reports).toEqual([])
})

it('reports nothing while no member has started', () => {
  const reports: string[] = []
  const look = problemReporter((reason) => reports.push(reason))
  for (let time = 0; time < 9; time += 1) look(noWrites('no answer', 'refused', 'refused'))
  expect(reports).toEqual([])
})
