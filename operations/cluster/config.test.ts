import { describe, expect, it } from 'vitest'
import { assetPath } from '../../platform/assets.ts'
import { secretFor } from '../../platform/secrets/cluster-secret.ts'
import { loadConfig } from '../../platform/config.ts'
import { ConfigError, type Environment } from '../../platform/config-reader.ts'
import { paymentConfig } from '../../payment-soap/config.ts'
import { clusterConfig } from './config.ts'
import { type Group, groupName, programs } from './plan.ts'

const secret = { CLUSTER_SECRET: 'sixteen letters!' }
const load = (environment: Environment = {}) =>
  loadConfig(clusterConfig, { ...secret, ...environment })

function problemsOf(environment: Environment): { variable: string; text: string }[] {
  try {
    loadConfig(clusterConfig, environment)
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error
    return error.problems.map(({ variable, value, expected }) => ({
      variable,
      text: `${value} ${expected}`,
    }))
  }
  return expect.unreachable('the configuration should be refused')
}

describe('the defaults', () => {
  it('describe a cluster on this machine', () => {
    const config = load()
    expect(config.sellerServers.map(({ port }) => port)).toEqual([5000, 5005, 5010, 5015])
    expect(config.buyerServers.map(({ port }) => port)).toEqual([5020, 5025, 5030, 5035])
    expect(config.customerDbs).toHaveLength(5)
    expect(config.productDbs[4]).toEqual({ id: 4, host: '127.0.0.1', port: 6200 })
    expect(config.warnings).toEqual([])
    expect(config.tls).toBeUndefined()
    expect(config.databaseUrl).toBeUndefined()
  })

  it('are used for blank values, too', () => {
    expect(load({ CURRENCY: '', DATA_DIR: ' ', DATABASE_URL: '' })).toEqual(load())
  })
})

describe('problems', () => {
  it('are reported all at once', () => {
    const problems = problemsOf({
      CURRENCY: 'dollars',
      SESSION_IDLE_SECONDS: 'soon',
      SELLER_SERVERS: 'nowhere',
      LOG_LEVEL: 'loud',
      GROUP_DATAGRAM_LOSS: '1.5',
    })
    expect(problems.map(({ variable }) => variable).sort()).toEqual([
      'CLUSTER_SECRET',
      'CURRENCY',
      'GROUP_DATAGRAM_LOSS',
      'LOG_LEVEL',
      'SELLER_SERVERS',
      'SESSION_IDLE_SECONDS',
    ])
  })

  it('name proxies that are neither an address nor a network', () => {
    const good = ['10.0.0.5', '10.0.0.0/8', 'loopback,::1, fd00::/8']
    for (const value of good) {
      expect(load({ TRUSTED_PROXIES: value }).trustedProxies.join()).toBe(value.replaceAll(' ', ''))
    }
    const bad = [
      '1',
      'true',
      'proxy.example',
      '10.0.0.0/0',
      '10.0.0.0/33',
      '::/129',
      '10.0.0.1,,::1',
    ]
    for (const value of bad) {
      const problems = problemsOf({ ...secret, TRUSTED_PROXIES: value })
      expect(problems.map(({ variable }) => variable)).toEqual(['TRUSTED_PROXIES'])
    }
  })

  it('name several hosts of a database, unless it is the engine of a group', () => {
    const several = { DATABASE_URL: 'postgres://agora:hunter2@db1,db2:5433/agora' }
    expect(problemsOf({ ...secret, ...several })).toEqual([
      { variable: 'DATABASE_URL', text: expect.stringMatching(/^\*{3} one host/) },
    ])
    expect(load({ ...several, PRODUCTS_ENGINE: 'postgres' }).databaseUrl).toBe(several.DATABASE_URL)
  })

  it('name a database in a way that cannot be followed', () => {
    const textOf = (environment: Record<string, string>) =>
      problemsOf({ ...secret, ...environment })[0]?.text
    const slash = textOf({ DATABASE_URL: 'postgres://agora:Ab3/xY9@host/agora' })
    expect(slash).toContain('percent-encoded')
    expect(slash).not.toMatch(/Ab3|xY9/)
    const socket = { DATABASE_URL: 'postgres://agora@?host=/run/postgresql&dbname=shop' }
    expect(load(socket).databaseUrl).toBe(socket.DATABASE_URL)
    expect(textOf({ ...socket, PGGSSENCMODE: 'require' })).toContain('PGGSSENCMODE')
    expect(textOf({ ...socket, PRODUCTS_ENGINE: 'postgres' })).toContain('not as dbname')
  })

  it('name groups of a size that their engine does not have', () => {
    const listed = Array.from({ length: 9 }, (_, id) => `${3 * id}-127.0.0.1:${7000 + 5 * id}`)
    const nine = { CUSTOMER_DBS: listed.join() }
    expect(problemsOf({ ...secret, ...nine })[0]?.variable).toBe('CUSTOMER_DBS')
    expect(load({ ...nine, CUSTOMERS_ENGINE: 'postgres' }).customerDbs).toHaveLength(9)
    expect(load({ CUSTOMER_DBS: listed.slice(1).join() }).customerDbs).toHaveLength(8)
  })

  it('never show a secret', () => {
    const environment = {
      CLUSTER_SECRET: 'too short',
      PAYMENT_API_KEY: 'also short',
      DATABASE_URL: 'mysql://me:hunter2@db/x',
    }
    const text = JSON.stringify(problemsOf(environment))
    expect(text).toContain('9 characters')
    expect(text).not.toMatch(/too short|also short|hunter2/)
  })

  it('with a missing secret say what creates one', () => {
    expect(problemsOf({})).toEqual([
      { variable: 'CLUSTER_SECRET', text: expect.stringContaining('./agora up') },
    ])
  })

  it('give the payment service and its callers the same key, from the secret or their own', () => {
    const apiKey = 'a key for several clusters'
    const keyOf = (environment: Environment) =>
      loadConfig(paymentConfig, environment).payment.apiKey
    expect(keyOf(secret)).toBe(load().payment.apiKey)
    expect(keyOf(secret)).toMatch(/^[\w-]{43}$/)
    expect(keyOf({ CLUSTER_SECRET: 'the one of another cluster' })).not.toBe(keyOf(secret))
    const shared = { PAYMENT_API_KEY: apiKey, PAYMENT_URL: 'http://127.0.0.1:5090/payment' }
    expect(keyOf(shared)).toBe(apiKey)
    expect(load({ PAYMENT_API_KEY: apiKey }).payment.apiKey).toBe(apiKey)
    expect(() => keyOf({})).toThrow(/CLUSTER_SECRET is not set/)
  })

  it('of other processes do not stop a process', () => {
    const { payment } = loadConfig(paymentConfig, { ...secret, RAFT_HEARTBEAT_MS: 'often' })
    expect(payment.approvalRate).toBe(0.9)
    expect(() => loadConfig(paymentConfig, { ...secret, PAYMENT_SEED: 'often' })).toThrow(
      ConfigError,
    )
  })

  const group = (...members: string[]) => ({ ...secret, CUSTOMER_DBS: members.join(',') })
  it.each<[string, Environment, string, RegExp]>([
    ['an id twice', group('0-a:1', '0-b:1', '1-c:1'), 'CUSTOMER_DBS', /each id once/],
    ['an address twice', group('0-a:1', '1-a:1', '2-b:1'), 'CUSTOMER_DBS', /needed twice/],
    ['a member without an id', group('a:1'), 'CUSTOMER_DBS', /id-host:port/],
    ['adjacent ports', group('0-a:1', '1-a:2', '2-b:1'), 'CUSTOMER_DBS', /2 apart/],
    ['no port left for UDP', group('0-a:65535'), 'CUSTOMER_DBS', /below 65535/],
    [
      'a server at the UDP port of a member',
      { ...group('0-a:7000'), SELLER_SERVERS: 'a:7001' },
      'CUSTOMER_DBS',
      /SELLER_SERVERS uses a:7001/,
    ],
    [
      'two servers at one port',
      { ...secret, BUYER_SERVERS: '127.0.0.1:5000' },
      'BUYER_SERVERS',
      /SELLER_SERVERS uses 127\.0\.0\.1:5000/,
    ],
    [
      'a server twice',
      { ...secret, BUYER_SERVERS: 'a:1,a:1' },
      'BUYER_SERVERS',
      /each address once/,
    ],
    [
      'a page, not an origin',
      { ...secret, CORS_ORIGINS: 'https://a.b/c' },
      'CORS_ORIGINS',
      /"h.*c"/,
    ],
    ['a name, not an origin', { ...secret, CORS_ORIGINS: '*,a.b' }, 'CORS_ORIGINS', /"a\.b"/],
    ['another kind of URL', { ...secret, PAYMENT_URL: 'ftp://x/' }, 'PAYMENT_URL', /http:\/\//],
    ['half of TLS', { ...secret, TLS_CA: assetPath('LICENSE') }, 'TLS_KEY', /all three or none/],
    [
      'an election timeout close to the heartbeat',
      { ...secret, RAFT_HEARTBEAT_MS: '200' },
      'RAFT_ELECTION_MIN_MS',
      /at least twice/,
    ],
    [
      'election timeouts without a spread',
      { ...secret, RAFT_ELECTION_MAX_MS: '300' },
      'RAFT_ELECTION_MAX_MS',
      /more than/,
    ],
    [
      'not a multicast address',
      { ...secret, GROUP_MULTICAST: '10.0.0.1' },
      'GROUP_MULTICAST',
      /239\.0/,
    ],
    ['not an address', { ...secret, GROUP_MULTICAST: '239.1.2.300' }, 'GROUP_MULTICAST', /239\.0/],
    [
      'a multicast port out of range',
      { ...secret, GROUP_MULTICAST: '239.1.2.3:70000' },
      'GROUP_MULTICAST',
      /address:port/,
    ],
    [
      'multicast over IPv6',
      { ...group('0-[::1]:7000'), GROUP_MULTICAST: '239.1.2.3' },
      'GROUP_MULTICAST',
      /CUSTOMER_DBS has an IPv6 address \(\[::1\]:7000\)/,
    ],
  ])('are found: %s', (_, environment, variable, text) => {
    const found = problemsOf(environment)
    expect(found.filter((problem) => problem.variable === variable)).toContainEqual({
      variable,
      text: expect.stringMatching(text),
    })
  })
})

it('the default multicast port follows the two ports of the first member', () => {
  const multicast = (group: string) => load({ GROUP_MULTICAST: group }).sequencer.multicast
  expect(multicast('')).toBeUndefined()
  expect(multicast('239.1.2.3')).toEqual({ host: '239.1.2.3', port: 6082 })
  expect(multicast('239.1.2.3:7000')).toEqual({ host: '239.1.2.3', port: 7000 })
})

it('origins are as browsers send them', () => {
  const given = 'https://Shop.example/, http://localhost:3000,https://a.b:443,capacitor://localhost'
  expect(load({ CORS_ORIGINS: given }).corsOrigins).toEqual([
    'https://shop.example',
    'http://localhost:3000',
    'https://a.b',
    'capacitor://localhost',
  ])
})

it('warns of addresses that other machines can reach, unless there is TLS', () => {
  const open = { SELLER_SERVERS: '10.0.0.5:5000' }
  expect(load(open).warnings).toEqual([expect.stringContaining('10.0.0.5')])
  const file = assetPath('LICENSE')
  const withTls = load({ ...open, TLS_CA: file, TLS_CERT: file, TLS_KEY: file })
  expect(withTls).toMatchObject({ warnings: [], tls: { caPath: file } })
})

it('warns of unencrypted payments, whatever the other connections are', () => {
  const file = assetPath('LICENSE')
  const tls = { TLS_CA: file, TLS_CERT: file, TLS_KEY: file }
  for (const others of [{}, tls]) {
    const warnings = (url: string) => load({ ...others, PAYMENT_URL: url }).warnings
    expect(warnings('https://10.0.0.5:5090/payment')).toEqual([])
    expect(warnings('http://127.0.0.1:5090/payment')).toEqual([])
    expect(warnings('http://10.0.0.5:5090/payment')).toEqual([
      expect.stringContaining('PAYMENT_URL'),
    ])
  }
})

it('the products group may have any size, and ids may be missing', () => {
  const { productDbs } = load({ PRODUCT_DBS: '5-b:1,0-a:1,2-c:1,7-d:1' })
  expect(productDbs.map(({ id }) => id)).toEqual([0, 2, 5, 7])
  const many = Array.from({ length: 17 }, (_, id) => `${id}-a:${10 + 2 * id}`).join(',')
  const [problem] = problemsOf({ ...secret, PRODUCT_DBS: many })
  expect(problem?.text).toMatch(/at most 16 members \(there are 17\)$/)
})

it('members are listed by id', () => {
  const { customerDbs } = load({ CUSTOMER_DBS: '2-c:1,0-a:1,1-[::1]:9' })
  expect(customerDbs).toEqual([
    { id: 0, host: 'a', port: 1 },
    { id: 1, host: '::1', port: 9 },
    { id: 2, host: 'c', port: 1 },
  ])
})

it('a machine with the part of the secret for one group can start that group', () => {
  const whole = 'the secret of a cluster'
  for (const group of Object.keys(programs) as Group[]) {
    const part = { CLUSTER_SECRET: secretFor(group, whole) }
    expect(secretFor(group, load(part).clusterSecret)).toBe(part.CLUSTER_SECRET)
    const other = group === 'products' ? 'customers' : 'products'
    expect(() => secretFor(other, part.CLUSTER_SECRET)).toThrow(`only for ${groupName(group)}`)
  }
})
