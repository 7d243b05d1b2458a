/**
 * A marketplace makes encrypted backups, is rehearsed beside itself, and dies. New machines get only
 * the backups and the key file. The tests go on with the same backups, in order.
 */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  writeFileSync,
  createReadStream,
} from 'node:fs'
import { writeFile } from 'node:fs/promises'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { nothingSettled } from '../../../operations/settle/report.ts'
import { usualRules } from '../../../buyer/config.ts'
import { createBuyerClient } from '../../../buyer/api.ts'
import { type Manifest, seal, unseal } from '../../../operations/backup/sealed/archive.ts'
import { createKeyFile, type OperatorKey } from '../../../operations/backup/sealed/keys.ts'
import {
  backupName,
  backupsAmong,
  piecesPrefix,
} from '../../../operations/backup/repository/names.ts'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { madeWith } from '../../../operations/cluster/directory/made-with.ts'
import { runningProcesses, surroundingsOf } from '../../../operations/cluster/processes/running.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { lamp } from '../../../operations/demo/people.ts'
import { listenLocally } from '../../../platform/testing/listen.ts'
import { linux, need, needs } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { eventually, until } from '../../../platform/until.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import { moreWork, startWorkload } from '../../e2e/workload.ts'
import { mountSmallDisk } from '../../small-disk.ts'
import { openTerminal, pseudoTerminal } from '../../terminal.ts'
import { Machine, type Settings } from './machines.ts'

const root = folderForAll()
const repository = join(root, 'backups')
const keyFile = join(root, 'backup.key')
const restore = ['restore', '--key', keyFile]
const access = { BACKUP_DIR: repository }
const disk = mountSmallDisk()
/** Each data directory that may have processes, with its machine. */
const started: [Machine, string][] = []

let key: OperatorKey
let old: Machine
let oldReport: ReadyReport
let bought: { readonly token: string | undefined; readonly itemId: string; readonly id: string }

const stored = (): string[] =>
  readdirSync(repository)
    .filter((name) => name.startsWith('agora-') && name.endsWith('.tar.age'))
    .sort()
const newest = (): string => stored().at(-1) ?? ''
const filesIn = (folder: string): string[] =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' })

function newMachine(name: string, settings?: Settings, dataDirs = ['.agora']): Machine {
  const machine = new Machine(join(root, name), settings)
  for (const dataDir of dataDirs) started.push([machine, dataDir])
  return machine
}

async function buyOne(report: ReadyReport, itemId: string) {
  const buyer = await newBuyer(report)
  await buyer.addToCart(itemId, 1)
  const { id, state } = await buyCart(buyer)
  expect(state).toBe('completed')
  return { token: buyer.token, itemId, id }
}

/** Writes the newest backup again into `folder`, with another manifest. Resolves with its path. */
async function resealed(folder: string, change: (manifest: Manifest) => Manifest): Promise<string> {
  const plain = join(root, 'plain.gz')
  const source = { name: newest(), chunks: createReadStream(join(repository, newest())) }
  const manifest = change(await unseal(source, key, plain))
  const path = join(folder, backupName(manifest.marketplace, manifest.takenAt, manifest.serial))
  await writeFile(path, seal(plain, manifest, key.machineKey))
  return path
}

/** As if it were taken now, after all changes. */
const asNewest = (manifest: Manifest): Manifest => ({
  ...manifest,
  serial: manifest.serial + 1_000_000,
  takenAt: new Date().toISOString(),
})

describe('./agora restore --key', { ...needs(linux), timeout: 600_000 }, () => {
  beforeAll(async () => {
    mkdirSync(repository)
    key = await createKeyFile(keyFile)
    const settings = {
      ...access,
      BACKUP_KEY: key.setting,
      SHOP_URLS: 'https://shop.example',
      SCREENING_RULES: 'rules.yaml',
      SHOP_NAME: `"Ann's #1"`,
      ARGON2_MEMORY_KIB: '1024',
      NODE_OPTIONS: '--no-deprecation',
    }
    old = newMachine('old', settings, ['.agora', '.agora-rehearsal'])
    copyFileSync(usualRules, join(old.folder, 'rules.yaml'))
    const shape = `--customers 1 --products 1 --sellers 1 --buyers 1 --base-port ${firstPort}`
    const shell = {
      COMMISSION_PERCENT: '7',
      PAYMENT_APPROVAL_RATE: '1',
      SESSION_IDLE_SECONDS: '86400',
    }
    oldReport = await old.up(shape.split(' '), shell)
    const { item } = await (await newSeller(oldReport)).createItem({ ...lamp, quantity: 5 })
    bought = await buyOne(oldReport, item.id)
    await old.succeed(['backup', '--now'])
    const workload = await startWorkload(oldReport, { sellers: 1, buyers: 2, restMs: 50 })
    await moreWork(workload)
    await old.succeed(['backup', '--now']).finally(workload.stop)
  }, 600_000)

  afterAll(async () => {
    for (const [machine, dataDir] of started)
      await machine.run(['down', '--purge', '--data-dir', dataDir])
    disk?.unmount()
  }, 600_000)

  it('rehearses beside the real marketplace, and neither that nor a later start reaches anybody', async () => {
    let calls = 0
    const outside = createServer((socket) => {
      calls += 1
      socket.destroy()
    })
    onTestFinished(() => void outside.close())
    const host = `127.0.0.1:${await listenLocally(outside)}`
    const reaching = {
      SMTP_URL: `smtp://${host}`,
      MAIL_FROM: 'shop@shop.example',
      OPERATOR_EMAIL: 'ann@shop.example',
      PAYMENT_PROVIDER: 'stripe',
      STRIPE_SECRET_KEY: 'sk_test_0123456789',
      STRIPE_MARKETPLACE: 'shop.example',
      STRIPE_API_URL: `http://${host}`,
      WEBHOOK_URLS: `http://${host}/hook`,
      WEBHOOK_SECRET: 'sixteen letters!',
      MQTT_URL: `mqtt://${host}`,
      OTEL_EXPORTER_OTLP_ENDPOINT: `http://${host}`,
      MARKETPLACE_NAME: 'sud',
      CONSORTIUM: `nord http://${host} ${'A'.repeat(43)} 10`,
    }
    const file = await resealed(root, (manifest) => {
      const settings = { ...manifest.carried.settings, ...reaching }
      return { ...manifest, carried: { ...manifest.carried, settings } }
    })
    const hasNote = (): boolean => readdirSync(repository).some((name) => name.endsWith('.json'))
    await until(hasNote, 'the real marketplace has written what it writes within the hour')
    // The real marketplace may still be storing its last changes.
    const ownChanges = piecesPrefix(
      backupsAmong([{ name: newest(), sizeBytes: 0 }])[0]?.marketplace ?? '',
    )
    const files = (): string[] => filesIn(repository).filter((name) => !name.startsWith(ownChanges))
    const before = { env: old.readEnv(), files: files() }
    const { said } = await old.succeed([...restore, '--rehearse', file], reaching)
    expect(said).toMatch(/The audit has checked [1-9]\d* purchases.* no differences/)

    const flag = ['--data-dir', '.agora-rehearsal']
    const pictures = {
      PICTURES_S3_URL: `http://${host}/pictures`,
      PICTURES_S3_ACCESS_KEY: 'a',
      PICTURES_S3_SECRET_KEY: 'b',
    }
    const copy = await old.up([...flag, '--portals', '1'], { ...reaching, ...pictures })
    await buyOne(copy, bought.itemId)
    expect((await old.run(['backup', '--now', ...flag])).code).toBe(2)
    // The addresses that are set here are those of the real marketplace.
    await old.succeed(['buyer', ...flag, 'search', 'lamp'], { BUYER_SERVERS: host })
    const directory = new ClusterDirectory(copy.dataDir)
    for (const { pid } of copy.processes) {
      expect(JSON.stringify(surroundingsOf(pid)?.environment)).not.toContain(host)
    }
    expect(directory.readSecret()).not.toBe(new ClusterDirectory(oldReport.dataDir).readSecret())
    await old.succeed(['down', ...flag])
    expect(calls).toBe(0)
    expect({ env: old.readEnv(), files: files() }).toEqual(before)

    expect((await old.run([...restore, '--rehearse'])).said).toContain('has an earlier rehearsal')
    await old.succeed(['down', '--purge', ...flag])
    expect([madeWith(directory), existsSync(directory.rehearsalSettings)]).toEqual([
      undefined,
      false,
    ])
  })

  it('never touches a directory with data', async () => {
    const { code, said } = await old.run([...restore, '--yes'])
    expect([code, said]).toEqual([2, expect.stringContaining('has the data of a marketplace')])
    // No backup has this purchase, but the restore will.
    bought = await buyOne(oldReport, bought.itemId)
    await old.succeed(['down'])
    rmSync(join(old.folder, 'rules.yaml'))
  })

  it('refuses a wrong key, a cut backup and a secret that does not fit, and changes nothing', async () => {
    const machine = newMachine('refusing')
    const refusal = async (words: readonly string[], shell: Settings = access): Promise<string> => {
      const { code, said } = await machine.run(words, shell)
      expect(code, said).toBe(2)
      expect(machine.readEnv()).toEqual({})
      return said
    }
    const otherKey = join(root, 'other.key')
    await createKeyFile(otherKey)
    expect(await refusal(['restore', '--key', otherKey])).toContain('another key file')
    expect(await refusal(['restore', join(repository, newest())])).toContain('Add --key')
    expect(await refusal(restore)).toContain('Add --yes')
    const ofInit = { ...access, CLUSTER_SECRET: 'a secret that init has made', CURRENCY: 'EUR' }
    expect(await refusal([...restore, '--yes'], ofInit)).toMatch(
      /CLUSTER_SECRET .*\nCURRENCY .* is EUR, but the backup has USD/,
    )
    expect(existsSync(join(machine.folder, '.agora'))).toBe(false)

    const good = newest()
    const cut = await resealed(repository, asNewest)
    onTestFinished(() => rmSync(cut))
    writeFileSync(cut, readFileSync(cut).subarray(0, -20))
    expect(await refusal([...restore, '--yes'])).toMatch(
      new RegExp(`is cut or damaged.*\n.*\n  ${good}`),
    )
    const listed = await machine.succeed([...restore, '--list', '--json'], access)
    expect(JSON.parse(listed.out).backups.map(({ name }: { name: string }) => name)).toEqual(
      stored().reverse(),
    )
  })

  it('asks a person whether the old marketplace is stopped', needs(pseudoTerminal), async () => {
    const machine = newMachine('asking')
    const words = [...machine.launcher, ...restore, '--data-dir', join(machine.folder, '.agora')]
    const terminal = openTerminal(words, { environment: access })
    onTestFinished(terminal.close)
    expect(await terminal.see('stopped for good?')).toMatch(
      /It was taken at .*, and has \d+ accounts.*it goes up to .*, and has \d+ accounts/s,
    )
    terminal.type('\r')
    expect(await terminal.ended()).toBe(2)
    expect(existsSync(join(machine.folder, '.agora'))).toBe(false)
  })

  it(
    'says that the disk is full, and goes on when there is room',
    needs(need('root', disk !== undefined)),
    async () => {
      const dataDir = join(disk?.path ?? '', 'data')
      const machine = newMachine('small', undefined, [dataDir])
      const words = [...restore, join(repository, newest()), '--yes', '--data-dir', dataDir]
      for (const leaveKb of [0, 30_000]) {
        disk?.fill(leaveKb)
        const { code, said } = await machine.run(words)
        expect([code > 0, said]).toEqual([true, expect.stringMatching(/disk is full|no room/)])
        expect(machine.readEnv()).toEqual({})
      }
      disk?.free()
      await machine.succeed(words)
      expect(machine.readEnv()).toMatchObject({ DATA_DIR: dataDir, ...access })
    },
  )

  it('goes on with the same backup after Ctrl-C and kill -9, and then the shop sells', async () => {
    const machine = newMachine('new', { ITEMS_MAX: '50' })
    const directory = new ClusterDirectory(join(machine.folder, '.agora'))
    const words = [...restore, '--yes', '--json']
    const name = newest()
    writeFileSync(
      join(repository, `${name.replace('agora-2', 'agora-3')}.77.new`),
      'an interrupted upload',
    )
    const decrypted = (): string[] => filesIn(directory.path).filter((one) => one.endsWith('.gz'))
    const ledger = join(directory.path, 'payment/ledger.jsonl')

    const first = machine.start(words, access)
    await until(() => runningProcesses(directory).length === 3, 'its processes run')
    first.child.kill('SIGINT')
    expect(await first.ended).toMatchObject({
      code: 130,
      said: expect.stringContaining('repeat the same command'),
    })
    expect([runningProcesses(directory), decrypted()]).toEqual([[], []])

    const later = await resealed(repository, asNewest)
    const second = machine.start(words, access)
    const hasPayments = (): boolean =>
      existsSync(ledger) && readFileSync(ledger, 'utf8').includes(bought.id)
    await until(hasPayments, 'it has begun to fill', { pollMs: 5 })
    second.child.kill('SIGKILL')
    await second.ended
    expect(directory.processes().map(({ group }) => group)).toEqual([
      'customers',
      'products',
      'payment',
    ])
    for (const command of [['up'], ['start-server-group', 'buyer'], ['office']]) {
      expect(await machine.run(command)).toMatchObject({
        code: 2,
        said: expect.stringContaining('is half restored'),
      })
    }

    const { said, out } = await machine.succeed(words, access)
    rmSync(later)
    expect(said).toContain(`Going on with ${name}`)
    expect(said).toMatch(/no differences.*systemctl enable.*Open orders.*Payouts are locked/s)
    expect(JSON.parse(out)).toEqual(nothingSettled)
    expect([runningProcesses(directory), decrypted()]).toEqual([[], []])
    expect(readFileSync(join(machine.folder, 'Caddyfile'), 'utf8')).toContain('shop.example')
    expect(statSync(machine.envPath).mode & 0o777).toBe(0o600)
    const { SCREENING_RULES = '', ...settings } = machine.readEnv()
    expect(readFileSync(SCREENING_RULES, 'utf8')).toBe(readFileSync(usualRules, 'utf8'))
    const { SCREENING_RULES: _, NODE_OPTIONS: __, ...ofOldFile } = old.readEnv()
    expect(settings).toEqual({
      ...ofOldFile,
      ITEMS_MAX: '50',
      CURRENCY: 'USD',
      COMMISSION_PERCENT: '7',
      PAYMENT_APPROVAL_RATE: '1',
      SESSION_IDLE_SECONDS: '86400',
    })
    expect(directory.readSecret()).toBe(new ClusterDirectory(oldReport.dataDir).readSecret())

    const report = await machine.up()
    expect([report.buyers, report.customers]).toEqual([oldReport.buyers, oldReport.customers])
    const buyer = createBuyerClient({ servers: report.buyers, token: bought.token })
    expect(await buyer.getPurchase(bought.id)).toMatchObject({ state: 'completed' })
    await buyOne(report, bought.itemId)
    await eventually(() => expect(newest(), machine.upSaid()).not.toBe(name))
    await machine.succeed(['audit'])
    // The next restore takes a backup of the restored marketplace, not of the dead one.
    const next = await newMachine('next').run(restore, access)
    expect(next.said).toContain(`Found ${newest()}`)
  })
})
