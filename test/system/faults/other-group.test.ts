/**
 * After a restore, disks from before it come back: as new members, and in the place of a member.
 * They have later views and terms than the restored groups, and must change nothing there.
 */
import { randomBytes } from 'node:crypto'
import { existsSync, mkdtempSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { deleteReplicaData } from '../../../operations/cluster/members/member-process.ts'
import { memberId } from '../../../common/member.ts'
import { lamp } from '../../../operations/demo/people.ts'
import { stopPostgresIn } from '../../../platform/postgres/embedded/embedded-server.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { eventually, until } from '../../../platform/until.ts'
import type { GroupAdmin } from '../../../replication/operator/client.ts'
import {
  connectToCustomers,
  connectToProducts,
} from '../../../operations/cluster/groups/connections.ts'
import { differences } from '../../../lab/torture/cluster/databases.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { command, type Name, statusOf } from '../../e2e/commands.ts'
import { newSeller } from '../../e2e/people.ts'

const groups = ['customers', 'products'] as const
type Group = (typeof groups)[number]
const connectTo = { customers: connectToCustomers, products: connectToProducts }
const aside = mkdtempSync(join(tmpdir(), 'agora-aside-'))
const secret = randomBytes(32).toString('base64url')
let cluster: TestCluster
let expectNewerWrites: () => Promise<void>
const former = { customers: '', products: '' }

const start = () =>
  startCluster({
    flags: ['--customers', '3', '--products', '3', '--sellers', '1', '--buyers', '1'],
    environment: { ARGON2_MEMORY_KIB: '1024' },
    prepare: async (folder) =>
      writeFileSync(join(folder, 'cluster-secret'), secret, { mode: 0o600 }),
  })
const folderOf = (name: string) => join(cluster.directory.path, name)

async function succeeds(name: Name, ...words: string[]) {
  const run = await command(cluster, name, ...words)
  expect(run, run.stderr).toMatchObject({ status: 0 })
}

async function withOperator<Result>(group: Group, work: (operator: GroupAdmin) => Promise<Result>) {
  const connection = connectTo[group](existingCluster(cluster.directory.path))
  return await work(connection.operator).finally(() => connection.close())
}

/** What each process says, whichever group its data belongs to. */
async function reports(group: Group) {
  const answers = await withOperator(group, (operator) => operator.askAnyGroup())
  return answers.flatMap(({ report }) => report ?? [])
}

async function sealedIdentity(group: Group): Promise<string> {
  const details = async () => (await reports(group)).map(({ protocolDetails }) => protocolDetails)
  await until(async () => (await details()).every(({ isSealed }) => isSealed), 'it is sealed')
  const identities = [...new Set((await details()).map(({ identity }) => identity))]
  expect(identities).toEqual([expect.stringMatching(/^[0-9a-f]{12}$/)])
  return String(identities[0])
}

beforeAll(async () => {
  cluster = await start()
  await newSeller(cluster.report)
  const backup = join(aside, 'backup.gz')
  expect(cluster.agora(['backup', backup])).toMatchObject({ status: 0 })
  for (const group of groups) former[group] = await sealedIdentity(group)
  for (let round = 0; round < 3; round += 1) {
    await succeeds('restart', 'customers-0')
    await succeeds('members', 'products', 'transfer-leadership')
  }
  await cluster.stop()
  for (const name of ['customers-1', 'customers-2', 'products-1', 'products-2']) {
    renameSync(folderOf(name), join(aside, name))
  }
  await cluster.remove()

  cluster = await start()
  const restored = cluster.agora(['restore', backup])
  expect(restored, restored.stderr).toMatchObject({ status: 0 })
  const seller = await newSeller(cluster.report)
  const { item } = await seller.createItem(lamp)
  expectNewerWrites = () =>
    eventually(async () => expect((await seller.getItem(item.id)).item).toEqual(item))
})
afterAll(async () => {
  await cluster?.remove()
  rmSync(aside, { recursive: true, force: true })
})

it.each(groups)('a disk from before the restore cannot be added to %s', async (group) => {
  const name = `${group}-2`
  const address = { host: '127.0.0.1', port: firstPort + 1_500 + 5 * groups.indexOf(group) }
  const add = ['members', group, 'add', `2-${address.host}:${address.port}`] as const
  await succeeds('members', group, 'remove', '2', '--purge')
  renameSync(join(aside, name), folderOf(name))

  const identity = await sealedIdentity(group)
  const refused = await command(cluster, ...add)
  expect(refused.status, refused.stderr).toBe(1)
  expect(refused.stderr).toContain(
    `${name} cannot join: its data is of another group (${former[group]}, not of ${identity})`,
  )
  await expectNewerWrites()

  await deleteReplicaData(existingCluster(cluster.directory.path), name)
  await succeeds(...add)
  expect(await sealedIdentity(group)).toBe(identity)
})

it.each(groups)('in the place of a member of %s, it is left as it is', async (group) => {
  const name = `${group}-1`
  const stranger = async () => (await reports(group)).find(({ self }) => self === 1)
  await succeeds('kill', name)
  await eventually(async () => expect(await stranger()).toBeUndefined())
  renameSync(folderOf(name), join(aside, `${name}.own`))
  renameSync(join(aside, name), folderOf(name))
  cluster.directory.release(name)

  await eventually(async () => expect((await stranger())?.reason).toContain('to another group'))
  const appliedIndex = (await stranger())?.appliedIndex
  await eventually(async () => {
    const line = new RegExp(`${name} .*NOT READY .*of another group .*agora wipe ${name}`)
    expect(await statusOf(cluster)).toMatch(line)
  })
  await (await newSeller(cluster.report)).createItem(lamp)
  await expectNewerWrites()
  // The sequencer gives a seat to whoever is at an address. The disk there still gets no vote.
  if (group === 'customers') {
    const action = { kind: 'replace', id: memberId(1), address: undefined } as const
    const deadline = { atUnixMs: Date.now() + 60_000 }
    await withOperator(group, (operator) => operator.administer(action, deadline))
    await newSeller(cluster.report)
  }
  const protocolDetails = { identity: former[group] }
  expect(await stranger()).toMatchObject({ appliedIndex, writable: false, protocolDetails })

  // One replica says itself whose data it has. That of the other is found on its disk.
  if (group === 'products') await succeeds('kill', name)
  await succeeds('wipe', name)
  if (group === 'products') await succeeds('restart', name)
  const kept = readdirSync(cluster.directory.path).find((one) => one.startsWith(`${name}.aside-`))
  expect(existsSync(join(folderOf(String(kept)), 'postgres', 'PG_VERSION'))).toBe(true)
  if (group === 'products') await succeeds('members', group, 'replace', '1')
  await eventually(async () => expect((await stranger())?.writable).toBe(true))
  await expectNewerWrites()
  expect(await differences(cluster, group)).toEqual([])
})

it("a stopped member's own data is deleted, and not set aside", async () => {
  await succeeds('kill', 'products-0')
  await succeeds('wipe', 'products-0')
  const names = readdirSync(cluster.directory.path)
  expect(names.filter((one) => one.startsWith('products-0'))).toEqual([])
})

it('data that does not open is set aside, because nobody knows whose it is', async () => {
  await succeeds('kill', 'customers-0')
  await eventually(async () => void (await stopPostgresIn(folderOf('customers-0'))))
  writeFileSync(join(folderOf('customers-0'), 'postgres/global/pg_control'), 'damaged')
  await succeeds('wipe', 'customers-0')
  const names = readdirSync(cluster.directory.path).filter((one) => one.startsWith('customers-0'))
  expect(names).toEqual([expect.stringContaining('.aside-')])
})
