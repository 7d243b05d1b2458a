/**
 * A marketplace stores its backups in a locked bucket of MinIO. Then its keys are used to overwrite
 * and delete all of them. The tests go on with the same bucket, in order.
 */
import { randomBytes } from 'node:crypto'
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { createKeyFile } from '../../../operations/backup/sealed/keys.ts'
import { openBucketRepository } from '../../../operations/backup/repository/bucket.ts'
import { examineBucket, tryRepository } from '../../../operations/backup/repository/examine.ts'
import { backupName, backupsAmong } from '../../../operations/backup/repository/names.ts'
import type { BackupRepository } from '../../../operations/backup/repository/repository.ts'
import { put } from '../../../operations/backup/repository/testing/contract.ts'
import { openOldestVersions } from '../../../operations/backup/repository/versions.ts'
import type { Finding } from '../../../operations/cluster/preflight/finding.ts'
import { lamp } from '../../../operations/demo/people.ts'
import { clientOf, settingsFor } from '../../../platform/s3/local-server.ts'
import { type Minio, mcFor, policyAllowing, startMinio } from '../../../platform/s3/minio.ts'
import type { BucketConfig } from '../../../platform/s3/s3-client.ts'
import { linux, needs, program } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { seldom, until } from '../../../platform/until.ts'
import { buyCart, newBuyer, newSeller, png } from '../../e2e/people.ts'
import { lockedBucket, manual, policyOfManual } from './lock-recipe.ts'
import { Machine, type Settings } from './machines.ts'

const plainRights = ['s3:ListBucket', 's3:GetObject', 's3:PutObject', 's3:DeleteObject']

describe('a locked bucket', needs(linux, program('minio'), program('mc')), () => {
  const root = folderForAll()
  const keyFile = join(root, 'backup.key')
  const restore = ['restore', '--key', keyFile]
  const machines: Machine[] = []
  let minio: Minio
  /** With the keys of the marketplace. */
  let bucket: BucketConfig
  let repository: BackupRepository
  let old: Machine
  let bought: { readonly token: string | undefined; readonly id: string; readonly picture: string }
  let breakInAt: string

  function newMachine(settings: Settings): Machine {
    const machine = new Machine(join(root, `machine-${machines.length}`), settings)
    machines.push(machine)
    return machine
  }
  const names = async (prefix: string) => (await repository.list(prefix)).map(({ name }) => name)
  async function examined(config: BucketConfig): Promise<string[]> {
    await tryRepository(openBucketRepository(config, {}))
    const findings = await examineBucket(config, AbortSignal.timeout(60_000))
    return findings.map(({ level, found, advice }) => `${level}: ${advice ?? found}`)
  }

  beforeAll(async () => {
    minio = await startMinio(join(root, 'minio'), firstPort + 1_980)
    const owners = await lockedBucket(minio.mc, minio.bucket)
    bucket = { ...owners, ...(await minio.addKeys(policyOfManual)) }
    repository = openBucketRepository(bucket, {})
    old = newMachine({
      ...settingsFor('BACKUP_S3', bucket),
      ...minio.settings,
      BACKUP_KEY: (await createKeyFile(keyFile)).setting,
      BACKUP_CHANGES_SECONDS: '2',
      ARGON2_MEMORY_KIB: '1024',
      PAYMENT_APPROVAL_RATE: '1',
      SESSION_IDLE_SECONDS: '86400',
    })
    const shape = `--customers 1 --products 1 --sellers 1 --buyers 1 --base-port ${firstPort}`
    const report = await old.up(shape.split(' '))
    const seller = await newSeller(report)
    const { id: itemId } = (await seller.createItem({ ...lamp, quantity: 5 })).item
    await old.succeed(['backup', '--now'])
    const { picture = '' } = (await seller.addPicture(itemId, png('lamp'))).item
    const buyer = await newBuyer(report)
    await buyer.addToCart(itemId, 1)
    bought = { token: buyer.token, id: (await buyCart(buyer)).id, picture: picture ?? '' }
    await until(isAllStored, 'the changes and the picture are stored', seldom)
  })

  async function isAllStored(): Promise<boolean> {
    const processes: { replication?: { unsaved?: { changes: number } } }[] = JSON.parse(
      (await old.run(['status', '-o', 'json'])).out,
    )
    const unsaved = processes.flatMap(({ replication }) => replication?.unsaved?.changes ?? [])
    return `${unsaved}` === '0,0' && (await names('picture-')).length > 0
  }

  afterAll(async () => {
    for (const machine of machines) {
      for (const dataDir of ['.agora', '.agora-rehearsal'])
        await machine.run(['down', '--purge', '--data-dir', dataDir])
    }
    await minio?.stop()
  })

  it('is described by doctor as in the manual', async () => {
    const findings: Finding[] = JSON.parse((await old.run(['doctor', '--json'])).out)
    const lines = findings
      .filter(({ subject }) => subject === 'backup bucket')
      .map(({ level, subject, found }) => `${level.padEnd(7)}  ${subject}  ${found}\n`)
    expect(lines).toHaveLength(2)
    expect(manual).toContain(lines.join(''))
  })

  it('is thinned like any other', async () => {
    const [{ marketplace = '' } = {}] = backupsAmong(await repository.list())
    const days = Array.from({ length: 70 }, (_, day) => new Date(Date.UTC(2020, 0, 1 + day)))
    const ancient = days.map((day) => backupName(marketplace, day.toISOString(), 0))
    for (const name of ancient) await put(repository, name, randomBytes(10))
    await old.succeed(['backup', '--now'])
    const left = await names('agora-2020')
    expect(left).not.toContain(ancient[0])
    expect(left).toContain(ancient.at(-1))
  })

  it('gives a restore all that was overwritten and deleted with the keys of the machine', async () => {
    const [newest, earlier] = backupsAmong(await repository.list())
    await old.succeed(['down', '--purge'])
    breakInAt = new Date().toISOString()
    for (const name of await names('')) await put(repository, name, randomBytes(100))
    const mc = mcFor(root, bucket)
    await mc('rm', '--recursive', '--force', 'store/backups')
    await expect(
      mc('rm', '--recursive', '--force', '--versions', 'store/backups'),
    ).rejects.toThrow()
    await minio.mc('rm', '--recursive', '--force', 'store/pictures')
    expect(await names('')).toEqual([])

    const fresh = newMachine({ ...settingsFor('BACKUP_S3', bucket) })
    expect((await fresh.succeed([...restore, '--list'])).out).toContain(newest?.name)
    const rehearsal = await fresh.succeed([...restore, '--rehearse'])
    expect(rehearsal.out + rehearsal.said).toContain(newest?.name)
    // The purchase is only in the changes after this one.
    await fresh.succeed([...restore, `${earlier?.name}`, '--until', 'now', '--yes'])
    const { buyers } = await fresh.up()
    const buyer = createBuyerClient({ servers: buyers, token: bought.token })
    expect((await buyer.getPurchase(bought.id)).state).toBe('completed')
    const shown = await fetch(new URL(bought.picture, buyers[0]))
    expect(Buffer.from(await shown.arrayBuffer()).toString('base64')).toBe(png('lamp'))
    await fresh.succeed(['down', '--purge'])
  })

  it('can be rewound into a folder, which has nothing that was added later', async () => {
    const added = backupName('0123456789ab', new Date().toISOString(), 1)
    await put(repository, added, randomBytes(100))
    const folder = join(root, 'before')
    await minio.mc('cp', '--recursive', '--rewind', breakInAt, 'store/backups/', `${folder}/`)
    expect(readdirSync(folder)).not.toContain(added)
    const fresh = newMachine({ ...settingsFor('BACKUP_S3', bucket) })
    await fresh.succeed([...restore, '--yes'], { BACKUP_S3_URL: '', BACKUP_DIR: folder })
  })

  it('lets doctor tell which rights plain keys lack', async () => {
    const plain = { ...bucket, ...(await minio.addKeys(policyAllowing(...plainRights))) }
    expect(await examined(plain)).toEqual([
      'ok: its object lock is unknown without s3:GetBucketObjectLockConfiguration',
      'warning: allow them s3:ListBucketMultipartUploads and s3:AbortMultipartUpload',
    ])
  })

  it('keeps a file whose lock has ended only because the policy denies deleting versions', async () => {
    await minio.mc('retention', 'clear', '--default', 'store/backups')
    await put(repository, 'picture-old', Buffer.from('old'))
    const [{ VersionId: versionId = '' } = {}] =
      (await clientOf(bucket).listObjectVersions('picture-old')) ?? []
    const version = { key: 'picture-old', versionId }
    await expect(clientOf(bucket).deleteObject(version)).rejects.toThrow('AccessDenied')
    await expect(
      mcFor(root, bucket)('rm', '--force', '--versions', 'store/backups/picture-old'),
    ).rejects.toThrow()
    const read = () =>
      buffer(openOldestVersions(bucket, { warn: expect.unreachable }).read('picture-old'))
    expect(String(await read())).toBe('old')

    const plain = await minio.addKeys(policyAllowing(...plainRights))
    await clientOf({ ...bucket, ...plain }).deleteObject(version)
    await expect(read()).rejects.toThrow('NoSuchKey')
  })

  it('is told from one with governance mode, or without a rule of expiry', async () => {
    await minio.mc('retention', 'set', '--default', 'governance', '1y', 'store/backups')
    await minio.mc('ilm', 'rule', 'remove', '--all', '--force', 'store/backups')
    expect(await examined(bucket)).toEqual([
      expect.stringMatching(/^warning: set its default retention to compliance mode/),
      expect.stringMatching(/^warning: .*NoncurrentVersionExpiration/),
    ])
  })
})
