/** Backups that make themselves, into SeaweedFS, while people trade. */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import {
  createReadStream,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { S3mini } from 's3mini'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { unseal } from '../../../operations/backup/sealed/archive.ts'
import { createKeyFile, type OperatorKey } from '../../../operations/backup/sealed/keys.ts'
import { readBackupsState } from '../../../operations/cluster/status/backups-state.ts'
import { openBucketRepository } from '../../../operations/backup/repository/bucket.ts'
import {
  backupName,
  backupsAmong,
  type StoredBackup,
} from '../../../operations/backup/repository/names.ts'
import type { BackupRepository } from '../../../operations/backup/repository/repository.ts'
import type { Finding } from '../../../operations/cluster/preflight/finding.ts'
import { surroundingsOf } from '../../../operations/cluster/processes/running.ts'
import type { Warning } from '../../../operations/cluster/status/status.ts'
import { assetPath } from '../../../platform/assets.ts'
import { type Seaweed, startSeaweed } from '../../../platform/s3/seaweed.ts'
import { needs, program, root } from '../../../platform/testing/needs.ts'
import { firstPort, freePort } from '../../../platform/testing/ports.ts'
import { folderForAll, temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { startWorkload } from '../../e2e/workload.ts'
import { mountSmallDisk, type SmallDisk } from '../../small-disk.ts'
import { contentsOf, halfPurchases } from './backups.ts'

describe('automatic backups', needs(program('weed')), () => {
  const folder = folderForAll()
  let weed: Seaweed
  let repository: BackupRepository
  let key: OperatorKey
  let settings: Record<string, string> &
    Record<`BACKUP_S3_${'URL' | 'ACCESS_KEY' | 'SECRET_KEY'}`, string>
  let cluster: TestCluster

  const stored = async () => backupsAmong(await repository.list())
  const newest = async () => (await stored())[0] as StoredBackup
  const files = async () => (await repository.list()).map(({ name }) => name)
  async function untilNextBackup(): Promise<void> {
    const sinceMs = Date.now()
    await until(async () => ((await stored())[0]?.takenAtMs ?? 0) > sinceMs, 'a backup is stored')
  }
  async function status() {
    const { stdout } = await cluster.agoraMeanwhile(['status', '-o', 'json', '--wait', '240'])
    const [{ warnings, replication }] = JSON.parse(stdout)
    const found: string[] = warnings.map((warning: Warning) => warning.found)
    // On a slow machine, the short interval of this test is lengthened.
    return {
      warnings: found.filter((one) => !one.startsWith('a backup takes')),
      ...replication.backup,
    }
  }
  async function doctor(): Promise<string[]> {
    const findings: Finding[] = JSON.parse(
      (await cluster.agoraMeanwhile(['doctor', '--json'])).stdout,
    )
    return findings.flatMap(({ subject, level, found }) =>
      subject === 'backups' ? `${level}: ${found}` : [],
    )
  }

  beforeAll(async () => {
    weed = await startSeaweed(join(folder, 'weed'), firstPort + 1_980)
    key = await createKeyFile(join(folder, 'key'))
    const { PICTURES_S3_URL: url, PICTURES_S3_ACCESS_KEY: accessKey } = weed.settings
    const secretKey = weed.settings.PICTURES_S3_SECRET_KEY
    repository = openBucketRepository({ url, region: 'us-east-1', accessKey, secretKey }, {})
    settings = {
      BACKUP_S3_URL: url,
      BACKUP_S3_ACCESS_KEY: accessKey,
      BACKUP_S3_SECRET_KEY: secretKey,
      BACKUP_KEY: key.setting,
      BACKUP_INTERVAL_MINUTES: '0.1',
      BACKUP_KEEP_DAYS: '2',
    }
    cluster = await startCluster({
      flags: ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1'],
      environment: { ARGON2_MEMORY_KIB: '1024', COMMISSION_PERCENT: '7', ...settings },
    })
  })
  afterAll(async () => {
    await cluster?.remove()
    await weed?.stop()
  })

  it('leave an empty marketplace alone, and keep their keys from the servers', async () => {
    await until(async () => (await files()).length > 0, 'the machine has written its note')
    expect(await stored()).toEqual([])
    expect(await doctor()).toEqual([expect.stringMatching(/^ok: .* has no backup of this/)])
    for (const { pid = 0 } of cluster.processes()) {
      const environment = JSON.stringify(surroundingsOf(pid)?.environment ?? {})
      expect(environment).not.toContain(key.setting)
      expect(environment).not.toContain(settings.BACKUP_S3_SECRET_KEY)
    }
  })

  it('are taken while people trade, and have the data, the secret and the settings', async () => {
    const workload = await startWorkload(cluster.report, { sellers: 1, buyers: 4, restMs: 100 })
    await until(() => workload.acknowledged >= 100, 'people trade')
    await untilNextBackup()
    await untilNextBackup()
    await workload.stop()
    expect(workload.failures).toEqual([])
    const { name } = await newest()
    const path = join(folder, 'newest.gz')
    const { carried, totals } = await unseal({ name, chunks: repository.read(name) }, key, path)
    const contents = await contentsOf(path)
    expect(halfPurchases(contents)).toEqual([])
    expect(contents.payments.length).toBeGreaterThan(0)
    expect(totals.payments).toBe(contents.payments.length)
    const CLUSTER_SECRET = cluster.directory.readSecret()
    expect(carried.settings).toMatchObject({ CLUSTER_SECRET, COMMISSION_PERCENT: '7' })
  })

  it('count for status, and do not bury what operators have done', async () => {
    expect(await status()).toMatchObject({ warnings: [], lastAtMs: expect.any(Number) })
    expect(await doctor()).toEqual([
      expect.stringMatching(/^ok: \d+ in the bucket .* is \d+ min old$/),
    ])
    const now = await cluster.agoraMeanwhile(['backup', '--now'])
    expect(now).toMatchObject({ status: 0, stderr: expect.stringMatching(/^Stored agora-/) })
    expect(await files()).toContain(now.stderr.split(' ')[1])
    const { stdout } = await cluster.agoraMeanwhile(['record'])
    expect(stdout.match(/back up/g)).toHaveLength(1)
  })

  it('are thinned out, but no file of others is deleted', async () => {
    const { marketplace } = await newest()
    const daysAgo = (days: number) => new Date(Date.now() - days * 86_400_000).toISOString()
    const old = Array.from({ length: 30 }, (_, day) => backupName(marketplace, daysAgo(day + 2)))
    const others = [backupName('0'.repeat(12), daysAgo(90)), 'agora-monday.gz']
    for (const name of [...old, ...others]) await weed.client.putObject(name, 'old')
    const unfinished = backupName(marketplace, daysAgo(1))
    await weed.client.getMultipartUploadId(unfinished)
    const uploads = async () => JSON.stringify(await weed.client.listMultipartUploads())
    expect(await uploads()).toContain(unfinished)
    await until(async () => !(await uploads()).includes(unfinished), 'the upload is ended')
    await until(async () => !(await files()).includes(String(old[25])), 'old backups are deleted')
    await untilNextBackup()
    expect(await files()).toEqual(expect.arrayContaining([old[0], ...others]))
  })

  it('go on from another machine when the first stops taking them', async () => {
    await cluster.stop()
    await cluster.start({ BACKUP_S3_URL: '' })
    await until(() => readBackupsState(cluster.directory.path) === undefined, 'it takes none')
    await eventually(async () => {
      expect(await doctor()).toContain('warning: no running process takes them')
    })
    const dataDir = temporaryFolder()
    for (const name of ['cluster.json', 'cluster-secret']) {
      // With the first machine's path, the folder would be a copy, which takes no backups.
      const text = readFileSync(join(cluster.directory.path, name), 'utf8')
      writeFileSync(join(dataDir, name), text.replaceAll(cluster.directory.path, dataDir), {
        mode: 0o600,
      })
    }
    const listen = ['--listen', `127.0.0.1:${await freePort()}`]
    const office: ChildProcess = spawn(
      process.execPath,
      [assetPath('dist/launcher/main.js'), 'office', '--data-dir', dataDir, ...listen],
      { env: { ...process.env, ...settings }, stdio: 'ignore' },
    )
    onTestFinished(async () => {
      office.kill()
      await once(office, 'exit')
    })
    await untilNextBackup()
    const notes = (await files()).filter((name) => name.startsWith('agora-machine-'))
    expect(notes).toHaveLength(2)
  })

  it('say that the bucket does not exist, and go on when it does', async () => {
    const url = settings.BACKUP_S3_URL.replace(/pictures$/, 'later')
    await cluster.stop()
    await cluster.start({ BACKUP_S3_URL: url })
    const problem = `The last backup has failed. Cannot use the store of backups: the bucket ${url} does not exist`
    await until(() => cluster.said().includes(problem), 'it is said')
    await until(async () => String((await status()).warnings).includes(problem), 'status warns')
    const { BACKUP_S3_ACCESS_KEY: accessKeyId, BACKUP_S3_SECRET_KEY: secretAccessKey } = settings
    await new S3mini({
      endpoint: url,
      region: 'us-east-1',
      accessKeyId,
      secretAccessKey,
    }).createBucket()
    await until(() => cluster.said().includes('Backups work again.'), 'they work again')
    await until(async () => (await status()).warnings.length === 0, 'the warning is gone')
  })

  it('do not keep Agora from stopping while the store hangs, and leave no plain copy', async () => {
    await cluster.stop()
    await cluster.start()
    const work = join(cluster.directory.path, 'automatic-backups')
    writeFileSync(join(work, '4194303.gz'), 'of a process that was killed')
    await untilNextBackup()
    weed.signal('SIGSTOP')
    onTestFinished(() => weed.signal('SIGCONT'))
    await cluster.stop()
    expect(readdirSync(work)).toEqual(['state.json', 'store.json'])
  })

  it('do not count if they are on the disk of the data, and nor does a file there', async () => {
    const sameDisk = join(cluster.directory.path, 'mine')
    mkdirSync(sameDisk)
    await cluster.start({ BACKUP_S3_URL: '', BACKUP_DIR: sameDisk })
    const { lastAtMs } = await status()
    const warns = async () =>
      (await status()).warnings.includes('BACKUP_DIR is on the same disk as the data')
    await until(warns, 'status warns')
    const [name = ''] = readdirSync(sameDisk).filter((one) => /^agora-.*\.age$/.test(one))
    expect(readFileSync(join(sameDisk, name), 'latin1')).toMatch(/^age-encryption.org\/v1\n/)
    const byHand = (...words: string[]) => cluster.agoraMeanwhile(['backup', ...words])
    expect(await byHand(join(sameDisk, '1.gz'))).toEqual({ status: 0, stdout: '', stderr: '' })
    expect(await status()).toMatchObject({ lastAtMs })
    await byHand(join(sameDisk, '2.gz'), '--copied-elsewhere')
    await until(async () => (await status()).lastAtMs > lastAtMs, 'that one counts')
  })

  it(
    'say which disk is full, lose nothing, and go on when there is room',
    needs(root),
    async () => {
      const [ofRepository, ofWork] = [mountSmallDisk(), mountSmallDisk()] as [SmallDisk, SmallDisk]
      const work = join(cluster.directory.path, 'automatic-backups')
      await cluster.stop()
      rmSync(work, { recursive: true })
      symlinkSync(ofWork.path, work)
      onTestFinished(async () => {
        await cluster.stop()
        for (const disk of [ofRepository, ofWork]) disk.unmount()
      })
      await cluster.start({ BACKUP_S3_URL: '', BACKUP_DIR: ofRepository.path })
      const names = () =>
        readdirSync(ofRepository.path).filter((name) => /^agora-.*\.age$/.test(name))
      await until(() => names().length > 0, 'a backup is stored')
      for (const [disk, problem] of [
        [ofRepository, `Cannot use the folder ${ofRepository.path}: its disk is full`],
        [ofWork, `The disk of ${cluster.directory.path} has no room for a backup on its way`],
      ] as const) {
        const before = names()
        // A backup that is under way frees some room again.
        await until(
          () => {
            spawnSync('sh', ['-c', 'cat /dev/zero >> ballast'], { cwd: disk.path })
            return cluster.said().includes(problem)
          },
          problem,
          seldom,
        )
        expect(names()).toEqual(expect.arrayContaining(before))
        const { length } = names()
        disk.free()
        await until(() => names().length > length, 'a further backup is stored')
      }
      await cluster.stop()
      for (const name of names()) {
        const chunks = createReadStream(join(ofRepository.path, name))
        await unseal({ name, chunks }, key, join(folder, 'each.gz'))
      }
      expect(readdirSync(ofRepository.path).filter((name) => name.endsWith('.new'))).toEqual([])
    },
  )
})
