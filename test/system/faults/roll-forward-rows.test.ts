/** A backup is rolled forward with the commands of a real marketplace, without a cluster. */
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { once } from 'node:events'
import { gunzipSync } from 'node:zlib'
import type { Client } from 'pg'
import { to as copyTo } from 'pg-copy-streams'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { NewerData } from '../../../common/newer-data.ts'
import type { Positions } from '../../../common/positions.ts'
import { customersApplication } from '../../../db-customers/application.ts'
import { productsApplication } from '../../../db-products/application.ts'
import { intoFile, writeGroups } from '../../../operations/backup/backup.ts'
import { marketplace, writePiece } from '../../../operations/backup/changes/pieces.fixture.ts'
import { type RollOptions, rollForward } from '../../../operations/backup/changes/roll-forward.ts'
import { type GroupRows, isBackedUp, rowsLines } from '../../../operations/backup/copy-group.ts'
import { readHeader } from '../../../operations/backup/read.ts'
import { manifestSchema } from '../../../operations/backup/sealed/archive.ts'
import { newKey } from '../../../operations/backup/sealed/keys.ts'
import { openFolderRepository } from '../../../operations/backup/repository/folder.ts'
import { readContents } from '../../../operations/restore/restore.ts'
import type { ListedPayment } from '../../../payment-soap/ledger-copy.ts'
import { assetPath } from '../../../platform/assets.ts'
import { clientConfig, newClient } from '../../../platform/postgres/connections.ts'
import { isAlive, isZombie } from '../../../platform/postgres/processes.ts'
import { folderForAll, temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { until } from '../../../platform/until.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import type { Application, Command } from '../../../replication/state-machine/application.ts'
import { clockCommand, upgradeCommand } from '../../../replication/state-machine/group-commands.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { stateVersion } from '../../../replication/state-machine/versions.ts'
import { copyTarget, stateTables } from '../../../replication/transfer/state-schema.ts'
import { freshDatabase, scratchPostgres } from '../../integration/postgres/postgres-fixture.ts'
import {
  type Group,
  loadOldData,
  oldCommands,
  oldFile,
} from '../../integration/upgrade/old-data.ts'
import { latestRelease } from '../../releases.ts'
import { contentsOf } from './backups.ts'

type AnyBody = { readonly type: string }
type Log = Command<AnyBody>[][]

const { dataVersion: oldVersion } = latestRelease
const { key } = await newKey()
const postgres = scratchPostgres()
const folder = folderForAll()
const repositoryFolder = join(folder, 'store')

/** By log index. The stored commands are followed by an upgrade, and by two days without trade. */
function logOf(group: Group): Log {
  const log: Log = []
  const stored = oldCommands<AnyBody>(group, oldVersion)
  for (const { index, command } of stored) log[index] = [...(log[index] ?? []), command]
  const endMs = Math.max(...stored.map(({ command }) => command.request.submittedAtMs))
  const clockAfter = (minutes: number) => [
    clockCommand(memberId(0), endMs + minutes * 60_000, { members: [memberId(0)] }),
  ]
  // Results expire only after some minutes without a gap.
  const minutes = Array.from({ length: 16 }, (_, step) => 2 * 24 * 60 + step / 2)
  return [...log, [upgradeCommand(stateVersion)], ...minutes.map(clockAfter)]
}

/** The second products group gives out other ids, so it refuses many of the first one's commands. */
const groups = [
  { group: 'customers', log: logOf('customers'), application: customersApplication() },
  { group: 'products', log: logOf('products'), application: productsApplication('USD') },
  { group: 'products2', log: logOf('products'), application: productsApplication('USD', 2) },
] as const

/** Each payment is held, and gets its final state after the next one was held. */
const ledger: ListedPayment[] = []
const { payments: stored } = await readContents(oldFile(oldVersion, 'backup.gz'))
for (const [place, { reference, chargedAtMs }] of stored.entries()) {
  ledger.push({ reference, chargedAtMs, status: 'AUTHORIZED', voidedAtMs: null })
  ledger.push(...stored.slice(Math.max(0, place - 1), place))
}

const CUTS = 12
const timeOf = (cut: number): number => Date.UTC(2027, 0, 4, 13, 0, cut)
const positionsOf = (cut: number): Positions =>
  Object.fromEntries(
    [
      ...groups.map(({ group, log }) => [group, log.length - 1] as const),
      ['ledger', ledger.length],
    ].map(([part, end]) => [part, Math.floor((Number(end) * cut) / CUTS)]),
  )
const changeAt = (part: string, position: number): unknown =>
  part === 'ledger'
    ? ledger[position - 1]
    : (groups.find(({ group }) => group === part)?.log[position] ?? [])
const backupOf = (cut: number): string => join(folder, `${cut}.gz`)

async function rowsOf(group: GroupRows['group'], { database }: Client): Promise<GroupRows> {
  const target = { kind: 'socket', socketDir: postgres().socketDir ?? '' } as const
  const client = newClient({ ...clientConfig(target, 'copy'), database })
  await client.connect()
  const tables = await stateTables(client)
  async function* rows() {
    for (const table of tables.filter(isBackedUp)) {
      const copied = client.query(copyTo(`${copyTarget(client, table)} TO STDOUT`))
      yield* rowsLines({ group, table: table.name }, copied)
    }
    await client.end()
  }
  return { group, stateVersion, tables, rows }
}

async function writeBackup(path: string, rows: GroupRows[], cut: number, positions: Positions) {
  const latest = new Map(ledger.slice(0, positions.ledger).map((one) => [one.reference, one]))
  await intoFile(path, async (writer) => {
    const takenAt = new Date(timeOf(cut)).toISOString()
    await writeGroups(writer, rows, { takenAt, currency: 'USD', currencyDecimals: 2, positions })
    await writer.write({ payments: [...latest.values()] })
  })
}

/** Applies one log index at a time, with the feed, as a replica does. Takes a backup at each cut. */
beforeAll(async () => {
  mkdirSync(repositoryFolder)
  const replicas = await Promise.all(
    groups.map(async ({ application, ...about }) => {
      const client = await freshDatabase(postgres())
      const machine = await SqlStateMachine.open(client, application as Application<AnyBody>)
      return { ...about, client, machine }
    }),
  )
  for (let cut = 1; cut <= CUTS; cut += 1) {
    const [from, positions] = [positionsOf(cut - 1), positionsOf(cut)]
    for (const { group, log, machine } of replicas) {
      for (let at = Number(from[group]) + 1; at <= Number(positions[group]); at += 1) {
        const index = at as LogIndex
        const batch = (log[index] ?? []).map((command) => ({ index, command }))
        await machine.apply(batch, { index, context: undefined })
      }
    }
    const rows = await Promise.all(replicas.map(({ group, client }) => rowsOf(group, client)))
    await writeBackup(backupOf(cut), rows, cut, positions)
    if (cut % 2 === 1) continue
    const cuts = [cut - 1, cut].map((one) => ({ atMs: timeOf(one), positions: positionsOf(one) }))
    const plan = { serial: cut, previous: cut - 2, from: positionsOf(cut - 2), cuts, changeAt }
    await writePiece(repositoryFolder, key.machineKey, plan)
  }
  for (const { client } of replicas) await client.end()
})

/** For a copy of the backup at this cut. */
function optionsFor(cut: number, backup = backupOf(cut)): RollOptions {
  const workFolder = temporaryFolder()
  const path = join(workFolder, 'plain.gz')
  copyFileSync(backup, path)
  const takenAt = new Date(timeOf(cut)).toISOString()
  const about = { totals: {}, carried: { settings: {} }, sizeBytes: 0, sha256: '' }
  const manifest = manifestSchema.parse({ marketplace, serial: cut, takenAt, ...about })
  const found = { name: 'monday', manifest }
  return { found, repository: openFolderRepository(repositoryFolder), key, path, workFolder }
}

it.each([
  [1, 12],
  [4, 9],
  [11, 12],
])('the backup of cut %i, rolled forward to cut %i, is the backup of that', async (from, to) => {
  const options = optionsFor(from)
  const rolled = await rollForward({ ...options, untilMs: timeOf(to) })
  const [later, { header, totals }] = [
    await contentsOf(backupOf(to)),
    await readContents(backupOf(to)),
  ]
  expect(later).not.toEqual(await contentsOf(backupOf(from)))
  expect(await contentsOf(options.path)).toEqual(later)
  expect(await readHeader(options.path)).toEqual({ ...header, id: expect.any(String) })
  expect(rolled).toMatchObject({ reachedAtMs: timeOf(to), totals })
  expect(readdirSync(options.workFolder)).toEqual(['plain.gz'])
})

it('the history has refusals, expiry, and items in both products groups', async () => {
  const [before, after] = [await contentsOf(backupOf(11)), await contentsOf(backupOf(12))]
  const outcomes = before.rows['products2.results']?.map(({ outcome }) => outcome)
  expect(outcomes).toContainEqual(expect.stringContaining('"ok": false'))
  for (const table of ['customers.sessions', 'customers.results', 'products.results']) {
    expect([table, table in before.rows, table in after.rows]).toEqual([table, true, false])
  }
  const idsIn = (table: string) => after.rows[table]?.map(({ serial }) => serial) ?? []
  expect(idsIn('products2.items').length).toBeGreaterThan(0)
  expect(idsIn('products.items')).not.toContain(idsIn('products2.items')[0])
})

it('the same cut gives the same file, and another cut another id', async () => {
  const rolledTo = async (cut: number) => {
    const options = optionsFor(2)
    await rollForward({ ...options, untilMs: timeOf(cut) })
    const lines = String(gunzipSync(readFileSync(options.path))).split('\n')
    // The groups take turns, and the last line counts in that order.
    return { id: (await readHeader(options.path)).id, lines: lines.slice(0, -2).sort() }
  }
  const first = await rolledTo(8)
  expect(await rolledTo(8)).toEqual(first)
  expect((await rolledTo(7)).id).not.toBe(first.id)
  expect((await readHeader(backupOf(2))).id).not.toBe(first.id)
})

it('leaves the file alone if nothing follows', async () => {
  for (const options of [optionsFor(12), { ...optionsFor(4), untilMs: timeOf(4) }]) {
    const before = readFileSync(options.path)
    const { serial } = options.found.manifest
    expect(await rollForward(options)).toMatchObject({ pieces: 0, reachedAtMs: timeOf(serial) })
    expect(readFileSync(options.path).equals(before)).toBe(true)
    expect(readdirSync(options.workFolder)).toEqual(['plain.gz'])
  }
})

it('migrates the rows of an earlier data version', async () => {
  const rows: GroupRows[] = []
  const from: Record<string, number> = { ledger: ledger.length }
  const end: Record<string, number> = { ...from }
  for (const group of ['customers', 'products'] as const) {
    const client = await freshDatabase(postgres())
    await loadOldData(client, group, oldVersion)
    rows.push({ ...(await rowsOf(group, client)), stateVersion: oldVersion })
    from[group] = Number(oldCommands(group, oldVersion).at(-1)?.index)
    end[group] = Number(positionsOf(CUTS)[group])
    await client.end()
  }
  const repository = temporaryFolder()
  await writeBackup(join(repository, 'old.gz'), rows, 1, from)
  const cuts = [{ atMs: timeOf(2), positions: end }]
  await writePiece(repository, key.machineKey, { serial: 2, previous: 1, from, cuts, changeAt })
  const options = {
    ...optionsFor(1, join(repository, 'old.gz')),
    repository: openFolderRepository(repository),
  }
  await rollForward(options)
  const expected = Object.entries((await contentsOf(backupOf(CUTS))).rows)
  expect((await contentsOf(options.path)).rows).toEqual(
    Object.fromEntries(expected.filter(([table]) => !table.startsWith('products2.'))),
  )
  expect((await readHeader(options.path)).stateVersion).toBe(stateVersion)
})

it.each([
  [upgradeCommand(stateVersion + 1), NewerData],
  [
    { request: { requestId: 'r', submittedAtMs: Date.UTC(2100, 0) }, body: { type: 'unknown' } },
    /^Change \d+ of customers cannot be applied/,
  ],
])('keeps the backup if a command cannot be applied (%#)', async (command, failure) => {
  const repository = temporaryFolder()
  const from = positionsOf(4)
  const cuts = [{ atMs: timeOf(5), positions: { ...from, customers: Number(from.customers) + 1 } }]
  const plan = { serial: 5, previous: 4, from, cuts, changeAt: () => [command] }
  await writePiece(repository, key.machineKey, plan)
  const options = { ...optionsFor(4), repository: openFolderRepository(repository) }
  await expect(rollForward(options)).rejects.toThrow(failure)
  expect(readFileSync(options.path).equals(readFileSync(backupOf(4)))).toBe(true)
  expect(readdirSync(options.workFolder)).toEqual(['plain.gz'])
})

/** Resolves with the id of the temporary server, once it runs. */
async function serverIn(workFolder: string): Promise<number> {
  const pidFile = (): string | undefined =>
    readdirSync(workFolder)
      .map((name) => join(workFolder, name, 'postgres', 'postmaster.pid'))
      .find((path) => existsSync(path) && readFileSync(path, 'utf8').includes('ready'))
  await until(() => pidFile() !== undefined, 'the temporary server runs')
  return Number.parseInt(readFileSync(String(pidFile()), 'utf8'), 10)
}

it('leaves no server and no data if it is aborted', async () => {
  const stop = new AbortController()
  const options = { ...optionsFor(1), signal: stop.signal }
  const rolling = rollForward(options).catch((error) => error)
  const pid = await serverIn(options.workFolder)
  stop.abort(new Error('stopped'))
  expect(await rolling).toBe(stop.signal.reason)
  expect([isAlive(pid), readdirSync(options.workFolder)]).toEqual([false, ['plain.gz']])
})

it('leaves no server and no data if its process is killed', async () => {
  const workFolder = temporaryFolder()
  const holder = assetPath('dist/test/system/faults/scratch-holder.js')
  const child = spawn(process.execPath, [holder, workFolder], {
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  onTestFinished(() => void child.kill('SIGKILL'))
  await once(child.stdout, 'data')
  const pid = await serverIn(workFolder)
  child.kill('SIGKILL')
  await until(() => readdirSync(workFolder).length === 0, 'the folder is deleted')
  expect(!isAlive(pid) || isZombie(pid)).toBe(true)
})
