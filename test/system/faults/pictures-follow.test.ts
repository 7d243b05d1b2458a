/**
 * A marketplace keeps its pictures in a MinIO on its own disk, and dies with it. A new machine gets
 * only the store of backups, the key file and an empty bucket. The tests go on from each other.
 */
import { createHash } from 'node:crypto'
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createKeyFile } from '../../../operations/backup/sealed/keys.ts'
import { backupsAmong } from '../../../operations/backup/repository/names.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { lamp } from '../../../operations/demo/people.ts'
import type { LocalS3 } from '../../../platform/s3/local-server.ts'
import { localS3Servers } from '../../../platform/s3/local-servers.ts'
import { linux, needs, program } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { eventually, until } from '../../../platform/until.ts'
import { newSeller, png } from '../../e2e/people.ts'
import { Machine } from './machines.ts'

const { minio } = localS3Servers
const root = folderForAll()
const repository = join(root, 'backups')
const keyFile = join(root, 'backup.key')
const shape = `--customers 1 --products 1 --sellers 1 --buyers 1 --base-port ${firstPort}`.split(
  ' ',
)
const machines: Machine[] = []

let bucket: LocalS3
let machine: Machine
let report: ReadyReport

const stored = (prefix: string): string[] =>
  readdirSync(repository).filter((name) => name.startsWith(prefix) && name.endsWith('.tar.age'))
const copies = (): string[] => stored('picture-')

function newMachine(name: string, settings: Readonly<Record<string, string>>): Machine {
  machines.push(new Machine(join(root, name), { BACKUP_DIR: repository, ...settings }))
  return machines.at(-1) as Machine
}

async function offer(picture: string) {
  const seller = await newSeller(report)
  const { id } = (await seller.createItem(lamp)).item
  await seller.addPicture(id, png(picture))
  return { remove: () => seller.removeItems([id]) }
}

/** Resolves with the name of its copy. */
async function untilCopied(work: () => Promise<unknown>): Promise<string> {
  const before = copies()
  await work()
  await until(() => copies().length > before.length, 'the picture has a copy')
  return copies().find((name) => !before.includes(name)) ?? ''
}

async function shown(picture: string): Promise<string> {
  const hash = createHash('sha256').update(png(picture), 'base64').digest('hex')
  const response = await fetch(`${report.buyers[0]}/pictures/${hash}`)
  return Buffer.from(await response.arrayBuffer()).toString('base64')
}

const options = { ...needs(linux, ...minio.programs.map(program)), timeout: 600_000 }

describe('the pictures of a bucket', options, () => {
  let forged: string

  beforeAll(async () => {
    mkdirSync(repository)
    const { setting } = await createKeyFile(keyFile)
    bucket = await minio.start(join(root, 'old-bucket'), firstPort + 1_980)
    machine = newMachine('old', { BACKUP_KEY: setting, ARGON2_MEMORY_KIB: '1024' })
    report = await machine.up(shape)
    await offer('moved')
    await machine.succeed(['down'])
    machine.writeEnv({ ...machine.readEnv(), ...bucket.settings })
    report = await machine.up(shape)
  }, 600_000)

  afterAll(async () => {
    for (const one of machines) {
      for (const dataDir of ['.agora', '.agora-rehearsal']) {
        await one.run(['down', '--purge', '--data-dir', dataDir])
      }
    }
    await bucket.stop()
  }, 600_000)

  it('follow into the store, whether they are uploaded or moved', async () => {
    forged = await untilCopied(() => offer('forged'))
    await untilCopied(() => machine.succeed(['items', 'move-pictures']))
    await machine.succeed(['backup', '--now'])
  })

  it('are checked by a rehearsal', async () => {
    writeFileSync(join(repository, forged), 'something else')
    const { said } = await machine.succeed(['restore', '--key', keyFile, '--rehearse'])
    expect(said).toContain(`${forged} is damaged or forged`)
    expect(said).toContain("no sound copy of 1 of the bucket's 2 pictures")
  })

  it('come back into an empty bucket, also one that is newer than the backup', async () => {
    await untilCopied(() => offer('late'))
    // A later change shows that the piece with the upload has been stored.
    for (const _ of [1, 2]) {
      const pieces = stored('changes-').length
      await newSeller(report)
      await until(() => stored('changes-').length > pieces, 'the store has the changes')
    }
    await machine.succeed(['down', '--purge'])
    await bucket.stop()
    bucket = await minio.start(join(root, 'new-bucket'), firstPort + 1_990)

    machine = newMachine('new', { ...bucket.settings, BACKUP_INTERVAL_MINUTES: '0.1' })
    const { said } = await machine.succeed(['restore', '--key', keyFile, '--yes'])
    expect(said).toContain('Put 2 pictures back into the bucket.')
    expect(said).toContain(`Its copy ${forged} is damaged or forged.`)
    report = await machine.up()
    for (const picture of ['moved', 'late']) expect(await shown(picture)).toBe(png(picture))
  })

  it('are put back while the marketplace runs', async () => {
    for (const { Key } of (await bucket.client.listObjects('/', 'products/')) ?? []) {
      await bucket.client.deleteObject(Key)
    }
    const check = async (...flags: string[]) =>
      JSON.parse((await machine.run(['items', 'check-pictures', '--json', ...flags])).out)
    expect((await check()).lost).toHaveLength(3)
    expect(await check('--key', keyFile)).toMatchObject({ putBack: 2, lost: { length: 1 } })
    expect((await check()).lost).toHaveLength(1)
  })

  it('leave the store with the last backup that names them', async () => {
    const before = copies()
    let item = { remove: async (): Promise<unknown> => undefined }
    await untilCopied(async () => {
      item = await offer('removed')
    })
    await item.remove()
    await eventually(() => {
      const backups = backupsAmong(stored('agora-').map((name) => ({ name, sizeBytes: 0 })))
      const older = backups.sort((a, b) => b.takenAtMs - a.takenAtMs).slice(1)
      for (const { name } of older) rmSync(join(repository, name), { force: true })
      expect(copies()).toEqual(before)
    })
  })
})
