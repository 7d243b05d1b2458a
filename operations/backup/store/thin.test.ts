import { expect, it } from 'vitest'
import { backupName, backupsAmong, type StoredBackup } from './names.ts'
import { isAbandoned, surplusBackups } from './thin.ts'

const [ours, theirs] = ['0123456789ab', 'ba9876543210']
const start = Date.parse('2030-03-01T00:30:00Z')

const nameAt = (hours: number, marketplace = ours): string =>
  backupName(marketplace, new Date(start + hours * 3_600_000).toISOString())

/** Stores a backup at each of these hours, and thins out after each. Returns the names that stay. */
function after(hours: readonly number[], before: readonly string[] = []): string[] {
  let names = [...before]
  const stored = (some: readonly string[]): StoredBackup[] =>
    backupsAmong(some.map((name) => ({ name, sizeBytes: 1 })))
  for (const hour of hours) {
    names.push(nameAt(hour))
    const [latest] = stored([nameAt(hour)])
    const surplus = surplusBackups(stored(names), latest as StoredBackup, 7)
    names = names.filter((name) => !surplus.some((one) => one.name === name))
  }
  return names
}

const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, place) => from + place)

it('keeps the newest 24, and the first of each of the last days', () => {
  const days = [3, 4, 5, 6, 7, 8].map((day) => 24 * day)
  expect(after(range(0, 240))).toEqual([...days, ...range(216, 240)].map((hour) => nameAt(hour)))
})

it('loses one day, not all, to a year without backups or a clock that jumps ahead', () => {
  const before = after(range(0, 240))
  const lost = before.filter((name) => !after([9_000], before).includes(name))
  expect(lost).toEqual([nameAt(72)])
})

it('keeps a new backup whose time is before that of all others', () => {
  const ahead = after(range(9_000, 9_240))
  expect(after([0], ahead)).toEqual([...ahead, nameAt(0)])
})

it('never touches what is not of this marketplace', () => {
  const others = [
    ...range(0, 100).map((hour) => nameAt(hour, theirs)),
    `${nameAt(1)}.copy`,
    `old-${nameAt(2)}`,
    'agora-monday.gz',
  ]
  expect(after(range(0, 240), others).slice(0, others.length)).toEqual(others)
})

it('ends only those unfinished uploads that are its own, and well outdated', () => {
  const latest = { marketplace: ours, takenAtMs: start }
  const names = [nameAt(-2), nameAt(-0.5), nameAt(1), nameAt(-2, theirs), 'agora-monday.gz']
  expect(names.filter((name) => isAbandoned(name, latest))).toEqual([nameAt(-2)])
})
