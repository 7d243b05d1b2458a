/** A restart applies all of `.env`, or is refused. The tests go on with one cluster, in order. */
import { execFile } from 'node:child_process'
import { cpSync, existsSync, readdirSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { basename, join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import type { Finding } from '../../../operations/cluster/preflight/finding.ts'
import { localAddresses } from '../../../operations/cluster/plan.ts'
import { surroundingsOf } from '../../../operations/cluster/processes/running.ts'
import type { ProcessStatus } from '../../../operations/cluster/status/status.ts'
import { packageRoot } from '../../../platform/assets.ts'
import { listenLocally } from '../../../platform/testing/listen.ts'
import { linux, needs } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForAll, temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { eventually, until } from '../../../platform/until.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import { latestRelease } from '../../releases.ts'
import { buildRelease, history } from '../upgrade/release.ts'

type Settings = Readonly<Record<string, string>>
type Run = { readonly code: number; readonly out: string; readonly said: string }

function writeEnv(folder: string, settings: Settings): void {
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`)
  writeFileSync(join(folder, '.env'), lines.join(''), { mode: 0o600 })
}

/** Runs the ./agora of this folder. */
function run(folder: string, shell: Settings, words: readonly string[]): Promise<Run> {
  const argv = [join(folder, 'dist/launcher/main.js'), ...words]
  return new Promise((resolve) => {
    const env = { ...process.env, ...shell }
    const child = execFile(process.execPath, argv, { env }, (_, out, said) =>
      resolve({ code: child.exitCode ?? -1, out, said }),
    )
  })
}

describe('under up', needs(linux), () => {
  const home = folderForAll()
  const ofShell = { PAYMENT_APPROVAL_RATE: '1', SESSIONS_MAX: '7', PUBLIC: 'no' }
  const [oldKey, newKey] = ['the-first-key-of-the-feed', 'the-second-key-of-the-feed']
  const mailServer = createServer()
  let settings: Settings = {
    CORS_ORIGINS: 'https://old.example',
    FEED_KEYS: oldKey,
    REQUESTS_MAX: '900',
  }
  let cluster: TestCluster

  const set = (more: Settings): void => {
    settings = { ...settings, ...more }
    writeEnv(home, settings)
  }
  const agora = (...words: string[]): Promise<Run> =>
    run(home, { ...ofShell, DATA_DIR: cluster.directory.path }, words)
  const succeed = async (...words: string[]): Promise<string> => {
    const { code, said } = await agora(...words)
    expect(code, said).toBe(0)
    return said
  }
  const variablesOf = (name: string): Settings | undefined =>
    surroundingsOf(cluster.process(name).pid ?? 0)?.environment
  const pids = () => cluster.processes().map(({ pid }) => pid)
  const stale = async (): Promise<Record<string, readonly string[]>> => {
    const status: ProcessStatus[] = JSON.parse((await agora('status', '-o', 'json')).out)
    const all = status.map(({ name, staleSettings = [] }) => [name, staleSettings] as const)
    return Object.fromEntries(all.filter(([, variables]) => variables.length > 0))
  }
  const allows = async (url: string | undefined, origin: string): Promise<boolean> => {
    const { headers } = await fetch(`${url}/openapi.json`, { headers: { origin } })
    return headers.get('access-control-allow-origin') === origin
  }

  beforeAll(async () => {
    // A clone reads the .env beside its programs, so these need a folder of their own.
    const filter = (path: string): boolean => basename(path) !== '.compiled'
    cpSync(join(packageRoot, 'dist'), join(home, 'dist'), { recursive: true, filter })
    for (const name of readdirSync(packageRoot).filter((one) => !['dist', '.env'].includes(one))) {
      symlinkSync(join(packageRoot, name), join(home, name))
    }
    set({})
    const flags = '--customers 3 --products 3 --sellers 1 --buyers 2 --portals 1'.split(' ')
    const environment = { ...ofShell, NODE_OPTIONS: undefined }
    cluster = await startCluster({ flags, version: home, environment })
  })
  afterAll(async () => {
    await cluster?.remove()
    mailServer.close()
  })

  it('a restart applies changed, added and removed variables', async () => {
    const { REQUESTS_MAX: _, ...rest } = settings
    settings = rest
    set({ CORS_ORIGINS: 'https://new.example', FEED_KEYS: newKey, PURCHASES_AT_ONCE: '5' })
    await succeed('restart', 'buyer-0')
    await succeed('restart', '--rolling', 'portals')
    expect(variablesOf('admin-portal-0')).toMatchObject({ FEED_KEYS: newKey })
    expect(variablesOf('buyer-0')).toMatchObject({ PURCHASES_AT_ONCE: '5' })
    expect(variablesOf('buyer-0')).not.toHaveProperty('REQUESTS_MAX')
    await until(() => allows(cluster.report.buyers[0], 'https://new.example'))
    expect(await allows(cluster.report.buyers[1], 'https://old.example')).toBe(true)
    await until(() => cluster.said().includes(`new settings: ${cluster.report.office}`))
  })

  it('status names the processes that lack a setting, and no value', async () => {
    expect(await stale()).toEqual({
      'seller-0': ['CORS_ORIGINS', 'REQUESTS_MAX'],
      'buyer-1': ['CORS_ORIGINS', 'PURCHASES_AT_ONCE', 'REQUESTS_MAX'],
    })
    const { out } = await agora('status')
    expect(out).toContain('seller-0 does not have CORS_ORIGINS, REQUESTS_MAX as set in .env')
    expect(out).not.toContain('.example')
  })

  it('a process that crashes returns with what it had, even if the file is broken', async () => {
    const { pid } = cluster.process('buyer-1')
    writeEnv(home, { ...settings, RATE_LIMIT_ACCOUNTS: 'many' })
    cluster.signal('buyer-1', 'SIGKILL')
    await until(() => ![pid, undefined].includes(cluster.process('buyer-1').pid))
    await eventually(async () =>
      expect(await allows(cluster.report.buyers[1], 'https://old.example')).toBe(true),
    )
    expect(variablesOf('buyer-1')).not.toHaveProperty('PURCHASES_AT_ONCE')
    set({})
  })

  it('doctor calls no setting fine that the processes do not have', async () => {
    const findings = async (shell: Settings): Promise<Finding[]> => {
      const all = { ...ofShell, ...shell, DATA_DIR: cluster.directory.path }
      return JSON.parse((await run(home, all, ['doctor', '--json'])).out)
    }
    set({ SMTP_URL: `smtp://127.0.0.1:${await listenLocally(mailServer)}`, MAIL_FROM: 'a@b.test' })
    await succeed('restart', '--rolling', 'buyers')
    const { SMTP_URL: _url, MAIL_FROM: _from, ...rest } = settings
    settings = rest
    set({})
    const found = await findings({ ITEMS_MAX: '3' })
    const warned = (subject: string, text: string) =>
      expect.objectContaining({ subject, level: 'warning', found: expect.stringContaining(text) })
    expect(found).toContainEqual(warned('mail', 'running processes have another MAIL_FROM'))
    expect(found).toContainEqual(warned('settings', 'buyer-0, buyer-1 do not have MAIL_FROM'))
    expect(found).toContainEqual(warned('settings', 'ITEMS_MAX as set in this terminal'))
  })

  it.each([
    [{ CLUSTER_SECRET: 'a-secret-that-is-new' }, 'CLUSTER_SECRET cannot change while Agora runs'],
    [{ PRODUCT_GROUPS: '2' }, 'PRODUCT_GROUPS cannot change while Agora runs'],
    [{ ITEMS_MAX: 'many' }, 'ITEMS_MAX is "many"'],
    [{ commission_percent: '12' }, 'if you mean COMMISSION_PERCENT'],
    [{ NODE_OPTIONS: '--max-old-space-size=16' }, 'limits the heap to 16 MiB'],
  ])('nothing is stopped or started with %o', async (wrong, reason) => {
    const before = pids()
    writeEnv(home, { ...settings, ...wrong })
    for (const words of ['restart seller-0', 'restart --rolling', 'wipe products-2']) {
      const { code, said } = await agora(...words.split(' '))
      expect(said).toContain(reason)
      expect(said).not.toContain('a-secret-that-is-new')
      expect(code).not.toBe(0)
    }
    const member = `3-127.0.0.1:${firstPort + 1_195}`
    expect((await agora('members', 'products', 'add', member)).code).not.toBe(0)
    expect(pids()).toEqual(before)
    set({})
  })

  it('the shell and the flags of up override the file, and a restart says so', async () => {
    writeEnv(home, { ...settings, SESSIONS_MAX: '9', SELLER_SERVERS: '127.0.0.1:1' })
    const said = await succeed('restart', 'seller-0')
    expect(said).toContain('Not taken from .env: SESSIONS_MAX, SELLER_SERVERS.')
    expect(variablesOf('seller-0')).toMatchObject({ SESSIONS_MAX: '7' })
    set({})
  })

  it('a start after kill, a wipe and an added member get the file, too', async () => {
    await succeed('kill', 'payment')
    set({ LOG_LEVEL: 'warn' })
    await succeed('restart', 'payment')
    await succeed('wipe', 'customers-2')
    set({ LOG_LEVEL: 'error' })
    await succeed('members', 'products', 'add', `3-127.0.0.1:${firstPort + 1_195}`)
    const levels = ['payment', 'customers-2', 'products-3', 'products-0'].map(
      (name) => variablesOf(name)?.LOG_LEVEL,
    )
    expect(levels).toEqual(['warn', 'warn', 'error', undefined])
  })

  it('after a rolling restart nothing is stale', async () => {
    await succeed('restart', '--rolling', '--timeout', '600')
    expect(await stale()).toEqual({})
    expect(variablesOf('products-0')?.PRODUCT_DBS).toContain('3-127.0.0.1')
    expect((await agora('status')).out).not.toContain('.env')
  })

  it.each(['COMMISSION_PERCENT 12', 'COMMISSION_PERCENT=12%'])(
    '%s stops a restart, but not status and backup',
    async (line) => {
      const before = pids()
      writeFileSync(join(home, '.env'), `${line}\n`, { flag: 'a' })
      onTestFinished(() => set({}))
      for (const words of ['restart seller-0', 'restart --rolling', 'wipe products-2']) {
        const { code, said } = await agora(...words.split(' '))
        expect(said).toContain('COMMISSION_PERCENT')
        expect(code).not.toBe(0)
      }
      expect(pids()).toEqual(before)
      expect(await succeed('status', '--wait', '240')).toMatch(/line \d+: .*COMMISSION_PERCENT/)
      await succeed('backup', join(temporaryFolder(), 'backup.gz'))
    },
  )

  it('a process that does not stay up fails its restart, and gets its former settings', async () => {
    // It ends half a second after it has begun to listen.
    const hook = join(temporaryFolder(), 'hook.cjs')
    writeFileSync(
      hook,
      `const { prototype } = require('net').Server
      const { listen } = prototype
      prototype.listen = function (...given) {
        setTimeout(() => process.exit(1), 500)
        return listen.apply(this, given)
      }`,
    )
    const untouched = cluster.process('buyer-1').pid
    writeEnv(home, { ...settings, NODE_OPTIONS: `--require=${hook}` })
    onTestFinished(() => set({}))
    for (const words of ['restart buyer-0', 'restart --rolling buyers']) {
      const { code, said } = await agora(...words.split(' '))
      expect(said).toMatch(/buyer-0 has not stayed up.*It runs with its former settings/s)
      expect(code).toBe(1)
      expect(variablesOf('buyer-0')).not.toHaveProperty('NODE_OPTIONS')
      expect(await allows(cluster.report.buyers[0], 'https://new.example')).toBe(true)
    }
    expect(cluster.process('buyer-1').pid).toBe(untouched)
  })

  it('a new secret works after a change of members, a wipe and a kill', async () => {
    const buyer = await newBuyer(cluster.report)
    await succeed('wipe', 'products-2')
    await succeed('kill', 'customers-1')
    await cluster.stop()
    set({ CLUSTER_SECRET: 'a-secret-that-is-new' })
    expect((await agora('up')).said).toContain('was made with another CLUSTER_SECRET')

    set({ CLUSTER_SECRET_CHANGED: 'yes' })
    const readyFile = join(cluster.directory.path, 'ready-again.json')
    const up = agora('up', '--ready-file', readyFile, '--ready-timeout', '600')
    onTestFinished(async () => void (await Promise.all([agora('down'), up])))
    await until(() => existsSync(readyFile))
    await succeed('members', 'products', 'replace', '2')
    expect((await agora('doctor')).out).toContain('CLUSTER_SECRET_CHANGED is yes')
    await succeed('restart', 'customers-1')
    await succeed('status', '--wait', '600')
    expect(await buyer.cart()).toMatchObject({ lines: [] })
    await newSeller(cluster.report)
  })
})

it(
  'a supervisor of the latest release applies a changed .env',
  needs(linux, history(latestRelease.commit)),
  async () => {
    const release = buildRelease(latestRelease.commit)
    const directory = new ClusterDirectory(temporaryFolder(), 'payment')
    const shape = { sellers: 1, buyers: 1, customers: 1, products: 1, basePort: firstPort }
    const shell = { DATA_DIR: directory.path, ...localAddresses(shape) }
    const agora = (...words: string[]): Promise<Run> => run(packageRoot, shell, words)
    writeEnv(release.folder, { PAYMENT_SEED: '2' })
    const group = run(release.folder, shell, ['start-server-group', 'payment'])
    try {
      await until(() => directory.findProcess('payment')?.pid !== undefined)
      writeEnv(release.folder, { PAYMENT_SEED: '3' })
      expect((await agora('status')).out).toContain('payment does not have PAYMENT_SEED')
      expect(await agora('restart', 'payment')).toMatchObject({ code: 0 })
      expect((await agora('status')).out).not.toContain('.env')
      const { pid = 0 } = directory.findProcess('payment') ?? {}
      expect(surroundingsOf(pid)?.environment.PAYMENT_SEED).toBe('3')
    } finally {
      await Promise.all([agora('down'), group])
      release.remove()
    }
  },
)
