/** One machine with all processes. Ports that only listen stand in for those that run. */
import { execFileSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest'
import { ClusterDirectory } from '../../../operations/cluster/directory.ts'
import { silent } from '../../../platform/testing/log.ts'
import { linux, needs, program, wholeLoopback } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { HaltNote, haltNotePath } from '../../../replication/halt/note.ts'
import { secretDigest } from '../../../replication/replica/data-settings.ts'
import { parseHosts } from '../hosts-file.ts'
import { checkMachine, proxyWarnings } from './check.ts'
import { unrollable } from './rolling.ts'
import { setupOf } from './setup.ts'

/** The ports are fixed, so each test run has an address of its own. */
const address = `127.82.${firstPort / 2_000}.1`
const processes = ['customers-0', 'products-0', 'seller-0', 'buyer-0', 'payment']
const file = (settings: string) =>
  parseHosts([...processes.map((name) => `${address} ${name}`), ...settings.split(' ')].join('\n'))
const newSecret = 'CLUSTER_SECRET=another-secret-0123456789'

let directory: ClusterDirectory

const check = (wanted: string, present = '') => checkMachine(directory, file(wanted), file(present))
const problems = async (wanted: string, present = ''): Promise<string> =>
  (await check(wanted, present)).problems.join('\n')

/** As the supervisor of the products group leaves it. */
function record(
  settings: Record<string, string>,
  { restarts = 0, name = 'products-0' } = {},
): void {
  const { CLUSTER_SECRET = directory.secret(), ...others } = settings
  const replica = { name, group: 'products', host: address, port: 6180, pid: undefined } as const
  mkdirSync(join(directory.path, name, 'postgres'), { recursive: true })
  directory.ofGroup('products').writeRecord({
    supervisorPid: process.pid,
    startedAtUnixMs: Date.now(),
    environment: { CUSTOMER_DBS: `0-${address}:6080`, CURRENCY: 'USD', ...others },
    secretDigest: secretDigest(CLUSTER_SECRET),
    processes: [{ ...replica, state: 'stopped', restarts }],
  })
}

async function listen(...ports: number[]): Promise<void> {
  for (const port of ports) {
    const server = createServer((socket) => socket.destroy()).listen(port, address)
    onTestFinished(() => void server.close())
    await once(server, 'listening')
  }
}

describe('the check of a hosts file', needs(linux, wholeLoopback), () => {
  beforeEach(() => {
    directory = new ClusterDirectory(temporaryFolder())
    directory.secret()
  })

  it.each([
    ['CURRENCY=EUR', {}, 'has prices in USD, and CURRENCY is EUR'],
    ['', { CURRENCY: 'EUR' }, 'Set CURRENCY=EUR'],
    [newSecret, {}, 'was made with another CLUSTER_SECRET'],
    ['', { CLUSTER_SECRET: 'of-a-line-that-was-removed' }, 'was made with another CLUSTER_SECRET'],
    ['', { PRODUCTS_ENGINE: 'postgres' }, 'was made with PRODUCTS_ENGINE=postgres'],
    ['PRODUCTS_ENGINE=postgres DATABASE_URL=postgres://db/agora', {}, 'PRODUCTS_ENGINE=replicas'],
    ['DATABASE_URL=postgres://db/agora', {}, 'would begin empty'],
  ])('refuses "%s" for data made with %j', async (wanted, made, reason) => {
    record(made)
    expect(await problems(wanted)).toContain(reason)
  })

  it('accepts a new secret that is meant, and says to remove the second line', async () => {
    record({})
    expect(await check(`${newSecret} CLUSTER_SECRET_CHANGED=yes`)).toEqual({
      problems: [],
      warnings: [expect.stringContaining('remove that line')],
    })
  })

  it('refuses a new secret until a replica has passed the entry at which it halted', async () => {
    record({})
    const note = () => new HaltNote(haltNotePath(directory.path, 'products-0'), silent)
    const meant = `${newSecret} CLUSTER_SECRET_CHANGED=yes`
    note().write({ index: 7, secretDigest: secretDigest(directory.secret()) })
    note().removeIfPassed(() => 6)
    expect(await problems(meant)).toContain('products-0 had halted')
    expect(await problems('CLUSTER_SECRET_CHANGED=yes')).toBe('')
    note().removeIfPassed(() => 7)
    expect(await problems(meant)).toBe('')
  })

  it('ignores the record of a replica that has refused to start, or has left', async () => {
    const wrong = { CURRENCY: 'EUR', CLUSTER_SECRET: 'another-secret-0123456789' }
    record(wrong, { restarts: 5 })
    expect(await problems('')).toContain('Set CURRENCY=EUR')
    const fatal = { level: 60, time: new Date().toISOString(), msg: 'It has prices in USD.' }
    writeFileSync(directory.logPath('products-0'), JSON.stringify(fatal))
    expect(await problems('', 'CURRENCY=EUR')).toBe('')
    record(wrong, { name: 'products-7' })
    expect(await problems('')).toBe('')
  })

  it.each([
    ['CURRENCY=XQZ', 'ISO 4217 has no such currency'],
    ['SCREENING_RULES=/nowhere/rules.yaml', '/nowhere/rules.yaml'],
    ['PICTURES_S3_URL=https://s3.example/pictures', 'need PICTURES_S3_ACCESS_KEY'],
    ['DATABASE_URL=postgres://db/agora', 'each needs its own database'],
    ['NODE_OPTIONS=--no-such-flag', 'does not start with these NODE_OPTIONS'],
  ])('refuses %s, with which a process would not start', async (wanted, reason) => {
    expect(await problems(wanted)).toContain(reason)
  })

  it('refuses a port that another program has', async () => {
    await listen(5000)
    expect(await problems('')).toContain('for seller-0, is used by another program')
  })

  it('refuses a certificate for another address', needs(program('openssl')), async () => {
    const withCertificateFor = (ip: string): Promise<string> => {
      const cwd = temporaryFolder()
      const key = '-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key'
      const words = `req -x509 ${key} -subj /CN=agora -addext subjectAltName=IP:${ip} -out cert`
      execFileSync('openssl', words.split(' '), { cwd, stdio: 'pipe' })
      return problems(`TLS_CA=${cwd}/cert TLS_CERT=${cwd}/cert TLS_KEY=${cwd}/key`)
    }
    expect(await withCertificateFor(address)).toBe('')
    expect(await withCertificateFor('10.0.0.1')).toContain('make TLS_CERT for this address')
  })

  const bucket = (name: string): string =>
    `PICTURES_S3_URL=https://s3.example/${name} PICTURES_S3_ACCESS_KEY=a PICTURES_S3_SECRET_KEY=b`
  const stripe = (name: string): string =>
    `STRIPE_SECRET_KEY=sk_test_madeUp123 STRIPE_MARKETPLACE=${name}`
  const database = (url: string): string =>
    `PRODUCTS_ENGINE=postgres DATABASE_URL=postgres://${url}`

  it.each([
    ['PAYMENT_API_KEY=made-up-0123456789', '', 'PAYMENT_API_KEY'],
    ['', 'PAYMENT_API_KEY=made-up-0123456789', 'PAYMENT_API_KEY'],
    [bucket('one'), bucket('other'), 'PICTURES_S3_URL'],
    [stripe('one'), stripe('other'), 'STRIPE_MARKETPLACE'],
    [database('db1/agora'), database('db2/agora'), 'DATABASE_URL'],
    [database('db1/agora'), database('db1/shop'), 'DATABASE_URL'],
    [database('db1/agora'), database('me:new@db1,db2/agora'), undefined],
    ['', `${bucket('one')} ${stripe('one')} LOG_LEVEL=debug`, undefined],
  ])('goes from "%s" to "%s" only after a stop, because of %s', async (from, to, variable) => {
    const [present, wanted] = [
      await setupOf(directory, file(from)),
      await setupOf(directory, file(to)),
    ]
    expect(await unrollable({ present, wanted })).toEqual([])
    await listen(5020, 6180)
    const reasons = variable === undefined ? [] : [expect.stringContaining(variable)]
    expect(await unrollable({ present, wanted })).toEqual(reasons)
  })

  it('warns of removed lines that earlier trade needs', async () => {
    const { warnings } = await check('', `${bucket('one')} ${stripe('one')}`)
    expect(warnings.map((text) => text.split(' ')[0])).toEqual([
      'PICTURES_S3_URL',
      'STRIPE_SECRET_KEY',
    ])
  })
})

describe('TRUSTED_PROXIES', () => {
  const file = (proxies: string, ...buyers: number[]) =>
    parseHosts(
      [`TRUSTED_PROXIES=${proxies}`, ...buyers.map((last, n) => `10.0.0.${last} buyer-${n}`)].join(
        '\n',
      ),
    )

  it.each([
    ['loopback', [], [1], ['line 1: TRUSTED_PROXIES names only loopback']],
    [
      '127.0.0.1,::1',
      [1],
      [1, 2],
      ['names only loopback, but the servers listen on 10.0.0.1, 10.0.0.2'],
    ],
    ['10.0.0.1', [1], [1, 2], ['but not 10.0.0.2']],
    ['10.0.0.0/30', [1, 2], [1, 2, 9], ['but not 10.0.0.9']],
    ['10.0.0.1,10.0.0.2', [1, 2], [1, 3], ['names 10.0.0.2, which leaves', 'but not 10.0.0.3']],
    ['10.0.0.99', [1], [1, 2], []],
    ['uniquelocal', [1], [2], []],
    ['', [1], [1, 2], []],
  ])(
    'TRUSTED_PROXIES=%s, when the servers go from %j to %j',
    async (proxies, from, to, warnings) => {
      const found = await proxyWarnings(file(proxies, ...to), file(proxies, ...from))
      expect(found).toEqual(warnings.map((text) => expect.stringContaining(text)))
    },
  )
})
