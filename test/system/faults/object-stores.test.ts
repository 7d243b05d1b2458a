/** The buckets of backups and of pictures, in each real store that Agora is tested with. */
import { randomBytes } from 'node:crypto'
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { openBucketRepository } from '../../../operations/backup/repository/bucket.ts'
import { examineBucket, tryRepository } from '../../../operations/backup/repository/examine.ts'
import {
  MiB,
  put,
  repositoryContract,
} from '../../../operations/backup/repository/testing/contract.ts'
import { openOldestVersions } from '../../../operations/backup/repository/versions.ts'
import { checkPictureBucket } from '../../../operations/doctor/pictures.ts'
import { openBucket } from '../../../platform/s3/bucket.ts'
import { clientOf, type LocalS3 } from '../../../platform/s3/local-server.ts'
import { localS3Servers } from '../../../platform/s3/local-servers.ts'
import { mcFor } from '../../../platform/s3/minio.ts'
import type { BucketConfig } from '../../../platform/s3/s3-client.ts'
import { elementsOf, textOf } from '../../../platform/s3/xml.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { lockedBucket } from './lock-recipe.ts'

for (const [kind, { programs, start }] of Object.entries(localS3Servers)) {
  describe(kind, needs(...programs.map(program)), () => {
    const folder = folderForAll()
    let server: LocalS3
    const newBucket = () => server.addBucket(`backups-${randomBytes(4).toString('hex')}`)

    beforeAll(async () => {
      server = await start(folder, firstPort + 1_980)
    })
    afterAll(() => server?.stop())

    describe('as a store of backups', () => {
      repositoryContract(async () => {
        const bucket = await newBucket()
        const client = clientOf(bucket)
        const repository = openBucketRepository(bucket, {})
        // MinIO lists them for its other buckets, too.
        onTestFinished(() => repository.removeUnfinished(() => true))
        return {
          repository,
          leaveUnfinished: (name) => client.getMultipartUploadId(name),
          unfinished: async () =>
            elementsOf('Upload', (await client.getObject('/', { uploads: '' })) ?? '')
              .map((upload) => textOf('Key', upload))
              .sort(),
        }
      })

      it('lists more than a page, also for a restore', async () => {
        const bucket = await newBucket()
        const repository = openBucketRepository(bucket, {})
        const names = Array.from({ length: 1_020 }, (_, place) => `changes-${10_000 + place}`)
        for (let at = 0; at < names.length; at += 10) {
          await Promise.all(
            names.slice(at, at + 10).map((name) => put(repository, name, randomBytes(10))),
          )
        }
        const toRestore = openOldestVersions(bucket, { warn: expect.unreachable })
        for (const one of [repository, toRestore]) {
          const listed = await one.list('changes-', 'changes-10009')
          expect(listed.map(({ name }) => name)).toEqual(names.slice(10))
          expect(await buffer(one.read('changes-10000'))).toHaveLength(10)
        }
      })

      it('is found to work, without a lock', async () => {
        expect(await examineBucket(server.bucket, AbortSignal.timeout(60_000))).toMatchObject([
          { level: 'ok', found: expect.stringContaining('not locked') },
        ])
      })

      it('fails the probe with keys that may only read', async () => {
        const repository = openBucketRepository({ ...server.bucket, ...server.readOnlyKeys }, {})
        expect(await repository.list()).toEqual([])
        await expect(tryRepository(repository)).rejects.toThrow(
          'to write files; allow them s3:PutObject',
        )
      })

      it('is not taken for empty if its name is misspelt', async () => {
        const bucket = { ...server.bucket, url: `${server.bucket.url}-misspelt` }
        const toRestore = openOldestVersions(bucket, { warn: expect.unreachable })
        for (const repository of [openBucketRepository(bucket, {}), toRestore]) {
          await expect(repository.list()).rejects.toThrow('does not exist')
        }
      })
    })

    if (kind !== 'garage') {
      it(
        'keeps what is deleted or overwritten under the lock of the manual',
        needs(program('mc')),
        async () => {
          const mc = mcFor(folder, server.bucket)
          const bucket = await lockedBucket(mc, server.bucket)
          const repository = openBucketRepository(bucket, {})
          const files = { 'agora-large': randomBytes(6 * MiB), 'changes-1': randomBytes(10) }
          for (const [name, bytes] of Object.entries(files)) {
            await put(repository, name, bytes)
            await put(repository, name, randomBytes(20))
          }
          await expect(
            mc('rm', '--recursive', '--force', '--versions', 'store/backups'),
          ).rejects.toThrow()
          await mc('rm', '--recursive', '--force', 'store/backups')
          expect(await repository.list('')).toEqual([])
          const toRestore = openOldestVersions(bucket, { warn: expect.unreachable })
          for (const [name, bytes] of Object.entries(files)) {
            expect(await toRestore.list(name)).toEqual([{ name, sizeBytes: bytes.length }])
            expect((await buffer(toRestore.read(name))).equals(bytes)).toBe(true)
          }
        },
      )
    }

    describe('as a bucket of pictures', () => {
      it('stores, lists and deletes them', async () => {
        const bucket = openBucket(await newBucket(), 60_000)
        const bytes = randomBytes(300_000)
        for (const key of ['products/a', 'products/b', 'products/c', 'products2/a']) {
          await bucket.put(key, bytes)
        }
        expect((await bucket.read('products/a', 500_000))?.equals(bytes)).toBe(true)
        expect(await bucket.read('products/a', 10)).toEqual(bytes.subarray(0, 10))
        expect(await bucket.list('products/', 'products/a', 1)).toEqual([
          { key: 'products/b', sizeBytes: bytes.length, writtenAtMs: expect.any(Number) },
        ])
        await bucket.remove('products/b')
        expect(await bucket.read('products/b', 10)).toBeUndefined()
        expect(await bucket.list('products/', '', 10)).toHaveLength(2)
      })

      it('lets doctor find wrong settings, and keeps nothing of that', async () => {
        async function doctor(change: Partial<BucketConfig>): Promise<string> {
          const pictureBucket = { ...server.bucket, ...change }
          const findings = await checkPictureBucket({ pictureBucket }, [], { hasProducts: true })
          return findings
            .map(({ level, found, advice = '' }) => `${level}: ${found}; ${advice}`)
            .join()
        }
        expect(await doctor({})).toBe('ok: the bucket can be read and written; ')
        expect(await doctor({ accessKey: 'wrong' })).toMatch(/^error: .*PICTURES_S3_ACCESS_KEY/)
        expect(await doctor({ secretKey: 'wrong' })).toMatch(/^error: .*PICTURES_S3_SECRET_KEY/)
        expect(await doctor(server.readOnlyKeys)).toMatch(/^error: the keys may not write/)
        expect(await doctor({ url: `${server.bucket.url}-misspelt` })).toMatch(/does not exist/)
        expect(await server.client.listObjects()).toEqual([])
      })
    })
  })
}
