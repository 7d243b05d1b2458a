/** What other users of the machine can find, and what they can put where Agora expects its own. */
import {
  chmodSync,
  chownSync,
  mkdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { folderForEach } from './testing/temporary-folder.ts'
import { writeFileAtomically } from './atomic-file.ts'
import { loadConfig } from './config.ts'
import { makePrivateFolder } from './private-folder.ts'
import { needs, root } from './testing/needs.ts'

const shared = folderForEach()
beforeEach(() => chmodSync(shared, 0o1777))

const modeOf = (path: string): number => statSync(path).mode & 0o777

it.each([
  ['the folder of an older version', 0o711, 0o700],
  ['a folder that a group may read', 0o750, 0o750],
])('%s is closed to others', (_, before, after) => {
  const folder = join(shared, 'logs')
  mkdirSync(folder)
  chmodSync(folder, before)
  makePrivateFolder(folder)
  expect(modeOf(folder)).toBe(after)
})

it('a file is not written through a link that somebody else has put beside it', () => {
  const precious = join(shared, 'precious')
  writeFileSync(precious, 'before')
  const path = join(shared, 'ready.json')
  symlinkSync(precious, `${path}.${process.pid}.new`)
  writeFileAtomically(path, 'new')
  expect([precious, path].map((file) => readFileSync(file, 'utf8'))).toEqual(['before', 'new'])
})

// Only root can create the files of another user.
describe('a data directory that another user has created', needs(root), () => {
  const stranger = 61_001

  it.each(['taken', 'taken/by/them'])('is refused: %s', (name) => {
    const dataDir = join(shared, name)
    mkdirSync(dataDir, { recursive: true })
    chownSync(join(shared, 'taken'), stranger, stranger)
    const reason = `${join(shared, 'taken')} belongs to user ${stranger}`
    expect(() => loadConfig(() => ({}), { DATA_DIR: dataDir })).toThrow(reason)
  })

  it('is used if only they can create files there', () => {
    // As with sudo in the folder of a user.
    chmodSync(shared, 0o755)
    const dataDir = join(shared, 'theirs')
    mkdirSync(dataDir)
    chownSync(dataDir, stranger, stranger)
    expect(loadConfig(() => ({}), { DATA_DIR: dataDir }).dataDir).toBe(dataDir)
  })
})
