/** Trouble with files, halts that pass, refusals after members have left, and blocks. */
import { randomUUID } from 'node:crypto'
import { chmodSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { withParts } from '../../../operations/cluster/groups/parts.ts'
import { planCluster } from '../../../operations/cluster/plan.ts'
import { readStatus } from '../../../operations/cluster/status/status.ts'
import { messageOf } from '../../../common/errors.ts'
import { createProductsClient } from '../../../db-products/api.ts'
import { lamp, password } from '../../../operations/demo/people.ts'
import { removePostgresData } from '../../../platform/postgres/embedded/embedded-server.ts'
import { silent as logger } from '../../../platform/testing/log.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import { nameOf } from '../../../replication/halt/halt.ts'
import { within } from '../../../roles/parts/parts.ts'
import { differences, withDatabase } from '../../../lab/torture/cluster/databases.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { command, type Name, statusOf } from '../../e2e/commands.ts'
import { kill, startAgain, untilReady } from '../../e2e/outages.ts'
import { newBuyer, newSeller, uniqueName } from '../../e2e/people.ts'
import { withPlantedBug } from './halts.ts'

const timeoutMs = 600_000
const poison = 'Poison createItem'
const blocked = { code: 'REQUEST_REFUSED', definite: true, details: { blocked: true } }
let cluster: TestCluster

beforeAll(async () => {
  cluster = await startCluster({
    flags: ['--customers', '3', '--products', '3', '--sellers', '1', '--buyers', '1'],
    environment: { ARGON2_MEMORY_KIB: '1024', ...withPlantedBug },
  })
})
afterAll(() => cluster.remove())

const whole = () => existingCluster(cluster.directory.path)
const logOf = (name: string): string => readFileSync(cluster.directory.logPath(name), 'utf8')
/** See plant-bug.mjs. */
const markOf = (kind: 'spared' | 'corrected', name: string): string =>
  join(cluster.directory.path, `${kind}-${name}`)

async function succeed(...words: [Name, ...string[]]): Promise<string> {
  const run = await command(cluster, ...words)
  expect(run.status, run.stderr).toBe(0)
  return run.stderr
}

async function reportsOf(...names: string[]) {
  const status = await readStatus(whole())
  return names.map((name) => status.find((one) => one.name === name)?.replication)
}

/** Resolves with the position at which they have all failed. */
async function halted(...names: string[]): Promise<string> {
  let position = ''
  await eventually(async () => {
    const halts = (await reportsOf(...names)).map((report) => report?.halt)
    expect(halts).toMatchObject(names.map(() => ({ error: 'a planted bug' })))
    position = halts[0] ? nameOf(halts[0]) : ''
  })
  return position
}

async function restartHalted(...names: string[]): Promise<void> {
  const pids = names.map((name) => cluster.process(name).pid)
  for (const name of names) cluster.signal(name, 'SIGKILL')
  await until(() => names.every((name, at) => cluster.process(name).pid !== pids[at]))
  await halted(...names)
}

/** It starts again with an empty one, and is not spared any more. */
async function loseDisk(name: string): Promise<void> {
  kill(cluster, name)
  rmSync(markOf('spared', name))
  await removePostgresData(join(cluster.directory.path, name))
  cluster.directory.release(name)
}

/** Asks this replica, and no other. */
async function putUpAt(replica: string, name: string, requestId: string = randomUUID()) {
  const { config } = whole()
  const members = planCluster(config).filter((plan) => plan.name === replica)
  const client = createProductsClient({ members, secret: config.clusterSecret, logger })
  const context = { requestId, fingerprint: '', keepForADay: true }
  const item = { sellerId: 7, name, category: 1, keywords: ['lamp'], quantity: 3 }
  const request = { context, ...item, condition: 'NEW', price: lamp.price } as const
  const deadline = { atUnixMs: Date.now() + 120_000 }
  return await client.createItem(request, { deadline }).finally(() => client.close())
}

function registerPoison(): Promise<unknown> {
  const client = createBuyerClient({ servers: cluster.report.buyers, giveUpAfterMs: 180_000 })
  const account = { username: uniqueName('b'), password, name: 'Poison createAccount' }
  return client.createAccount(account).catch((error: unknown) => error)
}

/** Without a terminal, nobody can answer its question. */
async function expectQuestion(group: string, position: string, member: string): Promise<void> {
  const run = await cluster.agoraMeanwhile(['refuse', group, position, '--yes'])
  expect(run.status, run.stderr).toBe(2)
  expect(run.stderr).toContain(`wiped since this entry was ordered: ${member}.`)
  expect(run.stderr).toMatch(/acknowledged it.*lost.*Nothing was refused.*--accept-loss/s)
}

it.each([
  ['products', 'items', async () => (await newSeller(cluster.report)).createItem(lamp)],
  ['customers', 'accounts', () => newBuyer(cluster.report)],
])(
  'a replica of %s whose file of %s is read-only for a while returns by itself',
  async (group, table, write) => {
    const name = `${group}-1`
    const path = await withDatabase(cluster.directory.path, name, async (connection) => {
      // This gives the table a new file, which the replica's connection has not opened yet.
      await connection.query(`VACUUM FULL state.${table}`)
      const { rows } = await connection.query(
        `SELECT pg_relation_filepath('state.${table}') AS file`,
      )
      return join(cluster.directory.path, name, 'postgres', rows[0].file)
    })
    chmodSync(path, 0o400)
    await write()
    await until(() => logOf(name).includes('Permission denied'), 'it notices', seldom)
    chmodSync(path, 0o600)
    expect(logOf(name)).not.toMatch(/corrected build|agora refuse/)
    expect(logOf(name)).toContain('Check its files, their permissions')
    await untilReady(cluster, name)
    await eventually(async () => expect(await differences(cluster, group)).toEqual([]))
  },
  timeoutMs,
)

it(
  'refuse asks if a customers member has lost its disk since the entry, and not if it was before',
  async () => {
    const names = ['customers-0', 'customers-1', 'customers-2']
    writeFileSync(markOf('spared', 'customers-2'), '')
    const first = registerPoison()
    const position = await halted('customers-0', 'customers-1')
    await eventually(async () => expect(await statusOf(cluster)).toContain('has passed this entry'))
    await loseDisk('customers-2')
    await halted('customers-2')
    await restartHalted(...names)
    await expectQuestion('customers', position, 'customers-2')
    await succeed('refuse', 'customers', position, '--accept-loss')
    await first
    await untilReady(cluster, ...names)

    const second = registerPoison()
    const said = await succeed('refuse', 'customers', await halted(...names))
    expect(said).not.toContain('wiped')
    expect(said).toContain('./agora block customers createAccount')
    expect(await second).toMatchObject({ code: 'REQUEST_REFUSED' })
    await succeed('block', 'customers', 'createAccount')
    expect(await registerPoison()).toMatchObject({ status: 500, code: 'REQUEST_REFUSED' })
    await succeed('unblock', 'customers', 'createAccount')
    expect(await differences(cluster, 'customers')).toEqual([])
  },
  timeoutMs,
)

it(
  'refuse asks if a lost products disk may have acknowledged the entry, and a block prevents the next halt',
  async () => {
    const seller = await newSeller(cluster.report)
    const { item } = await seller.createItem(lamp)
    const earlier = await putUpAt('products-0', 'Lantern', 'earlier')
    const binding = await withParts(whole(), async (parts) =>
      parts.get('products')?.read(within(timeoutMs)),
    )
    const { marketplace, progress } = binding ?? expect.unreachable()
    writeFileSync(markOf('spared', 'products-2'), '')
    expect(await putUpAt('products-2', poison)).toMatchObject({ item: { name: poison } })
    // A buyer server records this if it happens to look now.
    const seen = { marketplace, reached: [{ part: 'products', progress: progress + 1 }] }
    await withParts(whole(), async (parts) => parts.get('customers')?.bind(seen, within(timeoutMs)))
    const position = await halted('products-0', 'products-1')
    await loseDisk('products-2')
    await until(async () => (await reportsOf('products-2'))[0] !== undefined, 'it answers', seldom)
    await restartHalted('products-0', 'products-1')
    await expectQuestion('products', position, 'products-2')

    await succeed('block', 'products', 'createItem')
    const said = await succeed('refuse', 'products', position, '--accept-loss')
    expect(said).not.toContain('block')
    expect(said).toMatch(/products group is an older copy.*salvage/)
    // Only a test can write past the servers. That makes up for the lost item.
    await succeed('unblock', 'products', 'createItem')
    await putUpAt('products-1', 'Stand-in')
    await succeed('block', 'products', 'createItem')
    await expect(putUpAt('products-1', poison)).rejects.toMatchObject(blocked)
    // After a long halt, the server fails all writes at once until it has seen the outage end.
    await eventually(async () => {
      await seller.changePrice(item.id, { ...lamp.price, amount: 7 })
    })
    await expect(seller.createItem({ ...lamp, name: poison })).rejects.toMatchObject({
      code: 'REQUEST_REFUSED',
      body: { retryable: false },
    })
    expect((await putUpAt('products-1', 'Lantern', 'earlier')).item).toEqual(earlier.item)
    expect(await statusOf(cluster)).toContain('./agora unblock products createItem')
  },
  timeoutMs,
)

it(
  'a block holds at a member that joins, restarts or was away, until all run a corrected build',
  async () => {
    await succeed('members', 'products', 'replace', '2')
    await expect(putUpAt('products-2', poison)).rejects.toMatchObject(blocked)
    await succeed('unblock', 'products', 'createItem')
    await putUpAt('products-2', 'Candle')

    kill(cluster, 'products-2')
    expect(await succeed('block', 'products', 'createItem')).toContain('No answer from products-2')
    kill(cluster, 'products-0', 'products-1')
    const waiting = putUpAt('products-2', poison).catch((error: unknown) => error)
    await startAgain(cluster, 'products-0', 'products-1', 'products-2')
    expect(await waiting).toMatchObject({ code: 'REQUEST_REFUSED' })

    const names = ['products-0', 'products-1', 'products-2']
    for (const name of names) {
      await expect(putUpAt('products-0', poison)).rejects.toMatchObject(blocked)
      writeFileSync(markOf('corrected', name), '')
      await succeed('restart', name)
    }
    await eventually(async () => {
      expect((await reportsOf(...names)).map((report) => report?.blocked)).toEqual(
        names.map(() => undefined),
      )
    })
    expect(await putUpAt('products-1', poison)).toMatchObject({ item: { name: poison } })
  },
  timeoutMs,
)

it(
  'replicas go on without a restart when the cause of their halt has passed',
  async () => {
    const names = ['customers-0', 'customers-1', 'customers-2']
    const pids = () => names.map((name) => cluster.process(name).pid)
    const before = pids()
    const registered = registerPoison()
    await halted(...names)
    for (const name of names) writeFileSync(markOf('spared', name), '')
    expect(await registered).toMatchObject({ id: expect.any(Number) })
    await untilReady(cluster, ...names)
    expect(await differences(cluster, 'customers')).toEqual([])
    expect(pids()).toEqual(before)
  },
  timeoutMs,
)

it.each([
  ['products', 'confirm', 'products has no command confirm that can be blocked'],
  ['customers', 'createItem', 'These can: '],
  ['product', 'createItem', 'There is no group product'],
])('block %s %s changes nothing, and says why', async (group, type, why) => {
  const said = await command(cluster, 'block', group, type).then(({ stderr }) => stderr, messageOf)
  expect(said).toContain(why)
  expect(await statusOf(cluster)).not.toContain('is blocked')
})
