import * as fs from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { readSettings, readValues } from '../../platform/settings/env-file.ts'
import { problemsIn } from '../../platform/settings/problems.ts'
import { listenLocally } from '../../platform/testing/listen.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { readKeyFile } from '../backup/sealed/keys.ts'
import { backupName } from '../backup/store/names.ts'
import { type InitFlags, init } from './init.ts'

const needed = { name: 'Souk', currency: 'eur', shop: 'https://Shop.example/', basePort: 5000 }
let folder: string
let said: string

const run = (flags: Partial<InitFlags> = {}) => init({ ...needed, ...flags }, folder)
const at = (name: string): string => join(folder, name)

beforeEach(() => {
  folder = temporaryFolder()
  said = ''
  for (const output of [process.stdout, process.stderr]) {
    vi.spyOn(output, 'write').mockImplementation((text) => {
      said += text
      return true
    })
  }
})
afterEach(() => vi.restoreAllMocks())

it('writes the settings of a public site with data and a secret of its own', async () => {
  await run({ smtpUrl: 'smtps://ann:secret@mail.example' })
  expect(fs.readdirSync(folder).sort()).toEqual(['.env', 'Caddyfile', 'agora.service'])
  expect(fs.statSync(at('.env')).mode & 0o777).toBe(0o600)
  expect(problemsIn(readSettings(at('.env')))).toEqual([])
  expect(readValues(at('.env'))).toMatchObject({
    SHOP_NAME: 'Souk',
    CURRENCY: 'EUR',
    SHOP_URLS: 'https://shop.example',
    DESK_URLS: 'https://desk.shop.example',
    MAIL_FROM: 'shop@shop.example',
    DATA_DIR: at('.agora-live'),
    CLUSTER_SECRET: expect.stringMatching(/^\S{43}$/),
    BUYER_SERVERS: '127.0.0.1:5020,127.0.0.1:5025',
    TRUSTED_PROXIES: 'loopback',
  })
  const caddyfile = fs.readFileSync(at('Caddyfile'), 'utf8')
  expect(caddyfile).toMatch(/^shop\.example \{[^}]*\}\s+reverse_proxy \S+ 127.0.0.1:5020 /m)
  expect(caddyfile).not.toContain('tls internal')
  expect(said).toContain('warning: No backups are made')
  expect(said).not.toContain('secret@')
})

it.each(['C# $HOME', "Ann's", `Ann's "Best" \\n`, 'سوق 100%'])(
  'keeps the name %s',
  async (name) => {
    await run({ name })
    expect(readValues(at('.env')).SHOP_NAME).toBe(name)
  },
)

it('makes a key file for backups, which .env cannot replace', async () => {
  await run({ backups: at('my backups') })
  const key = await readKeyFile(at('agora-backup.key'))
  expect(fs.statSync(at('agora-backup.key')).mode & 0o777).toBe(0o600)
  const settings = readValues(at('.env'))
  expect(settings).toMatchObject({ BACKUP_KEY: key.setting, BACKUP_DIR: at('my backups') })
  expect(fs.readFileSync(at('.env'), 'utf8') + said).not.toContain(key.identity)
  expect(said).toContain('OFF THIS MACHINE')
  expect(said).toContain('is on the same disk as the data')
})

it('asks whether she means a restore if the store has backups', async () => {
  const backups = temporaryFolder()
  fs.writeFileSync(join(backups, backupName('0123456789ab', '2027-01-04T13:00:00.000Z')), '')
  await expect(run({ backups })).rejects.toThrow('./agora restore --key')
  expect(fs.readdirSync(folder)).toEqual([])
  await run({ backups, sharedStore: true })
  expect(fs.readdirSync(folder)).toContain('.env')
})

it('warns of a bucket that cannot be used', async () => {
  const store = createServer((_, response) => response.writeHead(404).end())
  const backups = `http://127.0.0.1:${await listenLocally(store)}/missing`
  await run({ backups, backupAccessKey: 'a', backupSecretKey: 'b' }).finally(() => store.close())
  expect(said).toContain(`the bucket ${backups} does not exist`)
})

it.each<[Partial<InitFlags>, string]>([
  [{ name: ' ' }, '--name is missing'],
  [{ name: 'x'.repeat(41) }, '--name: expected one line of at most 40'],
  [{ name: 'a\nNODE_OPTIONS=b' }, '--name: expected one line'],
  [{ name: `'"\`` }, '--name: expected fewer kinds of quotes'],
  [{ currency: 'EURO' }, '--currency: expected a currency code'],
  [{ shop: 'shop.example {' }, '--shop: expected a host name'],
  [{ shop: 'http://shop.example' }, '--shop: expected a host name'],
  [{ shop: 'shop.example:99999' }, '--shop: expected a host name'],
  [{ desk: 'shop.example' }, '--desk: expected another host name'],
  [{ smtpUrl: 'mail.example' }, '--smtp-url: expected a URL that begins with smtp://'],
  [{ smtpUrl: 'smtp://mail.example', mailFrom: 'shop' }, '--mail-from: expected an address'],
  [{ smtpUrl: 'smtp://mail.example', operatorEmail: 'ann' }, '--operator-email: expected an'],
  [{ operatorEmail: 'ann@example.com' }, '--operator-email needs --smtp-url'],
  [{ backups: 's3://mine' }, '--backups: expected a URL that begins with https://'],
  [{ backups: 'http://127.0.0.1/mine' }, '--backup-secret-key is missing'],
  [{ backups: '/dev/null/backups' }, 'Backups need a folder that you can write to'],
  [{ basePort: 65_000 }, 'With this --base-port'],
])('refuses %j, and writes nothing', async (flags, message) => {
  await expect(run(flags)).rejects.toThrow(message)
  expect(fs.readdirSync(folder)).toEqual([])
})

it.each(['.env', 'agora.service', 'Caddyfile', 'agora-backup.key', '.agora-live/cluster.json'])(
  'writes nothing if there is %s',
  async (name) => {
    fs.mkdirSync(at('.agora-live'))
    fs.writeFileSync(at(name), 'mine')
    const before = fs.readdirSync(folder)
    await expect(run({ backups: at('backups') })).rejects.toThrow('Nothing was written')
    expect([fs.readdirSync(folder), fs.readFileSync(at(name), 'utf8')]).toEqual([before, 'mine'])
  },
)

it('takes its files back if one cannot be written', async () => {
  // It finds this folder only when it comes to the last file.
  await expect(run({ backups: at('agora-backup.key') })).rejects.toThrow('Nothing was written')
  expect(fs.readdirSync(folder)).toEqual(['agora-backup.key'])
})
