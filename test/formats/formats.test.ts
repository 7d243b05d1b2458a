/** Each shape of a stored format has its own version, which docs/reference/releases.md names. */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { assetPath } from '../../platform/assets.ts'
import { isRestorable } from '../../replication/state-machine/restore.ts'
import {
  oldestRolling,
  versionOf,
  releasedVersions,
  stateShape,
  stateVersion,
} from '../../replication/state-machine/versions.ts'
import { latestRelease, releases as tested } from '../releases.ts'
import { commands, formats } from './formats.ts'
import { groups, oldVersions } from '../integration/upgrade/old-data.ts'

/** The hash of each shape, by format and version. Add lines; a landed version keeps its shape. */
const shapes: Readonly<Record<string, string>> = {
  [`databases ${stateVersion}`]: stateShape,
  'Raft 2': '981fda4269ea1842',
  'sequencer 2': '137b97e80768edf9',
  'sequencer 3': 'fc3328cd5e90e08d',
  'identity 1': '4327b2b26cbdf4a9',
  'log 1': '3377696f8a180680',
  'backup 1': '894a8fc2fd6eabd2',
  'backup 2': '0eb4c550d4a220a2',
  'backup 3': 'a99feea540057c72',
  'sealed 1': '816971cb78720277',
  'sealed 2': 'bb5c989b22f39f80',
  'changes 1': 'c58c73f9a53389e0',
  'picture 1': '0468607ddfa74aa9',
  'ledger 2': '8e60ef44b5929f75',
  'ledger 3': '10ce477c24bbef50',
  'till 2': '71471b1d74ff5c6f',
  'till 3': '6657785fcb26f8d1',
  'till 4': '57038018ccd4df23',
  'till 5': '1c2d7f62ab8832ff',
  'till 6': '1bcaf56a66a55445',
  'till 7': 'de9bd2be8a49e987',
  'till 8': 'c380cce51017d3a7',
  'logins 2': '96ec8b5a6c27af01',
  'directory 2': '3ec16b486e865036',
}

const advice = `What is stored has another shape. Raise the version of the format, and note the new \
hash: in versions.ts for the databases, otherwise in this test. Replace a hash only if no stored byte changes, as when a type is renamed`

it.each(Object.entries(formats))('the shape of %s is that of its version', (name, format) => {
  const hash = createHash('sha256').update(format.shape.join('\n')).digest('hex').slice(0, 16)
  expect(hash, advice).toBe(shapes[`${name} ${format.version}`])
})

/** The rows of the table in docs/reference/releases.md, by its headings. */
function releases(): Record<string, string>[] {
  const page = readFileSync(assetPath('docs/reference/releases.md'), 'utf8')
  const [headings = [], , ...rows] = (/^\| release \|(.+\n)+/m.exec(page)?.[0] ?? '')
    .trim()
    .split('\n')
    .map((line) => line.slice(2, -2).split(' | '))
  return rows.map((row) => Object.fromEntries(headings.map((name, at) => [name, row[at] ?? ''])))
}

it('the last row of the table of releases has the versions of the code', () => {
  const { release: _, commit, ...documented } = releases().at(-1) ?? {}
  // The data version rises with most changes, so it is filled in when the release is made.
  const [, atLeast] = /^(\d+) or later$/.exec(documented.databases ?? '') ?? []
  if (commit === 'unreleased' && stateVersion >= Number(atLeast)) {
    documented.databases = String(stateVersion)
  }
  const versions = Object.entries(formats).map(([name, { version }]) => [name, String(version)])
  expect(documented).toEqual(Object.fromEntries(versions))
})

it('the changelog has the same releases', () => {
  const changelog = readFileSync(assetPath('CHANGELOG.md'), 'utf8')
  const numbers = changelog.match(/(?<=^## )\d+\.\d+\.\d+/gm) ?? []
  expect(releases().map(({ release }) => release)).toEqual(numbers.toReversed())
  expect(JSON.parse(readFileSync(assetPath('package.json'), 'utf8')).version).toBe(numbers[0])
})

it('the tests of upgrades know every release, and only releases have stored data', () => {
  const released = releases().filter(({ commit }) => commit !== 'unreleased')
  expect(released.map(({ release, commit }) => [release, commit?.slice(1, -1)])).toEqual(
    Object.entries(tested),
  )
  const { commit, dataVersion } = latestRelease
  expect(released.at(-1)).toMatchObject({ commit: `\`${commit}\``, databases: `${dataVersion}` })
  const versions = released.map(({ databases }) => Number(databases))
  expect(releasedVersions).toEqual([...new Set(versions)])
  // For a release that is missing: npm run store-data -- COMMIT
  expect(oldVersions).toEqual(releasedVersions)
  for (const group of groups) {
    expect(readdirSync(assetPath(`db-${group}/schemas`)).sort()).toEqual(
      oldVersions
        .filter(isRestorable)
        .map((version) => `${version}.sql`)
        .sort(),
    )
  }
})

/** How many commands the latest release knows, in both groups together. */
const releasedCommands = 181

it('every command that the latest release lacks says so', () => {
  const known = commands.filter(({ since }) => !since || versionOf[since] <= oldestRolling)
  const advice = 'Older replicas would stop at a new command. Its `since` is the coming release'
  expect(known.length, advice).toBe(releasedCommands)
})
