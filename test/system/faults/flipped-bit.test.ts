/** One bit flips in the database of one replica of three, and the disk for backups goes missing. */
import { mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { differences, withDatabase } from '../../../lab/torture/cluster/databases.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { createKeyFile } from '../../../operations/backup/sealed/keys.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { troublesIn } from '../../../operations/cluster/notices/troubles.ts'
import { warnedStatus } from '../../../operations/cluster/status/warned.ts'
import { goodCard, lamp } from '../../../operations/demo/people.ts'
import { readContents } from '../../../operations/restore/restore.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { eventually, until } from '../../../platform/until.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'

const folder = folderForAll()
const repository = join(folder, 'backups')
let cluster: TestCluster

const agora = (...words: string[]) => cluster.agoraMeanwhile(words)
const stored = (): string[] =>
  readdirSync(repository).filter((name) => /^agora-.*\.age$/.test(name))

async function succeeds(...words: string[]): Promise<void> {
  const { status, stderr } = await agora(...words)
  expect(status, stderr).toBe(0)
}

/** What the operator's email would say. */
async function notices(): Promise<string> {
  const status = await warnedStatus(existingCluster(cluster.directory.path))
  return troublesIn(status)
    .notices.map(({ text }) => text)
    .join('\n')
}

/** Flips a bit in the last page of each table or index, while nothing runs. */
async function flipBits(relations: Readonly<Record<string, string>>): Promise<void> {
  const sql = 'SELECT pg_relation_filepath($1) AS path'
  const paths: string[] = []
  for (const [replica, relation] of Object.entries(relations)) {
    const { rows } = await withDatabase(cluster.directory.path, replica, (one) =>
      one.query(sql, [relation]),
    )
    paths.push(join(cluster.directory.path, replica, 'postgres', rows[0].path))
  }
  await cluster.stop()
  for (const path of paths) {
    const bytes = readFileSync(path)
    bytes.writeUInt8(bytes.readUInt8(bytes.length - 30) ^ 1, bytes.length - 30)
    writeFileSync(path, bytes)
  }
  await cluster.start()
}

async function buy(): Promise<void> {
  const [seller, buyer] = [await newSeller(cluster.report), await newBuyer(cluster.report)]
  const { item } = await seller.createItem(lamp)
  await buyer.buy(await buyer.addToCart(item.id, 1), goodCard)
}

/** Runs the commands that `status` names. */
async function repair(name: string): Promise<void> {
  const { stdout } = await agora('status')
  const [, advice = ''] =
    new RegExp(`${name} is damaged: .*\\n.*?: (\\./agora .*)`).exec(stdout) ?? []
  expect(advice, stdout).toContain(`./agora wipe ${name}`)
  expect(stdout).not.toContain('salvage')
  for (const command of advice.split(' && ')) await succeeds(...command.split(' ').slice(1))
}

beforeAll(async () => {
  mkdirSync(repository)
  const { setting } = await createKeyFile(join(folder, 'key'))
  cluster = await startCluster({
    flags: '--customers 3 --products 3 --sellers 1 --buyers 1'.split(' '),
    environment: { BACKUP_DIR: repository, BACKUP_KEY: setting },
  })
  await buy()
  for (const group of ['customers', 'products']) await differences(cluster, group)
})
afterAll(() => cluster?.remove())

it('backups come from the other members, and status names each damaged one and its repair', async () => {
  await flipBits({ 'products-0': 'state.sales', 'customers-0': 'state.usernames' })
  const file = join(folder, 'by-hand.gz')
  await succeeds('backup', file)
  const { totals } = await readContents(file)
  expect(totals).toMatchObject({ 'products.sales': 1, 'customers.usernames': 2 })
  await succeeds('backup', '--now')
  expect(await notices()).toMatch(/products-0 is damaged: .* \.\/agora wipe products-0/)
  expect((await agora('doctor')).stdout).toMatch(/error +damage +customers-0 is damaged/)

  await succeeds('restart', 'products-0')
  await eventually(async () => expect(await notices()).toContain('products-0 is damaged'))
  for (const name of ['products-0', 'customers-0']) await repair(name)
  expect((await agora('status')).stdout).not.toContain('damaged')
  for (const group of ['customers', 'products'])
    expect(await differences(cluster, group)).toEqual([])
})

it('a replica whose damaged index fails a write is named, too, and repaired in the same way', async () => {
  await flipBits({ 'products-1': 'state.sales_pkey' })
  await buy()
  await eventually(async () => expect(await notices()).toContain('./agora wipe products-1'))
  await succeeds('backup', '--now')
  await succeeds('wipe', 'products-1')
  await succeeds('members', 'products', 'replace', '1')
  expect(await differences(cluster, 'products')).toEqual([])
})

it('a folder for backups that has lost its disk stays empty, until the disk is back or replaced', async () => {
  const disk = join(folder, 'unmounted')
  await cluster.stop()
  renameSync(repository, disk)
  mkdirSync(repository)
  await cluster.start()
  await eventually(async () => expect(await notices()).toContain('Mount its disk'))
  expect((await agora('backup', '--now')).stderr).toContain('--now --new-disk')
  expect((await agora('doctor')).stdout).toContain('its backups are gone')
  expect(readdirSync(repository)).toEqual([])

  renameSync(disk, repository)
  await until(async () => !(await notices()).includes('Mount its disk'), 'backups go on', {
    pollMs: 1_000,
  })

  renameSync(repository, disk)
  mkdirSync(repository)
  await succeeds('backup', '--now', '--new-disk')
  await succeeds('backup', '--now')
  expect(stored()).toHaveLength(2)
})
