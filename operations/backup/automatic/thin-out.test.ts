import { readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, vi } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { folderForEach } from '../../../platform/testing/temporary-folder.ts'
import { openFolderRepository } from '../repository/folder.ts'
import { backupName, listPieces, pieceName } from '../repository/names.ts'
import { savePredecessors } from '../repository/predecessors.ts'
import type { BackupRepository } from '../repository/repository.ts'
import { thinOut } from './thin-out.ts'

const [folder, dataDir] = [folderForEach(), folderForEach()]
const plain = openFolderRepository(folder)
const [ours, former, strangers] = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb', 'cccccccccccc']

/** Stores a backup with the serial 10 × hour + 10, and one piece after it, for each of these hours. */
function trade(from: number, to: number, marketplace = ours): string {
  let name = ''
  for (let hour = from; hour <= to; hour += 1) {
    const serial = 10 * hour + 10
    name = backupName(marketplace, new Date(Date.UTC(2030, 2, 1, hour)).toISOString(), serial)
    for (const one of [name, pieceName(marketplace, serial + 5)])
      writeFileSync(join(folder, one), '')
  }
  return name
}

function thin(name: string, repository: BackupRepository = plain, isAutomatic = false) {
  const { signal } = new AbortController()
  const job = {
    cluster: { directory: { path: dataDir } },
    config: { keepDays: 2 },
    repository,
    signal,
  }
  return thinOut(job, { name, isAutomatic })
}

const piecesOf = async (marketplace: string): Promise<number[]> =>
  (await listPieces(plain, marketplace, 0)).map(({ serial }) => serial)
const reminders = (): string[] => readdirSync(folder).filter((name) => name.includes('thinning'))
const withPieces = (remove: BackupRepository['remove']): BackupRepository => ({
  ...plain,
  remove: (name) => (name.startsWith('changes-') ? remove(name) : plain.remove(name)),
})

it('keeps all changes since the oldest backup, and no others of its own', async () => {
  trade(0, 3, strangers)
  writeFileSync(join(folder, `${pieceName(ours, 17)}.123.new`), '')
  expect(await thin(trade(0, 71))).toEqual([])
  expect(await piecesOf(ours)).toEqual(Array.from({ length: 48 }, (_, place) => 255 + 10 * place))
  expect(await piecesOf(strangers)).toHaveLength(4)
  expect(readdirSync(folder).filter((name) => !name.endsWith('.tar.age'))).toEqual([])
})

it('asks for no pieces unless the oldest backup goes', async () => {
  await thin(trade(0, 60))
  const [list, write, remove] = [vi.fn(plain.list), vi.fn(plain.write), vi.fn(plain.remove)]
  await thin(trade(61, 61), { ...plain, list, write, remove })
  expect([list, write].map(({ mock }) => mock.calls)).toEqual([[[]], []])
  expect(remove).toHaveBeenCalledTimes(1)
})

it('tells of unfinished uploads that stay, and still deletes the pieces', async () => {
  const removeUnfinished = () => Promise.reject(new AppError('UNAVAILABLE', { message: 'Denied.' }))
  expect(await thin(trade(0, 71), { ...plain, removeUnfinished })).toEqual([
    'The backup is stored, but unfinished uploads stay. Denied.',
  ])
  expect(await piecesOf(ours)).toHaveLength(48)
})

it('deletes no piece while the backup before it is there', async () => {
  const remove = () => Promise.reject(new AppError('UNAVAILABLE', { message: 'Locked.' }))
  const removePiece = vi.fn(plain.remove)
  const repository = {
    ...plain,
    remove: (name: string) => (name.startsWith('changes-') ? removePiece(name) : remove()),
  }
  expect(await thin(trade(0, 71), repository)).toEqual([
    'The backup is stored, but old ones were not deleted. Locked.',
  ])
  expect(removePiece).not.toHaveBeenCalled()
})

it('goes on with the pieces after the next backup, in any process, if it was cut short', async () => {
  const away = withPieces(() => Promise.reject(new AppError('UNAVAILABLE', { message: 'Away.' })))
  expect(await thin(trade(0, 60), away)).toEqual([
    'The backup is stored, but old changes were not deleted. Away.',
  ])
  expect(await thin(trade(61, 61))).toEqual([])
  expect([(await piecesOf(ours))[0], reminders()]).toEqual([255, []])
})

it('lets automatic backups go on while pieces are deleted, and reports a failure later', async () => {
  let fail = (_: Error): void => undefined
  const hanging = new Promise<void>((_, reject) => {
    fail = reject
  })
  const remove = vi.fn((_: string) => hanging)
  const repository = withPieces(remove)
  expect(await thin(trade(0, 60), repository, true)).toEqual([])
  await vi.waitFor(() => expect(remove).toHaveBeenCalledTimes(8))
  expect(await thin(trade(61, 61), repository, true)).toEqual([])
  expect(remove).toHaveBeenCalledTimes(8)
  remove.mockImplementation(plain.remove)
  fail(new Error('Away.'))
  expect(await thin(trade(62, 62), repository, true)).toEqual([expect.stringMatching(/Away\.$/)])
  await vi.waitFor(() => expect(reminders()).toEqual([]))
  expect((await piecesOf(ours))[0]).toBe(255)
})

it('deletes all of a predecessor in the end, but only if the restore has named it', async () => {
  trade(0, 30, former)
  await thin(trade(31, 50))
  expect(await piecesOf(former)).toHaveLength(31)
  savePredecessors(dataDir, [{ marketplace: former, serial: 315, takenAtMs: 0 }])
  await thin(trade(51, 60))
  expect((await piecesOf(former))[0]).toBe(255)
  await thin(trade(61, 72))
  expect(readdirSync(folder).filter((name) => name.includes(former))).toEqual([])
})
