import { readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { writePiece } from '../backup/changes/pieces.fixture.ts'
import { sealPiece } from '../backup/changes/piece.ts'
import { seal } from '../backup/sealed/archive.ts'
import { newKey, type OperatorKey } from '../backup/sealed/keys.ts'
import type { MachineKey } from '../cluster/config/backup-key.ts'
import { openFolderRepository } from '../backup/repository/folder.ts'
import { backupName, pieceName } from '../backup/repository/names.ts'
import type { Predecessor } from '../backup/repository/predecessors.ts'
import type { BackupRepository } from '../backup/repository/repository.ts'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'
import { adviceAfter, findBefore, findNamed, findNewest } from './find.ts'
import { readHistories } from './history.ts'
import { listBackups } from './command.ts'
import { predecessorsAfter } from './predecessors.ts'

const folder = folderForEach()
const repository = openFolderRepository(folder)
const [first, second, third] = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb', 'cccccccccccc']
const YEAR = 8_760
let key: OperatorKey
let otherKey: MachineKey

beforeAll(async () => {
  key = (await newKey()).key
  otherKey = (await newKey()).key.machineKey
})

beforeEach(() => void vi.setSystemTime(at(100)))
afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

type Options = {
  marketplace?: string
  accounts?: number
  purchases?: number
  secret?: string
  by?: MachineKey
  serial?: number
  lineage?: string[]
  predecessors?: Predecessor[]
}

const at = (hour: number): string => new Date(Date.UTC(2027, 0, 1) + hour * 3_600_000).toISOString()

/** Stores a backup of this hour, and resolves with its name. */
async function put(hour: number, options: Options = {}): Promise<string> {
  const {
    marketplace = first,
    accounts = 100,
    secret = 'the secret',
    by = key.machineKey,
    purchases = 0,
    serial = 0,
    lineage = serial === 0 ? [] : [`bound ${marketplace}`],
    predecessors = [],
  } = options
  const [plain, name] = [join(folder, 'plain'), backupName(marketplace, at(hour), serial)]
  writeFileSync(plain, 'rows')
  const totals = { 'customers.accounts': accounts, 'customers.purchases': purchases }
  const carried = { settings: { CLUSTER_SECRET: secret } }
  await writeFile(
    join(folder, name),
    seal(
      plain,
      { marketplace, serial, lineage, predecessors, takenAt: at(hour), totals, carried },
      by,
    ),
  )
  return name
}

/** Stores a backup at each of these hours, in this order, with the serials 10, 20, and so on. */
async function putAll(hours: readonly number[], options: Options = {}): Promise<string[]> {
  const names: string[] = []
  for (const hour of hours)
    names.push(await put(hour, { ...options, serial: 10 * names.length + 10 }))
  return names
}

async function putPiece(serial: number, hour: number, stream = 10): Promise<string> {
  const cuts = [{ atMs: Date.parse(at(hour)), positions: {} }]
  const about = { marketplace: first, serial, stream, previous: stream, from: {}, cuts }
  const name = pieceName(first, serial)
  await writeFile(join(folder, name), sealPiece(Buffer.from('changes'), about, key.machineKey))
  return name
}

/** What the backups say of a marketplace that is restored from this backup now. */
async function restoredFrom(
  name: string | undefined,
  marketplace: string,
  way = {},
): Promise<Options> {
  const { manifest } = await findNamed(String(name), repository, key)
  const predecessors = predecessorsAfter(manifest, await readHistories(repository, key), way)
  return { marketplace, predecessors, lineage: [...manifest.lineage, `bound ${marketplace}`] }
}

const chosen = async (): Promise<string> => (await findNewest(repository, key)).name

describe('the newest backup', () => {
  it('is found among those of other keys, and drafts', async () => {
    await put(1)
    const newest = await put(2)
    for (const hour of [0, 3]) await put(hour, { marketplace: second, by: otherKey })
    writeFileSync(join(folder, `${backupName(first, at(4))}.12.new`), 'half')
    expect(await chosen()).toBe(newest)
  })

  it('is missed with a reason', async () => {
    await expect(chosen()).rejects.toThrow('There is no backup in the folder')
    await put(1, { by: otherKey })
    await expect(chosen()).rejects.toThrow('were made for another key file')
  })

  it.each([
    ['is forged', () => put(2, { by: { ...otherKey, recipient: key.machineKey.recipient } })],
    ['was made for another key file', () => put(2, { by: otherKey })],
    ['was made for another key file', () => put(2, { marketplace: second, by: otherKey })],
    [
      'is cut or damaged',
      async () => {
        const path = join(folder, await put(2))
        writeFileSync(path, readFileSync(path).subarray(0, 500))
      },
    ],
    [
      'was renamed',
      async () => renameSync(join(folder, await put(0)), join(folder, backupName(first, at(2)))),
    ],
  ])('is not replaced by an older one in silence if it %s', async (reason, addBad) => {
    const good = await put(1)
    await addBad()
    await expect(chosen()).rejects.toThrow(new RegExp(`${reason}.*\n.*\n  ${good}  100 accounts`))
    expect((await findNamed(good, repository, key)).manifest.takenAt).toBe(at(1))
  })

  it('is not kept back by an older one that the store refuses, but by a newer one', async () => {
    const [older, newer] = [await put(1), await put(2, { marketplace: second })]
    const refusing = (refused: string): BackupRepository => ({
      ...repository,
      read: (name) => repository.read(name === refused ? 'archived' : name),
    })
    expect((await findNewest(refusing(older), key)).name).toBe(newer)
    await expect(findNewest(refusing(newer), key)).rejects.toThrow(`${newer} cannot be read`)
  })

  it('is that of the marketplace that was restored from an earlier one', async () => {
    await put(1)
    const restored = await put(2, { marketplace: second, accounts: 90 })
    expect(await chosen()).toBe(restored)
  })

  it.each([
    ['is nearly empty', [5], { accounts: 1 }],
    ['has another secret', [5], { secret: 'another' }],
    ['ran at the same time', [1, 5], {}],
  ])('is left to the operator if the later marketplace %s', async (_, hours, options) => {
    const real = await put(3)
    for (const hour of hours) await put(hour, { ...options, marketplace: second })
    await expect(chosen()).rejects.toThrow(new RegExp(`2 marketplaces.*\n.*${second}.*\n  ${real}`))
  })
})

describe('within a marketplace, the newest', () => {
  it.each([
    ['was set back a day', [30, 31, 8, 9]],
    ['was a year ahead for a while', [30, 31 + YEAR, 32]],
  ])('has the highest serial, also if the clock %s', async (_, hours) => {
    const names = await putAll(hours)
    expect(await chosen()).toBe(names.at(-1))
    const advice = await adviceAfter(await findNewest(repository, key), repository, key)
    expect(advice).toContain(`add its name and --until now to the command:\n  ${names.at(-2)}`)
  })

  it('has the most purchases if there are no serials, and of those the latest time', async () => {
    await put(30, { purchases: 1 })
    await put(7, { purchases: 5 })
    const newest = await put(8, { purchases: 5 })
    expect(await chosen()).toBe(newest)
  })

  it('may be one that a supervisor of 0.5.0 has taken after a backup with a serial', async () => {
    const numbered = await put(9, { serial: 2, purchases: 4 })
    await put(8, { purchases: 4 })
    await put(YEAR, { purchases: 4 })
    expect(await chosen()).toBe(numbered)
    const later = await put(30, { purchases: 5 })
    expect(await chosen()).toBe(later)
    const cuts = [{ atMs: Date.parse(at(31)), positions: {} }]
    const piece = { marketplace: first, serial: 3, stream: 2, previous: 2, from: {}, cuts }
    await writePiece(folder, key.machineKey, { ...piece, changeAt: () => undefined })
    expect(await chosen()).toBe(numbered)
  })

  it.each([
    ['an old one has a higher serial', 0, backupName(first, at(1), 40)],
    ['the newest has a lower serial', 2, backupName(first, at(3), 5)],
    ['the newest has no serial', 2, backupName(first, at(0))],
  ])('is not guessed if %s in its name', async (_, place, name) => {
    const names = await putAll([1, 2, 3])
    renameSync(join(folder, String(names[place])), join(folder, name))
    await expect(chosen()).rejects.toThrow(`${name} was renamed: it was stored as ${names[place]}.`)
  })

  it('is missed if it is damaged, whatever its date', async () => {
    const [older, newest] = await putAll([30, 7])
    writeFileSync(join(folder, String(newest)), 'rubbish')
    await expect(chosen()).rejects.toThrow(new RegExp(`^${newest} is damaged.*\n.*\n  ${older}`))
  })
})

describe('a restored marketplace', () => {
  const asked = /marketplaces in .* none has replaced all the others/

  it('follows its predecessor, although it has less data and earlier times', async () => {
    const [early] = await putAll([30, 31, 32 + YEAR], { accounts: 900 })
    await putPiece(31, 33 + YEAR)
    const [restored] = await putAll([9], { ...(await restoredFrom(early, second)), accounts: 1 })
    expect(await chosen()).toBe(restored)
    const [again] = await putAll([5], await restoredFrom(restored, third))
    expect(await chosen()).toBe(again)
  })

  it('follows a predecessor without serials and lineage in the same way', async () => {
    const old = await put(30)
    const [restored] = await putAll([9], { ...(await restoredFrom(old, second)), accounts: 1 })
    expect(await chosen()).toBe(restored)
    await put(31)
    await expect(chosen()).rejects.toThrow(asked)
  })

  it.each([
    ['a backup', () => put(1, { serial: 20 })],
    ['changes', () => putPiece(11, 1)],
  ])('is not chosen if the original has stored %s since', async (_, goOn) => {
    const [original] = await putAll([30])
    await putAll([40], await restoredFrom(original, second))
    await goOn()
    await expect(chosen()).rejects.toThrow(asked)
  })

  it.each([10, 0])('is not chosen beside another from the same backup', async (serial) => {
    const original = await put(1, { serial })
    await putAll([2], await restoredFrom(original, second))
    await putAll([3], await restoredFrom(original, third))
    await expect(chosen()).rejects.toThrow(asked)
  })

  it('follows the one that it has undone by going back once more', async () => {
    const [early, late] = await putAll([1, 2])
    await putAll([3], await restoredFrom(late, second, { goesBack: true }))
    const [again] = await putAll([4], await restoredFrom(early, third, { goesBack: true }))
    expect(await chosen()).toBe(again)
  })

  it('is known by its lineage after a restore by hand, unless both have run at once', async () => {
    const [original] = await putAll([1], { accounts: 900 })
    const byHand = { ...(await restoredFrom(original, second)), predecessors: [], secret: 'new' }
    const [restored] = await putAll([2], byHand)
    expect(await chosen()).toBe(restored)
    await putPiece(11, 3)
    await expect(chosen()).rejects.toThrow(asked)
  })

  it('is not passed over if its only backup is damaged, or has a new key', async () => {
    const [, original] = await putAll([30, 31 + YEAR])
    const [damaged] = await putAll([9], await restoredFrom(original, second))
    writeFileSync(join(folder, String(damaged)), 'rubbish')
    await expect(chosen()).rejects.toThrow(`${damaged} is damaged`)
    rmSync(join(folder, String(damaged)))
    const [rekeyed] = await putAll([40], { marketplace: second, by: otherKey })
    await expect(chosen()).rejects.toThrow(`${rekeyed} was made for another key file`)
  })

  it('takes only its proven ancestors for predecessors', async () => {
    await put(0, { marketplace: 'dddddddddddd' })
    const [original] = await putAll([1])
    await putPiece(12, 2)
    const byHand = { ...(await restoredFrom(original, second)), predecessors: [] }
    const [restored] = await putAll([3], byHand)
    await putAll([4], await restoredFrom(original, 'eeeeeeeeeeee'))
    expect((await restoredFrom(restored, third)).predecessors).toEqual([
      { marketplace: second, serial: 10, takenAtMs: Date.parse(at(3)) },
      { marketplace: first, serial: 12, takenAtMs: Date.parse(at(1)) },
    ])
  })
})

describe('the backup before a moment', () => {
  const startFor = async (hour: number): Promise<string> =>
    (await findBefore(repository, key, Date.parse(at(hour)))).name

  it('may be one of a predecessor, and needs no later one to be whole', async () => {
    const [oldest, original] = await putAll([1, 2])
    const [restored, damaged] = await putAll([5, 6], await restoredFrom(original, second))
    writeFileSync(join(folder, String(damaged)), 'rubbish')
    expect([await startFor(1), await startFor(4), await startFor(5.5)]).toEqual([
      oldest,
      original,
      restored,
    ])
    await expect(startFor(7)).rejects.toThrow(`${damaged} is damaged`)
    await expect(startFor(0)).rejects.toThrow(/No backup in .* is as old as .* The oldest is of/)
  })

  it.each([
    ['a day behind', -24],
    ['a year ahead', YEAR],
  ])('is none that was taken later while the clock was %s', async (_, error) => {
    const names = await putAll([30, 31, 32 + error, 33 + error, 34, 35])
    const found = [
      await startFor(30.5),
      await startFor(31.5),
      await startFor(33.5),
      await startFor(34.5),
    ]
    expect(found).toEqual([names[0], names[1], names[1], names[4]])
  })

  it('is left to the operator if the clock has shown that time twice', async () => {
    const names = await putAll([0, 30, 8, 9])
    await expect(startFor(8.5)).rejects.toThrow(
      new RegExp(`twice.*\n  ${names[2]}.*\n  ${names[0]}`),
    )
  })
})

it('the list has the true order, and says how far the changes reach', async () => {
  const listed = async (json: boolean): Promise<string> => {
    const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
    await listBackups(repository, key, { json })
    const text = write.mock.calls.map(([chunk]) => chunk).join('')
    write.mockRestore()
    return text
  }
  const originals = await putAll([30, 7])
  await putPiece(21, 8)
  const last = await putPiece(22, 9)
  const restored = await putAll([2], await restoredFrom(originals[0], second))
  const { backups, changes } = JSON.parse(await listed(true))
  expect(backups).toMatchObject([...originals, ...restored].reverse().map((name) => ({ name })))
  expect(changes).toEqual([
    { marketplace: second, from: at(2), until: at(2), problem: null },
    { marketplace: first, from: at(30), until: at(9), problem: null },
  ])
  writeFileSync(join(folder, last), 'rubbish')
  expect(await listed(false)).toMatch(
    new RegExp(`The changes of ${first} reach to .* ${last} is damaged`),
  )
})

it('a named backup is a file, or else a name in the store', async () => {
  const path = join(folder, await put(1))
  expect((await findNamed(path, undefined, key)).name).toBe(path)
  await expect(findNamed(basename(path), undefined, key)).rejects.toThrow('There is no file')
  await expect(findNamed('../monday', repository, key)).rejects.toThrow(
    'no such backup in the folder',
  )
  await expect(findNamed(join(folder, 'plain'), repository, key)).rejects.toThrow(
    'it needs no --key',
  )
})
