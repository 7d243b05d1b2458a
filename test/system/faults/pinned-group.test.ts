/** Servers stay with their group when an empty one with the same name answers in its place. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readdirSync, readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { lamp } from '../../../operations/demo/people.ts'
import { assetPath } from '../../../platform/assets.ts'
import {
  removePostgresData,
  stopPostgresIn,
} from '../../../platform/postgres/embedded/embedded-server.ts'
import { isAlive } from '../../../platform/postgres/processes.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { eventually, until } from '../../../platform/until.ts'
import type { SellerClient } from '../../../seller/api.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { newSeller } from '../../e2e/people.ts'

const launcher = assetPath('dist/launcher/main.js')

let cluster: TestCluster
let seller: SellerClient

beforeAll(async () => {
  const flags = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '1']
  cluster = await startCluster({ flags, environment: { ARGON2_MEMORY_KIB: '1024' } })
  seller = await newSeller(cluster.report)
})
afterAll(() => cluster?.remove())

async function agora(...words: string[]): Promise<string> {
  const { status, stdout, stderr } = await cluster.agoraMeanwhile(words)
  expect(status, stdout + stderr).toBe(0)
  return stdout + stderr
}

const sell = async (name: string): Promise<string> =>
  (await seller.createItem({ ...lamp, name })).item.id

const namesOnSale = async (): Promise<string[]> =>
  (await seller.listItems()).items.map(({ name }) => name).sort()

const logOf = (name: string, directory = cluster.directory): string =>
  readFileSync(directory.logPath(name), { encoding: 'utf8', flag: 'a+' })

async function loseDisk(name: string): Promise<void> {
  const folder = join(cluster.directory.path, name)
  await stopPostgresIn(folder)
  await removePostgresData(folder)
  rmSync(folder, { recursive: true, force: true })
}

/** A machine with an empty disk, the cluster's secret and this list. */
async function reinstall(PRODUCT_DBS: string): Promise<void> {
  const directory = new ClusterDirectory(temporaryFolder())
  directory.create()
  const CLUSTER_SECRET = cluster.directory.secret()
  const env = { ...process.env, DATA_DIR: directory.path, CLUSTER_SECRET, PRODUCT_DBS }
  const argv = [launcher, 'start-server-group', 'products']
  const supervisor = spawn(process.execPath, argv, { env, stdio: 'ignore' })
  const ended = once(supervisor, 'exit')
  onTestFinished(async () => {
    supervisor.kill('SIGTERM')
    await ended
    await removePostgresData(join(directory.path, 'products-0'))
  })
  await until(() => logOf('products-0', directory).includes('this replica is serving'))
}

it('a reinstalled first machine gets no call while the moved group stalls', async () => {
  const first = await sell('before')
  const { host, port } = cluster.process('products-0')
  await agora('members', 'products', 'add', `1-127.0.0.1:${firstPort + 1_500}`)
  await agora('members', 'products', 'remove', '0', '--purge')
  await reinstall(`0-${host}:${port}`)

  cluster.signal('products-1', 'SIGSTOP')
  let isSold = false
  const second = sell('during').finally(() => {
    isSold = true
  })
  const hasMetOther = (): boolean => logOf('seller-0').includes('only another products group')
  await until(() => isSold || hasMetOther()).finally(() => cluster.signal('products-1', 'SIGCONT'))
  expect(await second).not.toBe(first)
  expect(await namesOnSale()).toEqual(['before', 'during'])
})

it('servers do not move to a group that has begun anew, even if the operator says so', async () => {
  const { pid = 0 } = cluster.process('products-1')
  await agora('kill', 'products-1')
  await until(() => !isAlive(pid))
  await loseDisk('products-1')
  await cluster.agoraMeanwhile(['restart', 'products-1'])

  const command = /\.\/agora (members products adopt [0-9a-f]{12})/
  await eventually(() => expect(logOf('products-1')).toMatch(command))
  const [, advised = ''] = command.exec(logOf('products-1')) ?? []
  for (const name of ['status', 'doctor']) {
    await eventually(async () => {
      const { status, stdout } = await cluster.agoraMeanwhile([name])
      expect([status > 0, stdout]).toEqual([true, expect.stringContaining(advised)])
    })
  }
  await eventually(() => expect(logOf('seller-0')).toContain(advised))
  const backup = await cluster.agoraMeanwhile(['backup', join(temporaryFolder(), 'backup.gz')])
  expect(backup.status).not.toBe(0)

  const adopted = await cluster.agoraMeanwhile(advised.split(' '))
  expect(adopted.stderr).toContain('the products group is empty')
  expect(adopted.status).toBe(5)
})

it('a start that finds another group says so, and waits for the operator', async () => {
  await cluster.stop()
  const started = cluster.start().catch(() => undefined)
  await eventually(() => expect(cluster.said()).toContain('./agora members products adopt'))
  await cluster.stop()
  await started
})

it('a purge forgets the groups', async () => {
  const pins = (): string[] =>
    readdirSync(cluster.directory.path).filter((name) => name.startsWith('pinned-'))
  expect(pins()).toEqual(['pinned-customers.json', 'pinned-products.json'])
  await cluster.stop()
  await agora('down', '--purge')
  expect(pins()).toEqual([])
})
