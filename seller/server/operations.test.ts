import { afterEach, describe, expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { addAccountOperations } from '../../roles/server/accounts/operations.ts'
import * as bodies from '../../roles/api/bodies.ts'
import { createPasswords } from '../../roles/server/accounts/passwords.ts'
import { createSessions } from '../../roles/server/sessions.ts'
import {
  account,
  type FakeGroups,
  fakeGroups,
  goneGroups,
  goodSession,
  item,
} from '../../roles/testing/fake-groups.ts'
import { badFields, type Served, sendExamples, serve } from '../../roles/testing/serve.ts'
import { accountBody } from '../../roles/server/wire.ts'
import { addSellerOperations } from './operations.ts'

const config = {
  clusterSecret: 'a secret of the tests',
  currency: 'USD',
  categoryNames: {},
  itemLimits: { itemNameMax: 32, keywordsMax: 5, keywordLengthMax: 8 },
  itemsMax: 100_000,
  picturesMaxBytes: 0,
  sessionIdleSeconds: 300,
  sessionsMax: 100,
  rateLimits: {
    accountsPerWindow: 10,
    failedLoginsPerWindow: 3,
    failedPurchasesPerWindow: 3,
    keysPerDay: 0,
    windowSeconds: 60,
    perAddressPerSecond: 0,
  },
  requestsMax: 2_000,
}
const passwords = await createPasswords({ memoryKib: 64, iterations: 1 })
let served: Served | undefined

async function sellerServer(groups: FakeGroups, settings = config): Promise<Served> {
  const sessions = createSessions(groups.customers, 'SELLER')
  served = await serve('seller', config, (api) => {
    const { customers } = groups
    const accounts = { role: 'SELLER', customers, sessions, passwords, config } as const
    addAccountOperations(api, { ...accounts, body: accountBody, schema: bodies.account })
    addSellerOperations(api, { groups, sessions, config: settings })
  })
  return served
}

afterEach(async () => {
  await served?.close()
  served = undefined
})

const good = {
  name: 'Red shoe',
  category: 3,
  keywords: ['red', 'shoe'],
  condition: 'new',
  price: { amount: 1999, currency: 'USD' },
  quantity: 5,
}
const created = { createItem: async () => ({ item: item(), replayed: false }) }

describe('creating an item', () => {
  it.each<[string, object, string[]]>([
    ['a 33-character name', { name: 'x'.repeat(33) }, ['name']],
    ['a blank name', { name: '   ' }, ['name']],
    ['a control character', { name: 'a\u0000b' }, ['name']],
    ['a name that turns text round', { name: 'Shoe \u202e00.1' }, ['name']],
    ['a keyword that nobody sees', { keywords: ['red', '\u3164'] }, ['keywords.1']],
    ['6 keywords', { keywords: ['a', 'b', 'c', 'd', 'e', 'f'] }, ['keywords']],
    ['a 9-character keyword', { keywords: ['ok', 'ninechars'] }, ['keywords.1']],
    ['price 0', { price: { amount: 0, currency: 'USD' } }, ['price.amount']],
    ['a negative price', { price: { amount: -1, currency: 'USD' } }, ['price.amount']],
    ['a fraction', { price: { amount: 1.5, currency: 'USD' } }, ['price.amount']],
    ['a price above 10^12', { price: { amount: 1e12 + 1, currency: 'USD' } }, ['price.amount']],
    ['another currency', { price: { amount: 1, currency: 'EUR' } }, ['price.currency']],
    ['a price that is a number', { price: 1999 }, ['price']],
    ['condition "Weird"', { condition: 'Weird' }, ['condition']],
    ['quantity −1', { quantity: -1 }, ['quantity']],
    ['quantity above 10^6', { quantity: 1_000_001 }, ['quantity']],
    ['a quantity in a text', { quantity: '5' }, ['quantity']],
    ['category 100', { category: 100 }, ['category']],
    ['category −1', { category: -1 }, ['category']],
    ['category 1.5', { category: 1.5 }, ['category']],
    ['an unknown field', { colour: 'red' }, ['colour']],
    ['an unknown field of the price', { price: { ...good.price, vat: 1 } }, ['price.vat']],
    ['all at once', { name: '', quantity: -1, condition: 'x' }, ['name', 'condition', 'quantity']],
  ])('refuses %s and names the field', async (_, change, paths) => {
    const { http } = await sellerServer(fakeGroups(goodSession(), created))
    const answer = await http.post('/v1/items', { ...good, ...change })
    expect(answer.status).toBe(400)
    expect(answer.headers['content-type']).toContain('application/problem+json')
    expect(answer.data.code).toBe('INVALID_ARGUMENT')
    expect(badFields(answer.data)).toEqual(paths)
  })

  it('names every missing field', async () => {
    const { http } = await sellerServer(fakeGroups(goodSession(), created))
    const answer = await http.post('/v1/items', {})
    expect(badFields(answer.data).sort()).toEqual(Object.keys(good).sort())
  })

  it('normalises text before it counts code points', async () => {
    const groups = fakeGroups(goodSession(), created)
    const { http } = await sellerServer(groups)
    const name = ` ${'e\u0301'.repeat(32)} `
    const answer = await http.post('/v1/items', { ...good, name, keywords: ['👟'.repeat(8)] })
    expect(answer.status).toBe(201)
    expect(groups.requestsOf('createItem')[0]).toMatchObject({ name: 'é'.repeat(32), sellerId: 7 })
  })

  it('accepts names of up to ITEM_NAME_MAX characters, and documents the limit', async () => {
    const groups = fakeGroups(goodSession(), created)
    const { http } = await sellerServer(groups, {
      ...config,
      itemLimits: { ...config.itemLimits, itemNameMax: 200 },
    })
    const longest = '👟'.repeat(200)
    expect((await http.post('/v1/items', { ...good, name: longest })).status).toBe(201)
    expect(groups.requestsOf('createItem')[0]).toMatchObject({ name: longest })
    const refused = await http.post('/v1/items', { ...good, name: `${longest}x` })
    expect(refused.data.errors).toEqual([{ path: 'name', message: 'must be 1 to 200 characters' }])
    const { data } = await http.get('/openapi.json')
    expect(JSON.stringify(data.paths['/v1/items'].post.requestBody)).toContain('"maxLength":200')
  })

  it('makes blanks of all kinds one space', async () => {
    const groups = fakeGroups(goodSession(), created)
    const { http } = await sellerServer(groups)
    await http.post('/v1/items', { ...good, name: '\u3000Red\u00a0shoe\t 42 ' })
    expect(groups.requestsOf('createItem')[0]).toMatchObject({ name: 'Red shoe 42' })
  })

  it('returns Location and ETag', async () => {
    const { http } = await sellerServer(fakeGroups(goodSession(), created))
    const answer = await http.post('/v1/items', good)
    expect(answer.status).toBe(201)
    expect(answer.headers).toMatchObject({ location: '/v1/items/3-1', etag: '"1"' })
    expect(answer.data).toMatchObject({ id: '3-1', sellerId: 7, feedback: { up: 0, down: 0 } })
  })

  it('refuses invalid JSON and large bodies', async () => {
    const { http } = await sellerServer(fakeGroups(goodSession(), created))
    const headers = { 'content-type': 'application/json' }
    const malformed = await http.post('/v1/items', '{"name":', { headers })
    expect([malformed.status, malformed.data.code]).toEqual([400, 'MALFORMED_BODY'])
    const large = await http.post('/v1/items', { ...good, name: 'x'.repeat(128 * 1_024) })
    expect([large.status, large.data.code]).toEqual([413, 'BODY_TOO_LARGE'])
  })

  it('sends a repeat with the same request id, and marks the response', async () => {
    const replayed = { createItem: async () => ({ item: item(), replayed: true }) }
    const groups = fakeGroups(goodSession(), replayed)
    const { http } = await sellerServer(groups)
    const headers = { 'idempotency-key': 'once' }
    const answer = await http.post('/v1/items', good, { headers })
    await http.post('/v1/items', { ...good, quantity: 6 }, { headers })
    await http.post('/v1/items', good)
    expect(answer.headers['idempotent-replayed']).toBe('true')
    const contexts = groups.requestsOf('createItem').map(({ context }) => context as never)
    const [first, second, third] = contexts as { requestId: string; fingerprint: string }[]
    expect(second?.requestId).toBe(first?.requestId)
    expect(second?.fingerprint).not.toBe(first?.fingerprint)
    expect(third?.requestId).not.toBe(first?.requestId)
    expect(contexts[0]).toMatchObject({ keepForADay: true })
    expect(contexts[2]).toMatchObject({ keepForADay: false, fingerprint: '' })
  })
})

describe('editing an item', () => {
  const edits = {
    getItems: async () => ({ items: [item({ version: 1 })], nextCursor: '', counts: [] }),
    changePrice: async () => ({ item: item({ version: 2 }), replayed: false }),
    changeUnits: async () => ({ item: item({ version: 2 }), replayed: false }),
  }
  const price = { amount: 5, currency: 'USD' }

  it.each([
    ['"3"', 3],
    ['W/"3"', 3],
    ['"3-gzip"', 3],
    ['"3;br"', 3],
    ['"3", W/"3", "3--gzip"', 3],
    ['"x", "3"', 3],
    ['"7", "1", "2"', 1],
    ['"7", "8"', 7],
    ['*', 0],
    [undefined, 0],
  ])('passes on If-Match %s', async (ifMatch, ifVersion) => {
    const groups = fakeGroups(goodSession(), edits)
    const { http } = await sellerServer(groups)
    const headers = ifMatch === undefined ? {} : { 'if-match': ifMatch }
    const answer = await http.patch('/v1/items/3-1', { price }, { headers })
    expect([answer.status, answer.headers.etag]).toEqual([200, '"2"'])
    expect(groups.requestsOf('changePrice')[0]).toMatchObject({ ifVersion, price, itemId: '3-1' })
  })

  it.each([
    ['"4"', 200],
    ['*', 200],
    ['"3"', 422],
  ])('repeats what was stored without If-Match only for its version: %s', async (tag, status) => {
    let stored: unknown
    const groups = fakeGroups(goodSession(), {
      async changeUnits({ context }) {
        const replayed = stored !== undefined
        stored ??= context?.fingerprint
        if (stored !== context?.fingerprint) throw new AppError('IDEMPOTENCY_MISMATCH')
        return { item: item({ version: 5 }), replayed }
      },
    })
    const { http } = await sellerServer(groups)
    const post = (headers: object) =>
      http.post(
        '/v1/items/3-1/units',
        { change: 1 },
        { headers: { 'idempotency-key': 'k', ...headers } },
      )
    expect((await post({})).status).toBe(200)
    expect((await post({ 'if-match': tag })).status).toBe(status)
  })

  it.each(['"x"', '"x3"', '"0"', '3, 4'])('refuses If-Match %s', async (ifMatch) => {
    const groups = fakeGroups(goodSession(), edits)
    const { http } = await sellerServer(groups)
    const headers = { 'if-match': ifMatch }
    const answer = await http.post('/v1/items/3-1/units', { change: 1 }, { headers })
    expect(answer.status).toBe(412)
    expect(groups.requestsOf('changeUnits')).toEqual([])
  })

  it.each([[{ change: 0 }], [{ change: 1.5 }], [{ change: 1_000_001 }], [{}]])(
    'refuses %j',
    async (body) => {
      const { http } = await sellerServer(fakeGroups(goodSession(), edits))
      const answer = await http.post('/v1/items/3-1/units', body)
      expect([answer.status, badFields(answer.data)]).toEqual([400, ['change']])
    },
  )
})

describe('lists', () => {
  const query = {
    listSellerItems: async () => ({ items: [item()], nextCursor: 'c/2+', counts: [] }),
  }

  it('link to the next page with the same filters', async () => {
    const groups = fakeGroups(goodSession(), query)
    const { http } = await sellerServer(groups)
    const first = await http.get('/v1/items?limit=1&availability=onSale')
    expect(first.data.items).toHaveLength(1)
    const second = await http.get(first.data.next)
    expect(second.status).toBe(200)
    const availability = 'ON_SALE'
    expect(groups.requestsOf('listSellerItems')).toMatchObject([
      { cursor: '', limit: 1, availability, sellerId: 7 },
      { cursor: 'c/2+', limit: 1, availability, sellerId: 7 },
    ])
  })

  it.each(['limit=0', 'limit=101', 'limit=x', 'limit=1&limit=2', 'colour=red', 'availability=x'])(
    'refuses ?%s',
    async (text) => {
      const { http } = await sellerServer(fakeGroups(goodSession(), query))
      const answer = await http.get(`/v1/items?${text}`)
      expect([answer.status, badFields(answer.data)]).toEqual([400, [text.split('=')[0]]])
    },
  )
})

describe('accounts and sessions', () => {
  const request = { username: 'ada', password: 'correct horse' }
  const credentials = async (password = request.password) => ({
    found: true,
    account: account(),
    passwordHash: await passwords.hash(password, ''),
    attemptsLeft: 3,
    retryAfterMs: 0,
    answered: false,
  })
  const nobody = {
    found: false,
    account: null,
    passwordHash: '',
    attemptsLeft: 3,
    retryAfterMs: 0,
    answered: false,
  }

  const roomForAccounts = {
    getCreationLimit: async () => ({
      attemptsLeft: 10,
      retryAfterMs: 0,
      taken: false,
      answered: false,
    }),
  }

  it('sends the group a hash, never the password', async () => {
    const groups = fakeGroups({
      ...roomForAccounts,
      createAccount: async () => ({ account: account(), replayed: false }),
    })
    const { http } = await sellerServer(groups)
    const answer = await http.post('/v1/accounts', { ...request, username: ' Ａda ' })
    expect([answer.status, answer.data]).toMatchObject([201, { id: 7, username: 'ada' }])
    expect(groups.requestsOf('createAccount')[0]).toMatchObject({
      role: 'SELLER',
      username: 'Ａda',
      usernameKey: 'ada',
      name: 'Ａda',
      limit: 10,
      windowSeconds: 60,
    })
    expect(answer.headers).toMatchObject({
      'ratelimit-policy': '"accounts";q=10;w=60',
      ratelimit: '"accounts";r=9;t=60',
    })
    expect(JSON.stringify(groups.calls)).toContain('$argon2id$')
    expect(JSON.stringify(groups.calls)).not.toContain(request.password)
  })

  it.each<[string, object, string[]]>([
    ['a 33-character username', { username: 'x'.repeat(33) }, ['username']],
    ['a short password', { password: 'seven77' }, ['password']],
    ['a long password', { password: 'x'.repeat(129) }, ['password']],
    ['a 33-character name', { name: 'x'.repeat(33) }, ['name']],
    ['no password', { password: undefined }, ['password']],
  ])('refuses %s', async (_, change, paths) => {
    const { http } = await sellerServer(fakeGroups())
    const answer = await http.post('/v1/accounts', { ...request, ...change })
    expect([answer.status, badFields(answer.data)]).toEqual([400, paths])
    expect(JSON.stringify(answer.data)).not.toContain(request.password)
  })

  it('sends the group only the hash of a session token', async () => {
    const groups = fakeGroups({
      getCredentials: () => credentials(),
      createSession: async () => ({
        account: account(),
        needsTouch: false,
        idleTimeoutSeconds: 300,
        lastActivityMs: 1,
        replayed: false,
      }),
    })
    const { http } = await sellerServer(groups)
    const answer = await http.post('/v1/sessions', request)
    expect(answer.status).toBe(201)
    expect(answer.data).toMatchObject({ account: { id: 7 }, idleTimeoutSeconds: 300 })
    expect(answer.data.token).toMatch(/^[\w-]{43}$/)
    expect(answer.headers['ratelimit-policy']).toContain('q=3;w=60')
    expect(JSON.stringify(groups.calls)).not.toContain(answer.data.token)
  })

  it.each([
    ['a wrong password', () => credentials('another one')],
    ['an unknown username', async () => nobody],
  ])('counts %s, and gives the same answer for both', async (_, getCredentials) => {
    const groups = fakeGroups({
      getCredentials,
      recordFailedLogin: async () => ({ replayed: false }),
    })
    const { http } = await sellerServer(groups)
    const answer = await http.post('/v1/sessions', request)
    expect([answer.status, answer.data.code]).toEqual([401, 'BAD_CREDENTIALS'])
    expect(groups.requestsOf('recordFailedLogin')).toMatchObject([
      { usernameKey: 'ada', address: '127.0.0.1', windowSeconds: 60 },
    ])
  })

  it('checks the limit for new accounts before hashing, except for a repeat', async () => {
    const noRoom = { attemptsLeft: 0, retryAfterMs: 4_200 }
    const createAccount = async () => ({ account: account(), replayed: true })
    const post = async (answered: boolean) => {
      const getCreationLimit = async () => ({ ...noRoom, taken: answered, answered })
      const groups = fakeGroups({ getCreationLimit, createAccount })
      const { http, close } = await sellerServer(groups)
      const answer = await http.post('/v1/accounts', request)
      await close()
      return { answer, writes: groups.requestsOf('createAccount').length }
    }
    const first = await post(false)
    expect([first.answer.status, first.writes]).toEqual([429, 0])
    expect(first.answer.headers).toMatchObject({
      'retry-after': '5',
      ratelimit: '"accounts";r=0;t=5',
    })
    const repeat = await post(true)
    expect([repeat.answer.status, repeat.writes]).toEqual([201, 1])
  })

  it('limits failed logins even when they come at the same time', async () => {
    let failed = 0
    const groups = fakeGroups({
      getCredentials: async () =>
        failed < 3
          ? { ...nobody, attemptsLeft: 3 - failed }
          : { ...nobody, attemptsLeft: 0, retryAfterMs: 4_200 },
      recordFailedLogin: async () => {
        failed += 1
        return { replayed: false }
      },
    })
    const { http } = await sellerServer(groups)
    const guesses = Array.from({ length: 8 }, () => http.post('/v1/sessions', request))
    const statuses = (await Promise.all(guesses)).map(({ status }) => status).sort()
    expect(statuses).toEqual([401, 401, 401, 429, 429, 429, 429, 429])
  })

  it('checks the limit for failed logins before hashing', async () => {
    const limited = async () => ({ ...nobody, attemptsLeft: 0, retryAfterMs: 4_200 })
    const groups = fakeGroups({ getCredentials: limited })
    const { http } = await sellerServer(groups)
    const answer = await http.post('/v1/sessions', request)
    expect([answer.status, answer.headers['retry-after']]).toEqual([429, '5'])
    expect(answer.headers.ratelimit).toBe('"failed-logins";r=0;t=5')
  })

  it.each(['', 'Bearer', 'Bearer made-up', `Basic ${'A'.repeat(43)}`])(
    'refuses the header %j without asking the group',
    async (authorization) => {
      const groups = fakeGroups()
      const { http } = await sellerServer(groups)
      const answer = await http.get('/v1/me', { headers: { authorization } })
      expect([answer.status, groups.calls]).toEqual([401, []])
    },
  )

  it('refuses an unknown token with 401', async () => {
    const checkSession = () => Promise.reject(new AppError('UNAUTHENTICATED'))
    const { http } = await sellerServer(fakeGroups({ checkSession }))
    const answer = await http.get('/v1/me')
    expect([answer.status, answer.headers['www-authenticate']]).toEqual([401, 'Bearer'])
  })

  it('refuses a session that turns out to be expired when its activity is recorded', async () => {
    const session = await goodSession().checkSession({}, { deadline: { atUnixMs: 0 } })
    const groups = fakeGroups({
      checkSession: async () => ({ ...session, needsTouch: true }),
      touchSession: () => Promise.reject(new AppError('SESSION_EXPIRED')),
    })
    const { http } = await sellerServer(groups)
    const answer = await http.get('/v1/me')
    expect([answer.status, answer.data.code]).toEqual([401, 'SESSION_EXPIRED'])
  })
})

describe('the documentation', () => {
  it('lists every path', async () => {
    const { http } = await sellerServer(fakeGroups())
    const { data } = await http.get('/openapi.json')
    expect(Object.keys(data.paths).sort()).toEqual([
      '/v1/accounts',
      '/v1/catalogue',
      '/v1/categories',
      '/v1/item-limits',
      '/v1/items',
      '/v1/items/batch',
      '/v1/items/edits',
      '/v1/items/removals',
      '/v1/items/{id}',
      '/v1/items/{id}/picture',
      '/v1/items/{id}/pictures',
      '/v1/items/{id}/units',
      '/v1/me',
      '/v1/me/password',
      '/v1/me/rating',
      '/v1/refunds/{id}',
      '/v1/sales',
      '/v1/sales/{id}/refunds',
      '/v1/sessions',
      '/v1/sessions/current',
      '/v1/sessions/others',
      '/v1/sessions/{id}',
      '/v1/stock',
      '/v1/store-orders',
      '/v1/store-orders/{id}',
      '/v1/stores',
      '/v1/stores/{id}',
      '/v1/stores/{id}/key',
      '/v1/stores/{id}/receipts',
      '/v1/stores/{id}/reports',
      '/v1/stores/{id}/stock',
    ])
  })

  it('has valid examples of all bodies', async () => {
    expect(await sendExamples(await sellerServer(goneGroups()))).toEqual([
      'addPicture 503',
      'changePassword 503',
      'changePrice 503',
      'changeStore 503',
      'changeUnits 503',
      'createAccount 503',
      'createItem 503',
      'createItems 503',
      'editItems 503',
      'endOrder 503',
      'logIn 503',
      'openStore 503',
      'refundSale 503',
      'removeItems 503',
      'sendReports 503',
      'setPicture 503',
      'setStock 503',
    ])
  })

  it('other paths and methods are refused with 404 and 405', async () => {
    const { http } = await sellerServer(fakeGroups())
    expect((await http.get('/v1/nothing')).data.code).toBe('ROUTE_NOT_FOUND')
    expect((await http.put('/v1/items', {})).data.code).toBe('METHOD_NOT_ALLOWED')
  })
})
