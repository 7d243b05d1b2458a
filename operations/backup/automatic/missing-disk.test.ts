import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { saveBackupsState, workFolderIn } from '../../cluster/status/backups-state.ts'
import { openRepository } from '../repository/open.ts'
import {
  beginRemembering,
  listUnlessMissing,
  rememberAsUsed,
  type RepositoryOfMachine,
} from './missing-disk.ts'

const root = folderForAll()
const state = { configuredMs: 1, intervalMs: 1, tookMs: 0, isOnDataDisk: false }

function machine(dataDir = mkdtempSync(join(root, 'data-'))) {
  const path = mkdtempSync(join(root, 'disk-'))
  const repository = { kind: 'folder', path } as const
  const own: RepositoryOfMachine = {
    cluster: { directory: { path: dataDir } },
    config: { repository },
    repository: openRepository(repository),
  }
  return { own, dataDir, path, fill: () => writeFileSync(join(path, 'agora-machine-1.json'), '') }
}

it('an empty folder is accepted until it was used, and then only one of another name', async () => {
  const { own, dataDir, path, fill } = machine()
  beginRemembering(own)
  saveBackupsState(dataDir, state)
  expect(await listUnlessMissing(own)).toEqual([])
  fill()
  await rememberAsUsed(own)
  rmSync(path, { recursive: true })
  await expect(listUnlessMissing(own)).rejects.toThrow('it does not exist. Mount its disk')
  mkdirSync(path)
  await expect(listUnlessMissing(own)).rejects.toThrow('its backups are gone')
  expect(await listUnlessMissing(machine(dataDir).own)).toEqual([])
  fill()
  expect(await listUnlessMissing(own)).toHaveLength(1)
})

it('the folder of a marketplace that has taken backups under 0.5.0 counts as used', async () => {
  const { own, dataDir } = machine()
  saveBackupsState(dataDir, state)
  beginRemembering(own)
  await expect(listUnlessMissing(own)).rejects.toThrow('its backups are gone')
})

it('files in the folder do not hide that it is no longer a mount', async () => {
  const { own, dataDir, path, fill } = machine()
  beginRemembering(own)
  const memory = { version: 1, place: own.repository.place, isUsed: true, mountPoint: path }
  writeFileSync(join(workFolderIn(dataDir), 'store.json'), JSON.stringify(memory))
  fill()
  await expect(listUnlessMissing(own)).rejects.toThrow(`no disk is mounted at ${path}`)
})
