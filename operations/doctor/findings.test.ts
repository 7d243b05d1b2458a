import { execFileSync } from 'node:child_process'
import {
  chmodSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { needs, program } from '../../platform/testing/needs.ts'
import { folderForAll } from '../../platform/testing/temporary-folder.ts'
import { ClusterDirectory } from '../cluster/directory.ts'
import { doctorExitCode, error, formatFindings, ok, warning } from '../cluster/preflight/finding.ts'
import type { ProcessStatus } from '../cluster/status/status.ts'
import { checkCertificates, checkPems } from './certificates.ts'
import { checkClocks, checkPorts, checkProcesses, describePaths, type Path } from './cluster.ts'
import { checkDataDirectory, checkSecrets, checkSpace, checkSync } from './data-directory.ts'
import { checkMemory, checkOpenFiles, checkReceiveBuffers } from './machine.ts'

const mebibyte = 2 ** 20
const folder = folderForAll()
afterAll(() => chmodSync(folder, 0o700))

describe('the machine', () => {
  it('needs enough memory for what starts here', () => {
    const load = { processes: 2, databases: 1 }
    expect(checkMemory(1_000 * mebibyte, load).level).toBe('ok')
    expect(checkMemory(100 * mebibyte, load)).toMatchObject({
      level: 'warning',
      advice: expect.stringContaining('fewer'),
    })
  })

  it('has limits, which are checked if the system reports them', () => {
    expect(checkOpenFiles(undefined)).toEqual([])
    expect(checkOpenFiles(256)).toMatchObject([{ level: 'warning' }])
    expect(checkOpenFiles(65_536)).toMatchObject([{ level: 'ok' }])
    expect(checkReceiveBuffers(undefined)).toEqual([])
    expect(checkReceiveBuffers(212_992)).toMatchObject([{ level: 'warning' }])
    expect(checkReceiveBuffers(8 * mebibyte)).toMatchObject([{ level: 'ok' }])
  })
})

describe('the data directory', () => {
  it('is not created by the checks', async () => {
    const path = join(folder, 'not', 'there')
    const found = await checkDataDirectory(new ClusterDirectory(path), 1)
    expect(found.map(({ subject }) => subject)).toEqual(['data', 'disk'])
    expect(readdirSync(folder)).not.toContain('not')
    expect(readdirSync(folder).filter((name) => name.startsWith('doctor-'))).toEqual([])
  })

  it('may be one where others can create files, even a link to a file of ours', async () => {
    const precious = join(folder, 'precious')
    writeFileSync(precious, 'kept')
    const shared = join(folder, 'shared')
    mkdirSync(shared)
    symlinkSync(precious, join(shared, `doctor-${process.pid}`))
    const found = await checkDataDirectory(new ClusterDirectory(join(shared, 'new')), 1)
    expect(found.map(({ subject }) => subject)).toEqual(['data', 'disk'])
    expect(readFileSync(precious, 'utf8')).toBe('kept')
  })

  it('must not be a file', async () => {
    const path = join(folder, 'file')
    writeFileSync(path, '')
    const found = await checkDataDirectory(new ClusterDirectory(path), 1)
    expect(found).toMatchObject([{ subject: 'data', level: 'error' }])
  })

  it('needs space for its databases, and a fast disk', () => {
    expect(checkSpace(10_000 * mebibyte, { path: '/d', databases: 10 }).level).toBe('ok')
    expect(checkSpace(10 * mebibyte, { path: '/d', databases: 10 }).level).toBe('error')
    expect(checkSync(0.8).level).toBe('ok')
    expect(checkSync(45)).toMatchObject({ level: 'warning', found: expect.stringMatching('45') })
  })

  it('contains a secret that only its owner may read', () => {
    const directory = new ClusterDirectory(join(folder, 'secret'))
    const check = (clusterSecret: string) =>
      checkSecrets({ directory, config: { clusterSecret } })[0]
    const secret = directory.secret()
    expect(check(secret)).toEqual(ok('secret', join(directory.path, 'cluster-secret')))
    expect(check('that of .env')).toMatchObject({ found: expect.stringContaining('not used') })
    chmodSync(join(directory.path, 'cluster-secret'), 0o644)
    expect(check(secret)).toMatchObject({ subject: 'secret', level: 'error' })
  })
})

describe('certificates', needs(program('openssl')), () => {
  const openssl = (...args: string[]): void => {
    execFileSync('openssl', args, { cwd: folder, stdio: 'ignore' })
  }
  const pem = (name: string): Buffer => readFileSync(join(folder, name))
  const days = (count: number): number => Date.now() + count * 86_400_000

  beforeAll(() => {
    for (const name of ['one', 'other']) {
      openssl(
        ...['req', '-x509', '-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes'],
        ...[
          '-days',
          '100',
          '-subj',
          `/CN=${name}`,
          '-keyout',
          `${name}.key`,
          '-out',
          `${name}.pem`,
        ],
      )
    }
  })

  it('must be valid for some time', () => {
    const pems = { ca: pem('one.pem'), cert: pem('one.pem'), key: pem('one.key') }
    expect(checkPems(pems, Date.now()).level).toBe('ok')
    expect(checkPems(pems, days(80)).level).toBe('warning')
    expect(checkPems(pems, days(101)).level).toBe('error')
    expect(checkPems(pems, days(-1)).level).toBe('error')
  })

  it('must belong together', () => {
    const [ca, cert, key] = [pem('one.pem'), pem('one.pem'), pem('one.key')]
    const other = { ca: pem('other.pem'), key: pem('other.key') }
    expect(checkPems({ ca: other.ca, cert, key }, Date.now())).toMatchObject({
      level: 'error',
      advice: expect.stringContaining('not issued'),
    })
    expect(checkPems({ ca, cert, key: other.key }, Date.now())).toMatchObject({
      level: 'error',
      advice: expect.stringContaining('not the key'),
    })
  })

  it('must exist, unless the cluster runs on one machine', async () => {
    expect(await checkCertificates(undefined, { isNeeded: false })).toMatchObject({ level: 'ok' })
    expect(await checkCertificates(undefined, { isNeeded: true })).toMatchObject({
      level: 'warning',
    })
    const nowhere = join(folder, 'nowhere.pem')
    const files = { caPath: nowhere, certPath: nowhere, keyPath: nowhere }
    expect(await checkCertificates(files, { isNeeded: true })).toMatchObject({ level: 'error' })
  })
})

describe('the cluster', () => {
  const ready: ProcessStatus = {
    name: 'buyer-0',
    group: 'buyers',
    address: '127.0.0.1:1',
    pid: 1,
    restarts: 0,
    probe: { ready: true, answered: true, reason: '', tookMs: 1 },
    heldDownBy: undefined,
    lastError: undefined,
    replication: undefined,
  }
  const silent = { ready: false, answered: false, reason: 'connection refused', tookMs: 1 }

  it('has one finding if all processes are ready, else one for each that is not', () => {
    expect(checkProcesses([ready, ready])).toMatchObject([
      { level: 'ok', found: 'all 2 processes are ready' },
    ])
    expect(checkProcesses([ready, { ...ready, name: 'buyer-1', probe: silent }])).toMatchObject([
      { subject: 'buyer-1', level: 'error', found: expect.stringContaining('connection refused') },
    ])
  })

  it('needs free ports', () => {
    expect(checkPorts([], 19).level).toBe('ok')
    expect(checkPorts(['TCP port 1 is taken'], 19).level).toBe('error')
  })

  it('needs clocks that agree', () => {
    const at = (host: string, clockAheadMs: number) => ({
      ...ready,
      address: `${host}:6080`,
      clockAheadMs,
    })
    expect(checkClocks([ready])).toEqual([])
    expect(checkClocks([at('a', 300), at('b', 0)])).toMatchObject([{ level: 'ok' }])
    expect(checkClocks([at('a', 0), at('b', 60_000)])).toMatchObject([
      { level: 'warning', found: 'b is 60.0 s ahead of the others' },
    ])
    expect(checkClocks([at('a', 60_000), at('b', 60_100)])).toMatchObject([
      { found: 'this machine is 60.0 s behind the others' },
    ])
  })

  it('needs ports that all members reach, unless the process behind one is down', () => {
    const path = (from: string, to: string, problem = ''): Path => {
      return { from, to, port: `TCP ${to}:6080`, problem }
    }
    const silence = 'no answer'
    const isDown = [path('a', 'c', silence), path('b', 'c', silence)]
    expect(describePaths('customers', isDown)).toEqual([])
    const works = [path('a', 'b'), path('b', 'a'), ...isDown]
    expect(describePaths('customers', works)).toMatchObject([{ level: 'ok' }])
    const blocked = [...works, path('c', 'a', silence), path('d', 'a', silence)]
    expect(describePaths('customers', blocked)).toMatchObject([
      { level: 'error', found: 'c, d cannot reach a at TCP a:6080: no answer' },
    ])
  })
})

it('prints what to do, and fails only if there are errors', () => {
  const text = formatFindings([ok('a', 'fine'), warning('bee', 'so-so', 'do this')])
  expect(text).toContain('ok       a    fine')
  expect(text).toContain('→ do this')
  expect(text).toContain('0 errors, 1 warning.')
  expect(doctorExitCode([warning('b', 'so-so', 'do this')])).toBe(0)
  expect(doctorExitCode([error('c', 'broken', 'mend it')])).toBe(1)
})

it('a server that is not ready shows its failed checks, and its whole answer in JSON', () => {
  const found = 'not ready, answers 503: {"checks":{"ledger":{"ready":false,"detail":"EIO"}}}'
  const findings = [error('payment', found, 'see its log')]
  expect(formatFindings(findings)).toContain('payment  not ready, ledger: EIO\n')
  expect(findings).toMatchObject([{ found }])
})
