/** The changes follow the backup into a folder, whatever happens to the processes or the folder. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Positions } from '../../../common/positions.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import {
  changesIn,
  type PieceManifest,
  unsealPiece,
} from '../../../operations/backup/changes/piece.ts'
import { createKeyFile, type OperatorKey } from '../../../operations/backup/sealed/keys.ts'
import { openFolderRepository } from '../../../operations/backup/repository/folder.ts'
import {
  backupsAmong,
  listPieces,
  type StoredBackup,
} from '../../../operations/backup/repository/names.ts'
import { readBackupsState } from '../../../operations/cluster/status/backups-state.ts'
import type { ListedPayment } from '../../../payment-soap/ledger-copy.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { until } from '../../../platform/until.ts'
import type { ReplicaStatus } from '../../../replication/replica/status.ts'
import type { Command } from '../../../replication/state-machine/application.ts'
import { memberWithRole } from '../../e2e/outages.ts'
import { newBuyer, uniqueName } from '../../e2e/people.ts'
import { startWorkload } from '../../e2e/workload.ts'
import { halfPurchases } from './backups.ts'

const folder = folderForAll()
const repositoryPath = join(folder, 'store')
const keyPath = join(folder, 'key')
const repository = openFolderRepository(repositoryPath)
let key: OperatorKey
let cluster: TestCluster

beforeAll(async () => {
  mkdirSync(repositoryPath)
  key = await createKeyFile(keyPath)
  cluster = await startCluster({
    flags: ['--customers', '3', '--products', '3', '--sellers', '1', '--buyers', '2'],
    environment: { ARGON2_MEMORY_KIB: '1024', BACKUP_DIR: repositoryPath, BACKUP_KEY: key.setting },
  })
})
afterAll(() => cluster?.remove())

type Step = { type: string; purchaseId: string; to?: string }
type Change = { part: string; position: number; value: ListedPayment & Command<Step>[] }

const backups = async () => backupsAmong(await repository.list())
const newest = async () => (await backups())[0] as StoredBackup
const lastOf = <One>(all: readonly One[]) => all.at(-1) as One

async function replicas(): Promise<(ReplicaStatus & { name: string })[]> {
  const { stdout } = await cluster.agoraMeanwhile(['status', '-o', 'json', '--wait', '240'])
  const processes: { name: string; replication?: ReplicaStatus }[] = JSON.parse(stdout)
  return processes.flatMap(({ name, replication }) => (replication ? { name, ...replication } : []))
}

const untilSaved = () =>
  until(async () => {
    const all = (await replicas()).map(({ unsaved }) => unsaved)
    return all.length === 6 && all.every((one) => one?.hasBackup && one.changes === 0)
  }, 'the store has all changes')

/** The pieces after the newest backup, which must leave no gap. */
async function pieces() {
  const { marketplace, serial } = await newest()
  const all: (PieceManifest & { changes: Change[] })[] = []
  for (const { name } of await listPieces(repository, marketplace, serial)) {
    const path = join(folder, 'piece.gz')
    const manifest = await unsealPiece({ name, chunks: repository.read(name) }, key, path)
    const changes: Change[] = []
    for await (const { text, ...change } of changesIn(path)) {
      changes.push({ ...change, value: JSON.parse(text)[1] })
    }
    for (const [part, from] of Object.entries(manifest.from)) {
      expect(from).toBeLessThanOrEqual(all.at(-1)?.cuts.at(-1)?.positions[part] ?? Infinity)
      const own = changes.filter((one) => one.part === part).map(({ position }) => position)
      const length = Number(lastOf(manifest.cuts).positions[part]) - from
      expect(own).toEqual(Array.from({ length }, (_, place) => from + 1 + place))
    }
    all.push({ ...manifest, changes })
  }
  return all
}

async function trade(calls: number, meanwhile = async () => {}, restMs = 100) {
  const workload = await startWorkload(cluster.report, { sellers: 1, buyers: 12, restMs })
  try {
    await meanwhile()
    const goal = workload.acknowledged + calls
    await until(() => workload.acknowledged >= goal, 'people trade')
  } finally {
    await workload.stop()
  }
}

/** Signs up, and resolves with whether the pieces have that account. */
async function signUp(): Promise<() => Promise<boolean>> {
  const username = uniqueName('b')
  await newBuyer(cluster.report, username)
  return async () => JSON.stringify(await pieces()).includes(username)
}

/** What the commands and records up to a cut have made of each purchase. */
function contentsAt(changes: Change[], positions: Positions) {
  const [purchases, reservations, payments] = [new Map(), new Map(), new Map()]
  const states: Record<string, string> = {
    reserve: 'held',
    confirm: 'confirmed',
    release: 'released',
  }
  for (const { part, position, value } of changes) {
    if (position > Number(positions[part])) continue
    if (part === 'ledger') payments.set(value.reference, value)
    for (const { body } of part === 'ledger' ? [] : value) {
      const { type, purchaseId: id, to = 'pending' } = body
      if (type === 'openPurchase' || type === 'advancePurchase')
        purchases.set(id, { id, state: to })
      if (type in states) reservations.set(id, { purchase_id: id, state: states[type] })
    }
  }
  const rows = {
    'customers.purchases': [...purchases.values()],
    'products.reservations': [...reservations.values()],
  }
  return { rows, payments: [...payments.values()] }
}

it('begin with the first account, and each cut under load is one that a crash could leave', async () => {
  await newBuyer(cluster.report)
  await untilSaved()
  const hasPieces = () => readdirSync(repositoryPath).length >= 10
  await trade(100, () => until(hasPieces, 'pieces are stored'), 0)
  await untilSaved()
  const all = await pieces()
  const changes = all.flatMap((piece) => piece.changes)
  const completed = contentsAt(changes, lastOf(lastOf(all).cuts).positions)
    .rows['customers.purchases'].filter(({ state }) => state === 'completed')
    .map(({ id }) => id)
  expect(completed.length).toBeGreaterThan(50)
  for (const { positions } of all.flatMap(({ cuts }) => cuts)) {
    // The commands of the other purchases may have been refused.
    const half = halfPurchases(contentsAt(changes, positions))
    expect(half.filter((one) => completed.includes(one.split(' ')[1]))).toEqual([])
  }
})

it('are not sent while nobody trades, also after a backup', async () => {
  await cluster.agoraMeanwhile(['backup', '--now'])
  await untilSaved()
  const before = readdirSync(repositoryPath)
  const { groupTimeMs } = lastOf(await replicas())
  const hasPassed = async () => lastOf(await replicas()).groupTimeMs > groupTimeMs + 25_000
  await until(hasPassed, 'the clocks have been ordered several times')
  expect(readdirSync(repositoryPath)).toEqual(before)
})

it('go on without a new backup through elections, restarts and a change of members', async () => {
  const before = await backups()
  await trade(100, async () => {
    const leader = await memberWithRole(cluster, 'leader')
    for (const one of [leader, 'customers-0', 'payment']) cluster.signal(one, 'SIGKILL')
    for (const words of [
      ['members', 'products', 'add', `3-127.0.0.1:${firstPort + 1_195}`],
      ['members', 'products', 'remove', '0'],
      ['restart', '--rolling', 'customers'],
    ]) {
      await until(async () => (await cluster.agoraMeanwhile(['status'])).status === 0, 'all run')
      expect(await cluster.agoraMeanwhile(words)).toMatchObject({ status: 0 })
    }
  })
  const isStored = await signUp()
  await cluster.stop()
  expect(await isStored()).toBe(true)
  await cluster.start()
  await until(await signUp(), 'the next account is stored')
  expect(await backups()).toEqual(before)
})

it('wait while the disk of the store is missing, say so, and catch up', async () => {
  await untilSaved()
  const before = await backups()
  renameSync(repositoryPath, `${repositoryPath}.away`)
  mkdirSync(repositoryPath)
  const isStored = await signUp()
  await trade(50)
  const problem = () => readBackupsState(cluster.directory.path)?.changesProblem
  await until(() => String(problem()).includes('its backups are gone'), 'it is said')
  expect((await replicas())[0]?.unsaved?.changes).toBeGreaterThan(10)
  expect(readdirSync(repositoryPath)).toEqual([])
  renameSync(`${repositoryPath}.away`, repositoryPath)
  await until(isStored, 'the account is stored')
  await until(() => problem() === undefined, 'the problem is over')
  expect(await backups()).toEqual(before)
})

it('that are unsent at a stop are named by down, and follow at the next start', async () => {
  await untilSaved()
  renameSync(repositoryPath, `${repositoryPath}.away`)
  const isStored = await signUp()
  const { stderr } = await cluster.agoraMeanwhile(['down'])
  renameSync(`${repositoryPath}.away`, repositoryPath)
  await cluster.stop()
  await cluster.start()
  expect(stderr).toContain('The last changes have not reached the store')
  await until(isStored, 'the account is stored')
})

async function expectNewStream(above: number): Promise<void> {
  await until(async () => (await newest()).serial > above, 'a backup is stored')
  await untilSaved()
  const { serial, beginsStream } = await newest()
  await until(await signUp(), 'the next account is stored')
  expect(beginsStream).toBe(true)
  expect(new Set((await pieces()).map(({ stream }) => stream))).toEqual(new Set([serial]))
}

it('begin anew from a full backup if no member has its tail', async () => {
  await cluster.stop()
  const { path } = cluster.directory
  for (const name of readdirSync(path).filter((one) => /^customers-\d$/.test(one))) {
    rmSync(join(path, name, 'tail'), { recursive: true })
  }
  const { serial } = lastOf(await pieces())
  await cluster.start()
  await expectNewStream(serial)
})

it('begin anew above all that the store has if the data was rolled back', async () => {
  const { path } = cluster.directory
  const parts = readdirSync(path).filter((name) =>
    /^(customers-\d|products-\d|payment)$/.test(name),
  )
  await cluster.stop()
  const copy = (from: string, to: string) => {
    for (const name of parts) {
      rmSync(join(to, name), { recursive: true, force: true })
      expect(spawnSync('cp', ['-a', join(from, name), to]).status).toBe(0)
    }
  }
  mkdirSync(join(folder, 'snapshot'))
  copy(path, join(folder, 'snapshot'))
  await cluster.start()
  await trade(200)
  await cluster.stop()
  const { serial } = lastOf(await pieces())
  copy(join(folder, 'snapshot'), path)
  await cluster.start()
  await expectNewStream(serial)
})

it('and backups of a live marketplace go on without the mock, and can be restored', async () => {
  await trade(20)
  await untilSaved()
  const environment = { PAYMENT_PROVIDER: 'pickup' }
  const { status, stdout, stderr } = cluster.agora(['go-live'], { environment })
  expect(status, stdout + stderr).toBe(0)
  const { serial } = await newest()
  cluster.signal('payment', 'SIGSTOP')
  try {
    await until(await signUp(), 'an account follows the old backup')
    expect(await cluster.agoraMeanwhile(['backup', '--now'])).toMatchObject({ status: 0 })
    expect((await newest()).serial).toBeGreaterThan(serial)
    await until(await signUp(), 'an account follows the new backup')
    const byHand = await cluster.agoraMeanwhile(['backup', join(folder, 'by-hand.gz')])
    expect(byHand).toMatchObject({ status: 0, stderr: expect.stringContaining('test payments') })
  } finally {
    cluster.signal('payment', 'SIGCONT')
  }
  const rehearsal = await cluster.agoraMeanwhile(['restore', '--key', keyPath, '--rehearse'])
  const dataDir = `${cluster.directory.path}-rehearsal`
  await cluster.agoraMeanwhile(['down', '--purge', '--data-dir', dataDir])
  rmSync(dataDir, { recursive: true, force: true })
  expect(rehearsal.status, rehearsal.stdout + rehearsal.stderr).toBe(0)
})
