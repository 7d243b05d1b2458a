/**
 * The rules of limits and of expiring sessions (docs/reference/rules.md), with low limits, a short timeout
 * and long names of items.
 */
import { once } from 'node:events'
import { type ClientRequest, request } from 'node:http'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { needs, wholeLoopback } from '../../../platform/testing/needs.ts'
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import type { AccountClient } from '../../../roles/api/account-client.ts'
import { createSellerClient } from '../../../seller/api.ts'
import { tokenHash } from '../../../roles/server/sessions.ts'
import { until } from '../../../platform/until.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import { decliningCard, goodCard, password, lamp } from '../../../operations/demo/people.ts'
import { loginLimitRules } from '../account/login-limits.ts'
import { uniqueName } from '../people.ts'
import { buyerAgain, codeOf, putUp } from './asking.ts'

const idleSeconds = 6
const accountsMax = 16
const failedLoginsMax = 4
const failedPurchasesMax = 2
const sessionsMax = 8
const itemsMax = 3
const callsPerSecond = 20
const requestsMax = 40

const expirySql = `SELECT expires_at_ms, expires_at_ms < unix_ms AS expired
  FROM state.sessions, state.group_time WHERE token_hash = $1`

let cluster: TestCluster

beforeAll(async () => {
  const flags = ['--customers', '1', '--products', '1', '--sellers', '2', '--buyers', '2']
  const environment = {
    SESSION_IDLE_SECONDS: String(idleSeconds),
    RATE_LIMIT_ACCOUNTS: String(accountsMax),
    RATE_LIMIT_FAILED_LOGINS: String(failedLoginsMax),
    RATE_LIMIT_FAILED_PURCHASES: String(failedPurchasesMax),
    RATE_LIMIT_WINDOW_SECONDS: '600',
    RATE_LIMIT_PER_SECOND: String(callsPerSecond),
    REQUESTS_MAX: String(requestsMax),
    ARGON2_MEMORY_KIB: '1024',
    ITEM_NAME_MAX: '32',
    KEYWORDS_MAX: '5',
    KEYWORD_LENGTH_MAX: '8',
    SESSIONS_MAX: String(sessionsMax),
    ITEMS_MAX: String(itemsMax),
    TRUSTED_PROXIES: '127.0.1.0/24',
  }
  cluster = await startCluster({ flags, environment })
})
afterAll(async () => {
  await cluster?.remove()
})

type Answer = { readonly status: number; readonly retryAfter: string | undefined }

/**
 * `localAddress`: any of 127.0.0.0/8, all of which belong to this machine. `forwardedFor`: what a
 * proxy at this address says about the client.
 */
function post(
  server: string,
  path: string,
  body: object,
  localAddress: string,
  options: { key?: string; forwardedFor?: string; token?: string; method?: string } = {},
): Promise<Answer> {
  const { key = uniqueName('k'), forwardedFor, token, method = 'POST' } = options
  return new Promise((resolve, reject) => {
    const headers = {
      'content-type': 'application/json',
      'idempotency-key': key,
      ...(forwardedFor === undefined ? {} : { 'x-forwarded-for': forwardedFor }),
      ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
    }
    const call = request(`${server}${path}`, { method, headers, localAddress }, (answer) => {
      answer.resume()
      answer.on('end', () => {
        resolve({ status: answer.statusCode ?? 0, retryAfter: answer.headers['retry-after'] })
      })
    })
    call.on('error', reject)
    call.end(JSON.stringify(body))
  })
}

const at = (servers: readonly string[], n: number): string => servers[n % servers.length] ?? ''

/** Its session outlasts any stall, unlike the usual ones of this cluster. */
async function staying<Client extends AccountClient<unknown>>(
  client: Client,
  username: string,
  { isNew = true } = {},
) {
  if (isNew) await client.createAccount({ username, password })
  await client.login({ username, password, stayLoggedIn: true })
  return client
}
const giveUpAfterMs = 60_000
const newSeller = (name = uniqueName('s')) =>
  staying(createSellerClient({ servers: cluster.report.sellers, giveUpAfterMs }), name)
const newBuyer = (name = uniqueName('b'), options = {}) =>
  staying(createBuyerClient({ servers: cluster.report.buyers, giveUpAfterMs }), name, options)
const anotherSession = (name: string) => newBuyer(name, { isNew: false })

it('an unused session expires with its cart, and each use extends one [S5, C5]', async () => {
  const item = await putUp(await newSeller())
  const username = uniqueName('b')
  const [used, refused] = [await newBuyer(username), await anotherSession(username)]
  const sinceMs = performance.now()
  const unused = await buyerAgain(cluster.report, username)
  // After a stall, it has expired already.
  await unused.addToCart(item.id, 1).catch(({ status }) => expect(status).toBe(401))
  // Asking a session would use it, so the database is asked.
  await withDatabase(cluster.report.dataDir, 'customers-0', async (connection) => {
    const rowOf = async ({ token = '' }: BuyerClient) =>
      (await connection.query(expirySql, [tokenHash(token).toString('hex')])).rows[0]
    await until(async () => (await rowOf(unused))?.expired !== false, 'it has expired')
    expect(performance.now() - sinceMs).toBeGreaterThan(idleSeconds * 1_000)
    const expiries = () =>
      Promise.all([used, refused].map(async (one) => (await rowOf(one)).expires_at_ms))
    const before = await expiries()
    const areExtended = async (): Promise<boolean> => {
      expect(await codeOf(refused.removeFromCart(item.id))).toBe('NOT_IN_CART')
      expect((await used.cart()).lines).toEqual([])
      return (await expiries()).every((atMs, n) => atMs > before[n])
    }
    await until(areExtended, 'both are extended', { pollMs: 1_000 })
  })
  expect(await codeOf(unused.cart())).toMatch(/SESSION_EXPIRED|UNAUTHENTICATED/)
  expect((await (await anotherSession(username)).cart()).lines).toEqual([])
})

it('settings lower the limits of names and keywords [I9]', async () => {
  const seller = await newSeller()
  const longest = { name: 'x'.repeat(32), keywords: Array(5).fill('x'.repeat(8)) }
  const { id } = await putUp(seller, longest)
  const variant = { name: longest.name, handle: 'x', options: [{ name: 'Size', value: 'S' }] }
  const beyond = [
    { name: 'x'.repeat(33) },
    { keywords: Array(6).fill('x') },
    { keywords: ['x'.repeat(9)] },
    variant,
  ]
  for (const change of beyond) {
    expect(await codeOf(putUp(seller, change))).toBe('INVALID_ARGUMENT')
    expect(await codeOf(seller.editItem(id, change))).toBe('INVALID_ARGUMENT')
  }
})

it('a login beyond SESSIONS_MAX ends the session that has been idle longest [S11]', async () => {
  const username = uniqueName('b')
  const clients = [await newBuyer(username)]
  while (clients.length < sessionsMax + 2) clients.push(await anotherSession(username))
  // Activity is recorded to half a minute, so these have all been idle for the same time.
  const asked = await Promise.allSettled(clients.map((client) => client.me()))
  expect(asked.filter(({ status }) => status === 'rejected')).toHaveLength(2)
  expect(asked.at(-1)).toMatchObject({ status: 'fulfilled' })
  expect((await clients.at(-1)?.listSessions())?.items).toHaveLength(sessionsMax)
})

it('a seller has at most ITEMS_MAX items [I11]', async () => {
  const seller = await newSeller()
  // A refused batch adds nothing.
  expect(await codeOf(seller.createItems(Array(itemsMax + 1).fill(lamp)))).toBe('QUANTITY_LIMIT')
  for (let n = 0; n < itemsMax; n += 1) await putUp(seller)
  expect(await codeOf(putUp(seller))).toBe('QUANTITY_LIMIT')
})

describe('limits', needs(wholeLoopback), () => {
  it('attempts to create accounts count even if they fail, and cost no write [L8]', async () => {
    const { sellers } = cluster.report
    const username = uniqueName('s')
    await newSeller(username)
    const create = () => post(at(sellers, 0), '/v1/accounts', { username, password }, '127.0.0.11')
    let refused = 0
    await until(async () => {
      const { status, retryAfter } = await create()
      if (status === 409) refused += 1
      // The limit on calls per second lets the next one in after a second.
      return status === 429 && Number(retryAfter) > 2
    }, 'the server accepts no more attempts')
    expect(refused).toBeGreaterThanOrEqual(2 * accountsMax)
    expect(refused).toBeLessThan(3 * accountsMax)

    const authorization = `Bearer ${'x'.repeat(43)}`
    const logout = { method: 'DELETE', headers: { authorization } }
    expect((await fetch(`${at(sellers, 0)}/v1/sessions/current`, logout)).status).toBe(401)
    const stored = `SELECT FROM state.results WHERE outcome->>'code' = 'USERNAME_TAKEN'
      OR outcome->>'code' = 'UNAUTHENTICATED' AND fingerprint = ''`
    await withDatabase(cluster.report.dataDir, 'customers-0', async (connection) => {
      expect((await connection.query(stored)).rowCount).toBe(0)
    })
  })

  it('a buyer whose purchases fail too often must wait, but not the others at that address [L9]', async () => {
    const item = await putUp(await newSeller())
    const buyer = await newBuyer()
    await buyer.addToCart(item.id, 1)
    const { token = '' } = buyer
    const buy = (card: object, key: string, from = '127.0.0.12') =>
      post(at(cluster.report.buyers, 0), '/v1/purchases', { card }, from, { token, key })
    for (let n = 0; n < failedPurchasesMax; n += 1) {
      expect(await buy(decliningCard, `declined-${n}`)).toMatchObject({ status: 402 })
    }
    expect(await buy(goodCard, 'good')).toMatchObject({ status: 429 })
    expect(await buy(decliningCard, 'declined-0'), 'a repeat').toMatchObject({ status: 402 })
    const neighbour = await newBuyer()
    await neighbour.addToCart(item.id, 1)
    const hers = (card: object, key: string) =>
      post(at(cluster.report.buyers, 0), '/v1/purchases', { card }, '127.0.0.12', {
        token: neighbour.token ?? '',
        key,
      })
    expect(await hers(decliningCard, 'mistyped')).toMatchObject({ status: 402 })
    expect(await hers(goodCard, 'corrected')).toMatchObject({ status: 201 })
    expect(await buy(goodCard, 'good', '127.0.0.13')).toMatchObject({ status: 201 })
  })

  it('failed logins lock out only the address that fails, at all servers [L3, L4]', async () => {
    const username = uniqueName('b')
    const owner = await newBuyer(username)
    const { buyers } = cluster.report
    const login = (n: number, secret: string, from: string) =>
      post(at(buyers, n), '/v1/sessions', { username, password: secret }, from)
    const thief = '127.0.0.2'
    for (let n = 0; n < 6; n += 1) {
      expect(await login(n, password, thief)).toMatchObject({ status: 201 })
    }
    for (let n = 0; n < failedLoginsMax; n += 1) {
      expect(await login(n, 'a wrong password', thief)).toMatchObject({ status: 401 })
    }
    for (let n = 0; n < 2; n += 1) {
      const refused = await login(n, password, thief)
      expect(refused).toMatchObject({ status: 429, retryAfter: expect.stringMatching(/^\d+$/) })
    }
    // The address is also limited under another name and in the other role.
    const other = { username: uniqueName('nobody'), password }
    for (const servers of [buyers, cluster.report.sellers]) {
      expect(await post(at(servers, 0), '/v1/sessions', other, thief)).toMatchObject({
        status: 429,
      })
    }
    expect(await login(0, password, '127.0.0.3')).toMatchObject({ status: 201 })
    expect(await owner.me()).toMatchObject({ username })
  })

  loginLimitRules(() => cluster, { post, failedLoginsMax })

  it('wrong passwords count as failed logins when the password is changed, too [A9, L3, L4]', async () => {
    const username = uniqueName('b')
    const { token = '' } = await newBuyer(username)
    const { buyers } = cluster.report
    const change = (n: number, currentPassword: string, from: string) => {
      const body = { currentPassword, newPassword: `${password} ${n}` }
      return post(at(buyers, n), '/v1/me/password', body, from, { token })
    }
    const thief = '127.0.0.8'
    for (let n = 0; n < failedLoginsMax; n += 1) {
      expect(await change(n, 'a wrong password', thief)).toMatchObject({ status: 403 })
    }
    expect(await change(0, password, thief)).toMatchObject({ status: 429 })
    const login = { username, password }
    expect(await post(at(buyers, 1), '/v1/sessions', login, thief)).toMatchObject({ status: 429 })
    expect(await change(1, password, '127.0.0.9')).toMatchObject({ status: 200 })
  })

  it('accounts created at one address are counted over all servers of both roles [L2, K6]', async () => {
    const { sellers, buyers } = cluster.report
    const create = (n: number, from: string) =>
      post(
        at([...sellers, ...buyers], n),
        '/v1/accounts',
        { username: uniqueName('u'), password },
        from,
      )
    const statuses: number[] = []
    for (let n = 0; n < accountsMax + 4; n += 1)
      statuses.push((await create(n, '127.0.0.4')).status)
    expect(statuses).toEqual([...Array(accountsMax).fill(201), ...Array(4).fill(429)])
    // The refusal is not kept: the same request succeeds from another address.
    const body = { username: uniqueName('u'), password }
    const key = uniqueName('k')
    const again = (from: string) => post(at(sellers, 0), '/v1/accounts', body, from, { key })
    expect(await again('127.0.0.4')).toMatchObject({ status: 429 })
    expect(await again('127.0.0.5')).toMatchObject({ status: 201 })
  })

  it('a server limits the calls per second from one address [L1]', async () => {
    const [server = '', other = ''] = cluster.report.buyers
    const flood = Array.from({ length: 200 }, () => post(server, '/v1/sessions', {}, '127.0.0.6'))
    const answers = await Promise.all(flood)
    const refused = answers.filter(({ status }) => status === 429)
    expect(answers.length - refused.length).toBeGreaterThanOrEqual(2 * callsPerSecond)
    expect(refused.length).toBeGreaterThan(0)
    expect(refused.every(({ retryAfter }) => Number(retryAfter) >= 1)).toBe(true)
    for (const [where, from] of [
      [server, '127.0.0.7'],
      [other, '127.0.0.6'],
    ] as const) {
      expect(await post(where, '/v1/sessions', {}, from)).toMatchObject({ status: 400 })
    }
  })

  it('a server works on so many requests at a time, and on half as many of one address [L6]', async () => {
    const { token = '' } = await newBuyer()
    const server = at(cluster.report.buyers, 1)
    const save = async (from: string) =>
      (await post(server, '/v1/cart/save', {}, from, { token })).status
    const oneTooMany = (from: string) =>
      Array.from({ length: requestsMax / 2 + 1 }, () => save(from))
    const calls: Promise<number>[] = []
    // Without its database, the server finishes none of the requests that it takes.
    cluster.signal('customers-0', 'SIGSTOP')
    try {
      for (const from of ['127.0.0.14', '127.0.0.15']) {
        const more = oneTooMany(from)
        calls.push(...more)
        expect(await Promise.race(more)).toBe(503)
      }
      expect(await save('127.0.0.16')).toBe(503)
    } finally {
      cluster.signal('customers-0', 'SIGCONT')
    }
    expect((await Promise.all(calls)).sort()).toEqual([...Array(requestsMax).fill(200), 503, 503])
    expect(await save('127.0.0.16')).toBe(200)
  })

  it("clients that send their requests slowly take nobody's place [L6]", async () => {
    const server = at(cluster.report.buyers, 1)
    const headers = { 'content-type': 'application/json', expect: '100-continue' }
    const begin = (_: unknown, n: number): ClientRequest =>
      request(`${server}/v1/sessions`, {
        method: 'POST',
        headers,
        localAddress: `127.0.2.${n + 1}`,
      })
    const slow = Array.from({ length: 2 * requestsMax }, begin)
    await Promise.all(slow.map((call) => once(call, 'continue')))
    expect(await post(server, '/v1/sessions', {}, '127.0.0.17')).toMatchObject({ status: 400 })
    for (const call of slow) call.on('error', () => undefined).destroy()
  })

  it('apply to the client that a trusted proxy names, which nobody can forge [L7]', async () => {
    const { sellers, buyers } = cluster.report
    const proxy = '127.0.1.1'
    const [thief, other] = ['203.0.113.9', '198.51.100.7']
    const behind = (path: string, body: object, forwardedFor: string, from = proxy) =>
      post(at(buyers, 0), path, body, from, { forwardedFor })

    const username = uniqueName('b')
    await newBuyer(username)
    const login = (forwardedFor: string, secret = password, from = proxy) =>
      behind('/v1/sessions', { username, password: secret }, forwardedFor, from)
    for (let n = 0; n < failedLoginsMax; n += 1) await login(thief, 'a wrong password')
    expect(await login(thief)).toMatchObject({ status: 429 })
    expect(await login(`${other}, ${thief}`), 'forged').toMatchObject({ status: 429 })
    expect(await login(`${thief}, 127.0.1.2`), 'two proxies').toMatchObject({ status: 429 })
    expect(await login(other)).toMatchObject({ status: 201 })
    expect(await login(thief, password, '127.0.0.10'), 'no proxy').toMatchObject({ status: 201 })

    const create = (forwardedFor: string) =>
      behind('/v1/accounts', { username: uniqueName('u'), password }, forwardedFor)
    for (let n = 0; n < accountsMax; n += 1) await create('203.0.113.10')
    expect(await create('203.0.113.10')).toMatchObject({ status: 429 })
    expect(await create('203.0.113.11')).toMatchObject({ status: 201 })

    const call = (forwardedFor: string) =>
      post(at(sellers, 0), '/v1/sessions', {}, proxy, { forwardedFor })
    const flood = await Promise.all(Array.from({ length: 200 }, () => call('203.0.113.12')))
    expect(flood.some(({ status }) => status === 429)).toBe(true)
    expect(await call('203.0.113.13')).toMatchObject({ status: 400 })
  })
})
