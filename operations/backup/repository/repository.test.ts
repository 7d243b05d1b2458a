import { randomBytes } from 'node:crypto'
import { existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { startFakeS3 } from './testing/fake-s3.ts'
import { openBucketRepository } from './bucket.ts'
import { openFolderRepository } from './folder.ts'
import { MiB, put, repositoryContract } from './testing/contract.ts'

async function inBucket() {
  const s3 = await startFakeS3()
  const leaveUnfinished = (name: string) => s3.uploads.set(name, [])
  const unfinished = () => [...s3.uploads.keys()]
  return {
    s3,
    repository: openBucketRepository(s3.config, { retryMs: 0 }),
    leaveUnfinished,
    unfinished,
  }
}

async function inFolder() {
  const folder = temporaryFolder()
  const leaveUnfinished = (name: string) => writeFileSync(join(folder, `${name}.7.new`), '')
  const unfinished = () =>
    readdirSync(folder).flatMap((name) => /^(.*)\.\d+\.new$/.exec(name)?.[1] ?? [])
  return { repository: openFolderRepository(folder), leaveUnfinished, unfinished }
}

describe.each([
  ['a bucket', inBucket],
  ['a folder', inFolder],
])('%s', (_, open) => {
  repositoryContract(open)

  it('frees the unfinished writes of any marketplace after a week, but none of other programs', async () => {
    const { repository, leaveUnfinished, unfinished } = await open()
    for (const name of ['agora-a', 'changes-1', 'other']) leaveUnfinished(name)
    await repository.removeUnfinished(() => false)
    expect(unfinished()).toHaveLength(3)
    const now = vi.spyOn(Date, 'now').mockReturnValue(Date.now() + 8 * 86_400_000)
    await repository.removeUnfinished(() => false).finally(() => now.mockRestore())
    expect(unfinished()).toEqual(['other'])
  })
})

describe('a bucket', () => {
  it('is sent a small file in one request', async () => {
    const { s3, repository } = await inBucket()
    await put(repository, 'changes-1', randomBytes(5 * MiB))
    expect(s3.calls).toEqual(['PUT'])
  })

  it('is listed page by page', async () => {
    const { s3, repository } = await inBucket()
    const names = Array.from({ length: 2_500 }, (_, place) => `changes-${10_000 + place}`)
    for (const name of names) s3.objects.set(name, { bytes: Buffer.alloc(1), etag: '' })
    const listed = await repository.list('changes-', 'changes-10099')
    expect(listed.map(({ name }) => name)).toEqual(names.slice(100))
    expect(s3.calls).toEqual(['list', 'list', 'list'])
  })

  it('is sent larger parts where 10,000 would not do', async () => {
    const { s3, repository } = await inBucket()
    await put(repository, 'agora-a', randomBytes(11 * MiB), 54e9)
    expect(s3.calls).toEqual(['begin', 'part', 'part', 'complete', 'HEAD'])
  })

  it('is asked again for only the part that has failed', async () => {
    const { s3, repository } = await inBucket()
    s3.refusal = () => ([3, 4].includes(s3.calls.length) ? [503, 'SlowDown'] : undefined)
    const bytes = randomBytes(6 * MiB)
    await put(repository, 'agora-a', bytes)
    expect(s3.calls).toEqual(['begin', 'part', 'part', 'part', 'part', 'complete', 'HEAD'])
    expect(s3.objects.get('agora-a')?.bytes.equals(bytes)).toBe(true)
  })

  it('may take longer for a part than for a question, but not for ever', async () => {
    const s3 = await startFakeS3()
    const open = (waitMs: number) =>
      openBucketRepository(s3.config, { retryMs: 0, limits: { waitMs, bytesPerSecond: 10 } })
    s3.objects.set('agora-a', { bytes: randomBytes(10), etag: '' })
    s3.delay = () => sleep(50)
    expect(await buffer(open(1).read('agora-a'))).toHaveLength(10)
    s3.delay = () => new Promise(() => undefined)
    await expect(open(1).list()).rejects.toThrow('cannot be reached (no answer in time)')
  })

  it('is soon sent a small file again, if it does not answer', async () => {
    const { s3, repository } = await inBucket()
    const limits = vi.spyOn(AbortSignal, 'timeout').mockReturnValueOnce(AbortSignal.abort())
    onTestFinished(() => limits.mockRestore())
    await put(repository, 'changes-1', randomBytes(50_000))
    expect(limits.mock.calls.flat()).toEqual([4_100, 12_300])
    expect(s3.objects.has('changes-1')).toBe(true)
  })

  it('that ends an upload with 200 and an error is asked again', async () => {
    const { s3, repository } = await inBucket()
    s3.refusal = () => (s3.calls.length === 4 ? [200, 'InternalError'] : undefined)
    await put(repository, 'agora-a', randomBytes(6 * MiB))
    expect(s3.calls).toEqual(['begin', 'part', 'part', 'complete', 'complete', 'HEAD'])
  })

  it('that always does so has failed, and keeps no parts', async () => {
    const { s3, repository } = await inBucket()
    s3.refusal = (call) => (call === 'complete' ? [200, 'InternalError'] : undefined)
    await expect(put(repository, 'agora-a', randomBytes(6 * MiB))).rejects.toThrow(
      '(InternalError)',
    )
    expect([s3.objects.size, s3.uploads.size]).toEqual([0, 0])
  })

  it('has the file although the answer to the end of its upload was lost', async () => {
    const { s3, repository } = await inBucket()
    s3.losesAnswer = true
    await put(repository, 'agora-a', randomBytes(6 * MiB))
    expect(s3.calls.slice(3)).toEqual(['complete', 'complete', 'HEAD'])
  })

  it('that has lost an upload has failed', async () => {
    const { s3, repository } = await inBucket()
    s3.refusal = (call) => (call === 'complete' ? [404, 'NoSuchUpload'] : undefined)
    await expect(put(repository, 'agora-a', randomBytes(6 * MiB))).rejects.toThrow(
      'after its upload',
    )
  })

  it('names the right that the keys lack to end an upload that they see', async () => {
    const { s3, repository, leaveUnfinished } = await inBucket()
    leaveUnfinished('agora-a')
    s3.refusal = (call) => (call === 'abort' ? [403, 'AccessDenied'] : undefined)
    await expect(repository.removeUnfinished(() => true)).rejects.toThrow('s3:AbortMultipartUpload')
    s3.refusal = () => [403, 'AccessDenied']
    await expect(repository.removeUnfinished(() => true)).resolves.toBeUndefined()
  })

  it('whose checksum is of another kind is read back', async () => {
    const { s3, repository } = await inBucket()
    s3.onStored = (object) => Object.assign(object, { etag: 'encrypted' })
    await put(repository, 'agora-a', randomBytes(6 * MiB))
    expect(s3.calls.at(-1)).toBe('GET')
    expect(s3.objects.size).toBe(1)
  })

  it('keeps no file that it has damaged', async () => {
    const { s3, repository } = await inBucket()
    s3.onStored = (object) => Object.assign(object, { etag: 'other', bytes: randomBytes(10) })
    await expect(put(repository, 'agora-a', randomBytes(6 * MiB))).rejects.toThrow(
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
    const { s3, repository } = await inBucket()
    s3.refusal = () => [status, code]
    await expect(repository.list()).rejects.toThrow(message)
    await expect(put(repository, 'agora-a', randomBytes(10))).rejects.toThrow(message)
    expect(s3.calls).toEqual(['list', 'PUT'])
  })
})

it('a folder that is missing, as a disk that is not mounted, is not created', async () => {
  const folder = join(temporaryFolder(), 'share')
  const repository = openFolderRepository(folder)
  await expect(repository.list()).rejects.toThrow(
    `Cannot use the folder ${folder}: it does not exist`,
  )
  await expect(put(repository, 'agora-a', randomBytes(10))).rejects.toMatchObject({
    code: 'UNAVAILABLE',
  })
  expect(existsSync(folder)).toBe(false)
})
