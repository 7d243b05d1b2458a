/** DATABASE_URL with a provider's PostgreSQL: few rights, TLS, and the URLs that psql takes. */
import { createPrivateKey } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import pg from 'pg'
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { checkSharedDatabase } from '../../../operations/doctor/shared-database.ts'
import { databaseProblems } from '../../../operations/cluster/preflight/database-problems.ts'
import { briefly, clientConfig, newPool } from '../../../platform/postgres/connections.ts'
import { startPostgres } from '../../../platform/postgres/postgres.ts'
import {
  dropDatabase,
  findPrimary,
  findSuccessor,
  type Primary,
} from '../../../platform/postgres/primary.ts'
import { withDatabase } from '../../../platform/postgres/url.ts'
import { issueCertificate } from '../../../platform/secrets/certificates.ts'
import { listenLocally } from '../../../platform/testing/listen.ts'
import { eventually } from '../../../platform/until.ts'
import { startThree } from '../replicas/three-replicas.ts'
import {
  authoritySecret,
  type ManagedServer,
  password,
  startManagedServer,
} from './managed-server.ts'

let server: ManagedServer
let shop: string

beforeAll(async () => {
  server = await startManagedServer()
  shop = await server.addOwner('shop')
})
afterAll(() => server.stop())
afterEach(() => void vi.unstubAllEnvs())

const newDeadline = () => AbortSignal.timeout(60_000)
const configOf = (databaseUrl: string, engine: 'postgres' | 'replicas' = 'postgres') => ({
  engines: { customers: engine, products: engine },
  productGroups: [[]],
  databaseUrl,
})
const databasesLike = (name: string) =>
  server.run(`SELECT datname FROM pg_database WHERE starts_with(datname, '${name}') ORDER BY 1`)

describe('a primary', () => {
  /** An ordinary role sees no more of a standby than such a connection. */
  async function connectSender(name: string, replication = 'true'): Promise<void> {
    const where = { host: server.folder, port: server.port, user: 'agora', database: 'template1' }
    const sender = new pg.Client({ ...where, application_name: name, ...{ replication } })
    await sender.connect()
    onTestFinished(() => sender.end())
  }
  const urlOf = () => `${shop}?sslrootcert=${server.folder}/ca.pem`
  const problems = (more = {}) =>
    databaseProblems({ ...configOf(urlOf()), ...more }, { patienceMs: 0 })

  it('that is alone, or only feeds backups and subscribers, is accepted', async () => {
    expect(await problems()).toEqual([])
    await connectSender('pg_basebackup')
    await connectSender('reports', 'database')
    expect(await problems()).toEqual([])
  })

  it('that waits for none of its standbys is refused, unless that is accepted by name', async () => {
    await connectSender('db2')
    expect(await problems()).toEqual([expect.stringContaining('DATABASE_MAY_LOSE_WRITES=yes')])
    expect(await checkSharedDatabase(configOf(urlOf()), 60_000)).toMatchObject([{ level: 'error' }])
    expect(await problems({ databaseMayLoseWrites: true })).toEqual([])
    const settings = { PRODUCTS_ENGINE: 'postgres', DATABASE_URL: urlOf() }
    await expect(startThree('products', settings)).rejects.toThrow('waits for none')
  })

  it('that makes a standby synchronous meanwhile is accepted', async () => {
    await connectSender('db2')
    const waitFor = async (names: string): Promise<void> => {
      await server.run(`ALTER SYSTEM SET synchronous_standby_names = '${names}'`)
      await server.run('SELECT pg_reload_conf()')
    }
    onTestFinished(() => waitFor(''))
    const checked = databaseProblems(configOf(urlOf()), { patienceMs: 60_000 })
    await waitFor('db2')
    expect(await checked).toEqual([])
  })
})

describe('an ordinary role', () => {
  it('runs both groups in the one database that it owns, and finds them there again', async () => {
    const url = `${shop}?sslrootcert=${server.folder}/ca.pem&channel_binding=require`
    expect(await checkSharedDatabase(configOf(url), 60_000)).toMatchObject([{ level: 'warning' }])
    const settings = {
      CUSTOMERS_ENGINE: 'postgres',
      PRODUCTS_ENGINE: 'postgres',
      DATABASE_URL: url,
    }
    for (const group of ['customers', 'products'] as const) {
      const three = await startThree(group, settings)
      try {
        await three.write(2)
        await three.stop(0)
        await three.start(0)
      } finally {
        await three.remove()
      }
    }
    const counts = `SELECT (SELECT count(*)::int FROM customers_state.accounts) AS accounts,
      (SELECT count(*)::int FROM products_state.items) AS items, to_regnamespace('state') AS plain`
    expect(await server.run(counts, 'shop')).toEqual([{ accounts: 2, items: 2, plain: null }])
    await server.run('CREATE DATABASE shop_products OWNER shop')
    const { target } = await findPrimary(
      { url, runtimeName: 'test', group: 'products' },
      newDeadline(),
    )
    expect(target).toMatchObject({ database: 'shop', schemaPrefix: 'products_' })
  })

  it('creates the databases of the groups if it may, but not for doctor', async () => {
    const url = withDatabase(await server.addOwner('maker', 'CREATEDB'), () => 'made')
    expect(await databaseProblems(configOf(url))).toEqual([])
    expect(await databasesLike('made')).toEqual([])
    const search = { url, runtimeName: 'test', group: 'customers' }
    await Promise.all([findPrimary(search, newDeadline()), findPrimary(search, newDeadline())])
    expect(await databasesLike('made')).toEqual([{ datname: 'made_customers' }])
    await dropDatabase(
      withDatabase(url, () => 'made_customers'),
      newDeadline(),
    )
    expect(await databasesLike('made')).toEqual([])
  })

  it('is told at the start what it lacks', async () => {
    const problemsWith = async (name: string, engine: 'postgres' | 'replicas') =>
      (
        await databaseProblems(
          configOf(
            withDatabase(shop, () => name),
            engine,
          ),
        )
      ).join()
    // A server that answers too late has no problems.
    await expect
      .poll(() => problemsWith('missing', 'postgres'))
      .toContain('no database missing_customers')
    await expect.poll(() => problemsWith('missing', 'replicas')).toContain('must own the database')
    await expect.poll(() => problemsWith('template1', 'replicas')).toContain('have CREATE on it')
  })

  it('runs one replica', async () => {
    const replica = await startPostgres({ dataDir: '', runtimeName: 'test', databaseUrl: shop })
    onTestFinished(() => replica.stop())
    const pool = replica.pool('reads', 1, { settings: { statement_timeout: '7s' } })
    const { rows } = await pool.query('SHOW statement_timeout')
    expect(rows).toEqual([{ statement_timeout: '7s' }])
    expect(await checkSharedDatabase(configOf(shop, 'replicas'))).toMatchObject([{ level: 'ok' }])
  })

  it('without timelines neither chooses between two primaries, nor returns to one', async () => {
    const other = await startManagedServer()
    onTestFinished(() => other.stop())
    const at = (...ports: number[]) => ({
      url: shop.replace(/localhost:\d+/, ports.map((port) => `localhost:${port}`).join()),
      runtimeName: 'test',
    })
    await other.addOwner('shop')
    const both = at(server.port, other.port)
    const first = await findPrimary(at(server.port), newDeadline())
    expect(first.timeline).toBeUndefined()
    let successor: Primary | undefined
    // A host that answers too late is no successor.
    await eventually(async () => {
      successor = await findSuccessor(first, both, 60_000)
      expect(successor?.host).toBe(`localhost:${other.port}`)
    })
    const failureOf = (search: Parameters<typeof findPrimary>[0]) => () =>
      findPrimary(search, AbortSignal.timeout(500)).then(() => 'found', String)
    await expect.poll(failureOf(both)).toContain('is a primary, too')
    await expect
      .poll(failureOf({ ...at(server.port), former: successor }))
      .toContain('was replaced')
    // Two names of one server are one primary.
    const twice = { ...both, url: shop.replace('@', `@127.0.0.1:${server.port},`) }
    expect(await findSuccessor(first, twice, 60_000)).toBeUndefined()
  })
})

describe('a URL', () => {
  beforeAll(async () => {
    for (const role of ['by_trust', 'by_password', 'by_cert', 'by_tls']) {
      await server.run(`CREATE ROLE ${role} LOGIN PASSWORD '${password}'`)
    }
    const { certificate, key } = issueCertificate(authoritySecret, 'by_cert', ['client'])
    const cipher = { type: 'pkcs8', format: 'pem', cipher: 'aes-128-cbc' } as const
    const files = {
      'client.crt': certificate,
      'client.key': createPrivateKey(key).export({ ...cipher, passphrase: 'open' }),
      'other.pem': issueCertificate('another authority', 'db', ['localhost']).ca,
      'empty.pem': '',
    }
    for (const [name, text] of Object.entries(files)) writeFileSync(join(server.folder, name), text)
  })

  /** `plain`, `tls`, or why it fails. `~` stands for the server's folder. */
  async function outcomeOf(query: string, url = shop): Promise<string> {
    const target = { kind: 'url', url: `${url}?${query.replaceAll('~', server.folder)}` } as const
    const pool = newPool(clientConfig(target, 'test'), async () => {})
    const sql = 'SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()'
    const outcome = pool.query(sql).then(({ rows }) => (rows[0].ssl ? 'tls' : 'plain'), String)
    return await outcome.finally(() => pool.end())
  }

  const trusted = 'sslrootcert=~/ca.pem'
  const client = `${trusted}&user=by_cert&sslcert=~/client.crt&sslkey=~/client.key`

  it.each([
    ['', /^plain$/],
    ['host=~&sslmode=require', /^plain$/],
    ['user=by_tls', /write sslmode=verify-full/],
    ['options=-c%20unknown%3D1', /Correct options/],
    ['password=wrong', /Percent-encode the password/],
    ['sslmode=require', /not trusted.*sslrootcert=FILE.*sslmode=no-verify/],
    ['sslmode=require&sslrootcert=~/other.pem', /not trusted/],
    ['sslrootcert=system', /not trusted/],
    ['sslrootcert=~/empty.pem', /sslrootcert .* not in the PEM format/],
    ['sslrootcert=~/missing.pem', /sslrootcert .*ENOENT/],
    ['sslmode=no-verify', /^tls$/],
    [`sslmode=require&${trusted}`, /^tls$/],
    [`${trusted}&sslnegotiation=direct&ssl_min_protocol_version=TLSv1.3`, /^tls$/],
    [`${trusted}&host=127.0.0.1&sslmode=verify-ca`, /name the host as its certificate does/],
    [`${trusted}&host=127.0.0.1&sslmode=verify-ca&uselibpqcompat=true`, /^tls$/],
    [`${trusted}&hostaddr=127.0.0.1`, /^tls$/],
    [`${trusted}&hostaddr=127.0.0.1&host=other.invalid`, /name the host as its certificate does/],
    [`${trusted}&user=by_cert`, /sslcert=FILE/],
    [client, /needs sslpassword/],
    [`${client}&sslpassword=open`, /^tls$/],
    [`${trusted}&channel_binding=require&require_auth=scram-sha-256`, /^tls$/],
    [`${trusted}&channel_binding=require&user=by_trust`, /"none", without channel binding/],
    [`${trusted}&channel_binding=require&user=by_password`, /"password", without channel binding/],
    ['host=~&channel_binding=require', /"scram-sha-256", without channel binding/],
    [`${trusted}&require_auth=!password&user=by_password`, /require_auth does not allow/],
    [`${trusted}&require_auth=md5,password&user=by_trust`, /require_auth does not allow/],
    [`${trusted}&require_auth=none&user=by_trust`, /^tls$/],
  ])('with "%s" gives %s', async (query, expected) => {
    expect(await outcomeOf(query)).toMatch(expected)
  })

  it("with sslrootcert=system trusts the system's authorities", async () => {
    vi.stubEnv('SSL_CERT_FILE', join(server.folder, 'ca.pem'))
    expect(await outcomeOf('sslrootcert=system')).toBe('tls')
  })

  it('may leave the password and the mode to the environment', async () => {
    const url = shop.replace(/:[^:]*@/, '@')
    vi.stubEnv('PGPASSFILE', join(server.folder, 'missing'))
    expect(await outcomeOf('', url)).toContain('The server wants a password')
    vi.stubEnv('PGPASSWORD', password)
    vi.stubEnv('PGSSLROOTCERT', join(server.folder, 'ca.pem'))
    vi.stubEnv('PGCHANNELBINDING', 'require')
    expect(await outcomeOf('', url)).toBe('tls')
    expect(await outcomeOf('user=by_trust', url)).toContain('without channel binding')
  })

  it('with require_auth sends no password to a server that asks in another way', async () => {
    let received = ''
    const asksInPlainText = Buffer.from([0x52, 0, 0, 0, 8, 0, 0, 0, 3])
    const other = createServer((socket) => {
      socket.once('data', () => socket.write(asksInPlainText))
      socket.on('data', (bytes) => (received += bytes)).on('error', () => {})
    })
    const url = `${shop}?host=127.0.0.1&port=${await listenLocally(other)}&require_auth=scram-sha-256`
    const connecting = briefly({ kind: 'url', url }, 'test', async () => {}, 60_000)
    await expect(connecting).rejects.toThrow('require_auth does not allow')
    await new Promise((resolve) => other.close(resolve))
    expect(received).toContain('shop')
    expect(received).not.toContain(password)
  })
})
