/** Pictures in a real object store. These tests join the two clusters of backup.test.ts. */
import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { checkPictureBucket } from '../../../operations/doctor/pictures.ts'
import { warnedStatus } from '../../../operations/cluster/status/warned.ts'
import { warningsIn } from '../../../operations/cluster/status/warnings.ts'
import { pictureHashIn } from '../../../common/pictures.ts'
import { OBJECTS_AT_ONCE } from '../../../db-products/api.ts'
import { goodCard, lamp, usd } from '../../../operations/demo/people.ts'
import type { BucketConfig } from '../../../platform/s3/s3-client.ts'
import { type Seaweed, startSeaweed } from '../../../platform/s3/seaweed.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { eventually } from '../../../platform/until.ts'
import type { SellerClient } from '../../../seller/api.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { command } from '../../e2e/commands.ts'
import { newBuyer, newSeller, png } from '../../e2e/people.ts'
import { startWorkload } from '../../e2e/workload.ts'

/** What the tests of the first cluster leave to those of the restored one. */
export type Bucket = { weed?: Seaweed; lostKey?: string; restoreSaid?: string }

const hashOf = (name: string): string =>
  createHash('sha256').update(png(name), 'base64').digest('hex')

function aidsFor(cluster: () => TestCluster, bucket: Bucket) {
  const weed = (): Seaweed => bucket.weed as Seaweed
  const keys = async () =>
    ((await weed().client.listObjects('/', 'products/')) ?? []).map(({ Key }) => Key)
  const items = (...words: string[]) => command(cluster(), 'items', ...words)
  const get = (name: string) => fetch(`${cluster().report.buyers[0]}/pictures/${hashOf(name)}`)
  return {
    weed,
    keys,
    items,
    get,
    /** Those of `./agora status` about pictures. */
    warnings: async () =>
      warningsIn(await warnedStatus(existingCluster(cluster().directory.path)))
        .filter(({ kind }) => kind === 'pictures')
        .map(({ found }) => found),
    /** What `./agora doctor` finds before a start with these settings. */
    async doctor(change: Partial<BucketConfig> = {}) {
      const { PICTURES_S3_URL: url, PICTURES_S3_ACCESS_KEY: accessKey } = weed().settings
      const secretKey = weed().settings.PICTURES_S3_SECRET_KEY
      const pictureBucket = { url, region: 'us-east-1', accessKey, secretKey, ...change }
      const findings = await checkPictureBucket({ pictureBucket }, [], { hasProducts: true })
      return findings.map(({ level, found }) => `${level}: ${found}`).join()
    },
    keyOf: async (name: string) => (await keys()).find((key) => key.includes(hashOf(name))) ?? '',
    json: async (...words: string[]) => JSON.parse((await items(...words, '--json')).stdout),
    shown: async (name: string) =>
      Buffer.from(await (await get(name)).arrayBuffer()).toString('base64'),
  }
}

/** They leave the cluster without the settings of the bucket. */
export function bucketTests(cluster: () => TestCluster, bucket: Bucket, folder: string): void {
  const { weed, keys, items, get, warnings, doctor, keyOf, json, shown } = aidsFor(cluster, bucket)
  const older = Array.from({ length: OBJECTS_AT_ONCE + 2 }, (_, n) => `old ${n}.`)
  /** Nobody views these three, so no replica has them in its cache. */
  const [changed = '', missing = '', unseen = '', ...seen] = older
  /** By the name of its picture. */
  const itemIds = new Map<string, string>()
  let seller: SellerClient

  async function offer(name: string): Promise<void> {
    const { id } = (await seller.createItem(lamp)).item
    itemIds.set(name, id)
    expect(pictureHashIn((await seller.addPicture(id, png(name))).item.picture ?? '')).toBe(
      hashOf(name),
    )
  }
  const inRows = () =>
    withDatabase(cluster().directory.path, 'products-0', async (database) => {
      return (await database.query('SELECT FROM state.pictures')).rowCount
    })
  async function restartWith(settings: Readonly<Record<string, string>>): Promise<void> {
    await cluster().stop()
    await cluster().start(settings)
  }

  describe('pictures in a bucket', needs(program('weed')), () => {
    it('new pictures go there, and one command moves the others while people trade', async () => {
      const starting = startSeaweed(join(folder, 'weed'), firstPort + 1_980)
      try {
        seller = await newSeller(cluster().report)
        for (const name of older) await offer(name)
      } finally {
        bucket.weed = await starting
      }
      await restartWith(weed().settings)
      await offer('new')
      expect(await keys()).toEqual([expect.stringContaining(`products/${hashOf('new')}.`)])
      expect(await inRows()).toBe(older.length)

      const workload = await startWorkload(cluster().report, { sellers: 1, buyers: 1, restMs: 50 })
      const moved = await json('move-pictures').finally(() => workload.stop())
      expect(moved).toEqual({ pictures: older.length, sizeBytes: 200 * older.length, damaged: [] })
      expect([workload.failures, await inRows()]).toEqual([[], 0])
      for (const name of [...seen, 'new']) expect(await shown(name)).toBe(png(name))
      expect((await items('move-pictures')).stdout).toContain('Moved 0 pictures')
    })

    it('doctor finds wrong settings, and leaves nothing in the store', async () => {
      const before = await keys()
      const url = `${weed().settings.PICTURES_S3_URL}-misspelt`
      expect(await doctor()).toBe('ok: the bucket can be read and written')
      expect(await doctor({ accessKey: 'wrong' })).toMatch(/^error: .* not know the access key/)
      expect(await doctor({ secretKey: 'wrong' })).toMatch(/^error: .* refuses the secret key/)
      expect(await doctor(weed().readOnlyKeys)).toMatch(/^error: the keys may not write/)
      // A write would have created it for the second check.
      for (const _ of [1, 2]) expect(await doctor({ url })).toMatch(/^error: .* does not exist/)
      expect(await keys()).toEqual(before)
    })

    it('selling goes on while the store hangs, and an upload can be repeated', async () => {
      const { report } = cluster()
      const id = itemIds.get('new') ?? ''
      const upload = () =>
        fetch(`${report.sellers[0]}/v1/items/${id}/pictures`, {
          method: 'POST',
          headers: {
            authorization: `Bearer ${seller.token}`,
            'content-type': 'application/json',
            'idempotency-key': 'the-second-picture-of-the-lamp',
          },
          body: JSON.stringify({ base64: png('second') }),
        })
      weed().signal('SIGSTOP')
      try {
        const reads = Promise.all(Array.from({ length: 60 }, () => get(unseen)))
        const buyer = await newBuyer(report)
        await seller.changePrice(id, usd(700))
        expect((await buyer.search({ keywords: ['lamp'] })).items).not.toEqual([])
        expect((await buyer.buy(await buyer.addToCart(id, 1), goodCard)).state).toBe('completed')
        expect(new Set((await reads).map(({ status }) => status))).toEqual(new Set([503]))
        const detail = expect.stringContaining('The storage for pictures is not available')
        expect(await (await upload()).json()).toMatchObject({
          status: 503,
          retryable: true,
          detail,
        })
        await eventually(async () => expect(`${await warnings()}`).toContain('cannot be reached'))
      } finally {
        weed().signal('SIGCONT')
      }
      await eventually(async () => expect((await upload()).ok).toBe(true))
      expect(await shown('second')).toBe(png('second'))
      await eventually(async () => expect(await warnings()).toEqual([]))
    })

    it('only prune-pictures deletes objects, and only those that have long been unused', async () => {
      await offer('sold')
      expect(await shown('sold')).toBe(png('sold'))
      await seller.removeItems([itemIds.get('sold') ?? ''])
      await weed().client.putObject('products/notes.txt', 'Not a picture.')
      const [before, key] = [await keys(), await keyOf('sold')]
      expect((await get('sold')).status).toBe(404)
      expect(await json('prune-pictures')).toMatchObject({
        deleted: 0,
        foreign: 1,
        keepsOldVersions: false,
      })
      await eventually(async () => {
        const dry = await json('prune-pictures', '--days', '0', '--dry-run')
        expect(dry).toMatchObject({ deleted: 1, deletedBytes: 200 })
      })
      expect(await keys()).toEqual(before)
      expect((await items('prune-pictures', '--days', '0')).stdout).toContain('Deleted 1 object')
      expect(await keys()).toEqual(before.filter((one) => one !== key))
      await offer('sold')
      expect(await shown('sold')).toBe(png('sold'))
    })

    it('check-pictures finds a wrong byte and a missing object, and an upload repairs', async () => {
      const bytes = Buffer.from(png(changed), 'base64').fill(0, 100, 101)
      expect((await items('check-pictures')).status).toBe(0)
      await weed().client.putObject(await keyOf(changed), bytes)
      bucket.lostKey = await keyOf(missing)
      await weed().client.deleteObject(bucket.lostKey)
      expect([(await get(changed)).status, (await get(missing)).status]).toEqual([404, 404])
      const { status, stdout } = await items('check-pictures')
      expect(status).toBe(1)
      expect(stdout).toContain(`damaged  ${await keyOf(changed)}  ${itemIds.get(changed)}\n`)
      expect(stdout).toContain(`missing  ${bucket.lostKey}  ${itemIds.get(missing)}\n`)
      await seller.addPicture(itemIds.get(changed) ?? '', png(changed))
      expect((await json('check-pictures')).lost).toMatchObject([{ key: bucket.lostKey }])
    })

    it('a replica without the settings says so', async () => {
      await restartWith({})
      expect((await get('new')).status).toBe(503)
      const stderr = expect.stringContaining('has no PICTURES_S3_URL')
      expect(await items('check-pictures')).toMatchObject({ status: 7, stderr })
      expect(`${await warnings()}`).toContain('PICTURES_S3_URL is not set')
    })
  })
}

export function restoredBucketTests(cluster: () => TestCluster, bucket: Bucket): void {
  const { weed, keys, items, doctor, json, shown } = aidsFor(cluster, bucket)

  describe('its pictures in a bucket', needs(program('weed')), () => {
    it('are shown again, and the restore has named the missing one', async () => {
      expect(bucket.restoreSaid).toContain(`missing  ${bucket.lostKey}`)
      expect(bucket.restoreSaid).toContain('has lost 1 of')
      expect(await shown('new')).toBe(png('new'))
    })

    it('are pruned only if the operator says that the old marketplace is gone', async () => {
      const before = await keys()
      // The damaged object, and the first try of the upload that followed the prune.
      expect(await json('prune-pictures', '--days', '0')).toMatchObject({
        deleted: 0,
        inherited: 2,
      })
      expect(await keys()).toEqual(before)
      expect(await json('prune-pictures', '--days', '0', '--take-over')).toMatchObject({
        deleted: 2,
      })
      expect((await json('check-pictures')).lost).toHaveLength(1)
    })

    it('are not freed by pruning once the bucket has versioning, which is said', async () => {
      await weed().client.setBucketVersioning('Enabled')
      expect(await doctor()).toMatch(/^warning: the bucket keeps old versions/)
      await eventually(async () => {
        expect(await json('prune-pictures', '--dry-run')).toMatchObject({ keepsOldVersions: true })
      })
      expect((await items('prune-pictures')).stdout).toMatch(/frees no space.* lifecycle rule/)
    })
  })
}
