/** A real `up` mails the operator. The tests go on with one cluster, in order. */
import { execFile } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { basename, join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { readSaved } from '../../../operations/cluster/notices/duty.ts'
import { type Mailbox, openMailbox } from '../../../integrations/mail/testing/mail-server.ts'
import { packageRoot } from '../../../platform/assets.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { kill } from '../../e2e/outages.ts'

const to = 'ann@example.com'
/** A minute until the next look, a minute that the trouble must last, and a slow machine. */
const patience = { timeout: 480_000, interval: 500 }
const home = folderForAll()
/** Tests otherwise override it, so that they do not mail a developer. */
const fromFile = { OPERATOR_EMAIL: undefined }

let mailbox: Mailbox
let cluster: TestCluster

/** Runs the ./agora that reads the `.env` of `home`. */
function agora(...words: string[]): Promise<{ readonly code: number; readonly said: string }> {
  const argv = [join(home, 'dist/launcher/main.js'), ...words]
  const env = { ...process.env, ...fromFile, DATA_DIR: cluster.directory.path }
  return new Promise((resolve) => {
    const child = execFile(process.execPath, argv, { env }, (_, out, said) =>
      resolve({ code: child.exitCode ?? -1, said: out + said }),
    )
  })
}

function writeEnv(OPERATOR_EMAIL: string): void {
  const settings = Object.entries({ ...mailbox.settings, OPERATOR_EMAIL })
  const lines = settings.map(([name, value]) => `${name}=${value}\n`)
  writeFileSync(join(home, '.env'), lines.join(''), { mode: 0o600 })
}

beforeAll(async () => {
  // A clone reads the .env beside its programs, so these need a folder of their own.
  const filter = (path: string): boolean => basename(path) !== '.compiled'
  cpSync(join(packageRoot, 'dist'), join(home, 'dist'), { recursive: true, filter })
  for (const name of readdirSync(packageRoot).filter((one) => !['dist', '.env'].includes(one))) {
    symlinkSync(join(packageRoot, name), join(home, name))
  }
  mailbox = await openMailbox()
  writeEnv('former@example.com')
  const flags = '--customers 1 --products 1 --sellers 1 --buyers 1'.split(' ')
  cluster = await startCluster({ flags, version: home, environment: fromFile })
})
afterAll(async () => {
  await Promise.all([cluster?.remove(), mailbox?.close()])
})

it('mail test says what is missing, what the mail server says, or that it works', async () => {
  writeEnv('')
  const failed = (code: number, why: string) => ({ code, said: expect.stringContaining(why) })
  expect(await agora('mail', 'test')).toEqual(failed(2, 'OPERATOR_EMAIL is not set'))
  writeEnv(to)
  mailbox.answer = (step) => (step === 'recipient' ? '550 5.1.1 User unknown' : undefined)
  expect(await agora('mail', 'test')).toEqual(failed(1, 'User unknown'))
  mailbox.answer = () => undefined
  expect(await agora('mail', 'test')).toMatchObject({ code: 0 })
  expect(mailbox.mails).toMatchObject([{ to, subject: 'Agora: a test' }])
})

it('the new address hears of a killed member, and not of the restart before [Z7]', {
  timeout: 900_000,
}, async () => {
  expect(await agora('restart', '--rolling')).toMatchObject({ code: 0 })
  kill(cluster, 'products-0')
  await expect.poll(() => mailbox.mails.length, patience).toBe(2)
  const { subject, text } = await mailbox.waitFor(to, 'down')
  expect(subject).toBe('Agora: 1 database problem, 1 process down')
  expect(text).toContain('products takes no writes')
  expect(text).toMatch(/products-0 at .* is down: .*\.\/agora restart products-0/)
})

it('the mail is recorded on the machine, and leaves a marketplace without data empty [Z8]', async () => {
  const saved = () => readSaved({ dataDir: cluster.directory.path, to }, 0)
  await expect.poll(() => saved().told, patience).toContain('process products-0')
  expect(saved().quietMs).toBeGreaterThan(0)
  expect((await agora('record')).said).toContain('Nothing is recorded yet.')
})

it('a start that fails is told, and once however often it is repeated', async () => {
  await cluster.stop()
  // This ends the quiet hour.
  rmSync(join(cluster.directory.path, 'notices.json'))
  const port = Number(new URL(String(cluster.report.buyers[0])).port)
  const other = createServer()
  await once(other.listen(port, '127.0.0.1'), 'listening')
  onTestFinished(() => void other.close())
  for (let start = 0; start < 3; start += 1) expect(await agora('up')).toMatchObject({ code: 1 })
  expect(mailbox.mails.slice(2)).toMatchObject([
    { to, subject: 'Agora: 1 failed start', text: expect.stringContaining(String(port)) },
  ])
})

it.each(['COMMISSION_PERCENT 12', 'COMMISSION_PERCENT=12%', 'CURRENCY=Euro', 'BUYER_SERVERS=shop'])(
  'a start that fails for the line %s is told once, too',
  async (line) => {
    rmSync(join(cluster.directory.path, 'notices.json'))
    const known = mailbox.mails.length
    writeEnv(to)
    writeFileSync(join(home, '.env'), `${line}\n`, { flag: 'a' })
    for (const words of [['up'], ['up'], ['start-server-group', 'buyer']]) {
      expect(await agora(...words)).toMatchObject({ code: 2 })
    }
    expect(mailbox.mails.slice(known)).toMatchObject([
      { to, subject: 'Agora: 1 failed start', text: expect.stringMatching(/\.env,\sline\s\d+/) },
    ])
  },
)
