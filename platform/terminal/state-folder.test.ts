import { chmodSync, chownSync, mkdirSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { folderForEach } from '../testing/temporary-folder.ts'
import { stateFolder, whyNotKept, writeState } from './state-folder.ts'
import { needs, root } from '../testing/needs.ts'

const home = folderForEach()
beforeEach(() => {
  vi.stubEnv('HOME', home)
  vi.stubEnv('XDG_STATE_HOME', undefined)
})
afterEach(() => void vi.unstubAllEnvs())

it('is in the home, or in XDG_STATE_HOME', () => {
  const inHome = join(home, '.local', 'state', 'agora')
  expect(stateFolder()).toBe(inHome)
  vi.stubEnv('XDG_STATE_HOME', '/var/state')
  expect(stateFolder()).toBe('/var/state/agora')
  // This would leave files wherever a command is called.
  vi.stubEnv('XDG_STATE_HOME', 'state')
  expect(stateFolder()).toBe(inHome)
})

it.each([undefined, '', 'here', '/nonexistent/home'])('is never relative: HOME=%s', (value) => {
  vi.stubEnv('HOME', value)
  expect(stateFolder()).toMatch(/^\/(?!nonexistent)/)
})

// Only root can create the files of another user.
it('is not one that another user has put there', needs(root), () => {
  chmodSync(home, 0o1777)
  mkdirSync(join(home, '.local'))
  chownSync(join(home, '.local'), 61_001, 61_001)
  expect(whyNotKept(stateFolder())).toBe('you have no home folder of your own')
})

it('tells whether it can be written, and leaves nothing behind', () => {
  expect(whyNotKept(stateFolder())).toBeUndefined()
  expect(readdirSync(home)).toEqual([])
  // Root may write everywhere, but nobody can create a folder in a file, or in /proc.
  for (const path of ['/dev/null', '/proc']) {
    vi.stubEnv('HOME', path)
    expect(whyNotKept(stateFolder())).toContain(`${path}/.local/state/agora cannot be written`)
    expect(() => writeState(join(stateFolder(), 'file'), 'text')).toThrow()
  }
})
