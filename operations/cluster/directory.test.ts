import { chmodSync, chownSync, mkdirSync, statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'
import { existingCluster, joinedCluster, newCluster } from './cluster.ts'
import { openDirectory, ownDirectory } from './directory.ts'
import { needs, root } from '../../platform/testing/needs.ts'

const shared = folderForEach()
beforeEach(() => chmodSync(shared, 0o1777))

it('keeps logs for their owner only, also those of an older version', () => {
  const directory = openDirectory(join(shared, 'data'))
  mkdirSync(join(directory.path, 'logs'), { recursive: true, mode: 0o711 })
  directory.create()
  const modes = ['logs', 'open-logs'].map((name) => statSync(join(directory.path, name)).mode)
  expect(modes.map((mode) => mode & 0o777)).toEqual([0o700, 0o700])
})

// Only root can create the files of another user.
it('is not one that another user has put there', needs(root), () => {
  const taken = join(shared, 'taken')
  mkdirSync(taken)
  chownSync(taken, 61_001, 61_001)
  expect(() => openDirectory(taken)).toThrow(`${taken} belongs to user 61001`)
})

describe('where everybody can create files', needs(root), () => {
  it.each(['cluster-secret', 'cluster.json', 'members.json'])('%s may be a trap', (name) => {
    const trap = join(shared, name)
    writeFileSync(trap, '{}')
    expect(openDirectory(shared).path).toBe(shared)
    chownSync(trap, 61_001, 61_001)
    expect(() => openDirectory(shared)).toThrow(`${trap} belongs to user 61001`)
  })

  it('a secret is not taken from somebody who was faster', () => {
    const directory = openDirectory(shared)
    const trap = join(shared, 'cluster-secret')
    writeFileSync(trap, 'known to somebody else')
    chownSync(trap, 61_001, 61_001)
    expect(() => directory.secret()).toThrow(`${trap} belongs to user 61001`)
  })
})

it('a cluster of root is not for the commands of others', needs(root), () => {
  const directory = openDirectory(join(shared, 'data'))
  directory.secret()
  expect(ownDirectory(directory.path).path).toBe(directory.path)
  vi.spyOn(process, 'getuid').mockReturnValue(61_001)
  expect(() => ownDirectory(directory.path)).toThrow('belongs to another user')
  vi.restoreAllMocks()
})

describe('in the home of another user', needs(root), () => {
  const ann = 61_001
  let home: string
  beforeEach(() => {
    home = join(shared, 'ann')
    mkdirSync(home)
    chmodSync(shared, 0o755)
    chownSync(home, ann, ann)
    vi.spyOn(process, 'cwd').mockReturnValue(home)
    vi.stubEnv('DATA_DIR', '')
  })
  afterEach(() => {
    vi.restoreAllMocks()
    vi.unstubAllEnvs()
  })

  it('a cluster is used only if its folder was named', () => {
    const path = join(home, '.agora')
    // It may be prepared, or replaced later.
    expect(() => openDirectory(undefined)).toThrow(`${home} belongs to user ${ann}`)
    mkdirSync(path)
    expect(() => openDirectory(undefined)).toThrow(`${home} belongs to user ${ann}`)
    expect(openDirectory(path).path).toBe(path)
  })

  it('whoever has called sudo there is trusted', () => {
    vi.stubEnv('SUDO_UID', String(ann))
    expect(openDirectory(undefined).path).toBe(join(home, '.agora'))
  })
})

it('commands find the categories of the running servers, and a new start need not keep them', () => {
  const directory = openDirectory(join(shared, 'data'))
  vi.stubEnv('CATEGORY_NAMES', '1=Tea')
  const { environment } = newCluster(directory.path, {})
  vi.stubEnv('CATEGORY_NAMES', '')
  const record = { CATEGORY_NAMES: environment.CATEGORY_NAMES ?? '' }
  directory.writeRecord({
    supervisorPid: 1,
    startedAtUnixMs: 1,
    environment: record,
    processes: [],
  })
  expect(existingCluster(directory.path).config.categoryNames).toEqual({ 0: 'Other', 1: 'Tea' })
  expect(joinedCluster(directory.path).config.categoryNames[1]).toBe('Books')
})

it('the record of a cluster sets no other variables of its processes', () => {
  const directory = openDirectory(join(shared, 'data'))
  directory.create()
  const environment = { CURRENCY: 'EUR', NODE_OPTIONS: '--require /tmp/theirs.js' }
  directory.writeRecord({ supervisorPid: 1, startedAtUnixMs: 1, environment, processes: [] })
  const joined = joinedCluster(directory.path).environment
  expect(joined).toMatchObject({ CURRENCY: 'EUR' })
  expect(joined).not.toHaveProperty('NODE_OPTIONS')
})
