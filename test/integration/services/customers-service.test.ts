/**
 * A customers group of one replica: real PostgreSQL, gRPC and UDP, and the servers' own client.
 */
import { createHash, randomUUID } from 'node:crypto'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { ErrorCode } from '../../../common/errors.ts'
import { memberId } from '../../../common/member.ts'
import {
  type AdvancePurchaseRequest,
  type CartReply__Output,
  createCustomersClient,
  type CustomersClient,
  customersDefinition,
  type Role,
} from '../../../db-customers/api.ts'
import { customersReplicaConfig } from '../../../db-customers/config.ts'
import { customersReplica } from '../../../db-customers/replica.ts'
import { usd } from '../../../operations/demo/people.ts'
import { loadConfig } from '../../../platform/config.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { RpcClient } from '../../../platform/rpc/client.ts'
import { listServices } from '../../../platform/rpc/testing/reflect.ts'
import { errorOf } from '../../../platform/testing/errors.ts'
import { backupDefinition } from '../../../replication/backup/service.ts'
import { type Replica, startReplica } from '../../../replication/replica/start.ts'
import { freePort } from '../../../platform/testing/ports.ts'
import { until } from '../../../platform/until.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { secret, withDeadline } from '../replicas/replica-fixture.ts'
import { officeCalls } from './customers-office.ts'

const logger = createLogger({ name: 'customers-test', level: 'error' })

const dataDir = folderForAll()
let port: number
let replica: Replica
let client: CustomersClient
const fatal: unknown[] = []

async function start(): Promise<void> {
  const customerDbs = `0-127.0.0.1:${port}`
  const config = loadConfig(customersReplicaConfig, {
    CLUSTER_SECRET: secret,
    DATA_DIR: dataDir,
    CUSTOMER_DBS: customerDbs,
  })
  const self = { id: memberId(0), host: '127.0.0.1', port }
  const onFatal = (error: unknown) => void fatal.push(error)
  // A fast clock, so that sessions expire within a test.
  replica = await startReplica(customersReplica(config, self), {
    logger,
    onFatal,
    clockIntervalMs: 200,
  })
  await replica.serving
  client = createCustomersClient({ members: config.customerDbs, secret, logger })
}

async function stop(): Promise<void> {
  client.close()
  await replica.stop()
}

beforeAll(async () => {
  port = await freePort()
  await start()
})

afterAll(async () => {
  await stop()
  expect(fatal).toEqual([])
})

const write = (requestId: string = randomUUID(), fingerprint = '') => ({
  context: { requestId, fingerprint, keepForADay: false },
})
const read = { context: { local: false } }
const hashOf = (token: string) => createHash('sha256').update(token).digest()

async function codeOf(call: Promise<unknown>): Promise<ErrorCode> {
  return (await errorOf(call)).code
}

function newAccount(username: string, role: Role = 'BUYER', more: object = {}) {
  const name = { username, usernameKey: username.toLowerCase(), name: `Name of ${username}` }
  const limits = { address: '', limit: 0, windowSeconds: 0 }
  return { ...write(), role, ...name, passwordHash: '$argon2id$x', ...limits, ...more }
}

function createAccount(...given: Parameters<typeof newAccount>) {
  return client.createAccount(newAccount(...given), withDeadline())
}

async function login(accountId: number, idleTimeoutSeconds = 300, role: Role = 'BUYER') {
  const tokenHash = hashOf(randomUUID())
  const request = { ...write(), role, accountId, tokenHash, idleTimeoutSeconds }
  return { tokenHash, session: await client.createSession(request, withDeadline()) }
}

/** A session of a new buyer. */
async function shopper(): Promise<{ buyerId: number; tokenHash: Buffer }> {
  const { account } = await createAccount(`b${randomUUID().slice(0, 8)}`)
  const buyerId = account?.id ?? 0
  return { buyerId, tokenHash: (await login(buyerId)).tokenHash }
}

function addToCart(tokenHash: Buffer, itemId: string, quantity = 1, more: object = {}) {
  const line = { itemId, quantity, price: usd(100), available: 10 }
  return client.addToCart({ ...write(), tokenHash, ...line, ...more }, withDeadline())
}

function openPurchase(tokenHash: Buffer, purchaseId: string, claimSeconds = 20) {
  const claim = { claimedBy: 'buyer-1', claimSeconds }
  const request = { ...write(), tokenHash, purchaseId, cardLast4: '4242', ...claim }
  return client.openPurchase(request, withDeadline())
}

function advance(purchaseId: string, to: AdvancePurchaseRequest['to'], more: object = {}) {
  const request = { ...write(), purchaseId, claim: 1, to, claimSeconds: 20, ...more }
  return client.advancePurchase(request as AdvancePurchaseRequest, withDeadline())
}

const shown = ({ lines }: CartReply__Output) =>
  lines.map(({ itemId, quantity, price }) => `${itemId} x${quantity} @${price?.amount}`)

test('a pause for a backup delays calls, and ends none', async () => {
  // Unlike the client of the servers, this one does not repeat a call.
  const once = new RpcClient({ host: '127.0.0.1', port }, { group: 'customers', secret })
  const { deadline } = withDeadline()
  // Longer than the database may take to answer.
  const pause = { id: 'pause', forMs: 2_000 }
  await once.call(backupDefinition().TakeSnapshot, { pause }, deadline)
  const reply = await once.call(customersDefinition().CreateAccount, newAccount('Late'), deadline)
  expect(reply.account?.username).toBe('Late')
  once.close()
})

test('reflection lists the services', async () => {
  const listed = await listServices(port, { secret, group: 'customers' })
  expect(listed).toContain('agora.customers.v1.Customers')
})

describe('accounts', () => {
  test('are created, read, and refused a second time', async () => {
    const { account, replayed } = await createAccount('Ann', 'SELLER')
    expect(replayed).toBe(false)
    expect(account).toMatchObject({ role: 'SELLER', username: 'Ann', name: 'Name of Ann' })
    expect(Date.now() - (account?.createdAtMs ?? 0)).toBeLessThan(60_000)
    const id = account?.id ?? 0
    const found = await client.getAccount({ ...read, role: 'SELLER', id }, withDeadline())
    expect(found.account).toEqual(account)
    expect(await errorOf(createAccount('ANN', 'SELLER'))).toMatchObject({
      code: 'USERNAME_TAKEN',
      definite: true,
    })
    const unknown = client.getAccount({ ...read, role: 'SELLER', id: 999_999 }, withDeadline())
    expect(await codeOf(unknown)).toBe('ACCOUNT_NOT_FOUND')
  })

  test('with bad fields are refused, and each field is named', async () => {
    const error = await errorOf(createAccount('x'.repeat(33), 'ROLE_UNSPECIFIED'))
    expect(error).toMatchObject({ code: 'INVALID_ARGUMENT', definite: true })
    const paths = error.fields.map(({ path }) => path).sort()
    expect(paths).toEqual(['name', 'role', 'username'])
  })

  test('are limited per address', async () => {
    const limits = { address: '10.0.0.9', limit: 1, windowSeconds: 3600 }
    await createAccount('limited1', 'BUYER', limits)
    const error = await errorOf(createAccount('limited2', 'BUYER', limits))
    expect(error.code).toBe('RATE_LIMITED')
    expect(error.details.retryAfterMs).toBeGreaterThan(3_500_000)
  })

  test('have a limit that can be asked first; a repeated request is no new attempt', async () => {
    const limits = { address: '10.0.0.7', limit: 2, windowSeconds: 3600 }
    const ask = (requestId: string, usernameKey = 'free') => {
      const named = { role: 'BUYER' as const, usernameKey }
      return client.getCreationLimit(
        { ...read, ...named, address: '10.0.0.7', limit: 2, requestId },
        withDeadline(),
      )
    }
    const free = { attemptsLeft: 2, retryAfterMs: 0, taken: false, answered: false }
    expect(await ask('none')).toEqual(free)
    await createAccount('asked1', 'BUYER', { ...limits, ...write('asked-1') })
    expect((await ask('none')).attemptsLeft).toBe(1)
    await createAccount('asked2', 'BUYER', { ...limits, ...write('asked-2') })
    const third = createAccount('asked3', 'BUYER', { ...limits, ...write('asked-3') })
    expect(await codeOf(third)).toBe('RATE_LIMITED')
    for (const [requestId, usernameKey, taken, answered] of [
      ['asked-1', 'asked1', true, true],
      ['asked-3', 'asked3', false, false],
      ['asked-4', 'asked1', true, false],
    ] as const) {
      const found = await ask(requestId, usernameKey)
      expect(found).toMatchObject({ attemptsLeft: 0, taken, answered })
      expect(found.retryAfterMs).toBeGreaterThan(3_500_000)
    }
  })

  test('have credentials, and failed logins count towards a limit', async () => {
    await createAccount('cred')
    const login = { role: 'BUYER' as const, usernameKey: 'cred', address: '10.0.0.8' }
    const limits = { limit: 2, windowSeconds: 3600 }
    const ask = (usernameKey = 'cred') =>
      client.getCredentials({ ...read, ...login, ...limits, usernameKey }, withDeadline())
    expect(await ask()).toMatchObject({
      found: true,
      account: { username: 'cred' },
      passwordHash: '$argon2id$x',
      attemptsLeft: 2,
      retryAfterMs: 0,
    })
    expect(await ask('nobody')).toMatchObject({ found: false, account: null, passwordHash: '' })
    for (const left of [1, 0]) {
      await client.recordFailedLogin({ ...write(), ...login, windowSeconds: 3600 }, withDeadline())
      expect((await ask()).attemptsLeft).toBe(left)
    }
    expect((await ask()).retryAfterMs).toBeGreaterThan(3_500_000)
  })

  test('of two that change a password, the later one may repeat its request [K6]', async () => {
    const { account } = await createAccount('changed')
    const { tokenHash } = await login(account?.id ?? 0)
    const change = (checkedHash: string, requestId: string) =>
      client.changePassword(
        { ...write(requestId), role: 'BUYER', tokenHash, checkedHash, passwordHash: '$argon2id$y' },
        withDeadline(),
      )
    expect(await codeOf(change('$argon2id$other', 'late'))).toBe('WRONG_PASSWORD')
    const request = { role: 'BUYER' as const, usernameKey: 'changed', address: '', limit: 0 }
    const found = (requestId: string) =>
      client.getCredentials({ ...read, ...request, windowSeconds: 0, requestId }, withDeadline())
    expect((await found('late')).answered).toBe(false)
    await change('$argon2id$x', 'early')
    expect((await found('early')).answered).toBe(true)
  })
})

describe('sessions', () => {
  test('are valid for their role until they end', async () => {
    const { account } = await createAccount('sess')
    const { tokenHash, session } = await login(account?.id ?? 0)
    expect(session).toMatchObject({ account, needsTouch: false, idleTimeoutSeconds: 300 })
    const check = (role: Role) => client.checkSession({ ...read, role, tokenHash }, withDeadline())
    expect(await check('BUYER')).toMatchObject({ account, needsTouch: false })
    expect((await client.getCart({ ...read, tokenHash }, withDeadline())).needsTouch).toBe(false)
    expect(await codeOf(check('SELLER'))).toBe('UNAUTHENTICATED')
    await client.endSession({ ...write(), role: 'BUYER', tokenHash }, withDeadline())
    expect(await codeOf(check('BUYER'))).toBe('UNAUTHENTICATED')
    const end = client.endSession({ ...write(), role: 'BUYER', tokenHash }, withDeadline())
    expect(await codeOf(end)).toBe('UNAUTHENTICATED')
  })

  test('expire on group time; a touch then says so', async () => {
    const { account } = await createAccount('idle')
    const { tokenHash } = await login(account?.id ?? 0, 1)
    await addToCart(tokenHash, '1-1')
    const check = () => client.checkSession({ ...read, role: 'BUYER', tokenHash }, withDeadline())
    const cart = () => client.getCart({ ...read, tokenHash }, withDeadline())
    await until(async () => (await check()).needsTouch)
    expect((await cart()).needsTouch).toBe(true)
    const touch = () =>
      client.touchSession({ ...write(), role: 'BUYER', tokenHash }, withDeadline())
    const { lastActivityMs } = await check()
    expect((await touch()).lastActivityMs).toBeGreaterThan(lastActivityMs)

    // The timeout (1 s), a tenth of it for unrecorded activity, and a step of group time (5 s).
    const expiresAtMs = (await check()).lastActivityMs + 6_100
    await until(async () => (await groupTimeMs()) > expiresAtMs)
    expect(await codeOf(addToCart(tokenHash, '1-1'))).toBe('SESSION_EXPIRED')
    expect(await codeOf(touch())).toBe('SESSION_EXPIRED')
    expect(await codeOf(check())).toBe('UNAUTHENTICATED')
    expect(await codeOf(cart())).toBe('UNAUTHENTICATED')
  })

  test('are listed page by page, each once, also those that started at the same time', async () => {
    const { buyerId: accountId, tokenHash } = await shopper()
    for (let n = 0; n < 4; n += 1) await login(accountId)
    await shopper()
    const request = { ...read, role: 'BUYER', accountId, tokenHash, limit: 2 } as const
    const pages = [await client.listSessions(request, withDeadline())]
    for (let cursor = pages[0]?.nextCursor ?? ''; cursor !== '';) {
      const next = await client.listSessions({ ...request, cursor }, withDeadline())
      pages.push(next)
      cursor = next.nextCursor
    }
    expect(pages.map(({ sessions }) => sessions.length)).toEqual([2, 2, 1])
    const listed = pages.flatMap(({ sessions }) => sessions)
    expect(new Set(listed.map(({ id }) => id)).size).toBe(5)
    expect(listed.filter(({ current }) => current)).toHaveLength(1)
    const bad = client.listSessions({ ...request, cursor: '1-2' }, withDeadline())
    expect(await codeOf(bad)).toBe('INVALID_ARGUMENT')
  })
})

async function groupTimeMs(): Promise<number> {
  const { json } = await client.getStatus({}, withDeadline())
  return JSON.parse(json).groupTimeMs
}

describe('carts', () => {
  test('can be changed and saved; the next login begins with the saved cart', async () => {
    const { buyerId, tokenHash } = await shopper()
    await addToCart(tokenHash, '3-1', 2)
    await addToCart(tokenHash, '3-2', 1, { price: usd(50) })
    expect(shown(await addToCart(tokenHash, '3-1', 1))).toEqual(['3-1 x3 @100', '3-2 x1 @50'])
    const line = { ...write(), tokenHash, itemId: '3-1', quantity: 1 }
    expect(shown(await client.removeFromCart(line, withDeadline()))).toEqual([
      '3-1 x2 @100',
      '3-2 x1 @50',
    ])
    const prices = [{ itemId: '3-2', price: usd(60) }]
    await client.acceptCartPrices({ ...write(), tokenHash, prices }, withDeadline())
    expect((await client.saveCart({ ...write(), tokenHash }, withDeadline())).saved).toBe(true)
    await client.clearCart({ ...write(), tokenHash }, withDeadline())
    const cart = await client.getCart({ ...read, tokenHash }, withDeadline())
    expect(cart).toMatchObject({ lines: [], saved: false, lockedByPurchase: '' })

    const next = await login(buyerId)
    const { tokenHash: nextHash } = next
    const started = await client.getCart({ ...read, tokenHash: nextHash }, withDeadline())
    expect(shown(started)).toEqual(['3-1 x2 @100', '3-2 x1 @60'])
    expect(started.saved).toBe(true)
  })

  test('refuse impossible changes', async () => {
    const { tokenHash } = await shopper()
    const tooMany = await errorOf(addToCart(tokenHash, '3-1', 11))
    expect(tooMany).toMatchObject({ code: 'OUT_OF_STOCK', details: { available: 10, inCart: 0 } })
    const absent = { ...write(), tokenHash, itemId: '3-1', quantity: 0 }
    expect(await codeOf(client.removeFromCart(absent, withDeadline()))).toBe('NOT_IN_CART')
    expect(await codeOf(addToCart(hashOf('nobody'), '3-1'))).toBe('UNAUTHENTICATED')
    const bad = await errorOf(addToCart(tokenHash, 'x', 0, { price: null }))
    expect(bad.fields.map(({ path }) => path).sort()).toEqual(['itemId', 'price', 'quantity'])
  })
})

describe('purchases', () => {
  const reserved = (itemId: string, amount: number) => ({
    lines: [{ itemId, sellerId: 5, price: usd(amount), name: 'A lamp' }],
  })

  test('go through their steps while the cart is locked, and end in the history', async () => {
    const { buyerId, tokenHash } = await shopper()
    const id = randomUUID()
    expect(await codeOf(openPurchase(tokenHash, id))).toBe('CART_EMPTY')
    await addToCart(tokenHash, '4-1', 2)
    const opened = await openPurchase(tokenHash, id)
    expect(opened.purchase).toMatchObject({ state: 'PENDING', claim: 1, total: usd(200) })
    const locked = await errorOf(addToCart(tokenHash, '4-2'))
    expect(locked).toMatchObject({ code: 'PURCHASE_IN_PROGRESS', details: { purchaseId: id } })
    expect(await codeOf(openPurchase(tokenHash, randomUUID()))).toBe('PURCHASE_IN_PROGRESS')
    expect(await codeOf(advance(id, 'PAID', { authorizationId: 'a' }))).toBe('ILLEGAL_TRANSITION')
    expect(await codeOf(advance(id, 'RESERVED', reserved('4-1', 101)))).toBe('PRICE_CHANGED')

    await advance(id, 'RESERVED', reserved('4-1', 90))
    await advance(id, 'PAID', { authorizationId: 'auth-7' })
    const { purchase } = await advance(id, 'COMPLETED')
    expect(purchase).toMatchObject({
      state: 'COMPLETED',
      buyerId,
      total: usd(180),
      authorizationId: 'auth-7',
      cardLast4: '4242',
      lines: [{ itemId: '4-1', sellerId: 5, quantity: 2, price: usd(90), name: 'A lamp' }],
    })
    expect(purchase?.transitions.map(({ state }) => state)).toEqual([
      'PENDING',
      'RESERVED',
      'PAID',
      'COMPLETED',
    ])
    const account = await client.getAccount({ ...read, role: 'BUYER', id: buyerId }, withDeadline())
    expect(account.account?.itemsPurchased).toBe(2)
    expect(shown(await client.getCart({ ...read, tokenHash }, withDeadline()))).toEqual([])
    const get = (buyer: number) =>
      client.getPurchase({ ...read, purchaseId: id, buyerId: buyer }, withDeadline())
    expect((await get(buyerId)).purchase).toEqual(purchase)
    expect((await get(0)).purchase).toEqual(purchase)
    expect(await codeOf(get(buyerId + 1))).toBe('PURCHASE_NOT_FOUND')
  })

  test('that nobody drives are listed, and can be claimed once', async () => {
    const { tokenHash } = await shopper()
    const id = randomUUID()
    await addToCart(tokenHash, '4-1')
    await openPurchase(tokenHash, id, 1)
    const stalled = async () => {
      const { purchases } = await client.listStalledPurchases(
        { ...read, idleMs: 500, limit: 10 },
        withDeadline(),
      )
      return purchases.map((purchase) => purchase.id)
    }
    const claim = (expected: number) =>
      client.claimPurchase(
        { ...write(), purchaseId: id, expected, claimedBy: 'buyer-2', claimSeconds: 60 },
        withDeadline(),
      )
    const request = { ...read, ids: [id, randomUUID()] }
    expect(await client.listOpenedPurchases(request, withDeadline())).toMatchObject({ ids: [id] })
    expect(await codeOf(claim(1))).toBe('STALE_CLAIM')
    await until(async () => (await stalled()).includes(id))
    expect((await claim(1)).purchase).toMatchObject({ claim: 2, claimedBy: 'buyer-2' })
    expect(await stalled()).not.toContain(id)
    const failure = { failureCode: 'PURCHASE_ABANDONED', failureMessage: 'Nobody drove it' }
    expect(await errorOf(advance(id, 'FAILED', failure))).toMatchObject({
      code: 'STALE_CLAIM',
      details: { claim: 2 },
    })
    const { purchase } = await advance(id, 'FAILED', { ...failure, claim: 2 })
    expect(purchase).toMatchObject({ state: 'FAILED', failureCode: 'PURCHASE_ABANDONED' })
    expect((await openPurchase(tokenHash, randomUUID())).purchase?.state).toBe('PENDING')
  })

  test('are listed newest first, page by page', async () => {
    const { buyerId, tokenHash } = await shopper()
    const ids = [randomUUID(), randomUUID(), randomUUID()]
    await addToCart(tokenHash, '4-1')
    for (const id of ids) {
      await openPurchase(tokenHash, id)
      await advance(id, 'FAILED', { failureCode: 'OUT_OF_STOCK' })
    }
    const page = (cursor: string) =>
      client.listPurchases({ ...read, buyerId, cursor, limit: 2 }, withDeadline())
    const first = await page('')
    expect(first.purchases.map(({ id }) => id)).toEqual([ids[2], ids[1]])
    const second = await page(first.nextCursor)
    expect(second.purchases.map(({ id }) => id)).toEqual([ids[0]])
    expect(second.nextCursor).toBe('')
    expect(await codeOf(page('zero'))).toBe('INVALID_ARGUMENT')
  })

  test('of 100 lines with the longest names fit into messages, also together', async () => {
    const { buyerId, tokenHash } = await shopper()
    const itemIds = Array.from({ length: 100 }, (_, index) => `5-${index + 1}`)
    for (const itemId of itemIds) await addToCart(tokenHash, itemId)
    const name = '👟'.repeat(200)
    const lines = itemIds.map((itemId) => ({ itemId, sellerId: 5, price: usd(100), name }))
    const ids = Array.from({ length: 7 }, () => randomUUID())
    for (const id of ids) {
      await openPurchase(tokenHash, id)
      await advance(id, 'RESERVED', { lines })
      await advance(id, 'RELEASING', { failureCode: 'PAYMENT_DECLINED' })
      await advance(id, 'FAILED')
    }
    const listed: string[] = []
    for (let cursor = '', isFirst = true; isFirst || cursor !== ''; isFirst = false) {
      const page = await client.listPurchases(
        { ...read, buyerId, cursor, limit: 100 },
        withDeadline(),
      )
      // Each costs a replica as much as a few carts, so nobody can stop the group with them.
      expect(page.purchases.length).toBeLessThanOrEqual(3)
      expect(page.purchases.every((one) => one.lines[99]?.name === name)).toBe(true)
      listed.push(...page.purchases.map(({ id }) => id))
      cursor = page.nextCursor
    }
    expect(listed).toEqual(ids.toReversed())
  })
})

describe('a repeated request', () => {
  const once = (requestId: string, fingerprint: string, username: string) =>
    createAccount(username, 'BUYER', write(requestId, fingerprint))

  test('gets the first answer or refusal again, marked as a replay', async () => {
    const requestId = randomUUID()
    const first = await once(requestId, 'f', 'twice')
    const again = await once(requestId, 'f', 'twice')
    expect(again).toEqual({ ...first, replayed: true })
    const refusedId = randomUUID()
    await errorOf(once(refusedId, 'f', 'twice'))
    const refused = await errorOf(once(refusedId, 'f', 'twice'))
    expect(refused).toMatchObject({ code: 'USERNAME_TAKEN', details: { replayed: true } })
  })

  test('that arrives several times at once has one effect and one answer', async () => {
    const requestId = randomUUID()
    const answers = await Promise.all([1, 2, 3].map(() => once(requestId, 'f', 'thrice')))
    expect(new Set(answers.map(({ account }) => account?.id)).size).toBe(1)
    expect(answers.filter(({ replayed }) => !replayed)).toHaveLength(1)
  })

  test('with another fingerprint is refused', async () => {
    const requestId = randomUUID()
    await once(requestId, 'one', 'mismatch')
    expect(await codeOf(once(requestId, 'other', 'mismatch2'))).toBe('IDEMPOTENCY_MISMATCH')
  })

  test('that an older server has sent under another id has no second effect', async () => {
    const { tokenHash } = await shopper()
    const [former, requestId] = [randomUUID(), randomUUID()]
    const add = (context: object) =>
      addToCart(tokenHash, '1-1', 1, { context: { ...write(former).context, ...context } })
    const first = await add({})
    const again = await add({ requestId, formerRequestId: former })
    expect(again).toEqual({ ...first, replayed: true })
    expect(shown(await client.getCart({ ...read, tokenHash }, withDeadline()))).toEqual([
      '1-1 x1 @100',
    ])
    const another = await add({ requestId: randomUUID(), formerRequestId: randomUUID() })
    expect(shown(another)).toEqual(['1-1 x2 @100'])
  })

  test('without an id is refused', async () => {
    const error = await errorOf(once('', 'f', 'noid'))
    expect(error.fields.map(({ path }) => path)).toEqual(['context.requestId'])
  })
})

describe('for the office and for mail', () => officeCalls(() => client))

describe('a replica', () => {
  test('reports its status and its metrics', async () => {
    const { json, metrics } = await client.getStatus({ metrics: true }, withDeadline())
    expect(JSON.parse(json)).toMatchObject({ protocol: 'sequencer', self: 0, writable: true })
    expect(metrics).toMatch(/agora_replica_request_seconds_count\{.*kind="submit",code="OK"/)
    expect(metrics).toMatch(/agora_replica_udp_datagrams_refused_total\{.*reason="replayed"/)
    expect((await client.getStatus({}, withDeadline())).metrics).toBe('')
  })

  test('refuses callers with another secret', async () => {
    const options = { group: 'customers', secret: 'another secret, wrong' }
    const stranger = new RpcClient({ host: '127.0.0.1', port }, options)
    const call = stranger.call(customersDefinition().GetStatus, {}, withDeadline().deadline)
    expect(await errorOf(call)).toMatchObject({
      code: 'UNAVAILABLE',
      message: expect.stringContaining('another CLUSTER_SECRET'),
    })
    stranger.close()
  })

  test('whose port is taken does not start, and names the port', async () => {
    const config = loadConfig(customersReplicaConfig, {
      CLUSTER_SECRET: secret,
      DATA_DIR: join(dataDir, 'second'),
      CUSTOMER_DBS: `0-127.0.0.1:${port}`,
    })
    const self = { id: memberId(0), host: '127.0.0.1', port }
    const second = startReplica(customersReplica(config, self), { logger, onFatal: () => {} })
    await expect(second).rejects.toThrow(new RegExp(`127\\.0\\.0\\.1:(${port}|${port + 1})`))
  })

  test('still has all state after a restart, also sessions and answers', async () => {
    const { buyerId, tokenHash } = await shopper()
    await addToCart(tokenHash, '5-1', 3)
    const id = randomUUID()
    await openPurchase(tokenHash, id)
    const requestId = randomUUID()
    const before = await createAccount('restart', 'SELLER', write(requestId, 'f'))

    await stop()
    await start()

    const check = { ...read, role: 'BUYER' as const, tokenHash }
    expect((await client.checkSession(check, withDeadline())).account?.id).toBe(buyerId)
    const cart = await client.getCart({ ...read, tokenHash }, withDeadline())
    expect(cart).toMatchObject({ lockedByPurchase: id, lines: [{ itemId: '5-1', quantity: 3 }] })
    const again = await createAccount('restart', 'SELLER', write(requestId, 'f'))
    expect(again).toEqual({ ...before, replayed: true })
    const next = await createAccount('restart2', 'SELLER')
    expect(next.account?.id).toBe((before.account?.id ?? 0) + 1)
    const { purchase } = await advance(id, 'FAILED', { failureCode: 'PURCHASE_ABANDONED' })
    expect(purchase?.state).toBe('FAILED')
  })
})
