import { randomBytes } from 'node:crypto'
import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { startFakeS3 } from './testing/fake-s3.ts'
import { openBucketStore } from './bucket.ts'
import { openFolderStore } from './folder.ts'
import { noteName, readNotes, writeNote } from './machines.ts'
import type { BackupStore } from './store.ts'

const MiB = 2 ** 20

async function inBucket() {
  const s3 = await startFakeS3()
  const leaveUnfinished = (name: string) => s3.uploads.set(name, [])
  const unfinished = () => [...s3.uploads.keys()]
  return { s3, store: openBucketStore(s3.config, { retryMs: 0 }), leaveUnfinished, unfinished }
}

async function inFolder() {
  const folder = temporaryFolder()
  const leaveUnfinished = (name: string) => writeFileSync(join(folder, `${name}.7.new`), '')
  const unfinished = () =>
    readdirSync(folder).flatMap((name) => /^(.*)\.\d+\.new$/.exec(name)?.[1] ?? [])
  return { store: openFolderStore(folder), leaveUnfinished, unfinished }
}

const put = (store: BackupStore, name: string, bytes: Buffer, aboutBytes = bytes.length) =>
  store.write(name, Readable.from([bytes.subarray(0, 9), bytes.subarray(9)]), aboutBytes)

describe.each([
  ['a bucket', inBucket],
  ['a folder', inFolder],
])('%s', (_, open) => {
  it('gives back files of any size, also where parts and ranges end', async () => {
    const { store } = await open()
    for (const sizeBytes of [10, MiB / 4, 5 * MiB, 5.25 * MiB, 10 * MiB + 1]) {
      const bytes = randomBytes(sizeBytes)
      await put(store, 'agora-a', bytes)
      expect(await store.list()).toEqual([{ name: 'agora-a', sizeBytes }])
      expect((await buffer(store.read('agora-a'))).equals(bytes)).toBe(true)
    }
    await store.remove('agora-a')
    expect(await store.list()).toEqual([])
    await expect(buffer(store.read('agora-a'))).rejects.toMatchObject({ code: 'UNAVAILABLE' })
  })

  it('lists the names with a prefix that follow a name, in their order', async () => {
    const { store, leaveUnfinished } = await open()
    for (const name of ['changes-3', 'agora-a', 'changes-1', 'changes-2', 'picture-a']) {
      await put(store, name, randomBytes(10))
    }
    leaveUnfinished('changes-4')
    const names = async (...which: string[]) => (await store.list(...which)).map(({ name }) => name)
    expect(await names()).toEqual(['agora-a'])
    expect(await names('changes-')).toEqual(['changes-1', 'changes-2', 'changes-3'])
    expect(await names('changes-', 'changes-1')).toEqual(['changes-2', 'changes-3'])
  })

  it('has nothing of a write that is interrupted', async () => {
    const { store, unfinished } = await open()
    async function* chunks() {
      yield randomBytes(6 * MiB)
      expect((await store.list()).map(({ name }) => name)).not.toContain('agora-a')
      throw new Error('interrupted')
    }
    await expect(store.write('agora-a', chunks(), 9 * MiB)).rejects.toThrow(/^interrupted$/)
    expect([await store.list(), unfinished()]).toEqual([[], []])
  })

  it('frees only the unfinished writes that it is told to', async () => {
    const { store, leaveUnfinished, unfinished } = await open()
    await put(store, 'agora-a', randomBytes(10))
    for (const name of ['agora-a', 'agora-b', 'changes-1', 'picture-a']) leaveUnfinished(name)
    await store.removeUnfinished((name) => name !== 'agora-b')
    expect(unfinished()).toEqual(['agora-b'])
    expect(await buffer(store.read('agora-a'))).toHaveLength(10)
  })

  it('has the notes of the machines of one marketplace, without unusable ones', async () => {
    const { store } = await open()
    const last = { takenAtMs: 5, tookMs: 6 }
    await writeNote(store, noteName('ours', '/a'), last)
    await writeNote(store, noteName('theirs', '/a'), undefined)
    await put(store, noteName('ours', '/b'), Buffer.from('{"version":1,"host":'))
    const gone = { name: noteName('ours', '/c'), sizeBytes: 9 }
    expect(await readNotes(store, [gone, ...(await store.list())], 'ours')).toMatchObject([
      { name: noteName('ours', '/a'), last },
    ])
  })
})

describe('a bucket', () => {
  it('is sent a small file in one request', async () => {
    const { s3, store } = await inBucket()
    await put(store, 'changes-1', randomBytes(5 * MiB))
    expect(s3.calls).toEqual(['PUT'])
  })

  it('is listed page by page', async () => {
    const { s3, store } = await inBucket()
    const names = Array.from({ length: 2_500 }, (_, place) => `changes-${10_000 + place}`)
    for (const name of names) s3.objects.set(name, { bytes: Buffer.alloc(1), etag: '' })
    const listed = await store.list('changes-', 'changes-10099')
    expect(listed.map(({ name }) => name)).toEqual(names.slice(100))
    expect(s3.calls).toEqual(['list', 'list', 'list'])
  })

  it('is sent larger parts where 10,000 would not do', async () => {
    const { s3, store } = await inBucket()
    await put(store, 'agora-a', randomBytes(11 * MiB), 54e9)
    expect(s3.calls).toEqual(['begin', 'part', 'part', 'complete', 'HEAD'])
  })

  it('is asked again for only the part that has failed', async () => {
    const { s3, store } = await inBucket()
    s3.refusal = () => ([3, 4].includes(s3.calls.length) ? [503, 'SlowDown'] : undefined)
    const bytes = randomBytes(6 * MiB)
    await put(store, 'agora-a', bytes)
    expect(s3.calls).toEqual(['begin', 'part', 'part', 'part', 'part', 'complete', 'HEAD'])
    expect(s3.objects.get('agora-a')?.bytes.equals(bytes)).toBe(true)
  })

  it('may take longer for a part than for a question, but not for ever', async () => {
    const s3 = await startFakeS3()
    const open = (waitMs: number) =>
      openBucketStore(s3.config, { retryMs: 0, limits: { waitMs, bytesPerSecond: 10 } })
    s3.objects.set('agora-a', { bytes: randomBytes(10), etag: '' })
    s3.delay = () => sleep(50)
    expect(await buffer(open(1).read('agora-a'))).toHaveLength(10)
    s3.delay = () => new Promise(() => undefined)
    await expect(open(1).list()).rejects.toThrow('cannot be reached (no answer in time)')
  })

  it('whose checksum is of another kind is read back', async () => {
    const { s3, store } = await inBucket()
    s3.onStored = (object) => Object.assign(object, { etag: 'encrypted' })
    await put(store, 'agora-a', randomBytes(6 * MiB))
    expect(s3.calls.at(-1)).toBe('GET')
    expect(s3.objects.size).toBe(1)
  })

  it('keeps no file that it has damaged', async () => {
    const { s3, store } = await inBucket()
    s3.onStored = (object) => Object.assign(object, { etag: 'other', bytes: randomBytes(10) })
    await expect(put(store, 'agora-a', randomBytes(6 * MiB))).rejects.toThrow(
      'has other bytes in the bucket',
    )
    expect(s3.objects.size).toBe(0)
  })

  it.each([
    [404, 'NoSuchBucket', 'does not exist; create it, or correct BACKUP_S3_URL'],
    [403, 'InvalidAccessKeyId', 'does not know the access key; correct BACKUP_S3_ACCESS_KEY'],
    [403, 'AccessDenied', 'the keys may not use the bucket'],
    [400, 'AuthorizationHeaderMalformed', 'set BACKUP_S3_REGION'],
    [405, 'Unknown', 'answers with status 405; check the store, BACKUP_S3_URL and its keys'],
  ])('that answers %i %s is named with the cause', async (status, code, message) => {
    const { s3, store } = await inBucket()
    s3.refusal = () => [status, code]
    await expect(store.list()).rejects.toThrow(message)
    await expect(put(store, 'agora-a', randomBytes(10))).rejects.toThrow(message)
    expect(s3.calls).toEqual(['list', 'PUT'])
  })
})

it('a folder that is missing, as a disk that is not mounted, is not created', async () => {
  const folder = join(temporaryFolder(), 'share')
  const store = openFolderStore(folder)
  await expect(store.list()).rejects.toThrow(`Cannot use the folder ${folder}: it does not exist`)
  await expect(put(store, 'agora-a', randomBytes(10))).rejects.toMatchObject({
    code: 'UNAVAILABLE',
  })
  expect(existsSync(folder)).toBe(false)
})
