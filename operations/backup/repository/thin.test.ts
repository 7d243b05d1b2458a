import { describe, expect, it } from 'vitest'
import { backupName, backupsAmong, pieceName, type StoredBackup } from './names.ts'
import type { Predecessor } from './predecessors.ts'
import { isAbandoned, type Owned, ownedAmong, surplusBackups } from './thin.ts'

const [ours, theirs] = ['0123456789ab', 'ba9876543210']
const start = Date.parse('2030-03-01T00:30:00Z')
const YEAR = 8_760

const timeAt = (hour: number): number => start + hour * 3_600_000
const nameAt = (hour: number, serial: number, marketplace = ours, beginsStream = false): string =>
  backupName(marketplace, new Date(timeAt(hour)).toISOString(), serial, { beginsStream })
const stored = (names: readonly string[]): StoredBackup[] =>
  backupsAmong(names.map((name) => ({ name, sizeBytes: 1 })))

type Options = { marketplace?: string; predecessors?: Predecessor[]; beginsStream?: boolean }

/** Stores a backup at each of these hours, and thins out after each. Returns the names that stay. */
function keptAfter(
  hours: readonly number[],
  before: readonly string[] = [],
  options: Options = {},
) {
  let names = [...before]
  for (const hour of hours) {
    const serial = (stored(names)[0]?.serial ?? 0) + 1
    const latest = nameAt(hour, serial, options.marketplace, options.beginsStream)
    names.push(latest)
    const owned = ownedAmong(stored(names), latest, options.predecessors ?? []) as Owned
    const surplus = surplusBackups(owned, 7)
    names = names.filter((name) => !surplus.some((one) => one.name === name))
  }
  return names
}

const range = (from: number, to: number): number[] =>
  Array.from({ length: to - from }, (_, place) => from + place)

/** In the order in which they were taken. */
const hoursOf = (names: readonly string[]): number[] =>
  stored(names)
    .map(({ takenAtMs }) => (takenAtMs - start) / 3_600_000)
    .reverse()

const tenDays = keptAfter(range(0, 240))
const daily = [72, 96, 120, 144, 168, 192]

it('keeps the newest 24, and the first of each of the last days', () => {
  expect(hoursOf(tenDays)).toEqual([...daily, ...range(216, 240)])
})

describe('the history is not pushed out', () => {
  it('by many backups in a row', () => {
    const burst = range(1, 101).map((place) => 239 + place / 400)
    expect(hoursOf(keptAfter(burst, tenDays))).toEqual([
      ...daily,
      ...range(216, 240),
      ...burst.slice(-24),
    ])
  })

  it.each([
    ['a day behind', -24],
    ['a year behind', -YEAR],
    ['a year ahead', YEAR],
  ])('while the clock is %s', (_, error) => {
    const wrong = range(240 + error, 260 + error)
    expect(hoursOf(keptAfter(wrong, tenDays))).toEqual(
      expect.arrayContaining([...daily, 216, ...wrong]),
    )
  })

  it('by two machines whose clocks show different days', () => {
    const turns = range(240, 260).flatMap((hour) => [hour, hour + YEAR])
    expect(hoursOf(keptAfter(turns, tenDays))).toEqual(expect.arrayContaining(daily.slice(1)))
  })
})

it.each([YEAR, -YEAR])('deletes backups with a wrong date when their turn has come', (error) => {
  const withWrong = keptAfter([240 + error, 241 + error], tenDays)
  expect(hoursOf(keptAfter(range(242, 300), withWrong))).toContain(240 + error)
  expect(hoursOf(keptAfter(range(242, 432), withWrong))).toEqual([
    ...[264, 288, 312, 336, 360, 384],
    ...range(408, 432),
  ])
})

it('treats backups without a serial as the oldest', () => {
  const unnumbered = [0, 24, YEAR].map((hour) => nameAt(hour, 0))
  expect(keptAfter(range(48, 100), unnumbered).slice(0, 3)).toEqual(unnumbered)
  expect(keptAfter(range(48, 240), unnumbered)).toHaveLength(tenDays.length)
})

describe('the first backup of a stream', () => {
  it('stays as long as an older backup', () => {
    const begun = keptAfter([245], keptAfter(range(240, 245), tenDays), { beginsStream: true })
    expect(hoursOf(keptAfter(range(246, 408), begun)).slice(0, 3)).toEqual([240, 245, 264])
    expect(hoursOf(keptAfter(range(246, 409), begun))[0]).toBe(264)
  })

  it('is one of at most eight of its day', () => {
    const loop = keptAfter(range(241, 261), keptAfter([240], tenDays), { beginsStream: true })
    const ofDay = hoursOf(keptAfter(range(261, 300), loop)).filter(
      (hour) => hour > 240 && hour < 264,
    )
    expect(ofDay).toEqual([...range(241, 245), ...range(257, 261)])
  })
})

it('never touches what is not of this marketplace, or is later than the latest', () => {
  const others = [
    ...range(0, 100).map((hour) => nameAt(hour, hour, theirs)),
    `${nameAt(1, 1)}.copy`,
    `old-${nameAt(2, 2)}`,
    'agora-monday.gz',
  ]
  expect(keptAfter(range(0, 240), others).slice(0, others.length)).toEqual(others)
  const all = stored(range(1, 240).map((hour) => nameAt(hour, hour)))
  expect(surplusBackups(ownedAmong(all, nameAt(5, 5), []) as Owned, 1)).toEqual([])
})

describe('the backups of a predecessor', () => {
  const predecessors = [{ marketplace: ours, serial: 250, takenAtMs: timeAt(239) }]
  const restored = { marketplace: theirs, predecessors }
  const left = (names: readonly string[]) => hoursOf(names.filter((name) => name.includes(ours)))

  it('go day by day', () => {
    expect(left(keptAfter(range(240, 264), tenDays, restored))).toEqual(hoursOf(tenDays).slice(1))
    expect(left(keptAfter(range(240, 384), tenDays, restored))).toEqual(range(216, 240))
    expect(left(keptAfter(range(240, 385), tenDays, restored))).toEqual([])
  })

  it.each([nameAt(3, 251), nameAt(240, 0)])('all stay if it has gone on with %s', (name) => {
    const names = [...tenDays, name]
    expect(keptAfter(range(241, 500), names, restored).slice(0, names.length)).toEqual(names)
  })
})

it('ends only those unfinished uploads that are its own, and well outdated', () => {
  const [former, latest] = ['cccccccccccc', nameAt(0, 30)]
  const abandonedBeside = (...backups: string[]): string[] => {
    const predecessors = [{ marketplace: former, serial: 9, takenAtMs: 0 }]
    const owned = ownedAmong(stored(backups), latest, predecessors) as Owned
    return [...outdated, ...inUse].filter((name) => isAbandoned(name, owned))
  }
  const outdated = [
    ...[nameAt(-2, 15), nameAt(YEAR, 15), nameAt(-2, 0)],
    ...[pieceName(ours, 10), pieceName(former, 9), nameAt(-3, 9, former)],
  ]
  const inUse = [
    ...[nameAt(-0.5, 25), nameAt(-24, 31), pieceName(ours, 11)],
    ...[nameAt(-2, 1, theirs), pieceName(theirs, 1), 'agora-monday.gz'],
  ]
  expect(abandonedBeside(latest, nameAt(-0.5, 20), nameAt(-2, 10))).toEqual(outdated)
  expect(abandonedBeside(latest)).toEqual(outdated.slice(0, 3))
})
