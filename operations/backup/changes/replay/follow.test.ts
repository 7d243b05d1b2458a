import { randomBytes } from 'node:crypto'
import {
  copyFileSync,
  readFileSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { beforeEach, describe, expect, it } from 'vitest'
import { AppError } from '../../../../common/errors.ts'
import { folderForEach, temporaryFolder } from '../../../../platform/testing/temporary-folder.ts'
import { seal } from '../../sealed/archive.ts'
import { newKey } from '../../sealed/keys.ts'
import { openFolderRepository } from '../../repository/folder.ts'
import { backupName, listPieces, pieceName } from '../../repository/names.ts'
import type { BackupRepository } from '../../repository/repository.ts'
import { marketplace, type PiecePlan, writePiece } from '../pieces.fixture.ts'
import { fetchPieces } from './fetch.ts'
import { DamagedChanges, follow } from './follow.ts'
import { Spool } from './spool.ts'

const { key } = await newKey()
const folder = folderForEach()
const takenAt = '2027-01-04T13:00:00.000Z'
/** Cut n is taken n seconds after the backup, and is at position n in each part. */
const timeOf = (cut: number): number => Date.parse(takenAt) + 1_000 * cut
const at = (position: number) => ({ customers: position, ledger: position })
const upTo = (last: number, first = 1): number[] =>
  Array.from({ length: last - first + 1 }, (_, place) => first + place)
const nameOf = (serial: number): string => pieceName(marketplace, serial)
const pathOf = (serial: number): string => join(folder, nameOf(serial))

function repository(
  previous: number,
  serial: number,
  more: Partial<PiecePlan> = {},
  by = key.machineKey,
) {
  const cuts = upTo(serial, previous + 1).map((cut) => ({ atMs: timeOf(cut), positions: at(cut) }))
  const changeAt = (part: string, position: number): string => `${part} ${position}`
  return writePiece(folder, by, { serial, previous, from: at(previous), cuts, changeAt, ...more })
}

type Options = {
  readonly untilMs?: number
  readonly positions?: ReturnType<typeof at>
  readonly read?: BackupRepository['read']
  readonly signal?: AbortSignal
}

/** From the backup at cut 1. `collected` has the positions of the customers group. */
async function followed(options: Options = {}) {
  const { untilMs = Number.POSITIVE_INFINITY, positions = at(1) } = options
  const { signal = new AbortController().signal } = options
  const plain = openFolderRepository(folder)
  const repository = { ...plain, read: options.read ?? plain.read }
  const work = temporaryFolder()
  const spool = new Spool(work)
  const stored = await listPieces(repository, marketplace, 1)
  const pieces = fetchPieces(stored, { repository, key, folder: work, signal, onPassed() {} })
  const backup = { marketplace, serial: 1, takenAt }
  const reached = await follow(pieces, { backup, positions, repository, untilMs, spool })
  const collected: number[] = []
  for await (const lines of spool.batchesOf('customers')) {
    for (const [position, change] of lines) {
      expect(change).toBe(`customers ${position}`)
      collected.push(position)
    }
  }
  return { ...reached, collected }
}

beforeEach(async () => {
  for (const serial of [4, 7, 10]) await repository(serial - 3, serial)
})

it('collects each change once, up to the last cut', async () => {
  expect(await followed()).toEqual({
    positions: at(10),
    atMs: timeOf(10),
    serial: 10,
    pieces: 3,
    collected: upTo(10, 2),
  })
})

it('collects each change once where pieces overlap', async () => {
  await repository(4, 8)
  await repository(1, 5)
  expect((await followed()).collected).toEqual(upTo(10, 2))
})

it('never takes a part back behind the backup, whose snapshots came after its cut', async () => {
  const positions = { customers: 6, ledger: 2 }
  expect(await followed({ positions, untilMs: timeOf(4) })).toMatchObject({
    positions: { customers: 6, ledger: 4 },
    collected: [],
  })
  expect((await followed({ positions })).collected).toEqual(upTo(10, 7))
})

it('stops at the last cut that is not later than the given time', async () => {
  const expected = { atMs: timeOf(5), serial: 7, pieces: 2, collected: upTo(5, 2) }
  expect(await followed({ untilMs: timeOf(5) })).toMatchObject(expected)
  expect(await followed({ untilMs: timeOf(6) - 1 })).toMatchObject(expected)
  expect(await followed({ untilMs: timeOf(1) })).toMatchObject({ atMs: timeOf(0), pieces: 0 })
})

it('goes by serials if the clock was set back, and never dates a cut before the backup', async () => {
  await repository(10, 11, { cuts: [{ atMs: timeOf(-86_400), positions: at(11) }] })
  expect(await followed()).toMatchObject({ atMs: timeOf(0), collected: upTo(11, 2) })
  expect((await followed({ untilMs: timeOf(8) })).collected).toEqual(upTo(8, 2))
})

it('ends where a later backup has begun a new stream, and misses that backup', async () => {
  await repository(20, 22, { stream: 20 })
  await expect(followed()).rejects.toMatchObject({
    message: expect.stringContaining(`${nameOf(22)} follows a later backup, with the number 20`),
    soundUntilMs: timeOf(10),
  })
  expect((await followed({ untilMs: timeOf(15) })).positions).toEqual(at(10))
  const laterBackup = backupName(marketplace, takenAt, 20)
  writeFileSync(join(folder, laterBackup), '')
  expect(await followed()).toMatchObject({ positions: at(10), laterBackup })
})

const damages: readonly (readonly [what: string, says: string, cause: () => unknown])[] = [
  ['missing', 'is missing', () => rmSync(pathOf(7))],
  ['empty', 'is damaged', () => truncateSync(pathOf(7))],
  ['cut', 'is cut', () => truncateSync(pathOf(7), readFileSync(pathOf(7)).length - 1)],
  [
    'changed',
    'is cut or damaged',
    () => writeFileSync(pathOf(7), readFileSync(pathOf(7)).fill(0, 1_000, 1_008)),
  ],
  [
    'forged with the public key',
    'is forged',
    () => repository(4, 7, {}, { ...key.machineKey, signingSeed: randomBytes(32) }),
  ],
  [
    'made for another key',
    'was made for another key',
    async () => repository(4, 7, {}, (await newKey()).key.machineKey),
  ],
  ['replaced by the one before it', 'was renamed', () => copyFileSync(pathOf(4), pathOf(7))],
  ['replaced by the one after it', 'was renamed', () => renameSync(pathOf(10), pathOf(7))],
  [
    'of another marketplace with the same key',
    'was renamed',
    async () => renameSync(await repository(4, 7, { marketplace: 'ba9876543210' }), pathOf(7)),
  ],
  [
    'a backup',
    'has the format "agora sealed backup"',
    () => {
      const about = { marketplace, takenAt, totals: {}, carried: { settings: {} } }
      return writeFile(pathOf(7), seal(pathOf(4), about, key.machineKey))
    },
  ],
  [
    'without one of its changes',
    'lacks change 6 of customers',
    () => {
      const changeAt = (part: string, position: number) =>
        position === 6 ? undefined : `${part} ${position}`
      return repository(4, 7, { changeAt })
    },
  ],
]

describe.each(damages)('a piece that is %s', (_, says, cause) => {
  it('is named, with a time up to which all is sound', async () => {
    await cause()
    const error = await followed().catch((error) => error)
    expect(error).toBeInstanceOf(DamagedChanges)
    expect(error.message).toContain(`${nameOf(7)} ${says}`)
    expect(error.soundUntilMs).toBe(timeOf(4))
    await expect(followed({ untilMs: timeOf(6) })).rejects.toThrow(DamagedChanges)
    expect((await followed({ untilMs: timeOf(4) })).positions).toEqual(at(4))
    expect((await followed({ untilMs: timeOf(3) })).collected).toEqual([2, 3])
  })
})

it('names the first piece if that is missing', async () => {
  rmSync(pathOf(4))
  await expect(followed()).rejects.toMatchObject({
    message: expect.stringContaining(`${nameOf(4)} is missing`),
    soundUntilMs: timeOf(0),
  })
})

it('finds a gap where a piece has a part that the backup lacks', async () => {
  await repository(10, 11, { from: { ...at(10), products2: 0 } })
  await expect(followed()).rejects.toThrow(`The changes just before ${nameOf(11)} are missing`)
})

it('does not call it damage if the store fails', async () => {
  const down = new AppError('UNAVAILABLE', { message: 'the store is down' })
  async function* read(name: string) {
    if (name === nameOf(7)) throw down
    yield readFileSync(join(folder, name))
  }
  await expect(followed({ read })).rejects.toBe(down)
})

it('asks for eight pieces at a time, and can be stopped while the store hangs', async () => {
  const later = await Promise.all(upTo(20, 11).map((serial) => repository(serial - 1, serial)))
  const stop = new AbortController()
  const asked: string[] = []
  async function* read(name: string) {
    asked.push(name)
    yield await new Promise<Uint8Array>(() => undefined)
  }
  const following = followed({ read, signal: stop.signal }).catch((error) => error)
  await expect.poll(() => asked.length).toBeGreaterThanOrEqual(8)
  stop.abort(new Error('stopped'))
  expect(await following).toBe(stop.signal.reason)
  const first = [...[4, 7, 10].map(nameOf), ...later.slice(0, 5).map((path) => basename(path))]
  expect(asked.sort()).toEqual(first)
})
