import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { seal } from '../backup/sealed/archive.ts'
import { newKey, type OperatorKey } from '../backup/sealed/keys.ts'
import type { MachineKey } from '../cluster/config/backup-key.ts'
import { openFolderStore } from '../backup/store/folder.ts'
import { backupName } from '../backup/store/names.ts'
import type { BackupStore } from '../backup/store/store.ts'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'
import { findNamed, findNewest } from './find.ts'

const folder = folderForEach()
const store = openFolderStore(folder)
const [first, second] = ['aaaaaaaaaaaa', 'bbbbbbbbbbbb']
let key: OperatorKey
let otherKey: MachineKey

beforeAll(async () => {
  key = (await newKey()).key
  otherKey = (await newKey()).key.machineKey
})

type Options = { marketplace?: string; accounts?: number; secret?: string; by?: MachineKey }

const at = (hour: number): string => new Date(Date.UTC(2027, 0, 1, hour)).toISOString()

/** Stores a backup of this hour, and resolves with its name. */
async function put(hour: number, options: Options = {}): Promise<string> {
  const {
    marketplace = first,
    accounts = 100,
    secret = 'the secret',
    by = key.machineKey,
  } = options
  const [plain, name] = [join(folder, 'plain'), backupName(marketplace, at(hour))]
  writeFileSync(plain, 'rows')
  const totals = { 'customers.accounts': accounts }
  const carried = { settings: { CLUSTER_SECRET: secret } }
  await writeFile(
    join(folder, name),
    seal(plain, { marketplace, takenAt: at(hour), totals, carried }, by),
  )
  return name
}

const chosen = async (): Promise<string> => (await findNewest(store, key)).name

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
    expect((await findNamed(good, store, key)).manifest.takenAt).toBe(at(1))
  })

  it('is not kept back by an older one that the store refuses, but by a newer one', async () => {
    const [older, newer] = [await put(1), await put(2, { marketplace: second })]
    const refusing = (refused: string): BackupStore => ({
      ...store,
      read: (name) => store.read(name === refused ? 'archived' : name),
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

it('a named backup is a file, or else a name in the store', async () => {
  const path = join(folder, await put(1))
  expect((await findNamed(path, undefined, key)).name).toBe(path)
  await expect(findNamed(basename(path), undefined, key)).rejects.toThrow('There is no file')
  await expect(findNamed('../monday', store, key)).rejects.toThrow('no such backup in the folder')
  await expect(findNamed(join(folder, 'plain'), store, key)).rejects.toThrow('it needs no --key')
})
