/** The copies of pictures, in a folder and in a bucket. */
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { beforeAll, beforeEach, describe, expect, it, vi } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { newKey, type OperatorKey } from '../sealed/keys.ts'
import { openBucketRepository } from '../repository/bucket.ts'
import { openFolderRepository } from '../repository/folder.ts'
import { backupName } from '../repository/names.ts'
import type { BackupRepository } from '../repository/repository.ts'
import { startFakeS3 } from '../repository/testing/fake-s3.ts'
import { AT_ONCE } from './copier.ts'
import { Follower, PART_MAX, type Progress } from './follower.ts'
import { FakeGroup, hashOf } from './group.fixture.ts'
import { PictureNames } from './names.ts'
import { copiesIn, sealPicture } from './sealed.ts'

const HOUR_MS = 3_600_000
const [ours, theirs] = ['a'.repeat(12), 'b'.repeat(12)]

let key: OperatorKey
let repository: BackupRepository
let group: FakeGroup
let nowMs: number
let latestSerial: number

beforeAll(async () => {
  key = (await newKey()).key
})

beforeEach(() => {
  repository = openFolderRepository(temporaryFolder())
  group = new FakeGroup()
  nowMs = 0
  latestSerial = 0
})

const put = (name: string, bytes: Buffer) =>
  repository.write(name, Readable.from([bytes]), bytes.length)
const nameOfBackup = (serial: number, marketplace = ours): string =>
  backupName(marketplace, '2027-01-04T13:30:11.480Z', serial)
const takeBackup = (serial: number, marketplace = ours) =>
  put(nameOfBackup(serial, marketplace), Buffer.from('backup'))
const thinOut = (serial: number, marketplace = ours) =>
  repository.remove(nameOfBackup(serial, marketplace))

function follow({ groups = [group], marketplace = ours, key: given = key } = {}): Follower {
  return new Follower({
    groups: groups.map(({ calls }) => calls),
    repository,
    config: { key: given.machineKey, intervalMs: HOUR_MS },
    marketplace,
    listBackups: () => repository.list(),
    latestSerial: () => latestSerial,
    nowMs: () => nowMs,
  })
}

/** Takes steps until nothing is due. */
async function settle(follower: Follower, { hasChanged = true } = {}): Promise<Progress> {
  for (;;) {
    const progress = await follower.step({ hasChanged })
    if (typeof progress.next === 'object') return progress
  }
}

function afterAnHour(follower: Follower): Promise<Progress> {
  nowMs += HOUR_MS
  return settle(follower, { hasChanged: false })
}

/** With a first backup, and these pictures from before. */
async function following(...pictures: string[]): Promise<Follower> {
  for (const picture of pictures) group.upload(picture)
  await takeBackup(1)
  const follower = follow()
  await settle(follower)
  return follower
}

async function copyOf(picture: string, { of = group, key: given = key } = {}): Promise<string> {
  const { bytes, problem } = await (await copiesIn({ repository, key: given }, [of.calls]))(
    hashOf(picture),
  )
  return problem ?? String(bytes)
}

const stored = async (): Promise<string[]> =>
  (await repository.list('picture-')).map(({ name }) => name)
const nameOf = (picture: string): string =>
  new PictureNames(key.machineKey, group.lineage).of(hashOf(picture))
const numbered = (count: number): string[] => Array.from({ length: count }, (_, n) => `old ${n}`)

describe.each(['folder', 'bucket'])('in a %s', (kind) => {
  beforeEach(async () => {
    if (kind === 'bucket')
      repository = openBucketRepository((await startFakeS3()).config, { retryMs: 1 })
  })

  it('old, new and moved pictures get a copy that shows nothing', async () => {
    const follower = await following('an old lamp')
    group.upload('a new lamp')
    group.move('a moved lamp')
    expect(await settle(follower)).toMatchObject({ waiting: 0, problem: undefined })
    for (const picture of ['an old lamp', 'a new lamp', 'a moved lamp']) {
      expect(await copyOf(picture)).toBe(picture)
      const file = nameOf(picture) + (await buffer(repository.read(nameOf(picture))))
      expect(file).not.toMatch(new RegExp(`lamp|${hashOf(picture).slice(0, 8)}`))
    }
  })

  it('a missing, cut, forged or swapped copy is named', async () => {
    await following('missing', 'cut', 'forged', 'swapped', 'sound')
    const sound = await buffer(repository.read(nameOf('sound')))
    const cut = (await buffer(repository.read(nameOf('cut')))).subarray(0, -100)
    const { signingSeed } = (await newKey()).key.machineKey
    const forged = sealPicture(Buffer.from('forged'), { ...key.machineKey, signingSeed })
    await repository.remove(nameOf('missing'))
    await put(nameOf('cut'), cut)
    await put(nameOf('forged'), await buffer(forged))
    await put(nameOf('swapped'), sound)
    expect(await copyOf('missing')).toBe(`${nameOf('missing')} is missing.`)
    expect(await copyOf('cut')).toBe(`${nameOf('cut')} is damaged or forged.`)
    expect(await copyOf('forged')).toBe(`${nameOf('forged')} is damaged or forged.`)
    expect(await copyOf('swapped')).toBe(`${nameOf('swapped')} was swapped for another picture.`)
  })
})

describe('copying', () => {
  it('takes a new picture before the old ones, and says how many wait', async () => {
    for (const picture of numbered(10 * AT_ONCE)) group.upload(picture)
    await takeBackup(1)
    const follower = follow()
    expect(await follower.step({ hasChanged: true })).toMatchObject({ waiting: 10 * AT_ONCE })
    group.upload('new')
    expect(await follower.step({ hasChanged: true })).toMatchObject({ waiting: 9 * AT_ONCE })
    expect(await copyOf('new')).toBe('new')
  })

  it('writes each picture once, also after a restart or on another machine', async () => {
    const write = vi.spyOn(repository, 'write')
    for (const picture of numbered(3 * AT_ONCE)) group.upload(picture)
    await takeBackup(1)
    const first = follow()
    for (const _ of [1, 2]) await first.step({ hasChanged: true })
    group.upload('while nobody follows')
    const second = follow()
    await settle(second)
    for (const _ of [1, 2]) {
      group.upload('for two items')
      await settle(second)
    }
    const written = write.mock.calls.map(([name]) => name).filter((name) => /^picture-/.test(name))
    expect(written.sort()).toEqual(await stored())
    expect(written).toHaveLength(3 * AT_ONCE + 2)
  })

  it('keeps a picture that was removed before its turn, for a restore to that time', async () => {
    const follower = await following('old')
    group.upload('brief')
    group.remove('brief')
    await settle(follower)
    expect(await copyOf('brief')).toBe('brief')
  })

  it('goes past a lost picture, and names it until it is uploaded again', async () => {
    const follower = await following('old')
    for (const picture of ['lost', 'sound']) group.upload(picture)
    group.bucket.delete(hashOf('lost'))
    expect((await settle(follower)).problem).toMatch(`/pictures/${hashOf('lost')}`)
    expect(await copyOf('sound')).toBe('sound')
    group.upload('lost')
    expect([(await settle(follower)).problem, await copyOf('lost')]).toEqual([undefined, 'lost'])
  })

  it('goes past a picture for which the bucket fails, and tries it again', async () => {
    const follower = await following('old')
    group.failing.add(hashOf('hard'))
    for (const picture of ['hard', ...numbered(2 * AT_ONCE)]) group.upload(picture)
    const problem = expect.stringContaining('cannot be read from their bucket')
    expect(await settle(follower)).toMatchObject({ waiting: 1, problem, next: { inMs: 1_000 } })
    expect(await stored()).toHaveLength(2 * AT_ONCE + 1)
    group.failing.clear()
    nowMs += 1_000
    expect(await settle(follower)).toMatchObject({ waiting: 0, problem: undefined })
    expect(await copyOf('hard')).toBe('hard')
  })

  it('goes on after the store has failed', async () => {
    const follower = await following('old')
    group.upload('new')
    group.move('moved')
    const write = vi.spyOn(repository, 'write')
    for (const _ of ['new', 'moved']) {
      write.mockRejectedValueOnce(new AppError('UNAVAILABLE', { message: 'It is down' }))
      await expect(settle(follower)).rejects.toThrow('It is down')
      await follower.step({ hasChanged: false })
    }
    await settle(follower)
    expect([await copyOf('new'), await copyOf('moved')]).toEqual(['new', 'moved'])
  })

  it('fills a store that was emptied, once it has a backup again', async () => {
    const follower = await following('old')
    for (const { name } of await repository.list('')) await repository.remove(name)
    await afterAnHour(follower)
    expect(await repository.list('')).toEqual([])
    await takeBackup(2)
    await afterAnHour(follower)
    expect(await copyOf('old')).toBe('old')
  })

  it('replaces a copy that the store has lost within a day of trade', async () => {
    const follower = await following('old')
    await repository.remove(nameOf('old'))
    nowMs += 24 * HOUR_MS
    await settle(follower)
    expect(await copyOf('old')).toBe('old')
  })

  it('compares many pictures in parts', async () => {
    const pictures = numbered(PART_MAX + 1)
    const names = new PictureNames(key.machineKey, group.lineage)
    const files = pictures.slice(1).map((one) => ({ name: names.of(hashOf(one)), sizeBytes: 1 }))
    const list = repository.list
    const listed: number[] = []
    repository.list = async (prefix) => {
      if (prefix === undefined) return await list()
      const found = files.filter(({ name }) => name.startsWith(prefix))
      listed.push(found.length)
      return found
    }
    await following(...pictures)
    expect([listed.length, group.bucketReads]).toEqual([16, 1])
    expect(Math.max(...listed)).toBeLessThan(PART_MAX / 10)
  })
})

describe('while nobody trades', () => {
  it('each interval costs one listing of the backups, and nothing else', async () => {
    const s3 = await startFakeS3()
    repository = openBucketRepository(s3.config, {})
    const follower = await following('old', 'removed')
    group.remove('removed')
    await afterAnHour(follower)
    const { commands, bucketReads } = group
    s3.calls.length = 0
    for (let hour = 0; hour < 48; hour += 1) {
      expect((await afterAnHour(follower)).next).toEqual({ inMs: HOUR_MS })
    }
    expect(s3.calls).toEqual(Array(48).fill('list'))
    expect(group).toMatchObject({ commands, bucketReads })
  })

  it('a marketplace without a bucket never asks the store', async () => {
    const list = vi.spyOn(repository, 'list')
    await afterAnHour(await following())
    expect([list.mock.calls, group.commands]).toEqual([[], 0])
  })
})

describe('a copy', () => {
  it('leaves with the last backup that may name it', async () => {
    const follower = await following('kept', 'removed')
    await takeBackup(2)
    // Backup 3 has begun, but is not in the repository yet.
    latestSerial = 3
    group.remove('removed')
    await afterAnHour(follower)
    for (const serial of [3, 4]) await takeBackup(serial)
    for (const serial of [1, 2]) await thinOut(serial)
    await afterAnHour(follower)
    expect(await copyOf('removed')).toBe('removed')
    await thinOut(3)
    await afterAnHour(follower)
    expect(await stored()).toEqual([nameOf('kept')])
  })

  it('stays while another group has the picture', async () => {
    const other = new FakeGroup()
    for (const one of [group, other]) one.upload('shared')
    await takeBackup(1)
    const follower = follow({ groups: [group, other] })
    await settle(follower)
    group.remove('shared')
    await afterAnHour(follower)
    await takeBackup(2)
    await thinOut(1)
    await afterAnHour(follower)
    expect(await copyOf('shared')).toBe('shared')
  })

  it('stays if its picture comes back just before it is deleted', async () => {
    const follower = await following('back')
    group.remove('back')
    await afterAnHour(follower)
    await takeBackup(2)
    await thinOut(1)
    nowMs += HOUR_MS
    expect((await follower.step({ hasChanged: false })).next).toBe('old')
    group.upload('back')
    await settle(follower)
    expect(await copyOf('back')).toBe('back')
  })

  it('that cannot be deleted is reported, and keeps no new picture out', async () => {
    const follower = await following('removed')
    group.remove('removed')
    await afterAnHour(follower)
    await takeBackup(2)
    await thinOut(1)
    const refusal = new AppError('UNAVAILABLE', { message: 'It is locked' })
    vi.spyOn(repository, 'remove').mockRejectedValueOnce(refusal)
    expect((await afterAnHour(follower)).problem).toMatch(/not deleted. It is locked/)
    group.upload('new')
    await settle(follower)
    nowMs += 24 * HOUR_MS
    expect((await afterAnHour(follower)).problem).toBeUndefined()
    expect(await stored()).toEqual([nameOf('new')])
  })

  it('of another marketplace is left alone, also if it has the same key', async () => {
    const other = new FakeGroup()
    other.lineage = { marketplace: 'other', former: [] }
    other.upload('theirs')
    await takeBackup(1, theirs)
    await settle(follow({ groups: [other], marketplace: theirs }))
    await thinOut(1, theirs)
    await following('ours')
    expect(await copyOf('theirs', { of: other })).toBe('theirs')
  })

  it('for an earlier key stays as long as the backups for that key', async () => {
    await following('old')
    const next = (await newKey()).key
    const follower = follow({ key: next })
    await settle(follower)
    expect([await copyOf('old'), await copyOf('old', { key: next })]).toEqual(['old', 'old'])
    await takeBackup(9)
    await thinOut(1)
    await afterAnHour(follower)
    expect([await stored(), await copyOf('old', { key: next })]).toEqual([
      [expect.anything()],
      'old',
    ])
  })
})

describe('a restored marketplace', () => {
  let original: Follower
  let restored: FakeGroup

  beforeEach(async () => {
    original = await following('kept')
    restored = group.restored('second')
    group.upload('after the restored time')
    await settle(original)
  })

  it('uploads nothing again, and keeps what the backups before it may name', async () => {
    await takeBackup(5, theirs)
    const follower = follow({ groups: [restored], marketplace: theirs })
    await settle(follower)
    expect([restored.bucketReads, await stored()]).toMatchObject([0, { length: 2 }])
    await thinOut(1)
    await afterAnHour(follower)
    expect([await stored(), await copyOf('kept', { of: restored })]).toEqual([
      [nameOf('kept')],
      'kept',
    ])
  })

  it('loses no copy to an original that runs again', async () => {
    await takeBackup(5, theirs)
    await settle(follow({ groups: [restored], marketplace: theirs }))
    group.remove('kept')
    await afterAnHour(original)
    await takeBackup(2)
    await thinOut(1)
    await afterAnHour(original)
    expect(await copyOf('kept', { of: restored })).toBe('kept')
  })

  it('from a copy of the data directory keeps what its own later backups name', async () => {
    await takeBackup(2)
    const follower = follow({ groups: [restored] })
    await settle(follower)
    await takeBackup(9)
    await thinOut(1)
    await afterAnHour(follower)
    expect(await stored()).toHaveLength(2)
    await thinOut(2)
    await afterAnHour(follower)
    expect(await stored()).toEqual([nameOf('kept')])
  })
})
