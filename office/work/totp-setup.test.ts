import { expect, it } from 'vitest'
import { isSetupCode, setupCodeFor } from './totp-setup.ts'

const ann = { username: 'Ann', clusterSecret: 'sixteen letters!' }
const minutesAfter = (minutes: number): number => Date.UTC(2030, 0, 1, 12, 29 + minutes)
const code = setupCodeFor(ann, minutesAfter(0))

it('a setup code lasts for at least half an hour, and at most an hour', () => {
  const fits = (minutes: number): boolean => isSetupCode(code, ann, minutesAfter(minutes))
  expect([0, 30, 31, 60].map(fits)).toEqual([true, true, false, false])
})

it('a setup code is for one operator of one marketplace', () => {
  const fits = (other: object): boolean => isSetupCode(code, { ...ann, ...other }, minutesAfter(0))
  const others = [{ username: 'ann' }, { username: 'bea' }, { clusterSecret: 'another 16 signs' }]
  expect(others.map(fits)).toEqual([true, false, false])
})
