import { expect, it } from 'vitest'
import { brokenPromises, latestRelease, removalsSince } from './changelog.ts'

const present = ['agora up', 'agora up --portals', 'agora portal']
const [flag, command, itsFlag] = ['agora up --partners', 'agora partner', 'agora partner --json']
const promised = [...present, flag, command, itsFlag]

const table = (rows: readonly string[]): string =>
  ['| removed | do this instead |', '| --- | --- |', ...rows, ''].join('\n')
const changelog = (unreleased: string, released = ''): string =>
  `# Changelog\n\n## 0.6.0 - unreleased\n\n${unreleased}\n## 0.5.0 - 2027-01-05\n\n${released}`
const brokenWith = (text: string): string[] =>
  brokenPromises(promised, present, removalsSince('0.5.0', text))

const rows = [
  '| the command `./agora partner` | Write `./agora portal`. |',
  '| `agora up --partners` | Write `--portals`. |',
]

it('a removal passes if a row names it with a step, and a command covers its flags', () => {
  expect(brokenWith(changelog(table(rows)))).toEqual([])
})

it('a removal that no row names fails', () => {
  expect(brokenWith(changelog(''))).toEqual([flag, command, itsFlag])
  expect(brokenWith(changelog(table(rows.slice(0, 1))))).toEqual([flag])
})

it.each([
  ['has no step', '| `agora up --partners` | |'],
  ['has a dash for a step', '| `agora up --partners` | - |'],
  ['names it only in the step', '| a flag | Do without `agora up --partners`. |'],
  ['names a part of its name', '| `agora up --partner` | Write `--portals`. |'],
  ['names a command that is still there', '| `agora up` | Write `--portals`. |'],
])('a removal fails if its row %s', (_, row) => {
  expect(brokenWith(changelog(table([row, ...rows.slice(0, 1)])))).toEqual([flag])
})

it('a removal fails if it is named outside the table, or for an earlier release', () => {
  expect(brokenWith(changelog('Write `--portals` for `agora up --partners`.'))).toContain(flag)
  expect(brokenWith(changelog('', table(rows)))).toContain(flag)
})

it('a section is the latest release once it has a date, and its removals still count', () => {
  const before = changelog(table(rows))
  const dated = before.replace('unreleased', '2027-02-01')
  expect([before, dated].map(latestRelease)).toEqual(['0.5.0', '0.6.0'])
  expect(brokenWith(dated)).toEqual([])
})
