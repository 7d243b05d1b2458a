import * as fs from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { PassThrough } from 'node:stream'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { readSettings, readValues } from '../../platform/settings/env-file.ts'
import { problemsIn } from '../../platform/settings/problems.ts'
import { exitCodes } from '../../platform/terminal/exit-codes.ts'
import { listenLocally } from '../../platform/testing/listen.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { readKeyFile } from '../backup/sealed/keys.ts'
import { backupName } from '../backup/repository/names.ts'
import { startFakeS3 } from '../backup/repository/testing/fake-s3.ts'
import { ClusterDirectory } from '../cluster/directory.ts'
import { readPublicMark } from '../cluster/directory/public-mark.ts'
import { type InitFlags, init } from './init.ts'

const needed = { name: 'Souk', currency: 'eur', shop: 'https://Shop.example/', basePort: 5000 }
const stripe = {
  payments: 'stripe',
  stripeKey: 'rk_test_12345678',
  stripeWebhookSecret: 'whsec_12345678',
  commission: '5',
}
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
  expect(fs.readdirSync(folder).sort()).toEqual([
    '.agora-live',
    '.env',
    'Caddyfile',
    'agora.service',
  ])
  expect(fs.statSync(at('.env')).mode & 0o777).toBe(0o600)
  expect(problemsIn(readSettings(at('.env')))).toEqual([])
  expect(readValues(at('.env'))).toMatchObject({
    SHOP_NAME: 'Souk',
    CURRENCY: 'EUR',
    PUBLIC: 'yes',
    PAYMENT_PROVIDER: 'none',
    COMMISSION_PERCENT: '0',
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

it.each<[Partial<InitFlags>, object]>([
  [
    { payments: 'test', commission: '7.5' },
    { PAYMENT_PROVIDER: 'mock', COMMISSION_PERCENT: '7.5' },
  ],
  [
    { ...stripe, stripeKey: 'rk_live_12345678', smtpUrl: 'smtps://mail.example' },
    {
      PAYMENT_PROVIDER: 'stripe',
      STRIPE_SECRET_KEY: 'rk_live_12345678',
      STRIPE_WEBHOOK_SECRET: 'whsec_12345678',
      STRIPE_MARKETPLACE: 'shop.example',
    },
  ],
])('writes how buyers pay: %j', async (flags, settings) => {
  expect(await run(flags)).toBe(exitCodes.ok)
  expect(readValues(at('.env'))).toMatchObject(settings)
  expect(said).not.toContain('12345678')
})

it('founds the data directory, also on another disk', async () => {
  const dataDir = join(temporaryFolder(), 'data')
  await run({ dataDir })
  expect(readValues(at('.env')).DATA_DIR).toBe(dataDir)
  const mark = readPublicMark(new ClusterDirectory(dataDir))
  expect(mark).toEqual({ name: 'Souk', awaits: 'first start' })
})

it.each(['C# $HOME', "Ann's", `Ann's "Best" \\n`, 'سوق 100%'])(
  'keeps the name %s',
  async (name) => {
    await run({ name })
    expect(readValues(at('.env')).SHOP_NAME).toBe(name)
  },
)

it('makes a key file for backups, which .env cannot replace', async () => {
  expect(await run({ backups: at('my backups') })).toBe(exitCodes.conflict)
  const key = await readKeyFile(at('agora-backup.key'))
  expect(fs.statSync(at('agora-backup.key')).mode & 0o777).toBe(0o600)
  const settings = readValues(at('.env'))
  expect(settings).toMatchObject({ BACKUP_KEY: key.setting, BACKUP_DIR: at('my backups') })
  expect(fs.readFileSync(at('.env'), 'utf8') + said).not.toContain(key.identity)
  expect(said).toContain('init is not finished')
  expect(said).not.toContain('systemctl')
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

const keys = { backupAccessKey: 'a', backupSecretKey: 'b' }

it('refuses a bucket that does not exist, and writes nothing', async () => {
  const repository = createServer((_, response) => response.writeHead(404).end())
  const backups = `http://127.0.0.1:${await listenLocally(repository)}/missing`
  await expect(run({ backups, ...keys }).finally(() => repository.close())).rejects.toThrow(
    `the bucket ${backups} does not exist; create it, or correct the URL`,
  )
  expect(fs.readdirSync(folder)).toEqual([])
})

it.each([
  ['list', 'to list files; allow them s3:ListBucket'],
  ['PUT', 'to write files; allow them s3:PutObject'],
  ['GET', 'to read files; allow them s3:GetObject'],
  ['DELETE', 'to delete files; allow them s3:DeleteObject'],
])('refuses keys for which the bucket refuses %s, and writes nothing', async (refused, message) => {
  const s3 = await startFakeS3()
  s3.refusal = (call) => (call === refused ? [403, 'AccessDenied'] : undefined)
  await expect(run({ backups: s3.config.url, ...keys })).rejects.toThrow(message)
  expect(fs.readdirSync(folder)).toEqual([])
})

it('names the restore to somebody whose keys can only read the backups', async () => {
  const s3 = await startFakeS3()
  const name = backupName('0123456789ab', '2027-01-04T13:00:00.000Z')
  s3.objects.set(name, { bytes: Buffer.from('sealed'), etag: '' })
  s3.refusal = (call) => (call === 'PUT' ? [403, 'AccessDenied'] : undefined)
  await expect(run({ backups: s3.config.url, ...keys })).rejects.toThrow('./agora restore --key')
})

it('asks at a terminal for the store again, and keeps the other answers', async () => {
  const [readOnly, working] = [await startFakeS3(), await startFakeS3()]
  readOnly.refusal = (call) => (call === 'PUT' ? [403, 'AccessDenied'] : undefined)
  const keyboard = Object.assign(new PassThrough(), { isTTY: true })
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(keyboard as never)
  const running = run({ backups: readOnly.config.url, backupRegion: 'here', ...keys })
  const ended = running.catch((error) => error.message)
  for (const [question, answer] of Object.entries({
    'desk:': '',
    'How buyers pay': 'test',
    'Your commission': '5',
    'Mail server': '',
    'Bucket URL': working.config.url,
    Region: '',
    'Access key': 'c',
    'Secret key': 'd',
  })) {
    await expect.poll(() => said).toContain(question)
    keyboard.write(`${answer}\r`)
  }
  await expect.poll(() => said).toContain('From your copy')
  keyboard.write('\x03')
  expect(await ended).toContain('./agora init --finish')
  expect(said).toContain('allow them s3:PutObject')
  expect(readValues(at('.env'))).toMatchObject({
    COMMISSION_PERCENT: '5',
    BACKUP_S3_URL: working.config.url,
    BACKUP_S3_REGION: 'here',
    BACKUP_S3_SECRET_KEY: 'd',
  })
})

it.each([
  ['uploads', 'may keep and bill; allow them s3:ListBucketMultipartUploads.'],
  ['abort', 'may keep and bill; allow them s3:AbortMultipartUpload.'],
])('warns of keys for which the bucket refuses %s', async (refused, warning) => {
  const s3 = await startFakeS3()
  s3.refusal = (call) => (call === refused ? [403, 'AccessDenied'] : undefined)
  await run({ backups: s3.config.url, ...keys })
  expect(said).toContain(warning)
})

it('says that a working bucket is not locked, and leaves nothing in it', async () => {
  const s3 = await startFakeS3()
  await run({ backups: s3.config.url, ...keys })
  expect(said).toContain('The bucket: not locked, so whoever has its keys can delete the backups')
  expect(said).not.toMatch(/warning: .*bucket/)
  expect(s3.objects.size).toBe(0)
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
  [{ backups: 's3.example/mine' }, '--backups: expected a URL that begins with https://, or the'],
  [
    { backups: 'localhost:9000/mine' },
    '--backups: expected a URL that begins with https://, or the',
  ],
  [{ backups: 'http://127.0.0.1/mine' }, '--backup-secret-key is missing'],
  [{ backups: '/dev/null/backups' }, 'Backups need a folder that you can write to'],
  [{ basePort: 65_000 }, 'With these answers and flags'],
  [{ payments: 'mock' }, '--payments: expected pickup, stripe or test'],
  [{ payments: 'stripe' }, '--stripe-key is missing.\n--stripe-webhook-secret is missing'],
  [{ ...stripe, stripeKey: 'pk_test_12345678' }, '--stripe-key: expected a secret or restricted'],
  [{ ...stripe, stripeKey: 'sk_live_12345678' }, '--smtp-url: expected a mail server'],
  [{ payments: 'pickup' }, '--smtp-url: expected a mail server'],
  [{ ...stripe, commission: '' }, '--commission is missing'],
  [{ commission: '120' }, '--commission: expected'],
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
