import { execFileSync } from 'node:child_process'
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import manifest from '../package.json' with { type: 'json' }
import { assetPath } from '../platform/assets.ts'
import { stateVersion } from '../replication/state-machine/versions.ts'
import { needs, program } from '../platform/testing/needs.ts'
import { folderForEach } from '../platform/testing/temporary-folder.ts'
import { describeCommit, describeVersion } from './version.ts'

it('names the version, the commit and the data version', () => {
  const [version, commit, data] = describeVersion().split(', ')
  expect(version).toBe(`agora ${manifest.version}`)
  expect(commit).toMatch(/^commit ([0-9a-f]{12}( with changes)?|unknown)$/)
  expect(data).toBe(`data version ${stateVersion}`)
})

describe('the commit', needs(program('git')), () => {
  const folder = folderForEach()
  const git = (...words: string[]): string => {
    const settings = ['user.name=test', 'user.email=test@example.com', 'commit.gpgSign=false']
    const argv = [...settings.flatMap((setting) => ['-c', setting]), ...words]
    return execFileSync('git', argv, { cwd: folder, encoding: 'utf8' }).trim()
  }
  const head = (): string => git('rev-parse', 'HEAD').slice(0, 12)

  beforeEach(() => {
    for (const file of ['.gitattributes', 'launcher/version.ts']) {
      cpSync(assetPath(file), join(folder, file))
    }
    git('init', '--quiet')
    git('add', '.')
    git('commit', '--quiet', '--message', 'first')
  })

  it('is that of the clone, whatever other files the user keeps there', () => {
    writeFileSync(join(folder, 'items.csv'), '')
    expect(describeCommit(folder)).toBe(head())
  })

  it('says that the sources differ from it', () => {
    writeFileSync(join(folder, 'launcher/version.ts'), '')
    expect(describeCommit(folder)).toBe(`${head()} with changes`)
  })

  it('is not that of another repository around a copy', () => {
    mkdirSync(join(folder, 'copy'))
    expect(describeCommit(join(folder, 'copy'))).not.toContain(head())
  })

  it('is unknown if git cannot tell', () => {
    git('update-ref', '-d', 'HEAD')
    expect(describeCommit(folder)).toBe('unknown')
  })

  it('is written into an archive', () => {
    expect(git('archive', 'HEAD')).toMatch(/archivedCommit = '[0-9a-f]{40}'/)
  })
})
